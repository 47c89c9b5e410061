import { addressesOf, addressOf } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';

const ORDINALS = ['1st', '2nd', '3rd', ...Array.from({ length: 17 }, (_, at) => `${at + 4}th`)];

/** The simplest address of an arrow that selects none but these. An ordinal survives an edit that moves lines. */
export function addressAmong(arrows: readonly number[], arrow: number, diagram: Diagram): string {
  const addresses = addressesOf(diagram);
  const { text = '', at } = diagram.messages[arrow] ?? {};
  const label = text.replace(/\s+/gu, ' ').trim();
  const isOwn = (address: string): boolean => {
    const selected = addresses.find(address)?.arrows ?? [];
    return selected.includes(arrow) && selected.every((one) => arrows.includes(one));
  };
  const all = [label, addressOf(diagram, arrow), ...ORDINALS.map((ordinal) => `${ordinal} ${label}`)];
  return all.find((address) => address !== '' && isOwn(address)) ?? `line ${at?.line}`;
}
