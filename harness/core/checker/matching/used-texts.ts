/**
 * A drawn text is a label, such as `vote yes`, or prose, such as `the number left`. The trace shows which: if some event
 * has the text, it is a label, and an event with another text is another message.
 */
import { foldValueName, plainLabel, type Contract, type ContractMessage, type Matcher } from '../../contract/index.ts';
import type { SourcedEvent, TraceEvent } from '../../trace/index.ts';
import { hasDrawnArguments, nameOfLabel } from './arguments.ts';
import { contentOf, type ContentTest } from './content.ts';
import { labelIndex } from './label-index.ts';
import { lifelinesNamed } from './named-lifelines.ts';
import { perContract } from './per-contract.ts';
import { acceptsAnyText, hasOwnText, replyTextOf } from './reply-texts.ts';

type Use = NonNullable<Matcher['usedAs']>;

interface TextTests {
  readonly message: ContractMessage;
  readonly verbatim: ContentTest;
  /** Whether the event has the drawn name, with any arguments or none. */
  readonly hasName: (event: TraceEvent) => boolean;
}

/** The variants of one contract that are kept. */
const VARIANTS_MAX = 64;

/** The contract with `usedAs` on each message whose text these events use. */
export function withUsedTexts(contract: Contract, events: readonly SourcedEvent[]): Contract {
  if (!dependsOnTexts(contract)) return contract;
  const uses = contract.messages.map(({ match }) => match.usedAs);
  for (const { event } of events)
    for (const [message, use] of textsUsedBy(contract, event)) if (uses[message] !== 'verbatim') uses[message] = use;
  return contract.messages.every(({ match }, at) => match.usedAs === uses[at]) ? contract : variantOf(contract, uses);
}

/** Whether `withUsedTexts` can change the contract. */
export const dependsOnTexts = (contract: Contract): boolean => textTestsOf(contract).length > 0;

/** The messages whose text an event uses. The labels of spans are generated, so they use none. */
export function textsUsedBy(contract: Contract, event: TraceEvent): readonly (readonly [message: number, Use])[] {
  if (event.span !== undefined) return [];
  const [senders, receivers] = [lifelinesNamed(contract, event.from), lifelinesNamed(contract, event.to)];
  const isOnRoute = ({ message: { from, to } }: TextTests): boolean =>
    senders.includes(from ?? -1) && receivers.includes(to ?? -1);
  return indexOf(contract)(event)
    .filter(isOnRoute)
    .flatMap(({ message: { index }, verbatim, hasName }): (readonly [number, Use])[] => {
      const alike = alikeOf(contract)[index] ?? [];
      if (verbatim(event) !== null) return alike.map((message) => [message, 'verbatim']);
      return hasName(event) ? alike.map((message) => [message, 'name']) : [];
    });
}

/** By message: itself, and the replies of the same text to the same participant. One cohort's `vote yes` is a label for all. */
const alikeOf = perContract(({ messages, drawn }) => {
  const keyOf = (message: ContractMessage): string =>
    acceptsAnyText(message) ? `${message.to} ${drawn[message.drawn]?.text}` : String(message.index);
  const groups = Map.groupBy(messages, keyOf);
  return messages.map((message) => groups.get(keyOf(message))?.map(({ index }) => index));
});

function variantOf(contract: Contract, uses: readonly (Use | undefined)[]): Contract {
  const variants = variantsOf(contract);
  if (variants.size >= VARIANTS_MAX) variants.clear();
  return variants.getOrInsertComputed(uses.join(), () => ({
    ...contract,
    messages: contract.messages.map((message, at) => {
      const usedAs = uses[at];
      return usedAs === undefined ? message : { ...message, match: { ...message.match, usedAs } };
    }),
  }));
}

const variantsOf = perContract(() => new Map<string, Contract>());

const textTestsOf = perContract(({ messages }) => messages.flatMap(testsOf));

const indexOf = perContract((contract) => labelIndex(textTestsOf(contract), ({ message }) => message.match));

function testsOf(message: ContractMessage): readonly TextTests[] {
  const { match } = message;
  const verbatim = { ...match, usedAs: 'verbatim' } as const;
  if (message.kind !== 'reply') return requestTestsOf(message, verbatim);
  if (!acceptsAnyText(message) || !hasOwnText(match)) return [];
  const name = nameOfLabel(plainLabel(match.orMessage ?? ''));
  const hasName = ({ label }: TraceEvent): boolean => name !== '' && nameOfLabel(label) === name;
  return [{ message, verbatim: replyTextOf(verbatim), hasName }];
}

function requestTestsOf(message: ContractMessage, match: Matcher): readonly TextTests[] {
  if (match.stem === undefined && !hasDrawnArguments(match.label)) return [];
  const byText = contentOf(match);
  const verbatim: ContentTest = (event) => (foldValueName(event.label) === match.stem ? null : byText(event));
  return [{ message, verbatim, hasName: () => false }];
}
