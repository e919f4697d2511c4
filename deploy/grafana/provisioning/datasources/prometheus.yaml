# Example of a data source, if Grafana has no Prometheus yet. Copy it to /etc/grafana/provisioning/datasources.
apiVersion: 1
datasources:
  - name: Prometheus
    type: prometheus
    access: proxy
    url: http://localhost:9090
    isDefault: true
    jsonData:
      httpMethod: POST
      timeInterval: 15s # Prometheus's scrape_interval; rates cover four intervals
