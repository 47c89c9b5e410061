# The installed package checks an audit log, and drives a cluster with the specs and the scenario that it ships.
set -euo pipefail

recording=$root/tests/control-plane/kubernetes/recordings/1.34/pod-create
asdrawn check ../node_modules/asdrawn/specs/create-pod --bindings audit \
  --trace "$recording.audit.jsonl.gz" --trace "$recording.otlp.jsonl.gz" | grep 'checked 12'

(cd "$root" && exec node reference-impl/main.ts --port 0) >cluster.log &
cluster=$!
trap 'kill $cluster' EXIT
until grep -qs '^trace ' cluster.log; do
  kill -0 $cluster
  sleep 0.2
done
url() { awk -v name="$1" '$1 == name { print $2 }' cluster.log; }
asdrawn conformance --target "$(url API)" --endpoint "$(url trace)" --html report.html
test -s report.html
