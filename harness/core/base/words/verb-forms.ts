/** The other forms of an English verb. */
import { loadVerbs } from './load-verbs.cjs';

/** A shorter word, such as `to` or `ok`, is seldom a verb. A past form states a result: `storing` is not yet `stored`. */
const HAS_FORMS = /^[a-z]{3,}$(?<![^e]ed)/;
/** With a bare ending, `hop` and `strip` would be other verbs. */
const DOUBLES_ITS_END = /^[^aeiou]*[aeiou][^aeiouwxy]$/;

/**
 * The word in lower case, and then its past forms and its form with `-ing`: `stopped` and `stopping` for `stop`. Some of
 * them are no words. The bare endings add what the library lacks, such as `synced`, `canceled` and `enqueueing`.
 */
export function formsOf(written: string): readonly string[] {
  const word = written.toLowerCase();
  if (!HAS_FORMS.test(word)) return [word];
  const { model, methods } = loadVerbs();
  const { toInfinitive, conjugate } = methods.two.transform.verb;
  const verbs = /(?:ing|s)$/.test(word) ? [word, toInfinitive(word, model)] : [word];
  const forms = verbs.flatMap((verb) => {
    const { PastTense, Gerund, Participle } = conjugate(verb, model);
    const bare = DOUBLES_ITS_END.test(verb) ? [] : [verb.replace(/e?$/, 'ed'), `${verb}ing`];
    return [PastTense, Gerund, Participle, ...bare].filter((form) => form !== undefined);
  });
  return [...new Set([word, ...forms])];
}
