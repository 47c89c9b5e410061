/**
 * Reads the shorthand for a run, which lists the names of the arrows that happen:
 *
 *     reserve pack    two calls, each with the reply 200
 *     pack=402        a call with that status
 *     pack=none       a call that gets no reply
 *     pack=lost       a call that never arrives
 *     charge(book)    `book` happens before `charge` replies
 *     pack@2          a call to the second member of its receiver
 *     sync-back       the opposite direction of a bidirectional arrow
 */
import { arrowsOf, ENTRY, type Arrow } from './diagram.ts';
import type { Meaning } from './types.ts';

/** One message of a run with its reply. `start` and `end` are positions on the clock of the run. */
export interface Step {
  readonly arrow: Arrow;
  readonly reply: number | 'none' | 'lost';
  readonly start: number;
  readonly end: number;
  /** The `start` of the latest step that its sender received. */
  readonly parent: number | undefined;
}

/** The steps of a run in the order in which they start, with the entry around all others. */
export function stepsOf(meaning: Meaning, run: string): Step[] {
  const arrows = arrowsOf(meaning);
  const tokens = `${ENTRY}(${run})`.match(/[\w=@-]+|[()]/gu) ?? [];
  const steps: Step[] = [];
  for (const [at, token] of tokens.entries()) {
    if (token === '(' || token === ')') continue;
    const [name = '', reply = '200'] = token.split('=');
    const arrow = arrowNamed(name, arrows);
    steps.push({
      arrow,
      reply: reply === 'none' || reply === 'lost' ? reply : Number(reply),
      start: 2 * at,
      end: 2 * lastTokenOf(at, tokens) + 1,
      parent: parentOf(arrow, steps),
    });
  }
  return steps;
}

/** Whether a step is a call that failed or got no reply. */
export const hasFailed = ({ reply }: Step): boolean => typeof reply !== 'number' || reply >= 400;

function arrowNamed(name: string, arrows: readonly Arrow[]): Arrow {
  const [own = '', member] = name.split('@');
  const [drawn, direction] = own.split('-');
  const arrow = arrows.find((one) => one.name === drawn);
  if (arrow === undefined) throw new Error(`the diagram has no arrow "${name}"`);
  if (member !== undefined) return { ...arrow, to: `${arrow.to}-${member}` };
  return direction === 'back' ? { ...arrow, from: arrow.to, to: arrow.from } : arrow;
}

/** The shop does all its work for the entry, even after another participant has called it back. */
const parentOf = ({ from }: Arrow, earlier: readonly Step[]): number | undefined =>
  (from === earlier[0]?.arrow.to ? earlier[0] : earlier.findLast(({ arrow }) => arrow.to === from))?.start;

/** The position of the bracket that closes a step, or of the step itself if nothing is nested in it. */
function lastTokenOf(first: number, tokens: readonly string[]): number {
  if (tokens[first + 1] !== '(') return first;
  let depth = 0;
  return tokens.findIndex((token, at) => {
    if (at <= first) return false;
    depth += Number(token === '(') - Number(token === ')');
    return depth === 0;
  });
}
