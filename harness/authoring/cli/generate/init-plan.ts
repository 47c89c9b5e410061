/** Decides for each diagram whether `init` writes a binding, which has no guess, and what the lock gets. */
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import { lockEntryOf } from '../../../extras/calls/cli/lock-entry.ts';
import { NEEDS_REVIEW, storiesOf } from '../../../core/contract/index.ts';
import {
  bindingFor,
  bindScenarios,
  callsBindingFor,
  completeBinding,
  emptyBinding,
  judgeTogether,
  knownBindingFor,
  sampleCheckOf,
  verify,
  type BindingText,
  type Bound,
  type SampleCheck,
} from '../../bind/index.ts';
import { findBindingFile } from '../../../cli/files/binding-file.ts';
import { hasContent } from '../../../cli/files/files.ts';
import type { LoadedSpec, LoadedSpecs } from '../../../cli/input/specs.ts';
import type { AsDrawn } from './init-as-drawn.ts';
import { configPath } from './init-config.ts';
import { rulesText, type Planned } from './init-rules.ts';
import type { CheckableSample } from './sample-input.ts';

export interface Found extends LoadedSpec {
  /** The diagram as the config names it: `FILE` or `FILE#NAME`. */
  readonly address: string;
  readonly isOneOfSeveral: boolean;
}

export type Plan = Found & Planned;

export function withAddress(spec: LoadedSpec, { diagrams, documented = diagrams }: LoadedSpecs): Found {
  const { file, name } = spec.diagram;
  const isOneOfSeveral = documented.filter((diagram) => diagram.file === file).length > 1;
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
export async function plansFor(
  specs: readonly Found[],
  input: CheckableSample,
  asDrawn: AsDrawn,
): Promise<readonly Plan[]> {
  const trace = input.checked;
  const drafts = (await Promise.all(specs.map((spec) => draftsFor(spec, input, asDrawn)))).flat();
  // A run may belong to any diagram of its entry point, so one new binding can change every verdict.
  const judged =
    asDrawn.verdicts.size === specs.length
      ? specs.map(({ contract, diagram }) => ({ contract, verdict: asDrawn.verdicts.get(diagram) }))
      : judgeTogether(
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

async function draftsFor(spec: Found, input: CheckableSample, asDrawn: AsDrawn): Promise<readonly Draft[]> {
  const existing = await findBindingFile(spec.diagram.file);
  if (existing !== null && (await hasContent(existing))) return [{ spec }];
  const held = asDrawn.verdicts.get(spec.diagram);
  if (held !== undefined)
    return [{ spec, part: { diagram: spec.diagram, binding: bindingOfRules(held, asDrawn) }, isNeeded: true }];
  const knownOf = new Map<BindingText, Bindings['known']>();
  const parts = bindScenarios(spec.diagram, input.checked, (diagram) => {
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

const bindingOfRules = (verdict: SpecVerdict, { rules }: AsDrawn): BindingText => ({
  text: `# Every label names its call.\n${rulesText(rules)}`,
  arrows: verdict.arrows.length,
  matched: verdict.arrows.filter(({ events }) => events > 0).length,
  open: [],
  unseen: [],
  sample: sampleCheckOf(verdict),
  isOfCalls: true,
});

/** The guesses only decide how a diagram is cut into scenarios. `known` gives the binding to write, if there is one. */
interface Bindings {
  readonly guessed: BindingText;
  readonly known?: () => BindingText;
}

function bindingsFor(diagram: Diagram, input: CheckableSample, hasStories: boolean): Bindings {
  // `completeBinding` names the diagram.
  const options = { isOneOfSeveral: false };
  const ofCalls = callsBindingFor(diagram, input, options);
  if (ofCalls !== undefined) return ofCalls;
  const known = knownBindingFor(diagram, input, options);
  if (known === null) return { guessed: emptyBinding(diagram, input.checked) };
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
  const unbound = (): SampleCheck => (verdict ? sampleCheckOf(verdict) : verify(spec.contract, trace).sample);
  const { outcome, instances } = bound && isNeeded ? bound : unbound();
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
