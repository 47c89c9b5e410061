#!/usr/bin/env bash
# Under each Node test runner, --calls passes correct code, finds a planted bug, names its test and leaves coverage as it was.
set -eu
echo '{"name":"tickets","private":true}' >package.json
npm install --loglevel=error --prefer-offline --no-audit --no-fund --save-exact \
  jest@30.5.2 ts-jest@29.4.16 typescript@6.0.3 @swc/jest@0.2.39 @swc/core@1.16.32 vitest@5.1.2 @vitest/coverage-v8@5.1.2 \
  mocha@12.0.3 sinon@22.1.0 c8@12.0.0 fastify@5.12.10 hono@5.0.10 ava@8.6.1 @playwright/test@1.66.1
PATH=$PWD/node_modules/.bin:$PATH

# Writes the same project into a folder. $2 is the extension, $3 the first line of the test and $4 makes a mock.
project() {
  mkdir -p "$1/src"
  echo '{"private":true}' >"$1/package.json"
  local any='' export='exports.TicketService =' import="const { TicketService } = require('./src/tickets.js');"
  if [ "$2" != js ]; then any=': any' export=export import="import { TicketService } from './src/tickets';"; fi
  cat >"$1/flow.mmd" <<'END'
sequenceDiagram
  Customer->>TicketService: purchase(seat)
  TicketService->>Payments: charge()
  Payments-->>TicketService: receipt
  TicketService->>Seats: markSold(seat)
END
  cat >"$1/src/tickets.$2" <<END
${any:+declare const process: any;}
$export class TicketService {
  payments$any; seats$any;
  purchase = async (seat$any) => {
    const charged = this.payments.charge();
    if (!process.env.BUG) await charged;
    await this.seats?.markSold(seat);
    return seat ? 'sold' : 'none';
  };
  ${5-}
};
END
  cat >"$1/tickets.test.$2" <<END
$3
$import
describe('tickets', () => {
  it('sells a seat', () => {
    const mocks = { payments: { charge: $4(async () => 1) }, seats: { markSold: $4(async () => 2) } };
    return Object.assign(new TicketService(), mocks).purchase('A1');
  });
});
END
}

# Runs a test command in a folder without recording, with it, and with the bug. $2 is the name that the report must give.
verify() (
  cd "$1"
  name=$2
  shift 2
  echo "== $*"
  "$@"
  mv coverage plain
  grep -q '^DA:' plain/lcov.info
  asdrawn check flow.mmd --calls -- "$@"
  diff plain/lcov.info coverage/lcov.info
  status=0
  BUG=1 asdrawn check flow.mmd --calls -- "$@" >report.txt || status=$?
  cat report.txt
  test "$status" = 1
  grep -qF '"charge()" is not awaited (line 3)' report.txt
  grep -qE 'src/tickets\.[jt]sx?:5' report.txt
  grep -qF "$name" report.txt
)

name='tickets > sells a seat'
jest=(jest --coverage --coverageReporters lcovonly --cacheDirectory "$PWD/cache")
c8=(c8 --reporter lcovonly)
globals='declare const describe: any, it: any, jest: any;'

project jest js '' jest.fn
project ts-jest ts "$globals" jest.fn
echo '{"compilerOptions":{"strict":true,"target":"es2019","lib":["es2019"],"module":"commonjs","types":[]}}' >ts-jest/tsconfig.json
project swc tsx "$globals" jest.fn 'render = () => <p>{this.seats.count()}</p>;'
project vitest ts "import { describe, it, vi } from 'vitest';" vi.fn
project node-test js "const { describe, it, mock } = require('node:test');" mock.fn
project mocha js '' "require('sinon').fake"
project ava js "const it = require('ava').default, describe = (_, run) => run();" ''
sed -i.bak "s/seat', () => {/seat', (t) => { t.pass();/" ava/tickets.test.js
project playwright js "const { test: it } = require('@playwright/test'), { describe } = it;" ''
project none js 'const describe = (_, run) => run(), it = describe;' ''

# Requests without a socket are entries, with their status.
injected() (
  project inject js '' ''
  cd inject
  printf 'sequenceDiagram\n  Customer->>Api: POST /tickets\n  Api->>Seats: markSold()\n  Api-->>Customer: 201\n' >flow.mmd
  cat >src/api.js <<'END'
const status = process.env.BUG ? 202 : 201;
exports.fastify = (seats) =>
  require('fastify')().post('/tickets', async (request, reply) => reply.code(status).send(await seats.markSold(request.body)));
exports.hono = (seats) =>
  new (require('hono').Hono)().post('/tickets', async (context) => context.json(await seats.markSold(await context.req.json()), status));
END
  cat >tickets.test.js <<'END'
const { fastify, hono } = require('./src/api.js');
const seats = { markSold: async () => ({}) };
if (process.argv[2] === 'hono') hono(seats).request('/tickets', { method: 'POST', body: '{}' });
else fastify(seats).inject({ method: 'POST', url: '/tickets', payload: {} }, () => {});
END
  for framework in fastify hono; do
    asdrawn check flow.mmd --calls -- node tickets.test.js $framework
    status=0
    BUG=1 asdrawn check flow.mmd --calls -- node tickets.test.js $framework || status=$?
    test "$status" = 1
  done
)

# The calls of a server that Playwright starts belong to the test that is running, and those for a hook to none.
served() (
  project served js '' ''
  cd served
  port=$(node -e "const s = require('net').createServer().listen(0, '127.0.0.1', () => { console.log(s.address().port + ''); s.close(); })")
  cat >server.js <<END
const { TicketService } = require('./src/tickets.js');
const service = Object.assign(new TicketService(), { payments: new (require('./src/payments.js').Payments)() });
service.seats = new (require('./src/seats.js').Seats)();
require('http').createServer(async (_, response) => response.end(await service.purchase('A1'))).listen($port, '127.0.0.1');
END
  echo 'exports.Payments = class Payments { async charge() {} };' >src/payments.js
  echo 'exports.Seats = class Seats { async markSold() {} };' >src/seats.js
  echo "module.exports = { workers: 1, webServer: { command: 'node server.js', port: $port } };" >playwright.config.js
  cat >tickets.test.js <<END
const { test } = require('@playwright/test');
const buy = ({ request }) => request.post('http://127.0.0.1:$port/');
test.afterEach(buy);
test('buys first', buy);
test('buys again', buy);
END
  asdrawn check flow.mmd --calls --save-trace calls.jsonl -- playwright test
  test "$(grep -o 'buys [a-z]*' calls.jsonl | xargs)" = 'buys first buys again'
  test "$(grep -o '"name":"purchase","kind"' calls.jsonl | wc -l)" -eq 2
)

{
  verify jest "$name" "${jest[@]}"
  verify ts-jest "$name" "${jest[@]}" --preset ts-jest --coverageProvider v8
  verify swc "$name" "${jest[@]}" --transform '{"\\.tsx$":"@swc/jest"}'
  injected
  served
} >first.log 2>&1 &
trap 'wait; cat first.log' EXIT
verify vitest "$name" vitest run --coverage --coverage.reporter lcovonly
verify node-test "$name" "${c8[@]}" node --test tickets.test.js
verify mocha "$name" "${c8[@]}" mocha tickets.test.js
verify ava 'sells a seat' "${c8[@]}" ava tickets.test.js
verify playwright "$name" "${c8[@]}" playwright test
verify none 'is not awaited' "${c8[@]}" node tickets.test.js
wait $!
