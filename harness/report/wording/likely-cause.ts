/** Says whether the code, the diagram or the binding is the likeliest cause of a violation. */
import { mayBeAccepted, type ArrowVerdict, type SpecVerdict, type ViolationKind } from '../../core/verdict/index.ts';
import type { Cause } from '../failures/causes.ts';
import { unmatchedTraffic } from './summary.ts';

/** A sentence of advice, and the command that follows it. */
export interface Advice {
  readonly text: string;
  readonly command?: 'update' | 'settle' | 'review' | 'accept';
}

/** Violations of a rule in the binding or the topology, which a change to the arrows cannot fix. */
const RULE_KINDS: ReadonlySet<ViolationKind | undefined> = new Set(['forbidden', 'too-late', 'no-such-connection']);

const ADVICE = {
  rule: { text: 'fix the code or, if the change is intended, change the rule that it breaks' },
  code: { text: 'fix the code or, if the change is intended, update the diagram', command: 'update' },
  diagram: {
    text: 'no run follows the diagram here, so update it or, if it is right, fix the code',
    command: 'update',
  },
  flow: { text: 'fix the implementation or, if it works as intended, correct the diagram' },
  installed: { text: 'fix the code or, if it is meant to differ, check a copy of the diagram in your own project' },
  names: {
    text: 'the trace may have this message under another name; if so, say which it is, or else fix the code',
    command: 'settle',
  },
  guess: {
    text: 'the binding was guessed, and may be wrong here; correct its entry, or else fix the code or update the diagram',
    command: 'review',
  },
  path: {
    text: 'other tests take this arrow; fix the code, draw the other path or, if this test takes it on purpose, accept it',
    command: 'accept',
  },
} as const satisfies Record<string, Advice>;

/** The advice for the likeliest cause. With a binding that once passed, a violation is taken to be a change in the code. */
export function adviceOn(spec: SpecVerdict, cause: Cause, isUnproven: boolean): Advice {
  // The next installation would undo an edit.
  if (spec.spec.file.split(/[\\/]/).includes('node_modules')) return ADVICE.installed;
  return likelyCauseOf(spec, cause, isUnproven);
}

function likelyCauseOf(spec: SpecVerdict, { arrow, instances: [first] }: Cause, isUnproven: boolean): Advice {
  const { events, violations } = first;
  const kind = violations[0]?.kind;
  if (spec.isOfObjects === true) return ADVICE.flow;
  if (RULE_KINDS.has(kind)) return ADVICE.rule;
  const holds = spec.instances.some(({ outcome, taken }) => outcome === 'conforms' && (arrow?.index ?? -1) in taken);
  if (mayBeAccepted(first, spec.instances)) return ADVICE.path;
  if (isUnproven && events > 0 && !holds) return ADVICE.guess;
  if (spec.binding !== null || arrow === undefined || holds) return ADVICE.code;
  if (mayHaveOtherName(spec, arrow, kind)) return ADVICE.names;
  return arrow.violations < Math.max(arrow.instances, 2) && events > 0 ? ADVICE.code : ADVICE.diagram;
}

function mayHaveOtherName(spec: SpecVerdict, arrow: ArrowVerdict, kind: ViolationKind | undefined): boolean {
  const isUnmatched = arrow.events === 0 && spec.isOfCalls !== true && arrow.style !== 'dashed';
  const isSeen = spec.arrows.some((one) => one.events > 0 && [one.from, one.to].includes(arrow.to));
  const hasOthers = unmatchedTraffic(spec).some(({ from, to }) => from === arrow.from && to === arrow.to);
  return isUnmatched && (kind === 'wrong-participant' || hasOthers || !isSeen);
}
