#!/usr/bin/env bash
# Records the correct system and each planted bug into the parent folder. All servers listen on loopback only.
set -eu
recordings=$(cd "$(dirname "$0")/.." && pwd)
cli=$recordings/../../../../dist/asdrawn.js
work=$(mktemp -d)
trap 'kill $(jobs -p); wait; rm -rf "$work"' EXIT
cp "$recordings"/system/* "$work"
cd "$work"
npm install --silent --no-audit --no-fund

export AMQP_PORT=28672 REDIS_PORT=28379 QUOTES_PORT=28001 PRICING_PORT=28002 MAILER_PORT=28003
export OTEL_METRICS_EXPORTER=none OTEL_LOGS_EXPORTER=none ERL_EPMD_PORT=28369 ERL_EPMD_ADDRESS=127.0.0.1
redis-server --bind 127.0.0.1 --port $REDIS_PORT --save '' >redis.log &
epmd &
HOME=$work RABBITMQ_NODENAME=quotes@localhost RABBITMQ_NODE_IP_ADDRESS=127.0.0.1 RABBITMQ_NODE_PORT=$AMQP_PORT \
  RABBITMQ_DIST_PORT=28673 RABBITMQ_MNESIA_BASE=$work/data RABBITMQ_LOG_BASE=$work RABBITMQ_LOGS=- \
  RABBITMQ_ENABLED_PLUGINS_FILE=$work/plugins RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='-kernel inet_dist_use_interface {127,0,0,1}' \
  /usr/lib/rabbitmq/bin/rabbitmq-server >rabbitmq.log &
timeout 60 sh -c 'until grep -q "startup complete" rabbitmq.log; do sleep 0.5; done' || { cat rabbitmq.log; exit 1; }
grep -q 'Ready to accept' redis.log

for name in good bug-no-cache-write bug-early-publish bug-double-publish bug-missing-await bug-no-email; do
  BUG=${name#bug-} node "$cli" check "$recordings/technical.mmd" --save-trace "$recordings/$name.jsonl.gz" -- node drive.mjs | sed -n 1p
done
