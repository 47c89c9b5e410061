/** Prints a call as its author wrote it, from the compiled code. The CLI masks the literals. */
import type { Node } from '@babel/types';
import { namesIn, wordsOfLiteral } from '../../written.ts';
import type { FunctionInfo } from '../rewritten.ts';
import { closest, isFunction, type Path } from './naming.ts';
import { chainOf, isCall, isMember, memberOf, unwrap } from './syntax.ts';
import type { Unit } from './unit.ts';
import { callAround, isListening, takesError, useOf } from './usage.ts';

/** A longer literal is data. */
const LITERAL_CHARS_MAX = 200;

/** The text of a call whose callee has these names. */
export function writtenCall(names: readonly string[], call: Node, unit: Unit): string {
  const printed = argumentsOf(call).map((argument) => writtenArgument(unwrap(argument), unit));
  return `${withoutThis(names).join('.')}(${printed.join(', ')})`;
}

export const argumentsOf = (call: Node): readonly Node[] =>
  isCall(call) ? call.arguments : call.type === 'TaggedTemplateExpression' ? [call.quasi] : [];

/** Whether a call has a string that may name an event, a route or the like. */
const hasNameLiteral = (call: Node): boolean =>
  argumentsOf(call).some((argument) => wordsOfLiteral(literalOf(argument) ?? '').length > 0);

const withoutThis = (names: readonly string[]): readonly string[] =>
  names.filter((name, index) => index > 0 || names.length === 1 || (name !== 'this' && name !== 'self'));

function literalOf(node: Node): string | undefined {
  if (node.type === 'TemplateLiteral') return node.quasis.map(({ value }) => value.cooked).join('*');
  return node.type === 'StringLiteral' ? node.value : undefined;
}

function writtenArgument(node: Node, { source }: Unit): string {
  const text = literalOf(node);
  // A compiler may have put the value of an environment variable here.
  if (
    text !== undefined &&
    text.length <= LITERAL_CHARS_MAX &&
    (text.match(/[\p{ID_Continue}$]+/gu) ?? []).every(source.isWritten)
  )
    return `'${text.replace(/['\\]/g, '\\$&')}'`;
  const names = isNameChain(node) ? chainOf(node).filter((name) => name !== 'default' && source.isWritten(name)) : [];
  return withoutThis(names).join('.') || '…';
}

const isNameChain = (node: Node): boolean =>
  isMember(node)
    ? !node.computed && isNameChain(unwrap(node.object))
    : /^(?:Identifier|ThisExpression)$/.test(node.type);

/** Describes the call that an anonymous function is given to. In `app.get('/', wrap(() => …))`, that is `app.get`. */
export function registrationOf(path: Path, unit: Unit): Pick<FunctionInfo, 'registration' | 'isDrawn' | 'isListener'> {
  const direct = callAround(path);
  const outer = direct && callAround(direct.path);
  const call = direct && outer && !hasNameLiteral(direct.path.node) && hasNameLiteral(outer.path.node) ? outer : direct;
  if (call === undefined || !isCall(call.path.node)) return {};
  const { names = [], alias } = writtenChain(call.path.node.callee, true, unit) ?? {};
  if (!unit.source.isWritten(names.at(-1) ?? '')) return {};
  const registration = writtenCall(alias === undefined ? names : [alias], call.path.node, unit);
  const isListener = isListening(call.name);
  const use = useOf(call.path);
  // The callback of a drawn `transaction()` or `query()` is no handler.
  const isHandler =
    isListener ||
    (!takesError(path.node) && (use === 'dropped' || use === 'chained' || !closest(call.path, isFunction)));
  const isDrawn = isHandler && namesIn(registration).some((name) => unit.plan.functions.includes(name));
  return { registration, isDrawn, isListener };
}

/** The callee's names as the author wrote them. Compilers turn `prisma.user.find` into `db_1.default.user.find`. */
export function writtenChain(
  callee: Node,
  isImported: boolean,
  { source }: Unit,
): { names: string[]; line: number; alias?: string | undefined } | undefined {
  const target = unwrap(callee);
  const compiled = chainOf(target);
  const name = compiled.at(-1) ?? '';
  const isRenamed = !source.isWritten(compiled[0] ?? '');
  // `(0, module_1.f)()` was a call of the imported name `f`.
  const isBare = !isMember(target) || memberOf(callee) === undefined;
  const position = source.positionOf(isMember(target) && !isBare ? target.property : target);
  if (position === undefined) return undefined;
  const { line, column } = position;
  if (!isRenamed) return { names: compiled, line };
  const text = source.lines[line - 1] ?? '';
  const word = /^#?([\w$]+)/.exec(text.slice(column))?.[1];
  if (isBare && !isImported) return undefined;
  if (isBare) {
    const isAlias = word !== name && source.lines.some((one) => one.includes(`${name} as ${word ?? ''}`));
    return { names: [name === 'default' ? (word ?? name) : name], line, alias: isAlias ? word : undefined };
  }
  // A source map that has been through several compilers may only be right about the line.
  const start = word === name ? column : text.indexOf(`.${name}`) + 1 || undefined;
  if (start === undefined && !(isImported && source.isWritten(name))) return undefined;
  const lead = [...source.lines.slice(Math.max(0, line - 4), line - 1), text.slice(0, start)].join('\n').slice(-200);
  const receiver = /(?:[\w$]+\s*[!?]?\.#?\s*)+$/.exec(lead)?.[0].match(/[\w$]+/g);
  if (start !== undefined && receiver) return { names: [...receiver, name], line };
  return { names: compiled.filter((part) => source.isWritten(part) && part !== 'default'), line };
}
