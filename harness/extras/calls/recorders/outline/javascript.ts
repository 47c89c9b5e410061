/** Outlines JavaScript and TypeScript as its author wrote it, before any compiler. */
import { parse, type ParserPlugin } from '@babel/parser';
import type * as t from '@babel/types';
import type { FileOutline } from '../../../../core/trace/index.ts';
import { isFunction } from '../node/rewrite/naming.ts';
import { promisifiedIn } from '../node/rewrite/promises.ts';
import { chainOf, childrenOf, isCall, isMember, nameOf } from '../node/rewrite/syntax.ts';
import { OutlineBuilder, type Clause, type Use } from './builder.ts';
import { bare, describeFunction, givenName, isConstructor, isWrapper, linesOf } from './javascript-functions.ts';
import * as labels from './labels.ts';

const { JAVASCRIPT } = labels;
const ITERATES = /^(?:map|flatMap|forEach|filter|find(?:Last)?(?:Index)?|some|every|reduce(?:Right)?)$/;
const COMBINES = /^(?:all|allSettled|any|race)$/;

type Call = t.CallExpression | t.OptionalCallExpression | t.NewExpression;
/** Walks a node, and says whether it ends with `return`, `throw`, `break` or `continue`. */
type Visitors = { readonly [T in t.Node['type']]?: (node: Extract<t.Node, { type: T }>, use: Use) => unknown };

/** Throws a SyntaxError if the text cannot be parsed. */
export function outlineJavaScript(text: string, file: string): FileOutline {
  const reader = new Reader(text);
  reader.visit(parseProgram(text, file));
  return reader.builder.finish();
}

function parseProgram(text: string, file: string): t.Node {
  const isTyped = /\.[cm]?tsx?$/.test(file);
  const plugins: ParserPlugin[] = ['decorators', 'decoratorAutoAccessors'];
  if (!/\.[cm]?ts$/.test(file)) plugins.push('jsx');
  return parse(text, {
    sourceType: 'unambiguous',
    allowReturnOutsideFunction: true,
    allowAwaitOutsideFunction: true,
    createParenthesizedExpressions: true,
    attachComment: false,
    // This accepts what only some compilers allow, such as a decorator on a parameter.
    errorRecovery: true,
    plugins: [...plugins, isTyped ? 'typescript' : 'flow'],
  }).program;
}

class Reader {
  readonly builder = new OutlineBuilder(JAVASCRIPT);
  readonly #text: string;
  /** The names that functions and classes get from the code around them. */
  readonly #names = new Map<t.Node, string>();

  readonly #visitors: Visitors = {
    Program: (node) => this.#sequence(node.body),
    BlockStatement: (node) => this.#sequence(node.body),
    ExpressionStatement: (node) => this.visit(node.expression, 'discarded'),
    ReturnStatement: ({ argument }) =>
      isRejection(argument) ? this.#exit(argument, 'thrown') : this.#exit(argument, 'value'),
    ThrowStatement: (node) => this.#exit(node.argument, 'thrown'),
    BreakStatement: () => this.builder.exit('break'),
    ContinueStatement: () => this.builder.exit('continue'),
    AwaitExpression: (node) => this.visit(node.argument, 'awaited'),
    UnaryExpression: (node) => this.visit(node.argument, node.operator === 'void' ? 'discarded' : 'value'),
    SequenceExpression: ({ expressions }, use) =>
      expressions.map((part) => this.visit(part, part === expressions.at(-1) ? use : 'discarded')),
    IfStatement: (node, use) => this.#conditional(node, use),
    ConditionalExpression: (node, use) => this.#conditional(node, use),
    LogicalExpression: (node, use) => this.#shortCircuit(node, use),
    AssignmentExpression: (node) => this.#shortCircuit(node, 'value'),
    VariableDeclarator: (node) => this.#declarator(node),
    SwitchStatement: (node) => this.#switch(node),
    TryStatement: (node) => this.#try(node),
    ForOfStatement: (node) => this.#forEach(node),
    ForInStatement: (node) => this.#forEach(node),
    ForStatement: (node) => this.#while(node, [node.test, node.body, node.update]),
    WhileStatement: (node) => this.#while(node, [node.test, node.body]),
    DoWhileStatement: (node) => this.#while(node, [node.body, node.test]),
    ClassDeclaration: (node) => this.#class(node),
    ClassExpression: (node) => this.#class(node),
    TaggedTemplateExpression: (node, use) => {
      this.#visitAll([node.tag, node.quasi]);
      this.#addSite(node, node.tag, [node.quasi], use);
    },
  };

  constructor(text: string) {
    this.#text = text;
  }

  visit(node: t.Node | null | undefined, use: Use = 'value'): boolean {
    if (!node) return false;
    this.#passName(node);
    if (isWrapper(node)) return this.visit(node.expression, use);
    // The table gives each visitor the nodes of its own type.
    const visitor = this.#visitors[node.type] as ((node: t.Node, use: Use) => unknown) | undefined;
    if (visitor !== undefined) return visitor(node, use) === true;
    if (isFunction(node)) this.#function(node, 'value');
    else if (isCall(node) || isMember(node)) this.builder.scope(() => this.#chain(node, use));
    else this.#visitAll(childrenOf(node));
    return false;
  }

  #visitAll(nodes: readonly (t.Node | null | undefined)[]): void {
    for (const node of nodes) this.visit(node);
  }

  #passName(node: t.Node): void {
    const value =
      'init' in node ? node.init : 'right' in node ? node.right : 'key' in node && 'value' in node && node.value;
    const name = value ? givenName(node) : undefined;
    if (value && name !== undefined && name !== 'exports') this.#names.set(bare(value), name);
  }

  #sequence(statements: readonly t.Node[]): boolean {
    // A function declaration is hoisted, so no early return before it applies to it.
    const isHoisted = (node: t.Node): boolean => node.type === 'FunctionDeclaration';
    const exits = this.builder.scope(() =>
      statements.filter((node) => !isHoisted(node)).map((node) => this.visit(node)),
    );
    this.#visitAll(statements.filter(isHoisted));
    return exits.includes(true);
  }

  #exit(argument: t.Node | null | undefined, use: Use): boolean {
    this.visit(argument, use);
    return this.builder.exit(use === 'thrown' ? 'throw' : 'return');
  }

  #declarator({ id, init }: t.VariableDeclarator): false {
    this.#visitAll([id, init]);
    const value = init && bare(init);
    const result = value?.type === 'AwaitExpression' ? bare(value.argument) : value;
    if (result && isCall(result)) this.builder.nameResult(id.type === 'Identifier' ? id.name : undefined);
    return false;
  }

  #class(node: t.Class): false {
    const name = givenName(node) ?? this.#names.get(node) ?? '';
    for (const member of node.body.body.filter(isConstructor)) this.#names.set(member, name);
    this.#visitAll([...(node.decorators ?? []), node.superClass, node.body]);
    return false;
  }

  /** `use` is what happens to the value of an arrow function that has no braces. */
  #function(node: t.Function, use: Use): void {
    const name = (isConstructor(node) ? undefined : givenName(node)) ?? this.#names.get(node) ?? '';
    if ('decorators' in node) this.#visitAll(node.decorators ?? []);
    this.builder.addFunction(describeFunction(node, name), () => {
      this.#visitAll(node.params);
      this.visit(node.body, use);
    });
  }

  #conditional(first: t.Conditional, use: Use): boolean {
    const clauses: Clause[] = [];
    let rest: t.Node | null | undefined = first;
    while (rest?.type === first.type) {
      const { test, consequent, alternate }: t.Conditional = rest;
      const visit = (): boolean => this.visit(consequent, use);
      clauses.push({ condition: this.#source(test), visitCondition: () => void this.visit(test), visit });
      rest = alternate;
    }
    return this.builder.conditional(clauses, rest ? () => this.visit(rest, use) : undefined);
  }

  #shortCircuit({ left, operator, right }: t.LogicalExpression | t.AssignmentExpression, use: Use): false {
    this.visit(left);
    const label = { '&&': labels.conditionLabel, '||': labels.oppositeLabel, '??': labels.missingLabel }[
      operator.slice(0, 2)
    ];
    if (label === undefined) this.visit(right, use);
    else this.builder.optional(label(this.#source(left), JAVASCRIPT), () => this.visit(right, use));
    return false;
  }

  #switch({ discriminant, cases }: t.SwitchStatement): false {
    this.#visitAll([discriminant, ...cases.map(({ test }) => test)]);
    const subject = this.#source(discriminant);
    const groups: t.SwitchCase[][] = [];
    for (const [index, clause] of cases.entries())
      if (cases[index - 1]?.consequent.length === 0) groups.at(-1)?.push(clause);
      else groups.push([clause]);
    const arms = groups.map((group) => {
      const values = group.flatMap(({ test }) => (test ? [this.#source(test)] : []));
      const body = group.flatMap(({ consequent }) => consequent);
      const label = values.length < group.length ? labels.OTHERWISE : labels.caseLabel(subject, values, JAVASCRIPT);
      return { label, body, visit: () => this.#sequence(body) };
    });
    // Cases that fall through do not exclude each other.
    if (arms.slice(0, -1).every(({ body }) => body.some(alwaysExits)))
      this.builder.cases(
        arms,
        cases.some(({ test }) => !test),
      );
    else for (const { label, visit } of arms) this.builder.optional(label, visit);
    return false;
  }

  #try({ block, handler, finalizer }: t.TryStatement): boolean {
    const exits = this.visit(block);
    const arms = handler ? [{ label: 'on error', visit: () => this.visit(handler.body) }] : [];
    const { success, allExit } = this.builder.handlers(arms);
    const finallyExits = this.visit(finalizer);
    if (handler && allExit) this.builder.enter(success);
    return finallyExits || (exits && allExit);
  }

  #forEach({ left, right, body }: t.ForXStatement): false {
    this.visit(right);
    const item = left.type === 'VariableDeclaration' ? left.declarations[0]?.id : left;
    this.builder.loop(this.#eachLabel(item, right), () => this.visit(body));
    return false;
  }

  #while(node: t.ForStatement | t.While, parts: readonly (t.Node | null | undefined)[]): false {
    if (node.type === 'ForStatement') this.visit(node.init);
    const label = labels.whileLabel(node.test ? this.#source(node.test) : 'true', JAVASCRIPT);
    this.builder.loop(label, () => {
      this.#visitAll(parts);
    });
    return false;
  }

  /** Walks `a?.b().c()` from the left. A `?.` opens a branch for the rest of the chain. */
  #chain(node: t.Node, use: Use): boolean {
    if (node.type === 'TSNonNullExpression') return this.#chain(node.expression, use);
    if (!isCall(node) && !isMember(node)) return this.visit(node, use);
    const head = isCall(node) ? node.callee : node.object;
    this.#chain(head, headUse(node, use));
    if ('optional' in node && node.optional)
      this.builder.enter(this.builder.optionalBlock(labels.conditionLabel(this.#source(head), JAVASCRIPT)));
    if (!isCall(node)) return this.visit(node.property);
    if (isBatch(node)) return this.#batch(node, use);
    this.#arguments(node, use);
    const original = promisifiedIn(node.callee)?.original;
    // A function is promisified in order to wait for it, even if its promise is only returned.
    if (original === undefined) this.#addSite(node, node.callee, node.arguments, use);
    else this.#addSite(node, original, node.arguments, use === 'value' ? 'awaited' : use);
    return false;
  }

  #arguments(call: Call, use: Use): void {
    const callee = bare(call.callee);
    const receiver = isMember(callee) ? callee.object : undefined;
    const name = receiver === undefined ? '' : (nameOf(callee) ?? '');
    if (COMBINES.test(name) && nameOf(receiver) === 'Promise') {
      this.builder.parallel(this.#elements(call.arguments[0], use));
      return;
    }
    for (const [index, argument] of call.arguments.entries()) {
      const node = bare(argument);
      if (!isFunction(node)) this.visit(node);
      else if (receiver !== undefined && ITERATES.test(name)) this.#iteration(node, name, receiver, use);
      else if (['catch', 'then'][index] === name)
        this.builder.handlers([{ label: 'on error', visit: () => this.visit(node) }]);
      else this.visit(node);
    }
  }

  #iteration(callback: t.Function, method: string, collection: t.Node, use: Use): void {
    const label = this.#eachLabel(callback.params[method.startsWith('reduce') ? 1 : 0], collection);
    const resultUse = method === 'forEach' ? 'discarded' : method === 'map' ? use : 'value';
    this.builder.loop(label, () => {
      this.#function(callback, resultUse);
    });
  }

  /** The queries of `$transaction([…])` run while that call is open. */
  #batch(call: Call, use: Use): false {
    const own = (): void => {
      this.#addSite(call, call.callee, call.arguments, use);
    };
    this.builder.parallel([...this.#elements(call.arguments[0], 'awaited'), own], 'in one transaction');
    return false;
  }

  #elements(argument: t.Node | undefined, use: Use): (() => boolean)[] {
    const list = argument && bare(argument);
    const elements = list?.type === 'ArrayExpression' ? list.elements : [list];
    return elements.map((node) => () => this.visit(node?.type === 'SpreadElement' ? node.argument : node, use));
  }

  #addSite(call: t.Node, expression: t.Node, values: readonly t.Node[], use: Use): void {
    const callee = bare(expression);
    const name = callee.type === 'Super' || callee.type === 'Import' ? callee.type.toLowerCase() : nameOf(callee);
    const nameLine = linesOf(callee).endLine;
    const hasMessage = values.slice(0, 2).some(isSentence);
    this.builder.addSite({ name: name ?? '', nameLine, ...linesOf(call), use, hasMessage });
  }

  #eachLabel(item: t.Node | undefined, collection: t.Node): string {
    const pattern = item?.type === 'AssignmentPattern' ? item.left : item;
    return labels.eachLabel(pattern ? this.#source(pattern) : '', this.#source(collection), JAVASCRIPT);
  }

  /** The start of a node's text, without types. */
  #source(node: t.Node): string {
    const start = node.start ?? 0;
    const end = Math.min(node.end ?? 0, start + labels.SOURCE_CHARS_MAX);
    if (isWrapper(node) && node.type !== 'ParenthesizedExpression') return this.#source(node.expression);
    if (/Type(?:Annotation|ParameterInstantiation)$/.test(node.type)) return '';
    if (end !== node.end) return this.#text.slice(start, end);
    let text = '';
    let position = start;
    for (const child of childrenOf(node).sort((one, other) => (one.start ?? 0) - (other.start ?? 0))) {
      if ((child.start ?? 0) < position) continue;
      text += this.#text.slice(position, child.start ?? 0) + this.#source(child);
      position = child.end ?? 0;
    }
    return text + this.#text.slice(position, end);
  }
}

/** What happens to the callee of a call, or to the object of a member expression. */
function headUse(node: t.Node, use: Use): Use {
  if (isCall(node)) return isMember(node.callee) ? use : 'value';
  const name = nameOf(node);
  if (name === 'then') return 'awaited';
  return name === 'catch' || name === 'finally' ? use : 'value';
}

const isBatch = (call: Call): boolean =>
  nameOf(bare(call.callee)) === '$transaction' && call.arguments[0]?.type === 'ArrayExpression';

/** To return `Promise.reject(error)` is to throw. */
const isRejection = (node: t.Node | null | undefined): boolean =>
  node?.type === 'CallExpression' && chainOf(node).join('.') === 'Promise.reject';

function isSentence(argument: t.Node): boolean {
  const node = bare(argument);
  if (node.type === 'BinaryExpression')
    return node.operator === '+' && (isSentence(node.right) || isSentence(node.left));
  if (node.type === 'TemplateLiteral') return node.quasis.some(({ value }) => value.raw.includes(' '));
  return node.type === 'StringLiteral' && node.value.includes(' ');
}

function alwaysExits(node: t.Node | null | undefined): boolean {
  if (!node) return false;
  if (node.type === 'BlockStatement') return node.body.some(alwaysExits);
  if (node.type === 'IfStatement') return alwaysExits(node.consequent) && alwaysExits(node.alternate);
  if (node.type === 'TryStatement') return alwaysExits(node.block) && alwaysExits(node.handler?.body ?? node.block);
  return /^(?:Return|Throw|Break|Continue)Statement$/.test(node.type);
}
