/** Narrows the requests of the user, so that a diagram of one change is not checked against another. */
import type { Request } from './labels.ts';
import type { Kind } from './inventory.ts';

const OF_EXISTING = /\b(chang|updat|edit|modifi|upgrad|scal)\w+|\bnew (spec|version|image)/i;
const OF_METADATA = /\b(annotat|label|metadata)/i;

const DIRECTIONS: readonly (readonly [RegExp, string])[] = [
  [/\bscale.*\b(up|out)\b|\bincrease/i, 'up'],
  [/\bscale.*\bdown\b|\bscale in\b|\bdecrease/i, 'down'],
];

/** The user's `apply` creates an object, unless it is drawn above or the label says that it changes. */
export function asInput(request: Request, text: string, above: readonly Request[]): Request {
  if (/^creates? ?(or|\/)/i.test(text)) return { ...request, verb: 'create or change' };
  const exists = OF_EXISTING.test(text.replace(/^create.*/i, '')) || above.some(({ kind }) => kind === request.kind);
  if (request.verb === 'apply') return asInput({ ...request, verb: exists ? 'update' : 'create' }, text, above);
  if (request.verb !== 'update' || OF_METADATA.test(text)) return request;
  return request.kind?.effects.has('spec') === true ? { ...request, changes: changesIn(text, request.kind) } : request;
}

/** A word names a field of the `spec` if the log has a change of that field. */
function changesIn(text: string, { effects }: Kind): readonly string[] {
  const words = text.toLowerCase().replace('scale', 'replicas').replace('image', 'image template').split(/\W+/);
  const fields = new Set(words.map((word) => `spec.${word}`).filter((field) => effects.has(field)));
  const directions = DIRECTIONS.filter(([pattern]) => pattern.test(text)).map(([, effect]) => effect);
  const [, before, after] = /\b(\d+) ?(?:to|->|→) ?(\d+)\b(?!\.)/.exec(text) ?? [];
  if (/scale|replicas/i.test(text) && before !== after) directions.push(Number(before) < Number(after) ? 'up' : 'down');
  return ['spec', ...fields, ...directions];
}
