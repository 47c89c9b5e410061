#!/usr/bin/env bash
# A Node and a Python project without tracing go through `init` and `review` to a passing gate, which fails once the code has a bug.
set -euo pipefail
package=$(dirname "$(node -p "require.resolve('asdrawn/package.json')")")
test -s "$package/docs/skills/asdrawn/SKILL.md"

# start EXAMPLE BUG COMMAND...
start() (
  cp -r "$package/docs/examples/$1" .
  cd "$1"
  asdrawn check docs --calls -- "${@:3}"
  asdrawn init -- "${@:3}" | grep 'conforms .* calls checked'
  asdrawn review | grep 'check will return 0'
  asdrawn check
  code=0
  BUG=$2 asdrawn check || code=$?
  test "$code" -eq 1
)

start calls-node unawaited-charge npm test
start calls-python early-receipt python3 -m unittest
