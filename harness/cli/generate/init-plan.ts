/** Decides for each diagram whether `init` writes a binding, which has no guess, and what the lock gets. */
import type { SpecVerdict } from '../../checking/verdict/index.ts';
import type { Diagram } from '../../diagrams/diagram/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import { lockEntryOf } from '../gate/lock-entry.ts';
import type { NewEntry } from '../gate/write-lock.ts';
import { NEEDS_REVIEW, storiesOf } from '../../diagrams/contract/index.ts';
import {
  bindingFor,
  bindScenarios,
  callsBindingFor,
  completeBinding,
  emptyBinding,
  judgeTogether,
  knownBindingFor,
  type Bound,
  verify,
  type BindingText,
  type Sample,
} from '../../authoring/bind/index.ts';
import { findBindingFile } from '../binding-file.ts';
import { hasContent } from '../files.ts';
import type { LoadedSpec, LoadedSpecs } from '../specs.ts';
import { configPath } from './init-config.ts';

export interface Found extends LoadedSpec {
  /** The diagram as the config names it: `FILE` or `FILE#NAME`. */
  readonly address: string;
  readonly isOneOfSeveral: boolean;
}

export interface Plan extends Found {
  /** The binding to write, if the diagram needs one. */
  readonly binding?: string | undefined;
  /** No test runs it. A diagram that only could not be mapped is not untested. */
  readonly isUntested: boolean;
  /** With recorded calls: its first entry in the lock. */
  readonly locked?: NewEntry;
}

export function withAddress(spec: LoadedSpec, { diagrams }: LoadedSpecs): Found {
  const { file, name } = spec.diagram;
  const isOneOfSeveral = diagrams.filter((diagram) => diagram.file === file).length > 1;
  return { ...spec, isOneOfSeveral, address: `${configPath(file)}${isOneOfSeveral ? `#${name}` : ''}` };
}

/** A plan before its binding is completed. One for a diagram that has a binding already has no `part`. */
interface Draft {
  readonly spec: Found;
  readonly part?: Bound;
  /** The diagram needs its binding even if that checks nothing, as one of several scenarios does. */
  readonly isNeeded?: boolean;
  /** Its labels name calls that no test makes, but the search has found others that they may mean. */
  readonly isUnmapped?: boolean;
}

/** The plan for each diagram, or for each of its scenarios. */
export async function plansFor(specs: readonly Found[], input: Sample): Promise<readonly Plan[]> {
  const trace = input.withCalls ?? input.trace;
  const drafts = (await Promise.all(specs.map((spec) => draftsFor(spec, input)))).flat();
  const judged = judgeTogether(
    drafts.map(({ spec, part }) => part ?? spec.contract),
    trace,
  );
  return drafts.map((draft, at) => {
    const { contract = draft.spec.contract, verdict } = judged[at] ?? {};
    const plan = completed(draft, trace, verdict);
    const entry = verdict && lockEntryOf(verdict);
    return entry === undefined ? plan : { ...plan, locked: { contract, entry } };
  });
}

async function draftsFor(spec: Found, input: Sample): Promise<readonly Draft[]> {
  const existing = await findBindingFile(spec.diagram.file);
  if (existing !== null && (await hasContent(existing))) return [{ spec }];
  const knownOf = new Map<BindingText, Bindings['known']>();
  const parts = bindScenarios(spec.diagram, input.withCalls ?? input.trace, (diagram) => {
    const { guessed, known } = bindingsFor(diagram, input, storiesOf(spec.diagram).length > 0);
    knownOf.set(guessed, known);
    return guessed;
  });
  return parts.map(({ diagram, binding: guessed }) => {
    const known = knownOf.get(guessed)?.();
    const binding = known ?? guessed;
    const isVacuous = binding.sample?.outcome === 'vacuous';
    const isUnmapped = isVacuous && guessed.matched > 0 && !binding.open.includes(diagram.messages[0]?.at.line ?? 0);
    const isUseful = binding.isOfCalls === true ? !isVacuous || isUnmapped : known !== undefined;
    const isNeeded = parts.length > 1 ? parts.some((one) => one.binding.matched > 0) : isUseful;
    return { spec: { ...spec, diagram }, part: { diagram, binding }, isNeeded, isUnmapped };
  });
}

/** The guesses only decide how a diagram is cut into scenarios. `known` gives the binding to write, if there is one. */
interface Bindings {
  readonly guessed: BindingText;
  readonly known?: () => BindingText;
}

function bindingsFor(diagram: Diagram, input: Sample, hasStories: boolean): Bindings {
  // `completeBinding` names the diagram.
  const options = { isOneOfSeveral: false };
  const ofCalls = callsBindingFor(diagram, input, options);
  if (ofCalls !== undefined) return ofCalls;
  const known = knownBindingFor(diagram, input, options);
  if (known === null) return { guessed: emptyBinding(diagram, input.withCalls ?? input.trace) };
  // Only the guesses can tell whether stories in prose run independently.
  const isUndecided = hasStories && known.text.includes(`: ${NEEDS_REVIEW}`);
  return { guessed: isUndecided ? bindingFor(diagram, input, options) : known, known: () => known };
}

function completed(draft: Draft, trace: Trace, verdict: SpecVerdict | undefined): Plan {
  const { spec, part, isNeeded = false, isUnmapped = false } = draft;
  const { binding } =
    part === undefined
      ? {}
      : completeBinding(part, trace, { isOneOfSeveral: spec.isOneOfSeveral, ofCalls: verdict, writesLock: true });
  const bound = binding?.sample;
  const { outcome, instances } = bound && (isNeeded || verdict) ? bound : verify(spec.contract, trace).sample;
  // Any binding stops a drawn placeholder from being the instance key, so one that only lists arrows may do harm.
  const isHarmless = outcome === 'conforms' && bound?.outcome === outcome && bound.instances === instances;
  const isOpen = binding?.isOfCalls === true && (binding.open.length > 0 || isUnmapped);
  const text = isOpen ? withRoomForAnswers(binding.text) : binding?.text;
  return {
    ...spec,
    binding: isNeeded || isHarmless ? text : undefined,
    isUntested: outcome === 'vacuous' && !isUnmapped,
  };
}

const withRoomForAnswers = (text: string): string =>
  `${text}# One line for each arrow whose label does not name its call. "asdrawn review" offers them.\nmessages:\n`;
