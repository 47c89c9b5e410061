#!/bin/sh
# Stands in for `node` in package scripts. It puts the preload back if the script has replaced NODE_OPTIONS, and runs the real one.
case $NODE_OPTIONS in
*"$ASDRAWN_CAPTURE_OPTION"*) ;;
*) export NODE_OPTIONS="$ASDRAWN_CAPTURE_OPTION $NODE_OPTIONS" ;;
esac
folders=":$PATH:"
PATH=${folders%%:"${0%/*}":*}:${folders#*:"${0%/*}":}
PATH=${PATH#:}
PATH=${PATH%:}
exec node "$@"
