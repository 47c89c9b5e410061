import { isOfControlPlane } from '../../sources/kubernetes/objects/index.ts';
import { compileContract, contractForAuditLog, needsVocabulary } from '../../sources/index.ts';
import { NEEDS_REVIEW } from '../../core/contract/index.ts';
import type { Diagram } from '../../core/diagram/index.ts';
import type { Trace } from '../../core/trace/index.ts';
import { verify, type Inferred } from './verify.ts';
import { comment } from './yaml-text.ts';
import { prepareTrace } from '../../checking/driver/index.ts';

/** Whether the vocabulary says what the diagram means, so that nothing is inferred from the sample. */
export const usesVocabulary = (diagram: Diagram, trace: Trace): boolean =>
  (needsVocabulary(diagram) && isOfControlPlane(trace)) || contractForAuditLog(diagram, trace) !== undefined;

/** The binding that names the vocabulary, with each arrow's reading as a comment. */
export function vocabularyBinding(diagram: Diagram, trace: Trace): Inferred {
  const contract = contractForAuditLog(diagram, trace) ?? compileContract(diagram, [], { vocabulary: true }).value;
  const { drawn, notes, readings = [], flow } = contract;
  const callers = [flow?.confirmation ?? []].flat();
  const lines = [
    'vocabulary: kubernetes',
    ...callers.flatMap((line) => [comment('These callers send most of the drawn writes:'), line]),
    comment('An entry under `messages` replaces one of these readings:'),
    ...readings.map((reading) => comment(`  ${drawn[reading.drawn]?.text}: ${reading.text}`)),
  ];
  const unread = new Set(notes.filter(({ reason }) => reason === NEEDS_REVIEW).map((note) => note.drawn));
  const open = drawn.filter(({ index }) => unread.has(index)).map(({ line }) => line);
  return { ...verify(contract, prepareTrace(contract, trace).translated), lines, open, orderOnly: [] };
}
