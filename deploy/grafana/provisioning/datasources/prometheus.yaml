# Example of a data source, if Grafana has no Prometheus yet. Copy it to
# /etc/grafana/provisioning/datasources/corosync.yaml.
#
# It is not the default, because Grafana does not start with two provisioned defaults. It has a name of its own,
# because Grafana overwrites a data source of the same name.
apiVersion: 1
datasources:
  - name: Prometheus for Corosync
    type: prometheus
    access: proxy
    url: http://localhost:9090
    jsonData:
      httpMethod: POST
      timeInterval: 15s # Prometheus's scrape_interval; rates cover four intervals
