/** Keeps the binding suggestions of `check` from hiding what it has just reported. */
import { arrowsOfEvents, labelTestOf } from '../checker/index.ts';
import { matchTemplate, readRequestLine, type Contract, type Matcher } from '../contract/index.ts';
import { effectOf } from '../conventions/index.ts';
import type { Diagram } from '../diagram/index.ts';
import type { Trace, TraceEvent } from '../trace/index.ts';
import { isTechnical } from './contradictions.ts';
import { infer, showsOtherFlow } from './first-binding.ts';
import { sampleOf } from './sample.ts';
import { accessOfLabel } from './structure/label-similarity.ts';

/** A contract, and the arrows that consumed no event when it was checked. */
export interface Checked {
  readonly contract: Contract;
  readonly unseen: ReadonlySet<number>;
}

/** A binding for a diagram that has none. */
export interface Suggestion {
  /** The unseen arrows that it matches to events. */
  readonly solved: readonly number[];
  /** Empty if any entry would hide a finding. */
  readonly lines: readonly string[];
}

/** Infers a binding as `bind` does, but from a trace that may have a bug. */
export function suggestBinding(diagram: Diagram, checked: Checked, trace: Trace): Suggestion {
  // A suggestion must not slow the check down, so it uses a smaller sample and search than `bind`.
  const sample = sampleOf(trace, 2_000);
  const inferred = infer(diagram, sample, 20);
  if (showsOtherFlow(diagram, inferred, sample)) return { solved: [], lines: [] };
  const hiding = new Set(
    arrowsOfEvents(inferred.contract, sample.trace).flatMap((arrows, at) =>
      arrows.filter((arrow) => hidesFinding(checked, arrow, sample.trace.events[at]?.event)),
    ),
  );
  const isDoubtful = inferred.isShapeOnly === true && inferred.sample.conforming === 0;
  const solved = [...inferred.matched].filter((arrow) => checked.unseen.has(arrow) && !hiding.has(arrow));
  const excusesCall = inferred.contract.notes.some(({ drawn }) => isTechnicalCall(checked.contract, drawn));
  const entries = inferred.lines.filter((line) => !line.trimStart().startsWith('#'));
  const isLenient = isPartlyMatched(checked) && (excusesCall || entries.some((line) => RELAXATION.test(line)));
  return { solved: isDoubtful ? [] : solved, lines: hiding.size > 0 || isLenient ? [] : entries };
}

/** The keys with which `bind` accepts the repeats of its sample. */
const RELAXATION = /\btimes: "|^unordered:|^retry:/u;

/** Whether binding an unseen arrow to the event would accept another operation than the one that its label describes. */
export function hidesFinding(checked: Checked, arrow: number, event: TraceEvent | undefined): boolean {
  const { contract, unseen } = checked;
  const match = contract.messages.find(({ drawn }) => drawn === arrow)?.match;
  if (match === undefined || event === undefined || event.kind === 'reply') return false;
  if (!unseen.has(arrow) || !isPartlyMatched(checked) || labelTestOf(match)(event)) return false;
  const label = contract.drawn[arrow]?.text ?? '';
  if (isTechnical(label, match.template)) return !hasOnlyApiPrefix(match, event);
  const [access, effect] = [accessOfLabel(label), effectOf(event)];
  return access !== undefined && effect !== 'unknown' && access !== effect && !isOpaque(event);
}

/** A `POST` may carry a query, and a delivery any command. */
const isOpaque = ({ label, kind }: TraceEvent): boolean => kind !== 'call' || label.startsWith('POST ');

/** If no arrow matched, the diagram uses other words than the trace, and no violation was reported. */
const isPartlyMatched = ({ contract, unseen }: Checked): boolean =>
  contract.messages.some(({ kind, drawn }) => kind !== 'reply' && !unseen.has(drawn));

const isTechnicalCall = ({ messages, drawn }: Contract, arrow: number): boolean =>
  messages.some(
    ({ kind, drawn: own, from, to, match }) =>
      own === arrow && kind !== 'reply' && from !== to && isTechnical(drawn[arrow]?.text ?? '', match.template),
  );

/** Diagrams often leave out `/api/v1`. Any other prefix may lead to another endpoint. */
function hasOnlyApiPrefix({ template }: Matcher, { label }: TraceEvent): boolean {
  const request = readRequestLine(label);
  if (template === undefined || request === null) return false;
  const paths = [/^\/api(?=\/)/u, /^(?:\/api)?\/v\d+(?=\/)/u].map((prefix) => request.path.replace(prefix, ''));
  return paths.some((path) => matchTemplate({ ...template, query: [] }, request.method, path, null) !== null);
}
