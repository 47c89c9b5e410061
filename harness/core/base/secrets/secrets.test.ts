import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { hasSecret, maskData, maskKeepingLength, maskOutput, maskText, ShownFields, showText } from './index.ts';

const SECRETS = [
  ['GET /x?api_key=FAKE1&page=3', 'GET /x?api_key=•••&page=3'],
  ['GET /x?key=FAKE123&sig=abc&X-Amz-Signature=def', 'GET /x?key=•••&sig=•••&X-Amz-Signature=•••'],
  ['GET /cb#access_token=FAKE', 'GET /cb#access_token=•••'],
  ['GET /go?next=/x?token=FAKE', 'GET /go?next=/x?token=•••'],
  ['GET /go?next=%2Fx%3Ftoken%3DFAKE%26a%3D1', 'GET /go?next=%2Fx%3Ftoken%3D•••%26a%3D1'],
  ['password=FAKE&user=ann', 'password=•••&user=ann'],
  ['postgres://app:FAKE@db/x', 'postgres://•••@db/x'],
  ['redis://:FAKE/a#b@cache:6379', 'redis://•••@cache:6379'],
  ['app:FAKE@tcp(db:3306)/x', 'app:•••@tcp(db:3306)/x'],
  ['jdbc:oracle:thin:app/FAKE@db', 'jdbc:oracle:thin:•••@db'],
  ['Server=db;Pwd=my FAKE;Database=x', 'Server=db;Pwd=•••;Database=x'],
  ['AccountName=a;AccountKey=FAKE+/==', 'AccountName=a;AccountKey=•••'],
  ['host=db password=FAKE dbname=x', 'host=db password=••• dbname=x'],
  ['Authorization: Basic FAKE', 'Authorization: Basic •••'],
  ['sent Basic dXNlcjpwYXNz', 'sent Basic •••'],
  ['sent Bearer FAKE12', 'sent Bearer •••'],
  ['X-Api-Key: FAKE12', 'X-Api-Key: •••'],
  ['Cookie: a=FAKE; b=FAKE', 'Cookie: •••'],
  ['{"password":"a FAKE","user":"ann"}', '{"password":"•••","user":"ann"}'],
  ["UPDATE users SET password = 'FAKE' WHERE id = 1", "UPDATE users SET password = '•••' WHERE id = 1"],
  ["CREATE USER a IDENTIFIED BY 'FAKE'", "CREATE USER a IDENTIFIED BY '•••'"],
  ['AUTH default FAKE12', 'AUTH default •••'],
  ['run --db-password FAKE12', 'run --db-password •••'],
  ['GET /verify/eyJhbGciOi.eyJFAKE.FAKE', 'GET /verify/•••'],
  ['with ghp_FAKEFAKEFAKE', 'with •••'],
  ['rejected sk-proj-FAKE_0000-fake-1111-FAKE', 'rejected •••'],
  ['with sk-FAKE0000fake1111FAKE2222', 'with •••'],
  ['BEGIN PRIVATE KEY-----\nFAKE\n-----END', 'BEGIN PRIVATE KEY-----•••\n\n-----END'],
];

test.each(SECRETS)('masks %j', (text, masked) => {
  expect(maskText(text)).toBe(masked);
  expect(maskText(masked)).toBe(masked);
  expect(maskText(JSON.stringify({ label: text }))).not.toContain('FAKE');
  expect(maskKeepingLength(text)).toHaveLength(text.length);
  expect(maskKeepingLength(text)).not.toContain('FAKE');
});

test('masks an attribute in a line of OTLP JSON', () => {
  expect(maskText('{"key":"db.password","value":{"stringValue":"FAKE"}}')).not.toContain('FAKE');
});

test.each([
  'Client->>TokenService: oauth2Login',
  'Client → Authorization: request code',
  'GET /reset?token={token}&code=DE&key=name',
  'Authorization: Bearer <token>',
  'Authorization: Bearer ${API_TOKEN}',
  'send the bearer token after basic validation',
  'docs/token.md:12:5 MER104 unexpected token: arrow',
  'http://localhost:3000/users/ann@example.com',
  'k8s.secret.name=registry usage.input_tokens=12',
  'UPDATE users SET password=$1',
  'GET /docs/sk-learn-model-selection-guide',
  'GET /x?withCredentials=true',
])('leaves %j alone', (text) => {
  expect(maskText(text)).toBe(text);
  expect(hasSecret(text)).toBe(false);
});

test('masked JSON keeps its structure', async () => {
  const pieces = ['password', '=', ':', '"', "'", '\\', ' ', '://', '@', '?', ';', 'a1b2c3', '\n', 'Bearer ', 'cookie'];
  const text = fc.array(fc.constantFrom(...pieces)).map((parts) => parts.join(''));
  await fc.assert(
    fc.property(text, text, fc.constantFrom(0, 2), (a, b, indent) => {
      expect(JSON.parse(maskText(JSON.stringify({ a, list: [b, a], token: b, n: 1 }, null, indent)))).toEqual({
        a: expect.any(String),
        list: [expect.any(String), expect.any(String)],
        token: expect.any(String),
        n: 1,
      });
    }),
    { numRuns: 2000 },
  );
});

test('masks known values wherever they occur', () => {
  expect(maskText('401: "opensesame" has expired', ['opensesame', ''])).toBe('401: "•••" has expired');
});

test('masks a secret attribute by name, and where a label quotes its value', () => {
  expect(maskData({ label: 'GET /reset/FAKE12', attributes: { 'reset.token': 'FAKE12', page: 3 } })).toEqual({
    label: 'GET /reset/•••',
    attributes: { 'reset.token': '•••', page: 3 },
  });
});

test('masks both output streams', () => {
  const written: string[] = [];
  const write = (text: string): void => void written.push(text);
  const io = maskOutput({ out: write, err: write });
  io.out('token=a');
  io.err('token=b');
  expect(written).toEqual(['token=•••', 'token=•••']);
});

test.each([
  [
    'postgresql',
    "SELECT a1 FROM t WHERE b = 'it''s' AND c > 4.5 AND d = $1",
    "SELECT a1 FROM t WHERE b = '•••' AND c > ••• AND d = $1",
  ],
  [
    'postgresql',
    `/* don't */ UPDATE "t's" SET a = $x$b$x$, c = 'cut off`,
    `/* don't */ UPDATE "t's" SET a = •••, c = '•••'`,
  ],
  ['postgresql', "INSERT INTO t VALUES ('a\\', 'b')", "INSERT INTO t VALUES ('•••'"],
  ['postgresql', `INSERT INTO t VALUES ('{"a": "b"}', ?)`, "INSERT INTO t VALUES ('•••', ?)"],
  ['mysql', 'UPDATE `t` SET a = "b", c = 0xFF', 'UPDATE `t` SET a = "•••", c = •••'],
  ['mariadb', 'SELECT "t"."a" FROM "t" WHERE "t"."b" = "c"', 'SELECT "t"."a" FROM "t" WHERE "t"."b" = "•••"'],
  ['mongodb', '{"find":"?","filter":{"email":"a\\"b","age":41}}', '{"find":"?","filter":{"email":"•••","age":•••}}'],
  ['redis', 'SET cart:1 two\nlines EX 60\nGET cart:2', 'SET cart:1 •••\nGET cart:2'],
  ['redis', 'SET cart:1 [1 other arguments]', 'SET cart:1 [1 other arguments]'],
  ['redis', 'auth word', 'auth •••'],
])('masks the data in a statement for %s: %j', (system, statement, masked) => {
  const event = (text: string) => ({
    attributes: { 'db.system': system, 'db.statement': text, 'db.query.text': text },
  });
  expect(maskData(event(statement))).toEqual(event(masked));
  expect(maskData(event(masked))).toEqual(event(masked));
});

test.each([
  ['db.query.parameter.0', '•••'],
  ['db.query.parameter.name', '•••'],
  ['db.statement.parameters', '•••'],
  ['jdbc.params[0]', '•••'],
  ['gen_ai.input.messages', '•••'],
  ['gen_ai.prompt.0.content', '•••'],
  ['gen_ai.tool.call.arguments', '•••'],
  ['llm.output_messages.0.message.content', '•••'],
  ['input.value', '•••'],
  ['gen_ai.prompt.name', 'text'],
  ['gen_ai.request.model', 'text'],
  ['db.query.summary', 'text'],
])('the attribute %s is shown as %s', (name, shown) => {
  expect(maskData({ attributes: { [name]: 'text' } }).attributes[name]).toBe(shown);
});

test('masks the literals of SQL in labels and messages, but not in the diagram', () => {
  const data = (value: string) => ({
    label: `update t set a = '${value}'`,
    text: `"SELECT a FROM t WHERE b='${value}'" isn't drawn`,
    arrows: [{ text: "UPDATE t SET a = 'paid'" }],
  });
  expect(maskData(data('paid'))).toEqual(data('•••'));
});

test("masks a statement among the labels of an event's span", () => {
  const event = (value: string) => ({
    ...{ from: 'Shop', to: 'Cache', label: 'SET' },
    attributes: { 'db.system': 'redis' },
    span: { protocol: 'database', labels: ['SET k', `SET k ${value}`] },
  });
  expect(maskData(event('value'))).toEqual(event('•••'));
});

test('masks a statement of any length', () => {
  const event = (value: string) => ({ attributes: { 'db.statement': `{"a":"${value}"` } });
  expect(maskData(event('x'.repeat(20_000_000)))).toEqual(event('•••'));
});

const SHOWN = new ShownFields([{ fields: ['orderId'], texts: ['capture(orderId)', 'BEGIN'] }]);

test.each([
  [
    '10:00:11 INFO shop: calling capture order_id=7 card=4111 1111 ok',
    '10:00:11 INFO shop: calling capture order_id=7 card=••• ok',
  ],
  ['shop: orderId=7, city: Oslo, sum=1,250,n=2', 'shop: orderId=7, city: •••, sum=•••,n=•••'],
  ['LOG: statement: BEGIN', 'LOG: statement: BEGIN'],
  ['msg="capture for ann@x.org" user="ann@x.org" level=info', 'msg="capture for •••" user="•••" level=info'],
  ['{"orderId":7,"a":{"b":"say "hi", ann"},"c":[["x]"],2],"d":1}', '{"orderId":7,"a":{"b":"•••"},"c":•••,"d":•••}'],
  [String.raw`{"log":"{\"card\":\"4 1\",\"orderId\":7}"}`, String.raw`{"log":"{\"card\":\"•••\",\"orderId\":7}"}`],
  ['Parameters: {"name"=>"Ann Lee", :age => 41}', 'Parameters: {"name"=>"•••", :age => •••}'],
  ["{Name:O'Hara Tags:{a b}} mail=<a@b>", '{Name:••• Tags:•••} mail=•••'],
  ['GET http://shop/x?orderId=7&card=41 200', 'GET http://shop/x?orderId=7&card=••• 200'],
  ['name=Ann Lee city: New York, req=Order(to=2 long road, n=2)', 'name=••• city: •••, req=•••, n=•••)'],
  ['User(note=ring me, n=2) user=ann was refused orderId=7', 'User(note=•••, n=•••) user=••• was refused orderId=7'],
  ['shop[12]: capture a[0]=41 b=x;y c=x)y;orderId=7', 'shop[•••]: capture a[0]=••• b=••• c=•••;orderId=7'],
  [
    'SELECT a [["city", "Oslo 5"], ["orderId", 7], ["n", 41]]',
    'SELECT a [["city", "•••"], ["orderId", 7], ["n", •••]]',
  ],
  ["INSERT INTO t (a, b) VALUES ('Oslo (5)', 41) ok", "INSERT INTO t (a, b) VALUES ('••• (•••)', •••) ok"],
  ["INSERT INTO t (a) VALUES ('Oslo 5'), (41) ok", "INSERT INTO t (a) VALUES ('•••'), (•••) ok"],
  [
    "select * from t where a in ('Oslo 5', 'x7') or b like 'Ann%'",
    "select * from t where a in ('•••', '•••') or b like '•••%'",
  ],
  ['sent to ann@mail.example for orderId=o7@shop.example', 'sent to ••• for orderId=o7@shop.example'],
  ['password=capture note="not closed 41', 'password=••• note="•••'],
])('hides the other fields of %j', (line, hidden) => {
  expect(showText(line, SHOWN)).toBe(hidden);
  expect(showText(hidden, SHOWN)).toBe(hidden);
});

test('hides a field of any length', () => {
  expect(showText(`a="${'x '.repeat(5_000_000)}" b=${'y'.repeat(5_000_000)}`, SHOWN)).toBe('a="•••');
});

test('leaves the line that maps a participant alone', () => {
  const line = 'add `participants: { "Auth": "idp-2", TokenStore: redis01 }`';
  expect(maskText(`${line} token: abc123`)).toBe(`${line} token: •••`);
});

test.each(['\u001b', '\\u001b', '\\\\u001b', '\\x1b'])(
  'a colour code with %j hides no secret and no field',
  (escape) => {
    const pair = (name: string, value: string): string => `${escape}[36m${name}${escape}[0m=${value}`;
    const line = (...[password, card]: string[]): string => `${pair('password', password!)} ${pair('card', card!)} ok`;
    expect(maskText(line('sunshine', '41'))).toBe(line('•••', '41'));
    expect(maskKeepingLength(line('sunshine', '41'))).toBe(line('••••••••', '41'));
    expect(showText(line('sunshine', '41'), SHOWN)).toBe(line('•••', '•••'));
  },
);
