/** Decides for each diagram whether `init` writes a binding, and checks the sample with the result. */
import type { SpecVerdict } from '../../checking/verdict/index.ts';
import type { Trace } from '../../traces/trace/index.ts';
import { UNTESTED, type NewEntry } from '../gate/write-lock.ts';
import { compileContract } from '../../diagrams/contract/index.ts';
import {
  arrowsReached,
  bindingFor,
  bindScenarios,
  callsBindingFor,
  completeBinding,
  emptyBinding,
  judgeTogether,
  rulesFor,
  sampleCheckOf,
  type Bound,
  verify,
  type BindingText,
  type Completed,
  type Sample,
  type SampleCheck,
} from '../../authoring/bind/index.ts';
import { findBindingFile } from '../binding-file.ts';
import type { LoadedSpec, LoadedSpecs } from '../specs.ts';
import { configPath } from './init-config.ts';

export interface Found extends LoadedSpec {
  /** The diagram as the config names it: `FILE` or `FILE#NAME`. */
  readonly address: string;
  readonly isOneOfSeveral: boolean;
}

export interface Plan extends Found {
  readonly sample: SampleCheck;
  /** The binding to write, if the diagram needs one. */
  readonly binding?: BindingText;
  readonly strength?: Completed['strength'];
  readonly advice?: string;
  /** No test runs it, although it may violate by a stale name. */
  readonly isUntested?: boolean;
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
  readonly plan: Plan;
  readonly part?: Bound;
  /** For a scenario: whether the sample runs any scenario of its diagram. */
  readonly isExercised?: boolean;
}

/** The plan for each diagram, or for each of its scenarios. */
export async function plansFor(specs: readonly Found[], input: Sample): Promise<readonly Plan[]> {
  const trace = input.withCalls ?? input.trace;
  const drafts = (await Promise.all(specs.map((spec) => draftsFor(spec, input)))).flat();
  const judged = judgeTogether(
    drafts.map(({ plan, part }) => part ?? plan.contract),
    trace,
  );
  return drafts.map((draft, at) => {
    const { contract = draft.plan.contract, verdict } = judged[at] ?? {};
    const plan = completed(draft, trace, verdict);
    const entry =
      verdict?.paths && (plan.isUntested === true || verdict.outcome === 'vacuous' ? UNTESTED : verdict.paths.entry);
    return entry === undefined ? plan : { ...plan, locked: { contract, entry } };
  });
}

async function draftsFor(spec: Found, input: Sample): Promise<readonly Draft[]> {
  const trace = input.withCalls ?? input.trace;
  const existing = await findBindingFile(spec.diagram.file);
  if (existing !== null)
    return [{ plan: { ...spec, sample: verify(spec.contract, trace).sample, advice: `kept ${existing}` } }];
  const plans = new Map<BindingText, Plan>();
  const parts = bindScenarios(spec.diagram, trace, (diagram) => {
    const contract = diagram === spec.diagram ? spec.contract : compileContract(diagram, []).value;
    const plan = planFor({ ...spec, diagram, contract }, input);
    const binding = plan.binding ?? emptyBinding(diagram, trace);
    plans.set(binding, plan);
    return binding;
  });
  const isExercised = parts.some(({ binding }) => binding.matched > 0);
  return parts.map((part) => ({
    plan: plans.get(part.binding) ?? { ...spec, diagram: part.diagram, sample: verify(spec.contract, trace).sample },
    part,
    ...(parts.length > 1 && { isExercised }),
  }));
}

function completed({ plan, part, isExercised }: Draft, trace: Trace, verdict: SpecVerdict | undefined): Plan {
  if (part === undefined) return verdict === undefined ? plan : { ...plan, sample: sampleCheckOf(verdict) };
  const { binding, strength } = completeBinding(part, trace, plan.isOneOfSeveral, verdict);
  const { sample = plan.sample } = binding;
  // Any binding stops a drawn placeholder from being the instance key, so one that only lists arrows may do harm.
  const isHarmless = sample.outcome === 'conforms' && sample.instances === plan.sample.instances;
  return (isExercised ?? (plan.binding !== undefined || isHarmless)) ? { ...plan, sample, binding, strength } : plan;
}

/** A project has many diagrams that the trace does not exercise, so this is stricter than `bind` about accepting a mapping. */
function planFor(spec: Found, input: Sample): Plan {
  const { diagram, contract } = spec;
  // `completeBinding` names the diagram.
  const isOneOfSeveral = false;
  const unbound = verify(contract, input.withCalls ?? input.trace);
  const { sample, matched } = unbound;
  const ofCalls = callsBindingFor(diagram, input, { isOneOfSeveral });
  if (ofCalls !== undefined)
    return {
      ...spec,
      sample: ofCalls.sample ?? sample,
      ...(ofCalls.matched > 0 ? { binding: ofCalls } : { isUntested: true }),
    };
  const asDrawn = (): Plan => {
    const rules = sample.outcome === 'conforms' ? rulesFor(diagram, input, { isOneOfSeveral }) : null;
    return { ...spec, sample, ...(rules === null ? {} : { binding: rules }) };
  };
  if (sample.outcome === 'conforms' && matched.size === contract.drawn.length) return asDrawn();
  const binding = bindingFor(diagram, input, { isOneOfSeveral });
  const { sample: bound = sample, open, isShapeOnly } = binding;
  const isBetter =
    binding.matched > arrowsReached(unbound).size || (bound.outcome === 'conforms' && sample.outcome !== 'conforms');
  if (!isBetter || binding.isRefused === true) return asDrawn();
  const isConvincing = isShapeOnly !== true && (bound.conforming > 0 || open.length * 3 <= binding.matched);
  if (isConvincing) return { ...spec, sample: bound, binding };
  return {
    ...spec,
    sample,
    advice: 'no binding written: the closest flow in the trace fits poorly; see it with the bind command',
  };
}
