// `npm run types` fails if a line below an expected error compiles.
import { expect, test } from '@jest/globals';
import { joined, sentence, showAsIs, ShownFields, showText, type RawText, type ShownText } from './index.ts';

const label: RawText = 'refused for Rose Baker';

test('a sentence takes chosen texts, names, numbers and our own words', () => {
  const names = joined(['cache-1', 'cache-2'].map(showAsIs), ' and ');
  const text = sentence`${names} ${'got'} "${showText(label, new ShownFields([]))}" ${2} times\t`;
  expect(text).toBe('cache-1 and cache-2 got "refused for •••" 2 times\t');
});

test('only the compiler keeps the text of a trace out of one', () => {
  const refused: ShownText[] = [
    // @ts-expect-error A plain template makes no shown text.
    `got ${label}`,
    // @ts-expect-error The text is raw.
    sentence`got ${label}`,
    // @ts-expect-error A text that is made from it is raw too.
    sentence`got ${JSON.stringify(label.trim())}`,
    // @ts-expect-error So is a template with it.
    sentence`got ${`"${label}"`}`,
    // @ts-expect-error It is no name.
    showAsIs(label),
    // @ts-expect-error It is no separator.
    joined([sentence`a`, sentence`b`], label),
  ];
  expect(refused.filter((text) => !text.includes('Rose'))).toEqual([]);
});
