/** A drawn value that was not compared prevents a pass if the trace should have it, since a wrong one would look the same. */
import { groupsOf } from '../../base/collections/index.ts';
import { claimsOf, placeName, type Claim, type Contract } from '../../contract/index.ts';
import type { Note, SpecVerdict, UncheckedText } from '../../verdict/index.ts';
import { asOperations } from '../matching/as-operations.ts';
import type { Findings } from './findings.ts';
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
    const reason = span === undefined ? misspelling(findings, equal) : `it needs ${fields.join(' and ')} ${where}`;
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

function misspelling(findings: Findings, claims: readonly Claim[]): string | undefined {
  const similar = misspeltField(findings, claims);
  return similar === undefined ? undefined : `its events have the similar field "${similar}", so correct one name`;
}
