#!/usr/bin/env bash
# The package is small, has no source maps or test code of ours, and both module formats have the same exports and types.
set -eu
files=$(cd ../node_modules/asdrawn && find . -type f -not -path './node_modules/*' -not -path './dist/cache/*')
size=$(du -sm --exclude=cache ../node_modules | cut -f1)
echo "$size MB installed"
test "$size" -le 35
# The package brings only tsx, and has the licence of each library that it bundles.
test "$(node -p "Object.keys(require('asdrawn/package.json').dependencies).join()")" = tsx
for library in chevrotain fast-check @mermaid-js/parser langium yaml; do
  test ! -e "../node_modules/$library"
  grep -q "^$library (" ../node_modules/asdrawn/dist/THIRD-PARTY-LICENSES.txt
done
# Each module that the library's types reach has a small declaration file, so those have their own limit.
declarations=$(grep -c '\.d\.ts$' <<<"$files")
others=$(grep -vc '\.d\.ts$' <<<"$files")
echo "$declarations declaration files, and $others others"
test "$declarations" -le 760
test "$others" -le 400
if grep -E '^\./dist/.*(\.map$|\.test\.|/testing/|/testdata/)' <<<"$files"; then exit 1; fi

node --input-type=module <<'END'
import assert from 'node:assert';
import { createRequire } from 'node:module';
for (const entry of ['asdrawn', 'asdrawn/matchers'])
  assert.deepEqual(Object.keys(await import(entry)).sort(), Object.keys(createRequire(import.meta.url)(entry)).sort());
END

# Without --skipLibCheck, a declaration file that is missing from the package is an error.
cat >user.mts <<'END'
import { check, type CustomSystem, type RunVerdict } from 'asdrawn';
export * from 'asdrawn/matchers';
export type T = [typeof check, RunVerdict];
export const scenarios: CustomSystem<number>['scenarios'] = (fc) => fc.nat();
END
node "$root/node_modules/typescript-native/bin/tsc" --noEmit --strict --module nodenext --target esnext --typeRoots "$root/node_modules/@types" --types node user.mts
