/** Outlines Python. */
import type { FileOutline } from '../../../../core/trace/index.ts';
import { OutlineBuilder, type Clause, type Use } from './builder.ts';
import * as labels from './labels.ts';
import { lineFinder } from './lines.ts';
import { isAccessor } from './python-accessors.ts';
import { childOf, ERROR, flatten, isLogical, parsePython, splitAt, splitBefore, type Node } from './python-syntax.ts';

const { PYTHON } = labels;
/** These pass on what happens to their result to the coroutine in their first argument. */
const SCHEDULES = /^(?:create_task|ensure_future|wait_for|shield)$/;
const PROPERTY = /@[\w.]*(?:property|\.setter)\b/;
const CLAUSE_KEYWORD = /^(?:if|elif|else|except|finally)$/;

/** Walks a node. Returns true if it ends with `return`, `raise`, `break` or `continue`. */
type Visitor = (node: Node, use: Use) => unknown;

export function outlinePython(text: string): FileOutline | undefined {
  const source = `${text.replace(/\r\n?/g, '\n')}\n`;
  const reader = new Reader(source);
  reader.visit(parsePython(source));
  return reader.hasErrors ? undefined : reader.builder.finish();
}

class Reader {
  readonly builder = new OutlineBuilder(PYTHON);
  hasErrors = false;
  readonly #text: string;
  readonly #lineOf: (offset: number) => number;
  #className = '';
  #taskGroupCount = 0;

  readonly #visitors: Readonly<Record<string, Visitor>> = {
    [ERROR]: () => (this.hasErrors = true),
    ExpressionStatement: (node) => this.#visitAll(node.children, 'discarded'),
    ParenthesizedExpression: (node, use) => this.#visitAll(node.children, use),
    AwaitExpression: (node) => this.#visitAll(node.children, 'awaited'),
    ReturnStatement: (node) => this.#exit(node, 'value'),
    RaiseStatement: (node) => this.#exit(node, 'thrown'),
    BreakStatement: () => this.builder.exit('break'),
    ContinueStatement: () => this.builder.exit('continue'),
    AssignStatement: (node) => this.#assignment(node),
    AssertStatement: (node) => this.#assertion(node),
    IfStatement: (node) => this.#if(node),
    MatchStatement: (node) => this.#match(node),
    ForStatement: (node) => this.#loop(node),
    WhileStatement: (node) => this.#loop(node),
    TryStatement: (node) => this.#try(node),
    WithStatement: (node) => this.#with(node),
    ClassDefinition: (node) => this.#class(node),
    DecoratedStatement: (node) => this.#decorated(node),
    FunctionDefinition: (node) => this.#function(node, node.from),
    LambdaExpression: (node) => this.#lambda(node, ''),
    CallExpression: (node, use) => this.#call(node, use),
    Decorator: (node) => this.#call(node, 'value'),
  };

  constructor(text: string) {
    this.#text = text;
    this.#lineOf = lineFinder(text);
  }

  visit(node: Node | undefined, use: Use = 'value'): boolean {
    if (node === undefined) return false;
    const visitor = this.#visitors[node.type];
    if (visitor !== undefined) return visitor(node, use) === true;
    if (isLogical(node)) return this.#choice(flatten(node), use);
    return childOf(node, 'for') ? this.#comprehension(node, use) : this.#visitAll(node.children);
  }

  #visitAll(nodes: readonly Node[], use: Use = 'value'): boolean {
    return nodes.map((node) => this.visit(node, use)).includes(true);
  }

  #exit(node: Node, use: Use): boolean {
    this.#visitAll(node.children, use);
    return this.builder.exit(use === 'thrown' ? 'throw' : 'return');
  }

  #assignment({ children }: Node): false {
    const valueStart = children.findLastIndex(({ type }) => type === 'AssignOp') + 1;
    const [target] = children;
    const value = children[valueStart];
    if (target !== undefined && value?.type === 'LambdaExpression') this.#lambda(value, this.#nameOf(target));
    else this.#visitAll(children.slice(valueStart));
    this.#nameResult(children.slice(0, valueStart), children.slice(valueStart));
    this.#visitAll(children.slice(0, valueStart));
    return false;
  }

  #nameResult(targets: readonly Node[], [value, ...more]: readonly Node[]): void {
    const result = value?.type === 'AwaitExpression' ? value.children.at(-1) : value;
    const [variable, another] = targets.filter(({ type }) => type !== 'TypeDef' && type !== 'AssignOp');
    const isPlain = variable?.type === 'VariableName' && another === undefined && more.length === 0;
    if (isPlain && result?.type === 'CallExpression') this.builder.nameResult(this.#nameOf(variable));
  }

  #assertion(node: Node): false {
    const [condition = [], message = []] = splitAt(node.children.slice(1), ',');
    this.#visitAll(condition);
    this.builder.optional(labels.oppositeLabel(this.#source(condition), PYTHON), () => this.#visitAll(message));
    return false;
  }

  #class(node: Node): false {
    const outer = this.#className;
    this.#className = this.#nameOf(childOf(node, 'VariableName'));
    this.#visitAll(node.children);
    this.#className = outer;
    return false;
  }

  #decorated({ children, from }: Node): false {
    for (const child of children)
      if (child.type === 'FunctionDefinition') this.#function(child, from);
      else this.visit(child);
    return false;
  }

  #function(node: Node, start: number): false {
    const written = this.#nameOf(childOf(node, 'VariableName'));
    const outline = {
      name: written === '__init__' && this.#className !== '' ? this.#className : written,
      line: this.#lineOf(start),
      endLine: this.#endLineOf(node),
      isAsync: childOf(node, 'async') !== undefined,
      isAccessor: isAccessor(node, (part) => this.#source([part])),
      ...(PROPERTY.test(this.#text.slice(start, node.from)) && { isProperty: true as const }),
    };
    // Default values are computed where the function is defined.
    this.#visitAll(node.children.slice(0, -1));
    this.builder.addFunction(outline, () => this.visit(node.children.at(-1)));
    return false;
  }

  #lambda(node: Node, name: string): false {
    const lines = { line: this.#lineOf(node.from), endLine: this.#endLineOf(node) };
    this.#visitAll(node.children.slice(0, -1));
    this.builder.addFunction({ name, ...lines, isAsync: false, isAccessor: false }, () =>
      this.visit(node.children.at(-1)),
    );
    return false;
  }

  #if(node: Node): boolean {
    const parts = clausesOf(node);
    const otherwise = parts.find(([keyword]) => keyword?.type === 'else');
    const clauses = parts
      .filter((part) => part !== otherwise)
      .map((part) => this.#clause(part.slice(1, -1), () => this.visit(part.at(-1))));
    return this.builder.conditional(clauses, otherwise && (() => this.#visitAll(otherwise)));
  }

  #clause(condition: readonly Node[], visit: () => boolean): Clause {
    const visitCondition = (): boolean =>
      this.#junction(
        condition.flatMap((node) => flatten(node)),
        'or',
        'value',
      );
    return { condition: this.#source(condition), visitCondition, visit };
  }

  /** Walks the flat form of `a if b else c`, which may have no `if`. */
  #choice(nodes: readonly Node[], use: Use): false {
    const parts = splitAt(nodes, 'else');
    const last = parts.pop() ?? [];
    if (parts.length === 0) return this.#junction(last, 'or', use);
    const clauses = parts.map((part) => {
      const [value = [], condition = []] = splitAt(part, 'if');
      return this.#clause(condition, () => this.#junction(value, 'or', use));
    });
    this.builder.scope(() => this.builder.conditional(clauses, () => this.#junction(last, 'or', use)));
    return false;
  }

  /** Each operand after the first runs only if those before it have not decided the result. */
  #junction(nodes: readonly Node[], operator: 'or' | 'and', use: Use): false {
    const operands = splitAt(nodes, operator);
    const labelOf = operator === 'or' ? labels.oppositeLabel : labels.conditionLabel;
    for (const [index, operand] of operands.entries()) {
      const ownUse = index === operands.length - 1 ? use : 'value';
      const visit = (): boolean =>
        operator === 'or' ? this.#junction(operand, 'and', ownUse) : this.#visitAll(operand, ownUse);
      const before = operands[index - 1];
      if (before === undefined) visit();
      else this.builder.optional(labelOf(this.#source([...nodes.slice(0, 1), ...before]), PYTHON), visit);
    }
    return false;
  }

  #match(node: Node): boolean {
    const subject = node.children.slice(1, -1);
    const clauses = node.children.at(-1)?.children.filter(({ type }) => type !== ':') ?? [];
    this.#visitAll(subject);
    const arms = clauses.map((clause) => {
      const patterns = clause.children.slice(1, -1);
      const guard = childOf(clause, 'Guard');
      const text = this.#source(patterns).replaceAll(' | ', ' or ');
      const label =
        /^\w+$/.test(text) && childOf(clause, 'CapturePattern')
          ? labels.OTHERWISE
          : labels.caseLabel(this.#source(subject), [text], PYTHON);
      if (guard !== undefined) this.builder.optional(label, () => this.visit(guard));
      return { label, visit: () => this.visit(clause.children.at(-1)) };
    });
    return this.builder.cases(arms, arms.at(-1)?.label === labels.OTHERWISE);
  }

  #loop(node: Node): false {
    const [loop = [], otherwise = []] = splitAt(node.children, 'else');
    const head = loop.slice(loop.findIndex(({ type }) => type === 'for' || type === 'while') + 1, -1);
    this.builder.loopStatement(() => {
      if (node.type === 'ForStatement') this.#enterFor(head);
      else this.#enterWhile(head);
      this.visit(loop.at(-1));
    });
    this.builder.optional('the loop did not break', () => this.#visitAll(otherwise));
    return false;
  }

  #enterFor(head: readonly Node[]): void {
    const [item = [], collection = []] = splitAt(head, 'in');
    this.#visitAll(collection);
    this.builder.enter(this.builder.loopBlock(labels.eachLabel(this.#source(item), this.#source(collection), PYTHON)));
  }

  #enterWhile(condition: readonly Node[]): void {
    this.builder.enter(this.builder.loopBlock(labels.whileLabel(this.#source(condition), PYTHON)));
    this.#visitAll(condition);
  }

  #enterIf(condition: readonly Node[]): void {
    this.#visitAll(condition);
    this.builder.enter(this.builder.optionalBlock(labels.conditionLabel(this.#source(condition), PYTHON)));
  }

  /** `use` is what happens to each element. */
  #comprehension(node: Node, use: Use): false {
    const inside = node.children.slice(1, -1).filter(({ type }) => type !== 'async');
    const [element = [], ...clauses] = splitBefore(inside, ({ type }) => type === 'for' || type === 'if');
    this.builder.scope(() => {
      for (const [keyword, ...rest] of clauses)
        if (keyword?.type === 'for') this.#enterFor(rest);
        else this.#enterIf(rest);
      this.#visitAll(element, use);
    });
    return false;
  }

  #try(node: Node): boolean {
    const [body = [], ...parts] = clausesOf(node);
    const partsOf = (keyword: string): Node[][] => parts.filter(([first]) => first?.type === keyword);
    const exits = this.builder.scope(() => this.#visitAll(body));
    const arms = partsOf('except').map((part) => {
      const [types = []] = splitAt(part.slice(1, -1), 'as');
      const text = this.#source(types).replace(/^\* ?|^(?:Base)?Exception$/, '');
      return { label: labels.errorLabel(text, PYTHON), visit: () => this.#visitAll(part) };
    });
    const { success, allExit } = this.builder.handlers(arms);
    const elseExits = this.builder.within(success, () => this.#visitAll(partsOf('else').flat()));
    const finallyExits = this.builder.scope(() => this.#visitAll(partsOf('finally').flat()));
    if (arms.length > 0 && allExit) this.builder.enter(success);
    return finallyExits || ((exits || elseExits) && allExit);
  }

  /** In a task group, the statements that start tasks are concurrent, and the group awaits them. */
  #with(node: Node): boolean {
    const head = node.children.slice(0, -1);
    const group = /(?:TaskGroup|create_task_group|open_nursery)\(\) as (\w+)/.exec(this.#source(head))?.[1];
    if (group === undefined) return this.#visitAll(node.children);
    this.#visitAll(head);
    const id = this.builder.newId();
    let operand = 0;
    this.#taskGroupCount++;
    for (const statement of node.children.at(-1)?.children ?? [])
      if (!this.#text.slice(statement.from, statement.to).includes(`${group}.`)) this.visit(statement);
      else this.builder.within({ kind: 'parallel', id, operand: operand++, label: '' }, () => this.visit(statement));
    this.#taskGroupCount--;
    return false;
  }

  #call(node: Node, use: Use): false {
    const list = childOf(node, 'ArgList');
    const callee = node.children.filter((child) => child !== list);
    this.#visitAll(callee);
    if (list === undefined) return false;
    const last = callee.at(-1);
    const name = this.#nameOf(last);
    const values = splitAt(list.children.slice(1, -1), ',');
    if (childOf(list, 'for')) this.visit(list);
    else if (name === 'gather') this.builder.parallel(values.map((value) => () => this.#visitAll(value, use)));
    else for (const value of values) this.#visitAll(value, this.#argumentUse(name, use));
    const lines = {
      nameLine: this.#endLineOf(last ?? node),
      line: this.#lineOf(node.from),
      endLine: this.#endLineOf(node),
    };
    const hasMessage = values.slice(0, 2).some((value) => this.#isSentence(value.at(-1)));
    this.builder.addSite({ name, ...lines, use, hasMessage });
    return false;
  }

  #argumentUse(callee: string, use: Use): Use {
    if (callee === 'create_task' && this.#taskGroupCount > 0) return 'awaited';
    return SCHEDULES.test(callee) ? use : 'value';
  }

  /** It may be the left side of `%`, `+` or `.format()`. */
  #isSentence(node: Node | undefined): boolean {
    if (node === undefined) return false;
    if (node.type.endsWith('String'))
      return this.#source([node])
        .replace(/\{[^{}]*\}/g, '')
        .includes(' ');
    if (node.type === 'ParenthesizedExpression') return this.#isSentence(node.children[1]);
    return /^(?:Binary|Call|Member)Expression$/.test(node.type) && this.#isSentence(node.children[0]);
  }

  #nameOf(node: Node | undefined): string {
    const last = node?.type === 'MemberExpression' ? node.children.at(-1) : node;
    return last?.type.endsWith('Name') === true ? this.#source([last]) : '';
  }

  #endLineOf({ from, to }: Node): number {
    return this.#lineOf(Math.max(from, to - 1));
  }

  /** The start of the text from the first node to the last, without `cast()`. */
  #source(nodes: readonly Node[]): string {
    const from = nodes[0]?.from ?? 0;
    const text = this.#text.slice(from, Math.min(nodes.at(-1)?.to ?? 0, from + labels.SOURCE_CHARS_MAX));
    return text.replace(/(?<![\w.])(?:t\.|typing\.)?cast\((?:[\w."' |]|\[[^()]*?\])+, ?/g, '(');
  }
}

/** The parts of an `if` or a `try`, each from its keyword to its body. */
const clausesOf = ({ children }: Node): Node[][] => splitBefore(children, ({ type }) => CLAUSE_KEYWORD.test(type));
