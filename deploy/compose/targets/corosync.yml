# The exporter beside this Prometheus. Replace it with all nodes of the cluster. Add other clusters as
# deploy/prometheus/targets/corosync.yml shows; Prometheus reads this again as it changes.
- targets: [localhost:10056]
