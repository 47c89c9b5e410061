#!/usr/bin/env bash
# Our own gate: the diagrams of docs/contributing/architecture.md are true of our source, and a swap of two steps fails.
# With REWRITE=1, it updates the lock first.
set -eu
page=docs/contributing/architecture.md

# Only the drawn code is copied. The rest is linked, so it is outside the project and costs no time to record.
copied=(harness/{cli,testing/cli/capture-io.ts} harness/control-plane/{cli,scenario-search} harness/checking/driver/{index.ts,check.ts} tests/architecture/own-gate $page)
tar -C "$root" --exclude=testdata --exclude='*.test.ts' -cf - "${copied[@]}" package.json tsconfig.json | tar -xf -
for path in "$root"/node_modules "$root"/harness/{.,testing,testing/cli,control-plane,checking,checking/driver}/*; do
  if [ ! -e "${path#"$root"/}" ]; then ln -s "$path" "${path#"$root"/}"; fi
done
gate=(asdrawn check --config tests/architecture/own-gate/asdrawn.config.yaml)
"${gate[@]}" --all-tests ${REWRITE:+--update-lock}
if [ -n "${REWRITE-}" ]; then cp tests/architecture/own-gate/asdrawn.lock "$root/tests/architecture/own-gate/"; fi

# In this copy, check writes the lock before the reports. Its tests still pass.
node --input-type=module <<'END'
import { readFileSync, writeFileSync } from 'node:fs';
const file = 'harness/cli/actions/check-command.ts';
const steps = /^(.*await writeReports\(.*\n)([^]*?)(.*await writeLock\(.*\n)/m;
writeFileSync(file, readFileSync(file, 'utf8').replace(steps, '$3$2$1'));
END
status=0
"${gate[@]}" >report.txt || status=$?
cat report.txt
test "$status" = 1
grep -qF '"writeLock(result)" sent before "writeReports(result)"' report.txt
grep -qF "$page:$(grep -n 'writeLock(result)' $page | cut -d: -f1)" report.txt
