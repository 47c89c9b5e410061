/** Finds the replies of a trace that would make a pass claim more than was checked. */
import { AMBIGUOUS_REPLY, foldValueName, plainLabel, type Contract } from '../../contract/index.ts';
import { eventPlace, type TraceEvent } from '../../trace/index.ts';
import type { Finding } from '../../verdict/index.ts';
import { nameOfLabel } from '../matching/arguments.ts';
import { lifelinesNamed } from '../matching/named-lifelines.ts';
import { arrowText } from './arrow-names.ts';
import type { Findings } from './findings.ts';

type Arrow = Contract['drawn'][number];

/** The first such reply. The Kubernetes vocabulary has its own rules for replies. */
export function doubtOfReplies(findings: Findings): Finding | undefined {
  if (findings.contract.flow !== undefined) return undefined;
  const [text] = unpairedReplies(findings);
  return text === undefined ? undefined : { kind: 'unused-evidence', text };
}

/** No stage checks a reply without a certain call. So an event with its text may be repeated or misplaced. */
function unpairedReplies({ contract, unmatched }: Findings): string[] {
  const isUnpaired = ({ index }: Arrow): boolean =>
    contract.notes.some(({ drawn, reason }) => drawn === index && reason === AMBIGUOUS_REPLY.reason);
  return contract.drawn.filter(isUnpaired).flatMap((arrow) => {
    const found = unmatched.find(({ event }) => isEventOf(contract, arrow, event));
    if (found === undefined) return [];
    return `the trace has ${arrowText(contract, arrow)} (${eventPlace(found)}), but that reply belongs to different calls on different paths; draw it in each branch, after its call`;
  });
}

/** The labels of spans are generated, so they are no arrow's own text. */
function isEventOf(contract: Contract, { from, to, text }: Arrow, event: TraceEvent): boolean {
  const isNode = (label: string, name: string): boolean =>
    lifelinesNamed(contract, name).some((index) => contract.lifelines[index]?.label === label);
  const nameOf = (label: string): string => foldValueName(nameOfLabel(plainLabel(label)));
  const hasText = event.span === undefined && nameOf(event.label) === nameOf(text);
  return hasText && isNode(from, event.from) && isNode(to, event.to);
}
