/** A drawn value that spans or HTTP exchanges do not supply prevents a pass, since a wrong one would look the same. */
import { groupsOf } from '../../base/collections/index.ts';
import { claimsOf, placeName } from '../../contract/index.ts';
import type { Note, SpecVerdict } from '../../verdict/index.ts';
import { asOperations } from '../matching/as-operations.ts';
import type { Findings } from './findings.ts';

/** The notes on the constants, shared names and conditions that were not compared. */
export function unsuppliedNotes({ contract, inside }: Findings, { uncheckedTexts = [] }: SpecVerdict): Note[] {
  const span = inside[0]?.sourced.event.span;
  if (span === undefined || uncheckedTexts.length === 0) return [];
  const where = span.isExchange === true ? 'in the bodies, queries or headers' : 'among the attributes of the spans';
  const unchecked = (contract.values?.claims ?? claimsOf(asOperations(contract))).filter((claim) =>
    uncheckedTexts.some(({ line, text }) => line === claim.place.line && text === claim.text),
  );
  return groupsOf(unchecked, ({ text }) => text).map((claims) => {
    const [{ text, fields }] = claims;
    const places = claims.map(({ place }) => placeName(contract, place)).join(', ');
    return {
      kind: 'unread-value',
      text: `"${text}" (${places}) could not be checked; it needs ${fields.join(' and ')} ${where}`,
      subjects: [text],
    };
  });
}
