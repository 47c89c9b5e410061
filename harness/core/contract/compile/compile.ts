import { readRules } from '../rules/read-rules.ts';
import type { Read } from '../../base/diagnostics/index.ts';
import type { Diagram, Place } from '../../diagram/index.ts';
import { detailsOf } from '../arrows/bound-arrows.ts';
import { drawnFragments } from '../arrows/drawing.ts';
import { isList, type Binding, type BindingContent, type MessageBinding } from '../binding/binding.ts';
import { chooseBinding } from '../binding/choose-binding.ts';
import { Findings } from '../findings.ts';
import { bridgedPairs } from '../ordering/bridges.ts';
import { DrawnOrder } from '../ordering/drawn-order.ts';
import { orderedPairs } from '../ordering/ordered.ts';
import { backgroundPolls } from '../ordering/polls.ts';
import { unorderedArrows, unorderedPairs } from '../ordering/unordered.ts';
import { eventPattern } from '../patterns/event-pattern.ts';
import { quoted } from '../patterns/names.ts';
import { withExamples } from '../replicas/examples.ts';
import { readFanOuts } from '../replicas/fan-outs.ts';
import { memberParameters } from '../replicas/groups.ts';
import type { Contract, Order } from '../types.ts';
import { valueSettingsOf } from '../values/drawn-values.ts';
import { NEEDS_REVIEW, NOT_A_CALL } from '../arrows/unsettled.ts';
import { boundDrawn } from './arrow-plans.ts';
import { withBranchConditions } from './branch-replies.ts';
import { termOf } from './contract-term.ts';
import { findDecisions, withDecidingCopies } from './decisions.ts';
import { withEntries } from './entries.ts';
import { compileExceptions } from './exceptions.ts';
import { entryStatusOf, instanceKey, withKeyDeclared } from './instances.ts';
import { lifetimesOf } from './lifetimes.ts';
import { withDrawnSpellings } from './drawn-spellings.ts';
import { draftMessages, replacedArrows, withKeys } from './messages.ts';
import { notesOf } from './notes.ts';
import { outdatedEntries } from './outdated-entries.ts';
import { connectionsOf } from './participants.ts';
import { inlinedReferences, unresolvedReferences } from './references.ts';
import { refuseDepth, refuseLength } from './refusals.ts';
import { checkedArrows, forbiddenEvents, standingMessages, switches, exclusiveRules, withinRules } from './rules.ts';
import { sharedPlaceholders } from './shared-placeholders.ts';
import { sourcesOf, type Sources, type Vocabulary } from './sources.ts';
import { withStems } from '../values/stems.ts';
import { acceptedBy, onlyAccepts, writtenIn } from './written.ts';

/** Options for `compileContract`. */
export interface CompileOptions {
  /** Overrides the binding's order. */
  readonly order?: Order;
  /** `false` ignores the binding's `absent`, `erratum`, `unordered`, `ordered` and `exceptions` entries. */
  readonly errata?: boolean;
  /** Traced names for participants that the binding does not name. Entries for other participants are ignored. */
  readonly participants?: BindingContent['participants'];
  /** Defaults for the rules that the binding does not set. */
  readonly rules?: Pick<BindingContent, 'errors' | 'unawaited' | 'retry' | 'retryOn' | 'closed' | 'accept' | 'skew'>;
  /** The trace is a control plane's, so a diagram of Kubernetes without a binding is read with the vocabulary. */
  readonly vocabulary?: boolean;
  /** What the lock file says about the diagram. */
  readonly lock?: Contract['lock'] | undefined;
}

/** Compiles a diagram with the binding that applies to it, if any. `options.words` is the vocabulary that it may name. */
export function compileDiagram(diagram: Diagram, bindings: readonly Binding[], options: Options): Read<Contract> {
  const { binding, diagnostics } = chooseBinding(diagram, bindings);
  const findings = new Findings(diagram.file, binding);
  if (refuseDepth(diagram, findings) || refuseLength(diagram, findings))
    return { value: emptyContract(diagram, options), diagnostics: findings.diagnostics };
  const contract = compile(diagram, binding, options, findings);
  const found = [...diagnostics, ...findings.diagnostics];
  if (binding === null || !contract.notes.some(({ reason }) => isMark(reason)))
    return { value: contract, diagnostics: found };
  const content = withEntriesCleared(binding.content, (entry) => isMark(detailsOf(entry).unobservable));
  const unmarked = compile(diagram, { ...binding, content }, options, new Findings(diagram.file, binding));
  return { value: { ...contract, unmarked }, diagnostics: found };
}

/** Stands for a diagram that cannot be compiled. */
function emptyContract(diagram: Diagram, options: Options): Contract {
  const empty = { ...diagram, items: [], messages: [], fragments: [], notes: [], activations: [] };
  return compile(empty, null, options, new Findings(diagram.file, null));
}

const isMark = (reason: string | undefined): boolean => reason === NEEDS_REVIEW || reason === NOT_A_CALL;

/**
 * Merges the project's rules into a binding, whose own keys win. The exception is `closed: writes`, which `bind` adds
 * automatically, and which must not weaken the project's `closed: true`.
 */
function withProjectRules(content: BindingContent, rules: CompileOptions['rules']): BindingContent {
  const staysClosed = rules?.closed === true && content.closed === 'writes';
  const accept = acceptedBy(rules ?? {}, content);
  return { ...rules, ...content, accept, ...(staysClosed ? { closed: true } : {}) };
}

type Options = CompileOptions & { readonly words: Vocabulary };

const defaultContent = (diagram: Diagram, { vocabulary, words }: Options): BindingContent =>
  vocabulary === true && words.isNeededBy(diagram) ? { vocabulary: 'kubernetes' } : {};

function compile(drawn: Diagram, chosen: Binding | null, options: Options, findings: Findings): Contract {
  const binding = chosen !== null && onlyAccepts(chosen) ? null : chosen;
  const said = withProjectRules(binding?.content ?? defaultContent(drawn, options), options.rules);
  const declared = options.errata === false ? withoutErrata(said) : said;
  const { diagram, content } = withExamples({ diagram: drawn, content: withKeyDeclared(declared, drawn) }, findings);
  const sources = sourcesOf(diagram, content, options, findings);
  const own = compileSources(sources, binding, options);
  const contract = { ...(sources.withRules?.(own, sources) ?? own), written: writtenIn(sources, chosen) };
  if (options.errata === false) delete contract.exceptions;
  return contract;
}

/** An arrow may still get a message from a review, or from the vocabulary once it has the kinds of an audit log. */
function warnOfNoMessages({ diagram, content, plans, findings }: Sources): void {
  const isWaiting = plans.some(({ omitted }) => omitted?.reason === NEEDS_REVIEW) || content.vocabulary !== undefined;
  if (findings.diagnostics.length === 0 && !isWaiting)
    findings.inDrawing(beginningOf(diagram), {
      code: 'CON107',
      severity: 'warning',
      message: `${quoted(diagram.name)} has no messages to check`,
      hint: 'add an observable arrow, or the verdict will always be vacuous',
    });
}

function compileSources(sources: Sources, binding: Binding | null, options: CompileOptions): Contract {
  const { diagram, content, findings, drawing, choices, steps, lifelines, parameters, plans } = sources;
  const drafts = withDrawnSpellings(draftMessages(sources), sources);
  const instance = instanceKey(binding, parameters, findings);
  const messages = withStems(withKeys(drafts, instance.key.at(-1), sources), drawing.drawn);
  const drawnTerm = termOf(messages, instance.key.at(-1), sources);
  const drawn = { messages, drawn: drawing.drawn, fragments: drawnFragments(diagram) };
  const decisions = findDecisions({ ...drawn, term: drawnTerm, guards: choices.guards }, findings);
  const { term } = decisions;
  const unordered = [...unorderedArrows(sources), ...backgroundPolls(diagram, drawing.arrows)];
  const drawnOrder = new DrawnOrder(sources, unordered);
  const fanOuts = readFanOuts({ ...drawn, lifelines, term }, diagram, choices.boundLoops);
  if (messages.length === 0) warnOfNoMessages(sources);
  return {
    v: 1,
    spec: { name: diagram.name, file: diagram.file, dialect: diagram.dialect },
    binding: binding?.file ?? null,
    order: sources.order,
    lifelines,
    drawn: drawing.drawn,
    ...listed('bound', boundDrawn(plans)),
    ...listed('fragments', drawn.fragments),
    messages: withDecidingCopies(withEntries(withBranchConditions(drawn), term), decisions),
    term,
    ...fanOuts,
    ...readRules({ ...drawn, lifelines, ...fanOuts }, diagram, [
      ...exclusiveRules(sources, drawn),
      ...withinRules(sources, drawnOrder),
    ]),
    parameters: [...parameters.list, ...memberParameters(lifelines)],
    ...sharedPlaceholders({ ...sources, messages, term }),
    ...valueSettingsOf(content, choices.boundLoops),
    ...instance,
    ...entryStatusOf(content, findings),
    ...(content.unawaited === undefined || content.unawaited === 'warn' ? {} : { unawaited: content.unawaited }),
    ...(content.tests === undefined ? {} : { tests: content.tests }),
    ...(options.lock && { lock: options.lock }),
    ...checkedArrows(sources),
    ...(content.only === undefined ? {} : { only: content.only }),
    unordered: unorderedPairs(sources, unordered),
    ...listed('ordered', orderedPairs(sources, drawnOrder)),
    bridged: bridgedPairs(sources, unordered),
    standing: standingMessages(steps, plans),
    closed: content.closed === true,
    ...(content.closed === 'writes' ? { closedToWrites: true } : {}),
    ...connectionsOf(diagram, lifelines),
    ...listed('guards', decisions.guards),
    ...listed('untied', decisions.untied),
    ...listed('forbidden', forbiddenEvents(sources)),
    ...listed('exceptions', compileExceptions(sources)),
    ...(content.ends === undefined ? {} : { ends: eventPattern(content.ends, ['ends'], sources) }),
    ...switches(content),
    ...listed('lifetimes', diagram.dialect === 'steps' ? [] : lifetimesOf(diagram, plans)),
    ...listed('replaced', replacedArrows(sources)),
    ...listed('outdated', outdatedEntries(sources)),
    ...listed('gaps', unresolvedReferences(diagram)),
    ...listed('inlined', inlinedReferences(diagram)),
    notes: notesOf(plans, steps, unordered),
  };
}

/** The earliest known source location in a diagram. */
const beginningOf = ({ steps, messages, fragments, notes, participants }: Diagram): Place | undefined =>
  [...steps.slice(0, 1), ...messages.slice(0, 1), ...fragments.slice(0, 1), ...notes.slice(0, 1), ...participants]
    .map(({ at }) => at)
    .sort((one, other) => one.line - other.line)[0];

/** A field that is present only if the list is not empty. */
const listed = <Key extends string, Entry>(key: Key, entries: readonly Entry[]): { [_ in Key]?: readonly Entry[] } =>
  entries.length === 0 ? {} : ({ [key]: entries } as { [_ in Key]?: readonly Entry[] });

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
