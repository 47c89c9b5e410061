/** What `npm test` demands of a diagram in `specs`, beyond `asdrawn conformance --sure`. */
import { neverSeen, untakenBranch, withFinding, type SpecVerdict } from '../../../harness/core/verdict/index.ts';

const EXERCISE = 'correct the diagram or its binding, or add a step to specs/conformance.scenario.json';

/** The verdict, which no longer passes if a part of the diagram was not checked or its binding hides an edit. */
export function withSpecsGate(original: SpecVerdict): SpecVerdict {
  const verdict = { ...original };
  delete verdict.waiver;
  const { outcome, arrows, spec } = verdict;
  if (outcome === 'vacuous') {
    const place = `${spec.file}:${arrows[0]?.line ?? 1}`;
    return { ...verdict, reason: `nothing exercises this diagram (${place}): ${verdict.reason}; ${EXERCISE}` };
  }
  if (outcome !== 'conforms') return verdict;
  const reason = contradiction(verdict) ?? untakenBranch(verdict) ?? unseenArrow(verdict);
  return reason === undefined ? verdict : withFinding(verdict, { kind: 'partly-checked', text: reason });
}

function contradiction({ arrows }: SpecVerdict): string | undefined {
  const arrow = arrows.find(({ mismatch }) => mismatch !== undefined);
  return arrow && `"${arrow.text}" (${arrow.file}:${arrow.line}) is drawn, but "${arrow.sent}" was sent`;
}

/** A false arrow could hide in a branch that no run takes. */
function unseenArrow(verdict: SpecVerdict): string | undefined {
  const [arrow] = neverSeen(verdict);
  return arrow && `no run takes "${arrow.text}" (${arrow.file}:${arrow.line}); ${EXERCISE}`;
}
