import type { Read } from '../../../base/diagnostics/index.ts';
import { arrivals, connectedParticipants, type Diagram, type Fragment, type Place } from '../../diagram/index.ts';
import { withArrowRoles } from '../arrows/arrow-roles.ts';
import { Addresses, lifelineNamed } from '../arrows/addresses.ts';
import { boundArrows, detailsOf, type Bound } from '../arrows/bound-arrows.ts';
import { drawingOf, drawnFragments, type Drawing } from '../arrows/drawing.ts';
import { withLayersMerged } from '../arrows/layers.ts';
import { pairReplies, type FragmentForm, type Pairing } from '../arrows/pairing.ts';
import { answerableCalls } from '../arrows/solid-replies.ts';
import { showSteps, stepsTerm, type ShownStep } from '../arrows/steps.ts';
import {
  isList,
  type Binding,
  type BindingContent,
  type MessageBinding,
  type SelectorBinding,
} from '../binding/binding.ts';
import { chooseBinding } from '../binding/choose-binding.ts';
import { Findings } from '../findings.ts';
import { bridgedArrows } from '../ordering/bridges.ts';
import { DrawnOrder } from '../ordering/drawn-order.ts';
import { orderedArrows } from '../ordering/ordered.ts';
import { overtakenArrows, refuseOvertaking, withOvertaking } from '../ordering/overtaking.ts';
import { backgroundPolls } from '../ordering/polls.ts';
import { precedence, unorderedArrows, type Unordered } from '../ordering/unordered.ts';
import { onOneLine, quoted, suggest } from '../patterns/names.ts';
import { Parameters } from '../patterns/placeholders.ts';
import type {
  Contract,
  ContractMessage,
  ContractNote,
  DrawnReference,
  Lifeline,
  Node,
  Order,
  Selector,
  Timing,
} from '../types.ts';
import { messagesIn, nodesOf } from '../walk-term.ts';
import { NEEDS_REVIEW, NOT_A_CALL } from '../arrows/unsettled.ts';
import { planArrows, type ArrowPlan } from './arrow-plans.ts';
import { withBranchConditions } from './branch-replies.ts';
import { findDecisions, withDecidingCopies } from './decisions.ts';
import { withEntries } from './entries.ts';
import { compileExceptions } from './exceptions.ts';
import { chooseFragments } from './fragment-choices.ts';
import { entryStatusOf, instanceKey } from './instances.ts';
import { lifetimesOf } from './lifetimes.ts';
import { draftMessages, replacedArrows, withKeys } from './messages.ts';
import { refuseBreaks, refuseDepth, refuseForeignKeys, refuseLength } from './refusals.ts';
import { endingEvent, forbiddenEvents, switches, timedArrows, type ArrowTiming } from './rules.ts';
import { hasRecordedNames, sharedPlaceholders } from './shared-placeholders.ts';
import { arrowTerm, diagramTerm, EMPTY, type Built, type FragmentChoices } from './term.ts';

/** Options for `compileContract`. */
export interface CompileOptions {
  /** Overrides the binding's order. */
  readonly order?: Order;
  /** `false` ignores the binding's `absent`, `erratum`, `unordered`, `ordered` and `exceptions` entries. */
  readonly errata?: boolean;
  /** Traced names for participants that the binding does not name. Entries for other participants are ignored. */
  readonly participants?: BindingContent['participants'];
  /** Defaults for the rules that the binding does not set. */
  readonly rules?: Pick<BindingContent, 'errors' | 'unawaited' | 'retry' | 'retryOn' | 'closed'>;
  /** What the lock file says about the diagram. */
  readonly lock?: Contract['lock'] | undefined;
}

/**
 * Compiles a diagram with the binding that applies to it, if any. Do not check the contract if the diagnostics include
 * an error.
 */
export function compileContract(
  diagram: Diagram,
  bindings: readonly Binding[],
  options: CompileOptions = {},
): Read<Contract> {
  const { binding, diagnostics } = chooseBinding(diagram, bindings);
  const findings = new Findings(diagram.file, binding);
  const contract = compile(diagram, binding, options, findings);
  const found = [...diagnostics, ...findings.diagnostics];
  if (binding === null || !contract.notes.some(({ reason }) => isMark(reason)))
    return { value: contract, diagnostics: found };
  const content = withEntriesCleared(binding.content, (entry) => isMark(detailsOf(entry).unobservable));
  const unmarked = compile(diagram, { ...binding, content }, options, new Findings(diagram.file, binding));
  return { value: { ...contract, unmarked }, diagnostics: found };
}

const isMark = (reason: string | undefined): boolean => reason === NEEDS_REVIEW || reason === NOT_A_CALL;

/** The common form of a diagram and a list of steps. */
interface Shown {
  readonly drawing: Drawing;
  readonly bound: ReadonlyMap<number, Bound>;
  readonly addresses: Addresses;
  readonly choices: FragmentChoices;
  readonly steps: readonly ShownStep[];
}

const NO_CHOICES: FragmentChoices = {
  bounds: new Map(),
  optional: new Set(),
  concurrent: new Set(),
  each: new Map(),
  guards: [],
};

function show(diagram: Diagram, content: BindingContent, findings: Findings): Shown {
  refuseForeignKeys(diagram, content, findings);
  if (diagram.dialect === 'steps') {
    const shown = showSteps(diagram, content, findings);
    return { ...shown, addresses: new Addresses(shown.drawing), choices: NO_CHOICES };
  }
  const drawing = drawingOf(diagram);
  refuseDepth(drawing, findings);
  refuseLength(drawing, findings);
  const addresses = new Addresses(drawing);
  const bound = boundArrows(content.messages, drawing, addresses, findings);
  return {
    drawing: withArrowRoles(drawing, bound),
    bound,
    addresses,
    choices: chooseFragments(diagram, content, addresses, findings),
    steps: [],
  };
}

/**
 * Merges the project's rules into a binding, whose own keys win. The exception is `closed: writes`, which `bind` adds
 * automatically, and which must not weaken the project's `closed: true`.
 */
function withProjectRules(content: BindingContent, rules: CompileOptions['rules']): BindingContent {
  const staysClosed = rules?.closed === true && content.closed === 'writes';
  return { ...rules, ...content, ...(staysClosed ? { closed: true } : {}) };
}

function compile(diagram: Diagram, binding: Binding | null, options: CompileOptions, findings: Findings): Contract {
  const said = withProjectRules(binding?.content ?? {}, options.rules);
  const content = options.errata === false ? withoutErrata(said) : said;
  const { drawing: asDrawn, bound, addresses, choices, steps } = show(diagram, content, findings);
  const order = options.order ?? content.order ?? 'lifeline';
  const lifelines = traceParticipants(asDrawn.lifelines, content, options.participants, findings);
  const drawing = withLayersMerged(asDrawn, bound, lifelines);
  const parameters = new Parameters(declaredParameters(content));
  const pairing = pair(diagram, drawing, choices, findings);
  const plans = planArrows(drawing, bound, pairing, content, findings);
  const answerable = answerableCalls(drawing.arrows, new Set(pairing.callOf.values()), diagram.fragments);
  const sources = { plans, lifelines, drawn: drawing.drawn, pairing, answerable, parameters, addresses, findings };
  const drafts = draftMessages(sources);
  const instance = instanceKey(binding, parameters, findings);
  const { key } = instance;
  const messages = withKeys(drafts, key.at(-1), sources);
  const drawnTerm = termOf(diagram, { drawing, choices, steps, plans, messages, key, findings });
  const drawn = { messages, drawn: drawing.drawn, fragments: drawnFragments(diagram) };
  const decisions = findDecisions({ ...drawn, term: drawnTerm, guards: choices.guards }, findings);
  const { term } = decisions;
  const overtaken = overtakenArrows(diagram);
  const mayPrecede = precedence(diagram, drawing, overtaken);
  const unordered = [
    ...unorderedArrows(content, { addresses, plans, mayPrecede }, findings),
    ...backgroundPolls(diagram, drawing.arrows),
  ];
  const { concurrent } = choices;
  const drawnOrder = new DrawnOrder({ diagram, plans, order, mayPrecede, overtaken, unordered, concurrent });
  const isWaiting = plans.some(({ omitted }) => omitted?.reason === NEEDS_REVIEW);
  if (messages.length === 0 && findings.diagnostics.length === 0 && !isWaiting)
    findings.inDrawing(beginningOf(diagram), {
      code: 'CON107',
      severity: 'warning',
      message: `${quoted(diagram.name)} has no messages to check`,
      hint: 'add an observable arrow, or the verdict will always be vacuous',
    });
  return {
    v: 1,
    spec: { name: diagram.name, file: diagram.file, dialect: diagram.dialect },
    binding: binding?.file ?? null,
    order,
    lifelines,
    drawn: drawing.drawn,
    ...listed(
      'bound',
      plans.filter((plan) => plan.bound !== null).map(({ arrow }) => arrow.drawn),
    ),
    ...listed('fragments', drawn.fragments),
    messages: withDecidingCopies(withEntries(withBranchConditions(drawn), term), decisions),
    term,
    parameters: parameters.list,
    ...sharedPlaceholders({ diagram, drawn: drawing.drawn, content, messages, term, parameters, findings }),
    ...(hasRecordedNames(diagram) ? { isRecorded: true } : {}),
    ...instance,
    ...entryStatusOf(content, findings),
    ...(content.unawaited === undefined || content.unawaited === 'warn' ? {} : { unawaited: content.unawaited }),
    ...(content.tests === undefined ? {} : { tests: content.tests }),
    ...(options.lock && { lock: options.lock }),
    ...checkedArrows(content, addresses, findings),
    ...(content.only === undefined ? {} : { only: content.only }),
    unordered: unorderedPairs(plans, unordered, overtaken),
    ...listed(
      'ordered',
      orderedArrows(content, { addresses, overtaken, drawnOrder }, findings).flatMap(([one, other]) =>
        messagePairs(plans, [one], [other]),
      ),
    ),
    bridged: bridge(diagram, plans, { order, choices, overtaken, unordered, findings }),
    standing: standingMessages(steps, plans),
    closed: content.closed === true,
    ...(content.closed === 'writes' ? { closedToWrites: true } : {}),
    ...connectionsOf(diagram, lifelines),
    ...listed('guards', decisions.guards),
    ...listed('untied', decisions.untied),
    ...listed(
      'timings',
      timedArrows(content, drawing, diagram, { addresses, drawnOrder }, findings).map(inMessages(plans)),
    ),
    ...listed('forbidden', forbiddenEvents(content, lifelines, sources)),
    ...listed('exceptions', compileExceptions(content, sources)),
    ...endingEvent(content, lifelines, sources),
    ...switches(content),
    ...listed('lifetimes', diagram.dialect === 'steps' ? [] : lifetimesOf(diagram, plans)),
    ...listed('replaced', replacedArrows(sources)),
    ...referencesOf(diagram),
    notes: notesOf(plans, steps, unordered),
  };
}

/** An entry that no longer fits only gives a warning, so that editing the diagram does not stop the check. */
function checkedArrows(
  { checked }: BindingContent,
  addresses: Addresses,
  findings: Findings,
): Pick<Contract, 'checked'> {
  if (checked === undefined) return {};
  const groups = new Map<string, { arrows: readonly number[]; count: number }>();
  for (const [at, address] of checked.entries()) {
    const { arrows = [] } = addresses.find(address) ?? {};
    const count = (groups.get(arrows.join())?.count ?? 0) + 1;
    if (count <= arrows.length) groups.set(arrows.join(), { arrows, count });
    else
      findings.atValue(['checked', at], {
        code: 'BND146',
        severity: 'warning',
        message: `the diagram no longer has the arrow ${quoted(address)}`,
        hint: 'correct or remove this line',
      });
  }
  return { checked: [...groups.values()] };
}

/** The earliest known source location in a diagram. */
const beginningOf = ({ steps, messages, fragments, notes, participants }: Diagram): Place =>
  [...steps.slice(0, 1), ...messages.slice(0, 1), ...fragments.slice(0, 1), ...notes.slice(0, 1), ...participants]
    .map(({ at }) => at)
    .reduce<Place | null>((first, at) => (first === null || at.line < first.line ? at : first), null) ?? {
    line: 1,
    column: 1,
  };

/**
 * The pairs of lifelines that the document's topology (a picture of which participants are connected) joins. An empty
 * list is kept, since it forbids every connection.
 */
function connectionsOf(diagram: Diagram, lifelines: readonly Lifeline[]): Pick<Contract, 'connections'> {
  const pairs = connectedParticipants(diagram);
  if (pairs === null) return {};
  const indexOf = new Map(lifelines.map(({ id }, index) => [id, index]));
  const connections = pairs.flatMap(([one, other]): readonly (readonly [number, number])[] => {
    const a = indexOf.get(one);
    const b = indexOf.get(other);
    return a === undefined || b === undefined ? [] : [[Math.min(a, b), Math.max(a, b)]];
  });
  return { connections };
}

/** The binding without its declared differences from the diagram, such as `absent` and `erratum`. */
function withoutErrata(content: BindingContent): BindingContent {
  const differs = (entry: MessageBinding): boolean =>
    typeof entry === 'object' && (entry.absent ?? entry.erratum) !== undefined;
  return { ...withEntriesCleared(content, differs), unordered: [], ordered: [], exceptions: {} };
}

/** The binding in which some entries of `messages` leave their arrows as drawn. */
function withEntriesCleared(content: BindingContent, isCleared: (entry: MessageBinding) => boolean): BindingContent {
  const clear = (entry: MessageBinding): MessageBinding => (isCleared(entry) ? {} : entry);
  const messages = Object.entries(content.messages ?? {}).map(
    ([key, entry]) => [key, isList(entry) ? entry.map(clear) : clear(entry)] as const,
  );
  return content.messages === undefined ? content : { ...content, messages: Object.fromEntries(messages) };
}

const inMessages =
  (plans: readonly ArrowPlan[]) =>
  ({ from, to, ...rest }: ArrowTiming): Timing => {
    // An arrow with `fold` has several messages. The time limit starts at the first message of `from`, and ends at the
    // last message of `to`.
    const first = from.flatMap((arrow) => plans[arrow] ?? []).filter(({ count }) => count > 0);
    const last = to.flatMap((arrow) => plans[arrow] ?? []).filter(({ count }) => count > 0);
    return { ...rest, from: first.map((plan) => plan.first), to: last.map((plan) => plan.first + plan.count - 1) };
  };

/** The inlined and the unresolved references. */
function referencesOf(diagram: Diagram): Pick<Contract, 'gaps' | 'inlined'> {
  const gaps: DrawnReference[] = [];
  const inlined: NonNullable<Contract['inlined']>[number][] = [];
  for (const fragment of diagram.fragments) {
    if (fragment.kind !== 'ref') continue;
    const { line, file } = fragment.at;
    const reference = {
      line,
      text: onOneLine(fragment.operands[0]?.guard ?? ''),
      ...(file === undefined ? {} : { file }),
    };
    if (fragment.inlined === undefined) gaps.push(reference);
    else {
      const { name, file: from } = fragment.inlined;
      inlined.push({ ...reference, name, from, arrows: arrowsIn(diagram, fragment) });
    }
  }
  return { ...listed('gaps', gaps), ...listed('inlined', inlined) };
}

/** Counts the arrows in a fragment, at any depth. */
function arrowsIn(diagram: Diagram, fragment: Fragment): number {
  let arrows = 0;
  const pending = fragment.operands.flatMap(({ items }) => items);
  for (let item = pending.pop(); item !== undefined; item = pending.pop())
    if ('message' in item) arrows++;
    else
      for (const operand of diagram.fragments[item.fragment]?.operands ?? [])
        for (const one of operand.items) pending.push(one);
  return arrows;
}

/** A field that is present only if the list is not empty. */
const listed = <Key extends string, Entry>(key: Key, entries: readonly Entry[]): { [_ in Key]?: readonly Entry[] } =>
  entries.length === 0 ? {} : ({ [key]: entries } as { [_ in Key]?: readonly Entry[] });

function traceParticipants(
  lifelines: readonly Lifeline[],
  content: BindingContent,
  defaults: BindingContent['participants'],
  findings: Findings,
): readonly Lifeline[] {
  const traced = new Map<number, readonly Selector[]>();
  for (const [name, selectors] of Object.entries(defaults ?? {}))
    traced.set(lifelineNamed(lifelines, name), [selectors].flat().map(selectorOf));
  for (const [name, selectors] of Object.entries(content.participants ?? {})) {
    const index = lifelineNamed(lifelines, name);
    if (index < 0) {
      const hint = suggest(
        name,
        lifelines.map(({ label }) => label),
        'participants',
      );
      findings.atKey(['participants', name], {
        code: 'BND120',
        message: `the diagram has no participant ${quoted(name)}`,
        hint,
      });
    } else traced.set(index, [selectors].flat().map(selectorOf));
  }
  return lifelines.map((lifeline, index) => {
    const selectors = traced.get(index);
    return selectors === undefined ? lifeline : { ...lifeline, traced: selectors, isMapped: true };
  });
}

const selectorOf = (selector: SelectorBinding): Selector =>
  typeof selector === 'string' ? { name: selector } : { name: selector.is, when: selector.when };

/** An entry with only `same` refers to a placeholder of the diagram. It declares nothing, and so does not become the key. */
const declaredParameters = (content: BindingContent) =>
  Object.entries(content.parameters ?? {}).flatMap(([name, parameter]) => {
    if (typeof parameter === 'string') return [{ name, from: parameter, guessed: false }];
    const { same, ...declared } = parameter;
    return same !== undefined && Object.keys(declared).length === 0 ? [] : [{ name, ...declared, guessed: false }];
  });

function pair(diagram: Diagram, drawing: Drawing, choices: FragmentChoices, findings: Findings): Pairing {
  const formOf = (fragment: number): FragmentForm => {
    const { kind, operands } = diagram.fragments[fragment] ?? { kind: 'group', operands: [] };
    const isSkippable = kind === 'alt' ? operands.length < 2 || choices.optional.has(fragment) : SKIPPABLE.has(kind);
    return { kind, isSkippable };
  };
  const pairing = pairReplies(drawing.arrows, drawing.visits, formOf, arrivals(diagram));
  for (const reply of pairing.ambiguous)
    findings.inDrawing(drawing.arrows[reply]?.at ?? { line: 1, column: 1 }, {
      code: 'CON105',
      severity: 'warning',
      message: 'this reply belongs to different calls on different paths, so it is not checked',
      hint: 'to check it, draw the reply in each branch, after its call',
    });
  if (pairing.isTooBranched)
    findings.inDrawing(diagram.fragments[0]?.at ?? { line: 1, column: 1 }, {
      code: 'CON104',
      message: 'too many paths have open calls, so replies cannot be paired with their calls',
      hint: 'draw each reply in the branch of its call',
    });
  return pairing;
}

const SKIPPABLE: ReadonlySet<string> = new Set(['opt', 'loop', 'break']);

interface TermSources {
  readonly drawing: Drawing;
  readonly choices: FragmentChoices;
  readonly steps: readonly ShownStep[];
  readonly plans: readonly ArrowPlan[];
  readonly messages: readonly ContractMessage[];
  readonly key: readonly string[];
  readonly findings: Findings;
}

function termOf(diagram: Diagram, { drawing, choices, steps, plans, messages, key, findings }: TermSources): Node {
  const arrow = (index: number): Built => {
    const plan = plans[index];
    return plan === undefined || plan.count === 0
      ? EMPTY
      : arrowTerm(messages.slice(plan.first, plan.first + plan.count), plan.times);
  };
  if (diagram.dialect === 'steps') return stepsTerm(steps, arrow);
  refuseBreaks(diagram, choices.concurrent, findings);
  refuseOvertaking(diagram, plans, findings);
  const { term, strays } = diagramTerm(diagram, drawing.visits, choices, withOvertaking(diagram, plans, arrow));
  for (const fragment of strays)
    findings.atValue(['concurrent'], {
      code: 'BND134',
      message: `the loop ${quoted(diagram.fragments[fragment]?.operands[0]?.guard ?? '')} does not directly follow the other concurrent loops`,
      hint: 'draw concurrent loops one after another, with nothing between them',
    });
  warnOfKeyless(term, messages, key.at(-1), findings);
  return term;
}

/**
 * Warns if fewer than two concurrent loops have a message with the instance key. Only such messages order the loops, so
 * their order would not be checked.
 */
function warnOfKeyless(
  term: Node,
  messages: readonly ContractMessage[],
  key: string | undefined,
  findings: Findings,
): void {
  if (key === undefined) return;
  for (const node of nodesOf(term)) {
    if (node.kind !== 'concurrent') continue;
    const known = node.loops.filter((loop) => messagesIn(loop).some((message) => messages[message]?.keyed === true));
    if (known.length > 1) continue;
    findings.atValue(['concurrent'], {
      code: 'BND143',
      severity: 'warning',
      message: `${known.length === 0 ? 'no loop' : 'only one loop'} here has a message that is known to carry ${quoted(key)}, so no order between the loops is checked`,
      hint: `capture it in a pattern ("... {${key}}"), require it with \`when: has(...)\`, or give an \`example\` that occurs in the diagram`,
    });
  }
}

function messagePairs(
  plans: readonly ArrowPlan[],
  earlier: readonly number[],
  later: readonly number[],
): (readonly [number, number])[] {
  const messagesOf = (arrow: number): number[] =>
    Array.from({ length: plans[arrow]?.count ?? 0 }, (_, part) => (plans[arrow]?.first ?? 0) + part);
  return earlier.flatMap(messagesOf).flatMap((one) => later.flatMap(messagesOf).map((other) => [one, other] as const));
}

/**
 * Converts `unordered` arrows to pairs of messages. If one arrow overtakes another, one is sent first and the other is
 * received first, so the pair is listed in both orders.
 */
function unorderedPairs(
  plans: readonly ArrowPlan[],
  unordered: readonly Unordered[],
  overtaken: ReadonlyMap<number, ReadonlySet<number>>,
): Contract['unordered'] {
  return unordered.flatMap(({ arrow, others }) => {
    const overtaking = others.filter(
      (other) => overtaken.get(arrow)?.has(other) === true || overtaken.get(other)?.has(arrow) === true,
    );
    return [...messagePairs(plans, [arrow], others), ...messagePairs(plans, overtaking, [arrow])];
  });
}

interface BridgeSources {
  readonly order: Order;
  readonly choices: FragmentChoices;
  readonly overtaken: ReadonlyMap<number, ReadonlySet<number>>;
  readonly unordered: readonly Unordered[];
  readonly findings: Findings;
}

function bridge(
  diagram: Diagram,
  plans: readonly ArrowPlan[],
  { order, choices: { concurrent }, overtaken, unordered, findings }: BridgeSources,
): Contract['bridged'] {
  const notPromised = new Map<number, Set<number>>();
  for (const { arrow, others } of unordered)
    notPromised.set(arrow, new Set([...(notPromised.get(arrow) ?? []), ...others]));
  const facts = { fragments: diagram.fragments, concurrent, overtaken, unordered: notPromised };
  const pairs = bridgedArrows(plans, order, facts);
  if (pairs === null)
    findings.inDrawing(plans[0]?.arrow.at ?? { line: 1, column: 1 }, {
      code: 'CON102',
      message: 'there are too many unobservable messages to compute the order that they imply',
      hint: 'split the diagram, or use absent where the order does not matter',
    });
  return (pairs ?? []).flatMap(([earlier, later]) => messagePairs(plans, [earlier], [later]));
}

/** Each precondition must occur before the first message of the next step that has one. */
function standingMessages(steps: readonly ShownStep[], plans: readonly ArrowPlan[]): Contract['standing'] {
  const firstOf = ({ arrows }: ShownStep): number | null => {
    const plan = arrows.map((arrow) => plans[arrow]).find((one) => one !== undefined && one.count > 0);
    return plan?.first ?? null;
  };
  return steps.flatMap((step, position) => {
    const message = firstOf(step);
    if (step.standing === null || message === null) return [];
    const next = steps.slice(position + 1).find((one) => one.standing === null && firstOf(one) !== null);
    return [{ message, before: next === undefined ? null : firstOf(next) }];
  });
}

const UNORDERED_REASON = 'this order is not required';

function notesOf(
  plans: readonly ArrowPlan[],
  steps: readonly ShownStep[],
  unordered: readonly Unordered[],
): readonly ContractNote[] {
  const drawnOf = (arrow: number): number => plans[arrow]?.arrow.drawn ?? 0;
  const notes: ContractNote[] = [];
  for (const { arrow, bound, omitted } of plans) {
    const { drawn } = arrow;
    if (omitted !== null) notes.push({ ...omitted, drawn });
    else if (bound?.details.erratum !== undefined)
      notes.push({ kind: 'erratum', drawn, reason: bound.details.erratum });
  }
  for (const { drawn, omitted, standing } of steps) {
    if (omitted !== null) notes.push({ ...omitted, drawn });
    if (standing !== null) notes.push({ kind: 'standing', drawn, reason: standing });
  }
  for (const { arrow, others, reason = UNORDERED_REASON } of unordered)
    notes.push({ kind: 'unordered', drawn: drawnOf(arrow), others: others.map(drawnOf), reason });
  return notes.sort((one, other) => one.drawn - other.drawn);
}
