/** The other forms of an English verb. */
import { stemmer } from 'stemmer';

/** A shorter word, such as `to` or `ok`, is seldom a verb. */
const VERB = /^[a-z]{3,}$/;

/**
 * The word in lower case, and then its forms with `-ed` and `-ing`: `stopped` and `stopping` for `stop`. Some of them are
 * no words. A past form has no others, since it states a result: `storing` is not yet `stored`.
 */
export function formsOf(written: string): readonly string[] {
  const word = written.toLowerCase();
  if (!VERB.test(word) || /[^e]ed$/.test(word)) return [word];
  const root = word.replace(/(?:ing|ies|e?s|e|y)$/, '');
  const roots = [word, root, root + root.slice(-1), `${root}i`, `${root}y`];
  const forms = roots.flatMap((one) => [`${one}ed`, `${one}ing`]).filter((form) => stemmer(form) === stemmer(word));
  return [...new Set([word, ...forms, ...(IRREGULAR.get(word) ?? [])])];
}

/** No stemmer knows these past forms. */
const IRREGULAR = new Map(
  Object.entries({
    ...{ begin: ['began', 'begun'], bind: ['bound'], build: ['built'], buy: ['bought'], choose: ['chose', 'chosen'] },
    ...{
      find: ['found'],
      get: ['got'],
      hold: ['held'],
      leave: ['left'],
      lose: ['lost'],
      make: ['made'],
      pay: ['paid'],
    },
    ...{ run: ['ran'], sell: ['sold'], send: ['sent'], take: ['took', 'taken'], write: ['wrote', 'written'] },
  }),
);
