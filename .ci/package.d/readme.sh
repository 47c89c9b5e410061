#!/usr/bin/env bash
# The README's commands for the package work as they are written. `init` gives a gate that catches a bug, with or without a diagram.
set -eu
example=../node_modules/asdrawn/docs/examples/calls-node

# Prints the README's nth `shell` block as a script that checks its output.
block() { (cd "$root" && node --import tsx tests/stacks/readme-block.ts "$1"); }

catches_bug() {
  local code=0
  BUG=unawaited-charge asdrawn check || code=$?
  test "$code" -eq 1
}

script=$(block 2)
(cd .. && bash -c "$script")

script=$(block 3)
cp -r "$example" drawn
(cd drawn && bash -c "$script" && catches_bug)
cp -r "$example" undrawn
rm -r undrawn/docs
(cd undrawn && bash -c "$script" && catches_bug)

# Only the port differs from the README, because another program may have that one.
port=$(node -e "const s = require('net').createServer().listen(0, '127.0.0.1', () => { console.log(s.address().port + ''); s.close(); })")
script=$(block 1)
# The script gets a process group of its own, so that the control plane can be stopped with it.
set -m
(cd .. && PYTHONDONTWRITEBYTECODE=1 bash -c "${script//8001/$port}") &
group=$!
trap 'kill -- -$group' EXIT
wait $group
test -s ../report.html
if grep -q 'delays has no effect' ../report.html; then echo "the example's timing was not varied" && exit 1; fi
