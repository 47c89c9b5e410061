import { expect, test } from '@jest/globals';
import { codeLinesOf, conditionsAt } from './conditions.ts';

const count = (file: string, text: string, line: number) =>
  conditionsAt(file, codeLinesOf(file, text), line).conditions;

const JAVASCRIPT = `export async function buy(
  order,
) {
  // if this were a condition
  if (order.isFree && !order.isGift) return log('if only');

  await charge(order).catch(() => undefined);
}
const wrap = (order) => order.paper ?? 'plain';
function send() {
  mail();
}`;

const PYTHON = `class Shop:
    @route(
        '/buy',
    )
    def buy(self, order):
        """Charges the order
if it has a price."""
# or not
        if order.is_free or order.is_gift:
            return
        try:
            charge(order)
        except Declined:
            pass

    def send(self):
        while mail(): pass`;

const JAVA = `class Shop {
  void buy(Order order) {
    hold(order);
    if (order.isFree()) return;
  }

  void send() {
    while (mail()) {}
  }
}`;

test.each([
  ['a.js', 1, 3, JAVASCRIPT],
  ['a.js', 9, 1, JAVASCRIPT],
  ['a.js', 10, 0, JAVASCRIPT],
  ['a.py', 2, 3, PYTHON],
  ['a.py', 5, 3, PYTHON],
  ['a.py', 16, 1, PYTHON],
  ['A.java', 3, 1, JAVA],
])(
  'the function of %s in line %i has %i conditions, without those of its comments and neighbors',
  (file, line, wanted, text) => {
    expect(count(file, text, line)).toBe(wanted);
  },
);

test('a function that is not in its file has no count', () => {
  expect(count('a.js', '', 7)).toBeUndefined();
});

const digest = (file: string, body: string) => conditionsAt(file, codeLinesOf(file, `buy():\n  ${body}`), 1).digest;

test.each([
  ['a.js', 'if (kind === "OLD") return;'],
  ['a.js', 'if (\n    a &&\n    // why\n    OLD\n  ) return;'],
  ['a.js', 'const isFree = OLD;\n  if (isFree) return;'],
  ['a.js', 'OLD\n    ? skip()\n    : charge();'],
  ['a.js', 'switch (OLD) {\n    case 1: return;\n  }'],
  ['a.py', 'if (\n    total\n    > OLD\n  ):\n    return'],
])('a replaced condition changes the digest in %s: %j', (file, body) => {
  expect(digest(file, body.replace('OLD', 'NEW'))).not.toBe(digest(file, body));
});

test('layout, comments and other statements do not change the digest', () => {
  const edited = 'log("if")\r\n  if (\r\n    a &&\r\n    b === "x" // why\r\n  ) {\r\n    pay()\r\n  }';
  expect(digest('a.js', edited)).toBe(digest('a.js', "if (a && b === 'x') {\n    charge();\n  }"));
});
