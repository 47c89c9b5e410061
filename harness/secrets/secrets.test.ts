import { expect, test } from '@jest/globals';
import fc from 'fast-check';
import { hasSecret, maskData, maskKeepingLength, maskOutput, maskText } from './index.ts';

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
  'GET /x?withCredentials=true',
])('leaves %j alone', (text) => {
  expect(maskText(text)).toBe(text);
  expect(hasSecret(text)).toBe(false);
});

test('masked JSON keeps its structure', () => {
  const pieces = ['password', '=', ':', '"', "'", '\\', ' ', '://', '@', '?', ';', 'a1b2c3', '\n', 'Bearer ', 'cookie'];
  const text = fc.array(fc.constantFrom(...pieces)).map((parts) => parts.join(''));
  fc.assert(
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
