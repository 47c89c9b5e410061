#!/usr/bin/env bash
# The package is small, has no source maps or test code of ours, and both module formats have the same exports and types.
set -eu
files=$(cd ../node_modules/asdrawn && find . -type f -not -path './node_modules/*' -not -path './dist/cache/*')
# Each module that the library's types reach has a small declaration file, so those have their own limit.
declarations=$(grep -c '\.d\.ts$' <<<"$files")
others=$(grep -vc '\.d\.ts$' <<<"$files")
echo "$declarations declaration files, and $others others"
test "$declarations" -le 720
test "$others" -le 400
if grep -E '^\./dist/.*(\.map$|\.test\.|/testing/|/testdata/)' <<<"$files"; then exit 1; fi

node --input-type=module <<'END'
import assert from 'node:assert';
import { createRequire } from 'node:module';
for (const entry of ['asdrawn', 'asdrawn/matchers'])
  assert.deepEqual(Object.keys(await import(entry)).sort(), Object.keys(createRequire(import.meta.url)(entry)).sort());
END

# Without --skipLibCheck, a declaration file that is missing from the package is an error.
echo "import { check, type RunVerdict } from 'asdrawn'; export * from 'asdrawn/matchers'; export type T = [typeof check, RunVerdict];" >user.mts
node "$root/node_modules/typescript-native/bin/tsc" --noEmit --strict --module node16 --target es2023 --typeRoots "$root/node_modules/@types" --types node user.mts
