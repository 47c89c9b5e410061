/** A drawn value that spans or HTTP exchanges do not supply prevents a pass, since a wrong one would look the same. */
import { groupsOf } from '../../base/collections/index.ts';
import { claimsOf, placeName, type Claim } from '../../contract/index.ts';
import type { Note, SpecVerdict } from '../../verdict/index.ts';
import { asOperations } from '../matching/as-operations.ts';
import type { Findings } from './findings.ts';

/** The notes on the constants, shared names and conditions that were not compared. */
export function unsuppliedNotes({ contract, inside }: Findings, { uncheckedTexts = [] }: SpecVerdict): Note[] {
  const span = inside[0]?.sourced.event.span;
  if (span === undefined || uncheckedTexts.length === 0) return [];
  const where = span.isExchange === true ? 'in the bodies, queries or headers' : 'among the attributes of the spans';
  // The fields of a drawn body are part of the label's prose.
  const isListed = ({ place, text }: Claim): boolean =>
    uncheckedTexts.some(
      (one) => one.line === place.line && (one.kind === 'prose' ? one.text.includes(text) : one.text === text),
    );
  const isRead = ({ place, text }: Claim): boolean =>
    (contract.textReadings ?? []).some(
      (one) =>
        one.kind === 'argument' && one.isChecked && one.text === text && contract.drawn[one.drawn]?.line === place.line,
    );
  const claims = contract.values?.claims ?? claimsOf(asOperations(contract));
  const unchecked = claims.filter((claim) => isListed(claim) && !isRead(claim));
  return groupsOf(unchecked, ({ text }) => text).map((equal) => {
    const [{ text, fields }] = equal;
    const places = equal.map(({ place }) => placeName(contract, place)).join(', ');
    return {
      kind: 'unread-value',
      text: `"${text}" (${places}) could not be checked; it needs ${fields.join(' and ')} ${where}`,
      subjects: [text],
    };
  });
}
