# sh client.sh PORT JOB: adds a job to the queue, and tries again until Redis has answered.
log() { echo "$(date -u +%FT%T.%3NZ) INFO $*"; }
log "enqueue job=$2"
until redis-cli -p "$1" SADD jobs "$2" 2>&1 | grep -qx '[01]'; do sleep 0.2; done
log "accepted job=$2"
