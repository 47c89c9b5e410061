import type { Read } from '../base/diagnostics/index.ts';
import type { Diagram, TextSource } from '../diagram/index.ts';
import { DiagramBuilder } from './build.ts';
import { explain } from './explain.ts';
import { Findings } from './findings.ts';
import { cutStatements, parseStatement } from './grammar.ts';
import { readYaml } from './metadata.ts';
import type { Comment } from './lexer.ts';
import { type Prepared, prepare, withoutDirectives } from './prepare.ts';
import type { Spelled } from './statements.ts';
import { tokenize } from './tokens.ts';
import { warnOfCircles, warnOfComments, warnOfParticipants, warnOfStatement, tellOfUndeclared } from './warn.ts';

/**
 * With fewer declarations, an undeclared participant is not reported: the author may declare only those that need a
 * label.
 */
const DECLARATIONS_MIN = 2;

const HEADER = /\s*sequenceDiagram/y;
const MISSPELT_HEADER = /\s*sequence-?diagram/iy;

/**
 * Whether the text starts with the header, ignoring comments. It uses a loop because there can be very many comments.
 */
function beginsWith(header: RegExp, prepared: string): boolean {
  const text = withoutDirectives(prepared);
  const comment = /\s*%%.*\n/y;
  let at = 0;
  for (let found = comment.exec(text); found !== null; found = comment.exec(text)) at = comment.lastIndex;
  header.lastIndex = at;
  return header.test(text);
}

/** Whether a text starts with Mermaid's `sequenceDiagram` header, or with a common misspelling of it. */
export function looksLikeMermaid(text: string): boolean {
  // The cheap test comes first, so that most other texts skip `prepare`.
  return /sequence-?diagram/i.test(text) && beginsWith(MISSPELT_HEADER, prepare(text).text);
}

/**
 * Reads a Mermaid sequence diagram and reports all its errors. Text that Mermaid accepts, but probably not with the
 * intended meaning, is read as Mermaid reads it and gets a warning.
 */
export function readMermaid(text: string, source: TextSource): Read<Diagram> {
  const prepared = prepare(text);
  const findings = new Findings(prepared, source);
  const place = (offset: number): ReturnType<TextSource['place']> => {
    const { line, column } = prepared.place(offset);
    return source.place(line, column);
  };
  const builder = new DiagramBuilder(findings, place, frontMatterTitle(prepared, findings));
  if (beginsWith(HEADER, prepared.text)) {
    readStatements(prepared.text, builder, findings);
    warnOfParticipants(builder.participants, builder.firstNames, findings);
  } else {
    reportNoHeader(prepared.text, findings);
  }
  return { value: builder.finish(source.name, source.file), diagnostics: findings.all() };
}

/** Parses and applies one statement at a time without keeping them, which saves memory on long texts. */
function readStatements(text: string, builder: DiagramBuilder, findings: Findings): void {
  const comments: Comment[] = [];
  const circled: Spelled[] = [];
  const declared = new Set<string>();
  // `create` always declares its participant, so it does not show whether the author usually declares them.
  let declarations = 0;
  let first = true;
  for (const cut of cutStatements(tokenize(text, comments), text.length)) {
    if (builder.tooDeep) break;
    if (findings.enough) {
      reportEnough(cut.tokens[0]?.startOffset ?? 0, findings);
      break;
    }
    const statement = parseStatement(cut.tokens);
    if (first && statement.kind !== 'header') reportNoHeader(text, findings);
    else if (statement.kind === 'unread') findings.error(explain(text, cut, statement.at));
    else if (!first) {
      builder.add(statement);
      warnOfStatement(statement, findings);
      if (statement.kind === 'participant') {
        declared.add(statement.name.text);
        if (!statement.created) declarations += 1;
      }
      if (statement.kind === 'message' && statement.gluedCircle) circled.push(statement.from);
    }
    first = false;
  }
  warnOfCircles(circled, declared, findings);
  if (declarations >= DECLARATIONS_MIN) tellOfUndeclared(declared, builder.firstNames, findings);
  warnOfComments(comments, findings);
}

function reportEnough(offset: number, findings: Findings): void {
  findings.error({
    code: 'MER124',
    offset,
    message: 'too many errors; the rest of the diagram is not read',
    hint: 'fix the errors above, and check that this is a Mermaid sequence diagram',
  });
}

function reportNoHeader(text: string, findings: Findings): void {
  const word = /^\S*/.exec(text)?.[0] ?? '';
  findings.error({
    code: 'MER101',
    offset: 0,
    length: word.length,
    message:
      word === ''
        ? 'there is no diagram here'
        : `a sequence diagram begins with "sequenceDiagram", not with "${word.slice(0, 40)}"`,
    hint: 'write sequenceDiagram, in this spelling, on the first line',
  });
}

function frontMatterTitle({ frontMatter }: Prepared, findings: Findings): string | undefined {
  if (frontMatter === null) return undefined;
  if (!frontMatter.isValidInMermaid11) {
    findings.warning({
      code: 'MER171',
      offset: { line: frontMatter.line, column: 1 },
      message: 'Mermaid 13 allows this layout of front matter, but Mermaid 11 does not',
      hint: 'to render in both, start it on the first line, indent both --- lines equally, and do not leave it empty',
    });
  }
  const read = readYaml(frontMatter.yaml);
  if (read.kind === 'read') return read.strings.get('title');
  findings.error({
    code: 'MER123',
    offset: { line: read.line + frontMatter.line, column: read.column },
    message: `the front matter above this diagram is not valid YAML: ${read.message}`,
    hint: 'write title: Name between the two --- lines, or remove them',
  });
  return undefined;
}
