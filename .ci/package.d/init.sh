#!/usr/bin/env bash
# A project with three diagrams goes through `init` to a passing gate, which fails once the system has a bug.
set -eu
package=$(dirname "$(node -p "require.resolve('asdrawn/package.json')")")
cp -r "$package/docs/examples/shop/." .
mkdir docs node_modules
mv checkout.md docs
rm subscription.md
sdk=$(cd "$root" && node -p "require.resolve('@opentelemetry/sdk-node')")
ln -s "${sdk%/sdk-node/*}" node_modules/@opentelemetry

cat >docs/overview.mmd <<'END'
sequenceDiagram
    actor Shopper
    Shopper->>Order Service: Check out
    Order Service->>Warehouse: Hold the goods
    Warehouse->>Order Service: Held
    Order Service->>Payment Service: Charge the card
    Payment Service-->>Order Service: Result
    opt declined
        Order Service->>Warehouse: Give them back
    end
    Order Service-->>Shopper: Outcome
END
cat >docs/refund.mmd <<'END'
sequenceDiagram
    Customer->>Orders: POST /refunds
    Orders->>Payments: DELETE /charges/{id}
END

asdrawn init -- npm run test:integration
test "$(echo docs/*.yaml)" = 'docs/checkout.bindings.yaml docs/overview.bindings.yaml'
grep 'docs/refund.mmd' asdrawn.config.yaml

# The prose diagram needs review, until bind accepts the guesses.
code=0
asdrawn check || code=$?
test "$code" -eq 3
asdrawn bind docs/overview.mmd --force -- npm run test:integration

asdrawn check
test -s reports/asdrawn.html
code=0
BUG=double-charge asdrawn check --json >bug.json || code=$?
test "$code" -eq 1
test "$(node -p "require('./bug.json').specs.map(({ outcome }) => outcome).join()")" = violates,violates,vacuous
