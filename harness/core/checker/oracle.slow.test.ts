import { describe, expect, test } from '@jest/globals';
import { lateMessages, type Contract, type ContractMessage, type Node, type Order } from '../contract/index.ts';
import {
  caseCount,
  isDeepRun,
  judgedCase,
  judgeNaively,
  seedOf,
  Tally,
  type NaiveVerdict,
} from '../../testing/index.ts';
import type { SourcedEvent } from '../trace/index.ts';

const SEED = 20_260_101;

describe('the random cases of the oracle comparison', () => {
  test('detect every mutation of the ordering rules', () => {
    const detected = new Tally();
    const cases = caseCount(600, 4000);
    for (let index = 0; index < cases; index++) {
      const { contract, events } = judgedCase(seedOf(SEED, index));
      const original = oracleOutcome(contract, events);
      for (const [name, mutant] of Object.entries(mutantsOf(contract)))
        if (oracleOutcome({ ...contract, ...mutant }, events) !== original) detected.add(name);
    }
    const orders = ['strict as lifeline', 'strict as causal', 'lifeline as strict', 'lifeline as causal'];
    const needed = [...orders, 'causal as strict', 'causal as lifeline', 'unordered as ordered', 'overtaking removed'];
    expect(detected.rare(Object.fromEntries(needed.map((name) => [name, isDeepRun ? 0.002 : 0.001])), cases)).toEqual(
      [],
    );
    // These two are too rare for a small sample.
    if (isDeepRun) expect(detected.rare({ 'calls as sends': 0.0002, 'replies unpaired': 0.0002 }, cases)).toEqual([]);
  });
});

/** Mutants of the contract, each with one rule changed. */
function mutantsOf(contract: Contract): Readonly<Record<string, Partial<Contract>>> {
  const { order, unordered, messages } = contract;
  const orders: readonly Order[] = ['strict', 'lifeline', 'causal'];
  return {
    ...Object.fromEntries(
      orders.filter((other) => other !== order).map((other) => [`${order} as ${other}`, { order: other }]),
    ),
    ...(unordered.length === 0 ? {} : { 'unordered as ordered': { unordered: [] } }),
    ...(lateMessages(contract).size === 0 ? {} : { 'overtaking removed': { term: withoutOvertaking(contract.term) } }),
    ...(order === 'causal'
      ? {
          'calls as sends': { messages: messages.map((message) => ({ ...message, kind: asSend(message.kind) })) },
          'replies unpaired': { messages: messages.map(withoutCall) },
        }
      : {}),
  };
}

/** Removes drawn overtaking from a term. */
function withoutOvertaking(term: Node): Node {
  return JSON.parse(JSON.stringify(term, (key, value: unknown) => (key === 'late' ? undefined : value))) as Node;
}

function withoutCall({ index, drawn, from, to, kind, match, keyed }: ContractMessage): ContractMessage {
  return { index, drawn, from, to, kind, match, keyed };
}

function asSend(kind: ContractMessage['kind']): ContractMessage['kind'] {
  return kind === 'call' ? 'send' : kind;
}

/** The oracle's outcome. Exceeding its search limit counts as a separate outcome. */
function oracleOutcome(contract: Contract, events: readonly SourcedEvent[]): string {
  try {
    const { conforms, viable }: NaiveVerdict = judgeNaively(
      contract,
      events.map(({ event }) => event),
    );
    return conforms ? 'conforms' : viable ? 'viable' : 'violates';
  } catch {
    return 'oracle limit exceeded';
  }
}
