# sh worker.sh PORT: looks for jobs twice a second, and processes each once.
echo started
done=' '
while sleep 0.5; do
  for job in $(redis-cli -p "$1" SMEMBERS jobs 2>/dev/null | grep -x 'r[0-9]*'); do
    case $done in *" $job "*) continue ;; esac
    echo "$(date -u +%FT%T.%3NZ) INFO process job=$job"
    done="$done$job "
  done
done
