/** Reduces a failing trial to a small one. */
import type { Block } from './block.ts';
import { ENLARGE } from './changes.ts';
import type { Scenario } from './execute.ts';
import { CALL } from './messages.ts';
import { trialOf, type Trial } from './trials.ts';

/** Removes flags, blocks and requests for as long as the trial `fails`. A large log would take too long. */
export async function shrink(trial: Trial, fails: (smaller: Trial) => Promise<boolean>): Promise<Trial> {
  if (trial.change === ENLARGE) return trial;
  for (const scenario of smallerScenarios(trial)) {
    const smaller = trialOf(scenario, trial.change);
    if (smaller !== undefined && (await fails(smaller))) return shrink(smaller, fails);
  }
  return trial;
}

function* smallerScenarios(scenario: Scenario): Generator<Scenario> {
  for (const flags of withoutOne(scenario.flags)) yield { ...scenario, flags };
  for (const blocks of smallerLists(scenario.blocks)) yield { ...scenario, blocks };
  for (const requests of withoutOne(scenario.requests).filter(hasItems)) yield { ...scenario, requests };
}

const withoutOne = <Item>(items: readonly Item[]): Item[][] => items.map((_, at) => items.toSpliced(at, 1));
const hasItems = (items: readonly unknown[]): boolean => items.length > 0;

const smallerLists = (blocks: readonly Block[]): Block[][] => [
  ...withoutOne(blocks),
  ...blocks.flatMap((block, at) => [...replacementsOf(block)].map((others) => blocks.toSpliced(at, 1, ...others))),
];

/** A body stays non-empty, because a wrong branch would not show otherwise. */
function* replacementsOf(block: Block): Generator<readonly Block[]> {
  yield* [block.body, block.otherwise].filter(hasItems);
  if (block.construct !== CALL) yield [{ ...block, construct: CALL, body: [], otherwise: [] }];
  for (const body of smallerLists(block.body).filter(hasItems)) yield [{ ...block, body }];
  for (const otherwise of smallerLists(block.otherwise).filter(hasItems)) yield [{ ...block, otherwise }];
}
