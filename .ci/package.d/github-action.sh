# Runs the script of the GitHub Action as a runner would, on a passing and a failing trace.
set -euo pipefail
script_of() { (cd "$root" && node -p "require('yaml').parse(fs.readFileSync('action.yml', 'utf8')).runs.steps.find(({ id }) => id === '$1').run"); }
script_of node >node.sh
script_of check >step.sh
printf 'sequenceDiagram\n  A->>B: first\n  A->>B: second\n' >'my $flow.mmd'
export RUNNER_TEMP=$PWD GITHUB_OUTPUT=$PWD/outputs GITHUB_STEP_SUMMARY=$PWD/summary.md
export ASDRAWN_ARGS=$'my $flow.mmd\n--trace\ntrace.ndjson\n'
event() { echo "{\"seq\":$1,\"from\":\"A\",\"to\":\"B\",\"kind\":\"async\",\"label\":\"$2\"}"; }

# Node 26 is set up only if the runner has an older Node, or none.
mkdir fake
for row in 'echo v24.11.1:is-needed=true' 'exit 127:is-needed=true' 'echo v26.0.0:' 'echo v100.0.0:'; do
  printf '#!/bin/sh\n%s\n' "${row%:*}" >fake/node && chmod +x fake/node && : >outputs
  PATH=$PWD/fake:$PATH bash -eo pipefail node.sh
  test "$(cat outputs)" = "${row#*:}"
done

# The launcher's refusal of an older Node is passed on. Any other failure to start means that asdrawn is missing.
rm fake/node
for row in 'Node.js 26 or later is required:Node.js 26' 'npm error canceled:asdrawn is not installed'; do
  printf '#!/bin/sh\necho "%s" >&2; exit 2\n' "${row%:*}" >fake/npx && chmod +x fake/npx && : >outputs
  if PATH=$PWD/fake:$PATH bash -eo pipefail step.sh >log; then exit 1; fi
  grep -q "^::error::${row#*:}" log
  grep -qx 'exit-code=2' outputs
done

{ event 1 first; event 2 second; } >trace.ndjson
bash -eo pipefail step.sh >log
grep -qx 'exit-code=0' outputs
test -s "$(sed -n 's/^html=//p' outputs)"

# An option may share a line with its value and with other options, and a path may be a pattern.
cp trace.ndjson 'my run.jsonl'
for args in $'*.mmd\n--trace my run.jsonl' $'my $flow.mmd --sure --trace *.jsonl\r\n' $'*.mmd\n--trace=my run.jsonl'; do
  ASDRAWN_ARGS=$args bash -eo pipefail step.sh >log
done

# A failed upload does not fail the job.
(cd "$root" && node -e "assert(require('yaml').parse(fs.readFileSync('action.yml', 'utf8')).runs.steps.at(-1)['continue-on-error'])")

# The artifact has the reports and what replays a failure, but no trace or log.
(cd "$root" && node --input-type=commonjs) <<'END'
const assert = require('node:assert');
const { path } = require('yaml').parse(require('node:fs').readFileSync('action.yml', 'utf8')).runs.steps.at(-1).with;
const patterns = path.trim().replace(/\$\{\{.*\}\}/g, 'out').split('\n');
const isUploaded = require('picomatch')(patterns.flatMap((one) => [one, `${one}/**`]));
const uploaded = ['out/asdrawn.html', 'out/failures/shop/1.json', 'out/faults/1.json'];
const kept = ['out/trace.ndjson', 'out/traces/1.ndjson', 'out/baseline.log'];
assert.deepEqual([...uploaded, ...kept].filter((file) => isUploaded(file)), uploaded);
END

event 1 first >trace.ndjson
if bash -eo pipefail step.sh >log; then exit 1; fi
grep -qx 'exit-code=1' outputs
grep -q '^::error file=.*my $flow.mmd,line=3,' log
grep -q '"second" is missing' summary.md

# A skipped test does not hide a deleted call, unless the job is a shard or says that it runs only some tests.
cp -r "$root/harness/extras/calls/cli/testdata/bookings" .
sed -i.bak "s/test('books/test.skip('books/" bookings/stay.test.cjs
sed -i.bak '/\.charge(/d' bookings/app.cjs
for row in 3: 0:--save-result=shard.json 0:--no-all-tests; do
  (cd bookings && ASDRAWN_ARGS="${row#*:}"$'\n--\nnode\n--test' bash -eo pipefail ../step.sh) >log 2>&1 || true
  test "$(grep exit-code outputs | tail -1)" = "exit-code=${row%%:*}"
done

# A command may share its line with a path.
(cd bookings && ASDRAWN_ARGS='docs -- node stay.test.cjs' bash -eo pipefail ../step.sh) >log 2>&1 || true
test "$(grep exit-code outputs | tail -1)" = exit-code=3

# A system without scenarios fails at once, which shows that the command and its seed arrive.
echo 'export const system = {};' >system.mjs
export ASDRAWN_ARGS=--system=system.mjs GITHUB_RUN_ID=19876543210
for command in conformance fuzz; do
  if ASDRAWN_COMMAND=$command bash -eo pipefail step.sh >log 2>&1; then exit 1; fi
  grep -q 'system.mjs' log
done
