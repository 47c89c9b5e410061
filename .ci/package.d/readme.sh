#!/usr/bin/env bash
# The README's commands for the package work as they are written.
set -eu

# Prints the README's nth `shell` block as a script that checks its output.
block() { (cd "$root" && node tests/extras/stacks/readme-block.ts "$1"); }

for number in 1 2; do
  script=$(block "$number")
  (cd .. && bash -c "$script")
done
test -s ../caches/reports/asdrawn.html

# The examples that it only links to.
for pair in rules/edit.mmd:log log/write.mmd:jsonl; do
  diagram=../node_modules/asdrawn/docs/examples/${pair%:*}
  asdrawn check "$diagram" --trace "${diagram%/*}/good.${pair#*:}"
  code=0
  asdrawn check "$diagram" --trace "${diagram%/*}/bug.${pair#*:}" || code=$?
  test "$code" -eq 1
done

# The action runs the same command. A bug lets it end sooner.
(cd "$root" && node -p "require('yaml').parse(fs.readFileSync('action.yml', 'utf8')).runs.steps.find(({ id }) => id === 'check').run") >step.sh
command=$(cd "$root" && node tests/extras/stacks/readme-action.ts command)
export RUNNER_TEMP=$PWD GITHUB_OUTPUT=$PWD/outputs GITHUB_STEP_SUMMARY=$PWD/summary.md
(cd ../caches && BUG=count ASDRAWN_COMMAND=$command ASDRAWN_ARGS= bash -eo pipefail "$RUNNER_TEMP/step.sh") || true
grep -qx 'exit-code=1' outputs
grep -q '^### ✗ violates' summary.md
test -s "$(sed -n 's/^html=//p' outputs)"
