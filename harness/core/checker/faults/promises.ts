/** Says what the choices that a run needed mean: a violation, a note that blocks, or nothing. */
import { sentence } from '../../base/secrets/index.ts';
import { groupsOf } from '../../base/collections/index.ts';
import {
  enclosingOperands,
  foldName,
  lifelineNamed,
  placeName,
  type Contract,
  type ContractMessage,
} from '../../contract/index.ts';
import { isBetweenClients, isStrike, type FaultFacts } from '../../trace/index.ts';
import type { Violation } from '../../verdict/index.ts';
import { isCounted, messageAt, scopeOf } from '../monitor/members/layout.ts';
import { arrowSubjects, arrowText } from '../summary/arrow-names.ts';
import type { Counted } from '../summary/counted.ts';
import { earlyAnswerIn, lastAnswersOf } from './answers.ts';
import { isInLoop } from './attempts.ts';
import { logNameOf, type Scenario } from './scenario.ts';
import type { FaultRun, Sent } from './runs.ts';

/** What speaks against a run. */
export interface Broken {
  readonly violations: readonly Violation[];
  readonly notes: readonly Omit<Counted, 'count'>[];
}

type Note = Broken['notes'][number];

/** The promises about one run. The rules between runs are in rules.ts, and those about clients and nodes in recovery.ts. */
export function promisesOf(run: FaultRun, scenario: Scenario): Broken {
  const { contract } = scenario;
  const repeats = repeatedWrites(run, scenario);
  const unexplained = run.verdict.violations.slice(0, 1);
  if (run.client?.turn === 'after')
    return { violations: [...run.absent, ...run.early, ...unexplained].slice(0, 1).map(ofLastRun), notes: repeats };
  const excused = unloggedSteps(run, scenario);
  const lacking = run.absent.filter((one) => !excused.includes(one) && !isOfDownMember(one, scenario));
  const unfinished = unfinishedRecovery(run, lacking, scenario);
  if (unfinished !== undefined) return { violations: [unfinished], notes: repeats };
  // The attempts of a run that starts over have no order.
  const early = run.abandoned.length > 0 ? [] : run.early.map((one) => earlyNote(one, contract));
  const { violations, notes } = isConfirmed(run, scenario)
    ? gapsOfConfirmed({ lacking, unexplained, early }, scenario)
    : gapsOfOther({ lacking, unexplained, early }, scenario);
  const broken =
    violations[0] ??
    earlyAnswerIn(
      run,
      lacking.filter((one) => !mayBeLost(one, scenario)),
      scenario,
    );
  if (broken !== undefined) return { violations: [broken], notes: repeats };
  const others = [
    ...run.abandoned.slice(0, 1).map((one) => startedOverNote(one, contract)),
    ...excused.map((one) => excusedNote(one, contract)),
  ];
  return { violations: [], notes: [...notes, ...repeats, ...others] };
}

const ofLastRun = (violation: Violation): Violation => ({
  ...violation,
  text: sentence`${violation.text}, in a run that began after the recovery`,
});

/**
 * A fault between clients is not healed while a run such as a failover goes on. So that run must finish, unless the first
 * arrow that it lacks may be one of the node that is down.
 */
function unfinishedRecovery(run: FaultRun, lacking: readonly Violation[], scenario: Scenario): Violation | undefined {
  const { contract, faults } = scenario;
  const [first] = lacking.toSorted((one, other) => Number(one.arrow) - Number(other.arrow));
  if (first === undefined || run.client !== undefined || !isBetweenClients(faults)) return undefined;
  const struck = faults.events.filter(isStrike).map(({ node }) => node);
  const isOfDown = messagesOf(contract, first.arrow).some(({ from, to }) =>
    [from, to].some((end) => isOfNodes(end, struck, scenario)),
  );
  return isOfDown ? undefined : { ...first, text: sentence`${first.text}, although the fault lasted until then` };
}

/** If no answer is drawn, the client's exit code stands for it. */
export function isConfirmed({ sends, client }: FaultRun, scenario: Scenario): boolean {
  const answers = lastAnswersOf(scenario);
  if (answers.length === 0) return client?.exit === '0';
  return sends.some(({ arrow, sourced }) => answers.includes(arrow) && sourced.event.kind !== 'lost');
}

const messagesOf = ({ messages }: Contract, arrow: number | null): readonly ContractMessage[] =>
  messages.filter(({ drawn }) => drawn === arrow);

const crashesIn = ({ events }: FaultFacts): readonly string[] =>
  events.filter(({ kind }) => kind === 'crash').map(({ node }) => node);

/** Whether only a node that was killed would have logged a missing arrow. */
function isOnlyOfKilled({ arrow, members = [] }: Violation, { faults, sends }: Scenario): boolean {
  const killed = crashesIn(faults);
  const alike = Object.values(faults.nodes).filter((names) => names.some((name) => killed.includes(name)));
  const isOfKilled = ({ sourced }: Sent): boolean =>
    sourced.event.receivedSeq === undefined && alike.flat().some((name) => `${name}.log` === logNameOf(sourced));
  const own = sends.filter((one) => one.arrow === arrow);
  const isOfOtherMember = members.some((name) => alike.flat().includes(name) && !killed.includes(name));
  return own.length > 0 && own.every(isOfKilled) && !isOfOtherMember;
}

const hasGoneOn = ({ mustFollow }: Violation): boolean => mustFollow !== null;

/**
 * A killed node may have done one step that it did not log, if it goes on from it. A message that it receives is the step of
 * another node, and a rule needs its line.
 */
function unloggedSteps({ absent, sends }: FaultRun, scenario: Scenario): readonly Violation[] {
  const { contract, faults } = scenario;
  const killed = crashesIn(faults);
  const hasRule = ({ arrow }: Violation): boolean =>
    (contract.rules ?? []).some((rule) => 'arrow' in rule && rule.arrow === arrow);
  const goesOn = (gap: Violation): boolean =>
    sends.some(
      ({ arrow, sourced }) => arrow > Number(gap.arrow) && killed.map(foldName).includes(foldName(sourced.event.from)),
    );
  const isOwnStep = (gap: Violation): boolean =>
    isOnlyOfKilled(gap, scenario) &&
    messagesOf(contract, gap.arrow).every((one) => isOfNodes(one.from, killed, scenario));
  const areUnlogged = absent.every((one) => goesOn(one) && isOwnStep(one) && !hasRule(one));
  return areUnlogged && absent.length <= killed.length ? absent : [];
}

/** Whether one of these nodes is that participant. */
const isOfNodes = (lifeline: number | null, names: readonly string[], { contract, faults }: Scenario): boolean =>
  Object.entries(faults.nodes).some(
    ([participant, own]) =>
      lifelineNamed(contract.lifelines, participant) === lifeline && own.some((name) => names.includes(name)),
  );

const excusedNote = ({ arrow }: Violation, contract: Contract): Note => ({
  kind: 'advice',
  key: `a run lacks ${nameOf(contract, arrow)}, which the killed node may have done without logging it`,
});

const startedOverNote = ({ mustFollow }: Violation, contract: Contract): Note => ({
  kind: 'early-arrow',
  subjects: arrowSubjects(contract, [Number(mustFollow)]),
  key: `a run gave up at ${nameOf(contract, mustFollow)}, and started over`,
  fix: 'draw its attempts inside "loop until it succeeds", with an "alt" for the one that fails',
});

/** Where only some answers are needed, a member that has met the fault need not be asked. */
function isOfDownMember({ arrow, members = [], count }: Violation, { contract, faults }: Scenario): boolean {
  const isOptional = messagesOf(contract, arrow).some(({ index }) => scopeOf(contract, index).some(isCounted));
  const areDown = members.length > 0 && members.every((name) => faults.events.some(({ node }) => node === name));
  return isOptional && areDown && count === undefined;
}

/** A fault may lose the lines of a killed node, and a one-way message of the node that has met it, or one that follows from those. */
function mayBeLost(gap: Violation, scenario: Scenario): boolean {
  const struck = scenario.faults.events.filter(isStrike).map(({ node }) => node);
  const isOneWay = messagesOf(scenario.contract, gap.arrow).some(({ oneWay }) => oneWay);
  const isInReach = scenario.contract.messages.some(
    ({ drawn, from, to }) => drawn <= Number(gap.arrow) && [from, to].some((end) => isOfNodes(end, struck, scenario)),
  );
  return isOnlyOfKilled(gap, scenario) || (isOneWay && isInReach);
}

/** Where a run departs from the diagram. */
interface Gaps {
  readonly lacking: readonly Violation[];
  /** No choice explains these. */
  readonly unexplained: readonly Violation[];
  readonly early: readonly Note[];
}

/** What was confirmed has happened, apart from what a fault may lose. No line is offered that would accept such a loss. */
function gapsOfConfirmed({ lacking, unexplained, early }: Gaps, scenario: Scenario): Broken {
  const { contract } = scenario;
  const certain = lacking.filter((one) => !mayBeLost(one, scenario));
  const lost = lacking.filter((one) => !certain.includes(one)).map((one) => lostNote(one, contract));
  return {
    violations: [
      ...certain.map((one) => ({ ...one, text: sentence`${one.text}; the run was confirmed` })),
      ...unexplained,
    ].slice(0, 1),
    notes: [...lost, ...early].map((note) => ({ ...note, cases: [] })),
  };
}

const lostNote = ({ arrow }: Violation, contract: Contract): Note => ({
  kind: 'lost-arrow',
  subjects: arrowSubjects(contract, [Number(arrow)]),
  key: `a confirmed run lacks ${nameOf(contract, arrow)}`,
  fix: 'if it may be lost, draw it inside an "opt"',
});

const nameOf = (contract: Contract, arrow: number | null): string => arrowText(contract, contract.drawn[Number(arrow)]);

/** A run without its answer may have gone on without an arrow. If it has not finished, it stopped at the first that it lacks. */
function gapsOfOther({ lacking, unexplained, early }: Gaps, scenario: Scenario): Broken {
  const { contract } = scenario;
  // No choice makes up for the answers that a count lacks.
  const short = unexplained.filter(({ kind, count }) => kind === 'missing' || count !== undefined);
  const all = [...lacking, ...short.map((one) => (one.kind === 'missing' ? one : asMissing(one)))];
  const first = Math.min(...all.map(({ arrow }) => Number(arrow)));
  const inOrder = all.toSorted((one, other) => Number(one.arrow) - Number(other.arrow));
  const skips = groupsOf(inOrder.filter(hasGoneOn), ({ mustFollow }) => mustFollow);
  const stops = all.every(hasGoneOn) ? [] : [stoppedNote(first, scenario)];
  return {
    violations: unexplained.filter((one) => !short.includes(one)),
    notes: [...stops, ...skips.map(([one]) => skippedNote(one, contract)), ...early],
  };
}

const asMissing = (early: Violation): Violation => ({ ...early, arrow: early.mustFollow, mustFollow: early.arrow });

function stoppedNote(arrow: number, scenario: Scenario): Note {
  const { contract } = scenario;
  return {
    kind: 'stopped-run',
    subjects: arrowSubjects(contract, [arrow]),
    cases: arrowSubjects(contract, sameStopsOf(arrow, contract)),
    key: `a run stopped before ${nameOf(contract, arrow)}`,
    fix: adviceOnStop(arrow, scenario),
  };
}

/** No drawn branch helps if the node that would answer in it has crashed. */
function adviceOnStop(arrow: number, scenario: Scenario): string {
  const { contract, faults } = scenario;
  const [first] = contract.drawn;
  if (messagesOf(contract, 0).some(({ to }) => isOfNodes(to, crashesIn(faults), scenario)))
    return `${first?.to} cannot answer after its crash, so accept the stop, or retry the request with the same ID`;
  const outermost = enclosingOperands(contract.fragments ?? [])(arrow).at(-1)?.fragment ?? contract.drawn[arrow];
  return `to check how it ends, draw "break failure" above ${placeName(contract, outermost)}, with arrows such as "${first?.to}-->>${first?.from}: failed"`;
}

/**
 * A millisecond decides whether a node has logged a request that then got lost, or the receipt of a reply that it never
 * acted on, and how far the members of a fan-out have got. Such stops are one, so one line must settle them all.
 */
function sameStopsOf(arrow: number, contract: Contract): readonly number[] {
  const inFanOuts = messagesOf(contract, arrow)
    .flatMap(({ index }) => scopeOf(contract, index))
    .flatMap(({ messages }) => [...messages].map((message) => messageAt(contract, message).drawn));
  const own = [...new Set([arrow, ...inFanOuts])].sort((one, other) => one - other);
  const [before, last] = [Math.min(...own) - 1, Math.max(...own)];
  const isRequest = ({ kind, from, to }: ContractMessage): boolean => kind !== 'reply' && from !== to;
  const earlier = before > 0 && messagesOf(contract, before).some(isRequest) ? [before] : [];
  const isAwaited = last + 1 < contract.drawn.length && messagesOf(contract, last).some(({ kind }) => kind === 'reply');
  return [...earlier, ...own, ...(isAwaited ? [last + 1] : [])];
}

function skippedNote({ arrow, mustFollow }: Violation, contract: Contract): Note {
  return {
    kind: 'early-arrow',
    subjects: arrowSubjects(contract, [Number(mustFollow)]),
    key: `${nameOf(contract, mustFollow)} happened without ${nameOf(contract, arrow)}`,
    fix: 'if a recovery does that, draw its arrows in a "break" or an "opt"',
  };
}

const earlyNote = ({ arrow, mustFollow }: Violation, contract: Contract): Note => ({
  kind: 'early-arrow',
  subjects: arrowSubjects(contract, [Number(arrow)]),
  key: `${nameOf(contract, arrow)} happened before ${nameOf(contract, mustFollow)}`,
  fix: 'if either may come first, draw them in the two parts of a "par"',
});

/** A node's arrow to itself is a write. `once per` has its own check. */
function repeatedWrites({ sends }: FaultRun, { contract }: Scenario): readonly Note[] {
  const isWrite = (arrow: number): boolean =>
    messagesOf(contract, arrow).some(({ from, to, idempotent }) => from === to && idempotent === undefined) &&
    !isInLoop(contract, arrow) &&
    !(contract.rules ?? []).some((rule) => rule.kind === 'once' && rule.arrow === arrow);
  const repeated = sends.filter(
    ({ role, arrow, sourced }) => role !== 'step' && sourced.event.kind !== 'lost' && isWrite(arrow),
  );
  return groupsOf(repeated, ({ arrow }) => arrow).map(([{ arrow }]) => ({
    kind: 'repeated-write',
    subjects: arrowSubjects(contract, [arrow]),
    key: `${nameOf(contract, arrow)} happened twice in one run`,
    fix: 'if it may, draw it inside a "loop"',
  }));
}
