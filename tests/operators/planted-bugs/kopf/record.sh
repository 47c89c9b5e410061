#!/bin/bash
# [BUG=x] record.sh POLICY LOG; Kubernetes and kopf on PATH
set -eu
here=$(realpath "$(dirname "$0")") policy=$(realpath "$1") log=$(realpath "$2"); rm -f "$log"
cd "$(mktemp -d)"; pids=
trap 'set +e; for p in $pids; do kill $p; timeout 5 tail -s .1 --pid $p -f /dev/null || kill -9 $p; done; rm -rf etcd' EXIT
start(){ "$@" >$1.log 2>&1 & pids="$! $pids"; }
await(){ for _ in $(seq 200); do "$@" >/dev/null 2>&1 && return; sleep .5; done; return 1; }
read e p a < <(python -c 'import socket;print(*[s.getsockname()[1] for s in [socket.create_server(("127.0.0.1",0)) for _ in range(3)]])')
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=loopback -addext subjectAltName=IP:127.0.0.1 -keyout key -out crt 2>/dev/null
conf(){ echo "{apiVersion: v1, kind: Config, current-context: c, clusters: [{name: c, cluster: {server: 'https://127.0.0.1:$a', certificate-authority: $PWD/crt}}], users: [{name: u, user: {token: '$2'}}], contexts: [{name: c, context: {cluster: c, user: u}}]}" | sed '1i ---' >$1.conf; }
user(){ t=$(openssl rand -hex 16); echo "$t,$2,$1,$3" >>tokens; conf $1 $t; }
user admin kubernetes-admin system:masters; user kcm system:kube-controller-manager system:authenticated
export KUBECONFIG=$PWD/admin.conf KUBECACHEDIR=$PWD/cache PYTHONDONTWRITEBYTECODE=1 no_proxy=127.0.0.1; h=http://127.0.0.1
start etcd --data-dir etcd --initial-cluster default=$h:$p --listen-client-urls $h:$e --advertise-client-urls $h:$e --listen-peer-urls $h:$p --initial-advertise-peer-urls $h:$p
start kube-apiserver --etcd-servers $h:$e --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --secure-port $a --endpoint-reconciler-type none \
 --cert-dir . --tls-cert-file crt --tls-private-key-file key --token-auth-file tokens --authorization-mode RBAC --service-cluster-ip-range 10.96.0.0/24 \
 --service-account-issuer https://127.0.0.1:$a --service-account-key-file key --service-account-signing-key-file key --audit-policy-file "$policy" --audit-log-path "$log"
await kubectl get --raw /readyz
kubectl apply -f "$here/crd.yaml"; for n in team-a team-b ci-system; do kubectl create ns $n; done
start kube-controller-manager --kubeconfig kcm.conf --bind-address 127.0.0.1 --secure-port 0 --leader-elect=false --use-service-account-credentials --controllers garbagecollector,namespace,serviceaccount,deployment,replicaset,job
kubectl -n ci-system create sa runner-operator
kubectl create clusterrolebinding runner-operator --clusterrole cluster-admin --serviceaccount ci-system:runner-operator
conf op "$(kubectl -n ci-system create token runner-operator)"
KUBECONFIG=$PWD/op.conf start kopf run --standalone -A "$here/runner_operator.py"
await kubectl -n team-b get sa default; sleep 4
kubectl apply -f "$here/pools.yaml"
kubectl wait -f "$here/pools.yaml" --for jsonpath=.status.phase=Active; sleep 2
for p in $pids; do ss -ltnp | grep "pid=$p," || true; done
kubectl delete -f "$here/pools.yaml" --timeout 30s
gone(){ [ -z "$(kubectl get sa,rolebinding,netpol -A -l ci.example.com/pool -o name)" ]; }; await gone
