/** Says which callers are the drawn operator, and what had to be assumed about them. */
import { isSecretName } from '../../../core/base/secrets/index.ts';
import type { DrawnOperator } from '../../../core/contract/flow-types.ts';
import { quoted } from '../../../core/contract/patterns/names.ts';
import { writesOf, type ReadArrow } from './arrows.ts';
import { creatorsOfSubject, effectsOf, isComponent, mayBeOperator, type Cast, type Casts } from './callers.ts';
import type { Party } from './parties.ts';

/** How to tell an operator from its test. */
export const SEPARATION =
  'give the operator a client with a UserAgent of its own (see docs/kubernetes/operators.md#2-record-your-tests)';

/** The arrows as they are drawn, and those that are compared with the log. */
export interface Arrows {
  readonly all: readonly ReadArrow[];
  readonly checked: readonly ReadArrow[];
}

/** A status may be written more often than drawn, and an arrow that is left out of the check is still drawn. */
export function operatorOf(casts: Casts, { all, checked }: Arrows): Omit<DrawnOperator, 'allowsUndrawn'> {
  const own = [...casts].filter(([party]) => mayBeOperator(party));
  const isChecked = ({ arrow }: ReadArrow): boolean => checked.some((one) => one.arrow === arrow);
  const sent = all.filter(({ from }) => mayBeOperator(from));
  const allowed = sent
    .flatMap((one) => writesOf(one).filter(({ verb }) => verb === 'status' || !isChecked(one)))
    .flatMap(writesFor);
  // A deletion that one flow draws may still undo what another draws.
  const drawn = sent
    .flatMap(writesOf)
    .flatMap(writesFor)
    .filter(({ resource, effect }) => resource !== undefined && effect !== 'delete');
  const isWriting = (party: Party): boolean => checked.some((one) => one.from === party && writesOf(one).length > 0);
  return {
    isDrawn: own.some(([party, { callers }]) => isWriting(party) && !callers.some(isComponent)),
    callers: own.flatMap(([, { callers }]) => callers.filter((one) => !isComponent(one)).map(({ name }) => name)),
    isShared: own.some(([party, cast]) => isShared(party, cast, all)),
    allowed,
    drawn,
  };
}

const writesFor = (request: ReturnType<typeof writesOf>[number]): DrawnOperator['allowed'] =>
  effectsOf(request).map((effect) => ({ resource: request.kind?.resource, effect }));

/** Whether the participant's callers also create all objects that the runs are about. */
function isShared(party: Party, { callers }: Cast, all: readonly ReadArrow[]): boolean {
  const creators = creatorsOfSubject(all);
  const isOwn = (creator: string): boolean => callers.some((one) => one.name === creator);
  return mayBeOperator(party) && creators.length > 0 && creators.every(isOwn);
}

/** One note for all callers that were not found by their name, and the one line that confirms them. */
export function assumptionOf(casts: Casts, all: readonly ReadArrow[]): { note: string; line: string } | undefined {
  const rows = [...casts]
    .filter(([party, cast]) => cast.isAssumed === true && !isShared(party, cast, all))
    .map(([{ lifeline }, { callers }]) => ({ ...lifeline, names: callers.map(({ name }) => JSON.stringify(name)) }));
  if (rows.length === 0) return undefined;
  const facts = rows.map(({ label, names }) => `${quoted(label)} was assumed to be the caller ${names.join(' and ')}`);
  const line = `participants: { ${rows.map(({ id, names }) => entryOf(id, names.join(', '))).join(', ')} }`;
  const advice = `to confirm it, bind it with { vocabulary: kubernetes, ${line} }, as the command "bind" does`;
  return { line, note: `${facts.join(', and ')}; ${advice}` };
}

/** Without the spaces, the entry of a participant such as `Auth` looks like a credential, and is masked. */
const entryOf = (id: string, names: string): string =>
  `${JSON.stringify(id)}: [${isSecretName(id) ? ` ${names} ` : names}]`;

/** A note for each operator that the log cannot tell from the test. A binding that names the caller accepts that. */
export const sharingNotes = (casts: Casts, all: readonly ReadArrow[]): { text: string; isAccepted: boolean }[] =>
  [...casts]
    .filter(([party, cast]) => isShared(party, cast, all))
    .map(([{ lifeline }]) => ({
      text: `the test and ${quoted(lifeline.label)} are both the caller ${creatorsOfSubject(all).map(quoted).join(' and ')}, so a write of the test may have counted as the operator's; ${SEPARATION}`,
      isAccepted: lifeline.isMapped === true,
    }));
