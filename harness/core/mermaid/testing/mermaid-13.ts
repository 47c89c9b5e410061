import { detectSequence, parseSequence } from '@mermaid-js/diagram-sequence/language';
import { DIVIDERS } from './comparable.ts';
import type { MermaidAnswer, MermaidRecord } from './mermaid.ts';

type Model = ReturnType<typeof parseSequence>['model'];
type Statement = Model['statements'][number];

/** A message's record has the ID of its syntax node, which a created or destroyed participant refers to. */
type NodeRecord = MermaidRecord & { readonly node?: string };

/** Parses a text with Mermaid 13, and returns the result in the form that Mermaid 11 has. */
export function askMermaid13(text: string): MermaidAnswer {
  const { model, diagnostics } = parseSequence(text);
  const error = diagnostics.find(({ severity }) => severity === 'error');
  if (error !== undefined) return { ok: false, error: error.message };
  if (!detectSequence(text)) return { ok: false, error: 'not a sequence diagram' };
  const messages = model.statements.flatMap(recordsOf);
  const indicesOf = (key: 'createdBy' | 'destroyedBy'): [string, number][] =>
    model.participants
      .filter((participant) => participant[key] !== undefined)
      .map((participant) => [participant.id, messages.findIndex(({ node }) => node === participant[key])]);
  return withEntityCodes({
    ok: true,
    title: model.title ?? '',
    actors: model.participants.map(({ id, label, kind }) => ({ id, description: label, type: kind })),
    created: indicesOf('createdBy'),
    destroyed: indicesOf('destroyedBy'),
    messages,
  });
}

/** Mermaid 13 stores `#35;` as the HTML entity `&#35;`, and `#lt;` as `&lt;`. This restores what was typed. */
function withEntityCodes(answer: MermaidAnswer): MermaidAnswer {
  return JSON.parse(JSON.stringify(answer).replaceAll(/&#?(\w+);/gu, '#$1;')) as MermaidAnswer;
}

function recordsOf(statement: Statement): readonly NodeRecord[] {
  switch (statement.kind) {
    case 'message':
      return messageRecords(statement);
    case 'note': {
      const [from, to = from] = statement.participants;
      const placement = ['left', 'right', 'over'].indexOf(statement.placement);
      return [{ n: 'NOTE', from, to, msg: statement.text, placement }];
    }
    case 'activation':
      return [{ n: statement.active ? 'ACTIVE_START' : 'ACTIVE_END', from: statement.participant }];
    case 'fragment':
      return fragmentRecords(statement);
    case 'rect':
      return [{ n: 'RECT_START', msg: statement.color }, ...statement.statements.flatMap(recordsOf), { n: 'RECT_END' }];
    case 'autonumber':
      return [];
  }
}

function messageRecords({ arrow, from, to, text, ast, activation }: Statement & { kind: 'message' }): NodeRecord[] {
  const message = { n: arrow.toUpperCase(), from, to, msg: text, node: ast };
  const bars = { activate: { n: 'ACTIVE_START', from: to }, deactivate: { n: 'ACTIVE_END', from } };
  return activation === undefined ? [message] : [message, bars[activation]];
}

function fragmentRecords({ fragment, sections }: Statement & { kind: 'fragment' }): NodeRecord[] {
  const name = fragment.toUpperCase();
  const operands = sections.flatMap(({ label, statements }, index) => [
    { n: index === 0 ? `${name}_START` : (DIVIDERS[fragment] ?? ''), msg: label },
    ...statements.flatMap(recordsOf),
  ]);
  return [...operands, { n: `${name.replace('PAR_OVER', 'PAR')}_END` }];
}
