# shellcheck shell=bash
# For "deploy/quickstart --stack", which sources this file: runs an exporter on every node of the
# throwaway cluster, and this machine's Prometheus and Alertmanager with deploy/prometheus on its
# loopback address. Uses children, cluster, nodes, records and the functions of quickstart.

prometheus_url=http://127.0.0.1:9090
alertmanager_url=http://127.0.0.1:9093
stack_dir="" # what Prometheus and Alertmanager read and write

stack_port() { # NODE
  echo $((10055 + $1))
}

stack_ports() {
  local node
  for node in 1 2 3; do
    stack_port "$node"
  done
  echo "${prometheus_url##*:}" "${alertmanager_url##*:}"
}

# Beside a Prometheus from upstream's archive, deploy/packages does not install Debian's programs.
find_stack() {
  local lacking=""
  command -v prometheus >/dev/null || lacking=prometheus
  alertmanager=$(command -v prometheus-alertmanager || command -v alertmanager) ||
    lacking+="${lacking:+ and }alertmanager"
  [[ ! $lacking ]] || fail "--stack lacks $lacking. Put upstream's programs into /usr/local/bin, or leave out --stack"
}

start_stack() {
  local node targets=()
  for node in "${nodes[@]:?}"; do
    mkdir "${records:?}/node$node"
    start_exporter "$node" "$(stack_port "$node")" "$records/node$node"
    targets+=("127.0.0.1:$(stack_port "$node")")
  done

  stack_dir=$(mktemp -d)
  cp -r deploy/prometheus/. "$stack_dir"
  sed -i 's/15s/5s/' "$stack_dir/prometheus.yml" # a trial should be quick
  (IFS=,; echo "[{targets: [${targets[*]}], labels: {cluster: lab}}]") \
    >"$stack_dir/targets/corosync.yml"
  # Removes the addresses of the receivers, so that nobody is notified.
  sed -i '/^receivers:/,/^$/{/webhook_configs:/d; /url:/d; /send_resolved:/d}' \
    "$stack_dir/alertmanager.yml"
  deploy/prometheus/configure --runbook-url "http://${targets[0]}/runbook" "$stack_dir"

  prometheus --config.file="$stack_dir/prometheus.yml" --storage.tsdb.path="$stack_dir/data" \
    --web.listen-address="${prometheus_url#http://}" --log.level=warn &
  children+=($!)
  "$alertmanager" --config.file="$stack_dir/alertmanager.yml" \
    --storage.path="$stack_dir/alertmanager" --cluster.listen-address= \
    --web.listen-address="${alertmanager_url#http://}" --log.level=warn &
  children+=($!)
}

# Debian's Prometheus has only its older pages.
alerts_page() {
  if [[ $(realpath "$(command -v prometheus)") == /usr/bin/prometheus ]]; then
    echo "$prometheus_url/classic/alerts"
  else
    echo "$prometheus_url/alerts"
  fi
}

print_stack_guide() {
  local node
  echo
  for node in "${nodes[@]}"; do
    echo "  Node $node's page:    http://127.0.0.1:$(stack_port "$node")/"
  done
  echo "  Prometheus:       $(alerts_page)    alerts that fire or are pending"
  echo "  Alertmanager:     $alertmanager_url/           alerts without the inhibited ones; nobody is notified"
  echo
  echo "Rules and inhibitions are as shipped, but Prometheus scrapes every 5 s. In another terminal,"
  echo "in $PWD:"
  echo
  if [[ ${cluster:?} == single-node ]]; then
    print_step "lose-quorum" "CorosyncClusterQuorumLost fires within a minute"
    print_step "regain-quorum" "the alert ends"
  else
    print_step "cut 3" "node 3 loses its network: CorosyncQuorumLost fires within a minute,"
    print_step "" "and after two minutes CorosyncQuorumAtRisk for the other two nodes."
    print_step "" "CorosyncMemberMissing follows a minute later, but is inhibited"
    print_step "cut 2" "node 2 does, too: CorosyncClusterQuorumLost fires within a minute"
    print_step "heal 2" "node 2 is back; after 'heal 3', all alerts end"
    print_step "freeze 3" "its corosync hangs: CorosyncHung fires within a minute; 'thaw 3' ends it"
    print_step "kill 2" "its corosync crashes: CorosyncDown fires after two minutes; 'start 2'"
  fi
  echo
  echo "docs/alert-matrix.md lists more faults and their alerts. Ctrl-C stops everything."
  echo
}

prometheus_says() { # QUERY, which has a result if this is true
  curl --silent --max-time 5 --get "$prometheus_url/api/v1/query" --data-urlencode "query=$1" |
    grep -qF '"result":[{'
}

stack_is_good() {
  local count=${#nodes[@]} alerts link
  missing="not all nodes are scraped"
  prometheus_says "sum(up{job='corosync'}) == $count" || return
  missing="the cluster is not quorate, or the recording rules are not loaded"
  prometheus_says "cluster:corosync_quorate:min == 1 and cluster:corosync_members:max == $count" ||
    return
  missing="the alerts are not loaded"
  alerts=$(curl --silent --max-time 5 "$prometheus_url/api/v1/rules?type=alert") || return
  grep -qF '"name":"CorosyncClusterQuorumLost"' <<<"$alerts" || return
  missing="the runbook's link in CorosyncClusterQuorumLost does not open"
  link=$(grep -o '[^"]*#corosyncclusterquorumlost' <<<"$alerts") || return
  curl --silent --max-time 5 --fail --output /dev/null "$link" || return
  missing="$(alerts_page) does not open"
  curl --silent --max-time 5 --fail --output /dev/null "$(alerts_page)" || return
  missing="Prometheus does not know the Alertmanager"
  curl --silent --max-time 5 "$prometheus_url/api/v1/alertmanagers" |
    grep -qF ":${alertmanager_url##*:}/api/v2/alerts\"" || return
  missing="the Alertmanager is not ready"
  curl --silent --max-time 5 --fail --output /dev/null "$alertmanager_url/-/ready"
}

check_stack() {
  local missing="" deadline=$((SECONDS + 60))
  until stack_is_good; do
    if ((SECONDS >= deadline)); then
      [[ $cluster != lab ]] || deploy/lab status >&2
      fail "$missing, after a minute"
    fi
    sleep 0.5
  done
  echo "${#nodes[@]} of ${#nodes[@]} nodes are scraped and quorate, the rules are loaded, Alertmanager is ready"
}
