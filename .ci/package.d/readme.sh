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

for number in 2 3 4; do
  script=$(block "$number")
  (cd .. && bash -c "$script")
done

script=$(block 5)
cp -r "$example" drawn
(cd drawn && bash -c "$script" && catches_bug)
cp -r "$example" undrawn
rm -r undrawn/docs
(cd undrawn && bash -c "$script" && catches_bug)

# Only the port differs from the README, because another program may have that one.
port=$(node -e "const s = require('net').createServer().listen(0, '127.0.0.1', () => { console.log(s.address().port + ''); s.close(); })")
script=$(block 1)
export PYTHONDONTWRITEBYTECODE=1
(cd .. && bash -c "${script//8001/$port}")
test -s ../report.html

# The action uses the same port, so it also shows that the first server was stopped.
input() { (cd "$root" && node --import tsx tests/stacks/readme-action.ts "$1"); }
(cd "$root" && node -p "require('yaml').parse(fs.readFileSync('action.yml', 'utf8')).runs.steps[0].run") >step.sh
args=$(input args)
export RUNNER_TEMP=$PWD GITHUB_OUTPUT=$PWD/outputs GITHUB_STEP_SUMMARY=$PWD/summary.md
(cd .. && ASDRAWN_COMMAND=$(input command) ASDRAWN_ARGS=${args//8001/$port} bash -eo pipefail "$RUNNER_TEMP/step.sh")
grep -q '^### ✓ conforms.*timings varied' summary.md
