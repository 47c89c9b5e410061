export type * from './types.ts';
export { emptyDiagram, type TextSource, wholeFile } from './source.ts';
export { type DiagramEvent, type Enclosing, pathOf, walkDiagram } from './walk.ts';
export { describeDifference } from './difference.ts';
export {
  type DrawnEnd,
  type OvertakingFinding,
  arrivals,
  checkOvertaking,
  isLate,
  overtakings,
  receivedFrom,
} from './overtaking.ts';
export { isParticipantKind, PARTICIPANT_KINDS } from './participant-kinds.ts';
export { mermaidText, mermaidTextToRender } from './mermaid-spelling.ts';
export { printAscii } from './print-ascii.ts';
export { MarkQueue, type Mark } from './marks.ts';
export { marksMoved, printMermaid } from './print-mermaid.ts';
export { checkTopology, connectedParticipants, type TopologyFinding } from './topology.ts';
