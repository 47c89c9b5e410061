/** Warns about an operation that matches an arrow, although its statement or its peer speaks against that arrow. */
import { memoize } from '../../../../core/base/collections/index.ts';
import { partsOfName } from '../../../../core/base/words/index.ts';
import { messageSubjects, messageText } from '../../../../core/checker/summary/arrow-names.ts';
import type { Contract, ContractMessage } from '../../../../core/contract/index.ts';
import { clausesOf, drawnClauses } from '../../conventions/index.ts';
import type { Batch, Draft } from '../batch.ts';

/** Looks at the calls in scope. */
export function noteContradictions(batch: Batch, drafts: readonly Draft[]): void {
  for (const draft of drafts) {
    const [message] = draft.messages;
    if (message === undefined || draft.entry === undefined || draft.event.kind === 'reply') continue;
    if (draft.event.span.protocol === 'database') noteLostClause(batch, draft, message);
    noteOppositePeer(batch, draft, message);
  }
}

/** A statement that is not recorded would look the same without the clause. */
function noteLostClause({ plan: { contract }, warnings }: Batch, draft: Draft, first: ContractMessage): void {
  const statement = draft.event.attributes?.['db.query.text'];
  const lostIn = (message: ContractMessage): string | undefined =>
    drawnClauses(contract.drawn[message.drawn]?.text ?? '').find((one) => !clausesOf(String(statement)).includes(one));
  if (draft.messages.some((message) => lostIn(message) === undefined)) return;
  const problem = statement === undefined ? 'its span records no statement' : 'its statement lacks that';
  const key = `${messageText(contract, first.index)} draws ${lostIn(first)}, but ${problem}`;
  warnings.add({ key, kind: 'contradicted-label', subjects: messageSubjects(contract, first.index) }, draft);
}

/** The two sides of each pair of roles. */
const OPPOSITES: readonly (readonly [RegExp, RegExp])[] = [
  [/^(?:primary|master|leader|writer?|rw)$/u, /^(?:replicas?|slave|follower|secondary|standby|read(?:er|only)?|ro)$/u],
  [/^(?:prod|production|live)$/u, /^(?:staging|sandbox)$/u],
  [/^(?:source|origin)$/u, /^(?:target|destination)$/u],
  [/^(?:old|legacy)$/u, /^new$/u],
  [/^(?:private|internal)$/u, /^(?:public|external)$/u],
];

/** A peer without spans was taken for the receiver by its label or its kind, so only the binding can confirm it. */
function noteOppositePeer(
  { plan: { contract }, warnings }: Batch,
  { original }: Draft,
  message: ContractMessage,
): void {
  const { to, span } = original.event;
  const drawn = roleNamesOf(contract, message);
  const peer = drawn && [to, ...(span?.receiver.aliases ?? [])].find((name) => areOpposite(drawn.words, wordsOf(name)));
  if (drawn === undefined || peer === undefined) return;
  const key = `${drawn.label} was assumed to be ${peer}, whose name has the opposite role`;
  warnings.add({ key, kind: 'opposite-peer', subjects: [drawn.label], value: peer });
}

function roleNamesOf({ lifelines }: Contract, { to }: ContractMessage): { label: string; words: string[] } | undefined {
  const { label = '', isMapped } = lifelines[to ?? -1] ?? {};
  const words = isMapped === true ? [] : wordsOf(label);
  return words.length === 0 ? undefined : { label, words };
}

/** Those words of a name that are roles. */
const wordsOf = memoize((name: string): string[] =>
  partsOfName(name.replace(/\d+/gu, ' ')).filter((word) => OPPOSITES.flat().some((role) => role.test(word))),
);

const has = (words: readonly string[], role: RegExp): boolean => words.some((word) => role.test(word));

const areOpposite = (drawn: readonly string[], recorded: readonly string[]): boolean =>
  OPPOSITES.flatMap(([one, other]) => [[one, other] as const, [other, one] as const]).some(
    ([own, opposite]) => has(drawn, own) && has(recorded, opposite) && !has(recorded, own) && !has(drawn, opposite),
  );
