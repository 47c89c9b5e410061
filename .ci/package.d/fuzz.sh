#!/usr/bin/env bash
# The installed fuzzer finds and shrinks the example's timing bug, from a TypeScript system module, and replays it.
set -eu
package=$(dirname "$(node -p "require.resolve('asdrawn/package.json')")")
cp -r "$package/docs/examples/shop/." .
mkdir node_modules
sdk=$(cd "$root" && node -p "require.resolve('@opentelemetry/sdk-node')")
ln -s "${sdk%/sdk-node/*}" node_modules/@opentelemetry
cat >system.ts <<'END'
import type { CustomSystem } from 'asdrawn';
import { system as shop } from './fuzz.mjs';
// Node itself cannot run an enum.
enum Name {
  Shop = 'shop',
}
export const system: CustomSystem = { ...shop, name: Name.Shop };
END

code=0
BUG=race asdrawn fuzz checkout.md --system system.ts --json >result.json || code=$?
test "$code" -eq 1
node -e "
  const { scenario, verdicts: [{ instances, arrows }] } = require('./result.json').failure;
  assert.deepEqual([scenario.items, scenario.card], [3, 'valid']);
  assert.equal(arrows[instances[0].violations[0].arrow].text, 'POST /charges');"
# Without the bug, the printed command passes, also in a worker process.
eval "$(node -p "require('./result.json').failure.replay") --jobs 2"
node --input-type=module -e "import { fuzz } from 'asdrawn'; if (typeof fuzz !== 'function') process.exit(1);"
