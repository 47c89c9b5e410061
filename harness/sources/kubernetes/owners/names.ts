/** Keeps for each arrow the objects that its label names. */
import type { Flow } from '../../../core/contract/index.ts';
import type { Candidate, Families } from './families.ts';
import type { ApiObject } from './objects.ts';

/** A name is required. A word such as `migration` counts only if some object of that arrow has it in its name. */
export function withNamedObjects(families: Families, { steps }: Flow): Families {
  const fitOf = ({ object, message }: Candidate, root: ApiObject | undefined): number => {
    const { name, qualifiers = [] } = steps[message]?.request ?? {};
    const parts = object.name.replace(root?.name ?? '', '').split('-');
    const isNamed = name === undefined || name === object.name || parts.includes(name.replace(/.*-/, ''));
    return isNamed ? qualifiers.filter((word) => parts.some((part) => isSameWord(word, part))).length : -1;
  };
  const isExempt = ({ object }: Candidate, root: ApiObject | undefined): boolean =>
    object === root || object.name === '';
  const best = new Map<number, number>();
  for (const [root, own] of families)
    for (const one of own.filter((other) => !isExempt(other, root)))
      best.set(one.message, Math.max(best.get(one.message) ?? 0, Math.sign(fitOf(one, root))));
  return new Map(
    [...families].map(([root, own]) => [
      root,
      own
        .filter((one) => isExempt(one, root) || Math.sign(fitOf(one, root)) === best.get(one.message))
        .filter(({ object, message }) => hasDrawnRole(object, root, steps[message]?.request?.qualifiers)),
    ]),
  );
}

/** Among objects of the run's own kind, `original Secret` is the run's object, and `Secret copy` any other. */
function hasDrawnRole(object: ApiObject, root: ApiObject | undefined, words: readonly string[] = []): boolean {
  const otherRole = object === root ? ['copy', 'copies', 'replica', 'child'] : ['original', 'source'];
  return object.resource !== root?.resource || !words.some((word) => otherRole.includes(word));
}

/** Names abbreviate: `migration` is `migrate`, and `credentials` is `creds`. */
const isSameWord = (word: string, part: string): boolean => word.slice(0, 4) === part.slice(0, 4);
