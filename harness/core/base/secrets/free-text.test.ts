import { afterEach, expect, test } from '@jest/globals';
import { setCustomSecrets, showCode, ShownFields, showText } from './index.ts';

const USED = [
  { fields: ['number', 'id'], texts: ['charge(number)', 'GET /orders/{id}', 'POST /reset/{token}', 'Zahlung'] },
];
const SHOWN = new ShownFields(USED);
afterEach(() => {
  setCustomSecrets();
});

test.each([
  ['2027-01-04T10:00:01.5Z WARN charge refused for Rose Baker', '2027-01-04T10:00:01.5Z WARN charge refused for •••'],
  ['Rose Baker was refused', '••• was refused'],
  ['ERROR Connection lost after 30s with 503', 'ERROR Connection lost after 30s with 503'],
  ['closing because: lease expired', 'closing because: lease expired'],
  ['subject: lung cancer, number: 7', 'subject: •••, number: 7'],
  ['refused for one who is pregnant', 'refused for one who is •••'],
  ['sent with c2FtcGxlOnNhbXBsZTE= by vorquen(admin)', 'sent with •••= by •••(•••)'],
  ['{"id":31,"owner":{"id":"X-7"},"request":{"id":31}}', '{"id":31,"owner":{"id":"•••"},"request":{"id":31}}'],
  ['GET /diagnoses/asthma/notes', 'GET /diagnoses/•••/notes'],
  ['card number: 4111 1111 card.number=4111 number=7', 'card number: ••• card.number=••• number=7'],
  ['said "ring me" to rose@garden.example', 'said "•••" to •••'],
  ['login(bob, sunshine) <word>sunshine</word>', 'login(•••, •••) <word>•••</word>'],
  ['wrong password sunshine number=7', 'wrong password ••• number=7'],
  ['GET /orders/17 GET /patients/17', 'GET /orders/17 GET /patients/•••'],
  ['POST /reset/sunshine', 'POST /reset/•••'],
  ['{"msg":"charge for Ann","error":"card 4111 declined"}', '{"msg":"charge for •••","error":"card ••• declined"}'],
  ['Zahlung abgelehnt, chrage, reserveStock', 'Zahlung •••, chrage, reserveStock'],
  ['at shop/cart.js:12 from 203.0.113.7', 'at shop/cart.js:12 from •••'],
])('%j is shown as %j', (text, shown) => {
  expect([showText(text, SHOWN), showText(shown, SHOWN)]).toEqual([shown, shown]);
});

test('a text may repeat a value that is shown anyway, but not as a part of another', () => {
  expect(showText('job 77 from 10.0.0.77', SHOWN, ['77'])).toBe('job 77 from •••');
});

test('an English word, or the name of a field or a function, is shown if two runs have it', () => {
  const shown = new ShownFields([{ fields: [], texts: [], repeated: ['lettuce', 'qty', 'zorb', 'vorquen'] }]);
  expect(showText('lettuce qty=30 zorb() for vorquen with asthma', shown)).toBe(
    'lettuce qty=••• zorb() for ••• with •••',
  );
});

test('a drawn card number is hidden, unless the config shows it', () => {
  const used = [{ fields: ['cardNumber', 'cardId'], texts: ['pay(cardNumber, cardId)', 'GET /cards/{pin}'] }];
  const text = 'GET /cards/7391 cardNumber=4111 cardId=77';
  expect(showText(text, new ShownFields(used))).toBe('GET /cards/••• cardNumber=••• cardId=77');
  setCustomSecrets({ show: ['cardNumber'] });
  expect(showText(text, new ShownFields(used))).toBe('GET /cards/••• cardNumber=4111 cardId=77');
});

test('for test data, only secrets are hidden', () => {
  setCustomSecrets({ show: 'all' });
  expect(showText('for Ann card=4111 password=x1', new ShownFields(USED))).toBe('for Ann card=4111 password=•••');
});

test('code loses only the unusual words of its strings, and long numbers', () => {
  const code = (...values: string[]): string => `zorb.emit('order.paid', '${values[0]}', ${values[1]}, 200)`;
  expect(showCode(code('vorquen', '41111111'), SHOWN)).toBe(code('•••', '•••'));
});
