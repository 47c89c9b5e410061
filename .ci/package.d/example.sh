#!/usr/bin/env bash
# The README's command passes on the installed example, and fails at the right arrow with the bug on, over every transport.
set -euo pipefail
package=$(dirname "$(node -p "require.resolve('asdrawn/package.json')")")
cp -r "$package/docs/examples/shop/." .
mkdir docs node_modules
mv checkout.md docs
# The example's SDK is also a development dependency of the checkout. Linking it saves a second install.
sdk=$(cd "$root" && node -p "require.resolve('@opentelemetry/sdk-node')")
ln -s "${sdk%/sdk-node/*}" node_modules/@opentelemetry
arrow=$(grep -n 'POST /charges' docs/checkout.md | cut -d: -f1)

asdrawn check docs/checkout.md -- npm run test:integration | grep 'conforms .* 3 instances'

for protocol in http/json http/protobuf grpc; do
  export OTEL_EXPORTER_OTLP_PROTOCOL=$protocol
  code=0
  BUG=double-charge asdrawn check docs/checkout.md --json -- npm run test:integration >bug.json || code=$?
  test "$code" -eq 1
  lines=$(node -p "
    const [{ instances, arrows }] = require('./bug.json').specs;
    instances.filter(({ outcome }) => outcome === 'violates').map(({ violations }) => arrows[violations[0].arrow].line).join()")
  test "$lines" = "$arrow,$arrow"
done
