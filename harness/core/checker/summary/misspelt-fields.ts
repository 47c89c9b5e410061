/** A log need not have every drawn field. But if its events have `amout` where `amount` is drawn, one name is wrong. */
import { drawnValuesOf, foldValueName, isOneEditApart, type Claim, type Contract } from '../../contract/index.ts';
import type { Fields } from '../matching/field-values.ts';
import { perContract } from '../matching/per-contract.ts';
import type { Findings } from './findings.ts';

/** Shorter names often differ in one letter without being related, as `node` and `mode` do. */
const NAME_CHARS_MIN = 5;

/** A nested field is named by its last part. */
const nameOf = (attribute: string): string => attribute.slice(attribute.lastIndexOf('.') + 1);

/** Both names are folded. */
const isMisspelt = (field: string, name: string): boolean =>
  field.length >= NAME_CHARS_MIN && isOneEditApart(field, name);

/** The attributes that are not drawn, and may be a misspelling of a drawn field. */
export const similarFieldsOf = perContract((contract: Contract): Pick<Fields, 'isRead'> => {
  const drawn = (contract.values ?? drawnValuesOf(contract)).fields.map(foldValueName);
  const isSimilar = (name: string): boolean => !drawn.includes(name) && drawn.some((one) => isMisspelt(one, name));
  return { isRead: (attribute) => isSimilar(foldValueName(nameOf(attribute))) };
});

/** The field that the events of these claims' arrows have in place of the drawn one. */
export function misspeltField(findings: Findings, claims: readonly Claim[]): string | undefined {
  const recorded = [...attributesAt(findings, claims)].map(nameOf);
  const absent = claims
    .flatMap(({ fields }) => fields.map(foldValueName))
    .filter((field) => !recorded.some((name) => foldValueName(name) === field));
  return recorded
    .filter(similarFieldsOf(findings.contract).isRead)
    .find((name) => absent.some((field) => isMisspelt(field, foldValueName(name))));
}

/** A condition is on no arrow, and may read the field of any event. */
function attributesAt({ contract, inside }: Findings, claims: readonly Claim[]): ReadonlySet<string> {
  const lines = claims.map(({ place }) => place.line);
  const isClaimed = contract.messages.map(({ drawn }) => lines.includes(contract.drawn[drawn]?.line ?? -1));
  const isCondition = !isClaimed.includes(true);
  const names = new Set<string>();
  for (const { messages, sourced } of inside) {
    if (!isCondition && !messages.some((message) => isClaimed[message])) continue;
    for (const name in sourced.event.attributes) names.add(name);
  }
  return names;
}
