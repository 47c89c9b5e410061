/** A drawn value that was not compared prevents a pass if the trace should have it, since a wrong one would look the same. */
import { groupsOf } from '../../base/collections/index.ts';
import {
  claimsOf,
  drawnValuesOf,
  placeName,
  type Claim,
  type Contract,
  type DrawnArgument,
} from '../../contract/index.ts';
import type { Note, SpecVerdict, UncheckedText } from '../../verdict/index.ts';
import { asOperations } from '../matching/as-operations.ts';
import { isConstant } from '../matching/field-values.ts';
import { timesTaken, type Findings } from './findings.ts';
import { misspeltField } from './misspelt-fields.ts';

/** The notes on the constants, shared names and conditions that were not compared. */
export function unsuppliedNotes(findings: Findings, { uncheckedTexts = [] }: SpecVerdict): Note[] {
  const { contract, inside } = findings;
  if (uncheckedTexts.length === 0) return [];
  const span = inside[0]?.sourced.event.span;
  const claims = contract.values?.claims ?? claimsOf(span === undefined ? contract : asOperations(contract));
  const unchecked = claims.filter((claim) => isListed(uncheckedTexts, claim) && !isRead(contract, claim));
  const where = span?.isExchange === true ? 'in the bodies, queries or headers' : 'among the attributes of the spans';
  return groupsOf(unchecked, ({ text }) => text).flatMap((equal) => {
    const [{ text, fields }] = equal;
    const reason = span === undefined ? plainReason(findings, equal) : `it needs ${fields.join(' and ')} ${where}`;
    if (reason === undefined) return [];
    const places = equal.map(({ place }) => placeName(contract, place)).join(', ');
    return { kind: 'unread-value', text: `"${text}" (${places}) could not be checked; ${reason}`, subjects: [text] };
  });
}

/** The fields of a drawn body are part of the label's prose. */
const isListed = (texts: readonly UncheckedText[], { place, text }: Claim): boolean =>
  texts.some((one) => one.line === place.line && (one.kind === 'prose' ? one.text.includes(text) : one.text === text));

const isRead = ({ textReadings = [], drawn }: Contract, { place, text }: Claim): boolean =>
  textReadings.some(
    (one) => one.kind === 'argument' && one.isChecked && one.text === text && drawn[one.drawn]?.line === place.line,
  );

/** In plain events, a name or a condition may be prose, but a constant is not. */
function plainReason(findings: Findings, claims: readonly Claim[]): string | undefined {
  const field = claims.find((claim) => isUncomparedConstant(findings, claim))?.fields[0];
  return misspelling(findings, claims) ?? (field && `it needs ${field} among the fields of its events`);
}

/** Whether the claim is a constant or a comparison on an arrow that some run took, and an absent field does not meet it. */
function isUncomparedConstant(findings: Findings, { place, text }: Claim): boolean {
  const { contract } = findings;
  if ((contract.flow ?? contract.isOfControlPlane) !== undefined) return false;
  return [...drawnValuesOf(contract).calls].some(([message, call]) => {
    const arrow = contract.messages[message]?.drawn ?? -1;
    const isTaken = contract.drawn[arrow]?.line === place.line && timesTaken(findings, arrow) > 0;
    return isTaken && call.arguments.some((one) => one.text === text && needsField(one));
  });
}

const needsField = (one: DrawnArgument): boolean =>
  one.kind === 'relation' || (one.kind === 'constant' && !isConstant(undefined, one.value));

function misspelling(findings: Findings, claims: readonly Claim[]): string | undefined {
  const similar = misspeltField(findings, claims);
  return similar === undefined ? undefined : `its events have the similar field "${similar}", so correct one name`;
}
