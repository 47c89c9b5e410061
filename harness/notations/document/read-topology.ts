import type { Diagnostic } from '../../core/base/diagnostics/index.ts';
import { checkTopology, type Diagram, type Topology, type TopologyFinding } from '../../core/diagram/index.ts';
import type { Dialects, Document, DocumentContents } from './document.ts';
import { languageOf } from './markup/languages.ts';

interface PlacedTopology {
  readonly line: number;
  readonly topology: Topology;
}

/** Attaches the document's `architecture-beta` blocks to its diagrams, and checks their messages against the connections. */
export async function addTopology(
  contents: DocumentContents,
  { file, page }: Document,
  { mermaid }: Dialects,
): Promise<DocumentContents> {
  if (
    page?.kind !== 'page' ||
    mermaid === undefined ||
    contents.diagrams.every(({ value }) => value.dialect === 'steps')
  )
    return contents;
  const topologies: PlacedTopology[] = [];
  const diagnostics = [...contents.diagnostics];
  for (const { info, text, place, startLine } of page.blocks) {
    if (languageOf(info) !== 'mermaid' || !mermaid.looksLikeArchitecture(text)) continue;
    const read = await mermaid.readArchitecture(text, { file, name: file, place });
    diagnostics.push(...read.diagnostics);
    // An architecture diagram that cannot be parsed imposes no constraints.
    if (read.value.services.length > 0) topologies.push({ line: startLine, topology: read.value });
  }
  const diagrams = contents.diagrams.map((read) => {
    if (read.isFurther === true) return read;
    const value = withTopology(read.value, topologies);
    return {
      ...read,
      value,
      diagnostics: [...read.diagnostics, ...checkTopology(value).map((finding) => diagnosticOf(value, finding))],
    };
  });
  return { diagrams, diagnostics };
}

function withTopology(diagram: Diagram, topologies: readonly PlacedTopology[]): Diagram {
  const line = diagram.messages[0]?.at.line ?? diagram.participants[0]?.at.line ?? 1;
  const nearest = topologies.findLast((placed) => placed.line < line) ?? topologies[0];
  // A numbered list has no participants to check.
  if (nearest === undefined || diagram.dialect === 'steps') return diagram;
  return { ...diagram, topology: nearest.topology };
}

function diagnosticOf(diagram: Diagram, finding: TopologyFinding): Diagnostic {
  const { file, messages, participants } = diagram;
  const labelOf = (id: string): string => participants.find((participant) => participant.id === id)?.label ?? id;
  if (finding.kind === 'no-such-connection') {
    const { from, to } = finding;
    return {
      code: 'MER180',
      severity: 'error',
      message: `the architecture does not connect "${labelOf(from)}" and "${labelOf(to)}"`,
      hint: `add the connection to the architecture diagram, or route the message through connected services`,
      file,
      ...(messages[finding.message]?.at ?? { line: 1, column: 1 }),
    };
  }
  const stranger = participants.find(({ id }) => id === finding.participant);
  return {
    code: 'MER181',
    severity: 'info',
    message: `"${labelOf(finding.participant)}" is not a service in the architecture diagram, so its connections are not checked`,
    hint: 'give the participant the id or the label of its service, if it has one',
    file,
    ...(stranger?.at ?? { line: 1, column: 1 }),
  };
}
