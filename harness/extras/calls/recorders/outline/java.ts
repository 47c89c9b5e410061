/** Outlines Java. The recorder takes a lambda as a part of its method, and so does the outline. */
import type { Block, ExitOutline, FileOutline } from '../../../../core/trace/index.ts';
import { OutlineBuilder, type Arm, type Clause, type Use } from './builder.ts';
import { describeMethod } from './java-methods.ts';
import { casesOf, Cursor, shapeOf, splitAt, tokensOf, type Token } from './java-syntax.ts';
import * as labels from './labels.ts';
import { lineFinder } from './lines.ts';

/** Java writes conditions as JavaScript does. */
const JAVA = labels.JAVASCRIPT;
const NAME = /^(?!(?:switch|yield|assert)$)[\p{L}_$]/u;
/** `Optional` has `map` and `filter` too, so those count only after a call that makes a stream. */
const ITERATES = /\b(?:forEach\w*|removeIf)$|[sS]tream [(.].* (?:map\w*|flatMap\w*|filter|peek|\w+Match)$/;
const LOGS = /^(?:log|trace|debug|info|warn|warning|error|severe|print(?:ln|f)?)$/;

type Tokens = readonly Token[];
/** Walks a statement, and says whether it ends with `return`, `throw`, `break` or `continue`. */
type Visit = () => boolean;

/** Returns `undefined` if the brackets do not match. */
export function outlineJava(text: string): FileOutline | undefined {
  const tokens = tokensOf(text);
  if (tokens === undefined) return undefined;
  const reader = new Reader(text);
  reader.block(tokens);
  return reader.builder.finish();
}

class Reader {
  readonly builder = new OutlineBuilder(JAVA);
  readonly #text: string;
  readonly #lineOf: (offset: number) => number;
  readonly #streamLoops = new Map<Tokens, Block>();

  /** Each consumes the statement after its keyword. */
  readonly #statements = new Map<string, (cursor: Cursor) => Visit>([
    ['if', (cursor) => this.#if(cursor)],
    ['for', (cursor) => this.#for(cursor.inside('('), this.#statement(cursor))],
    ['while', (cursor) => this.#while(cursor.inside('('), this.#statement(cursor))],
    ['do', (cursor) => this.#do(cursor)],
    ['try', (cursor) => this.#try(cursor)],
    ['switch', (cursor) => this.#switch(cursor.inside('('), cursor.inside('{'), 'discarded')],
    ['throw', (cursor) => this.#exit(cursor, 'throw')],
    ['return', (cursor) => this.#exit(cursor, 'return')],
    ['yield', (cursor) => this.#exit(cursor, 'break')],
    ['break', (cursor) => this.#exit(cursor, 'break')],
    ['continue', (cursor) => this.#exit(cursor, 'continue')],
  ]);

  constructor(text: string) {
    this.#text = text;
    this.#lineOf = lineFinder(text);
  }

  /** Walks statements, or the members of a class. `use` is what happens to the value of an expression among them. */
  block(tokens: Tokens, use?: Use): boolean {
    const cursor = new Cursor(tokens);
    const visits: Visit[] = [];
    while (cursor.peek() !== '') visits.push(this.#statement(cursor, use));
    return this.builder.scope(() => visits.map((visit) => visit())).includes(true);
  }

  #statement(cursor: Cursor, use: Use = 'discarded'): Visit {
    if (cursor.peek(1) === ':') cursor.until(':');
    cursor.accept(':');
    const read = this.#statements.get(cursor.peek());
    if (read !== undefined) {
      cursor.accept(cursor.peek());
      return read(cursor);
    }
    const head = cursor.until(';', '{', '=', 'new', 'switch');
    const body = cursor.accept('{');
    if (body !== undefined) return () => this.#declaration(head, body);
    const tokens = [...head, ...cursor.until(';')];
    cursor.accept(';');
    return () => this.#expression(tokens, use);
  }

  #declaration(head: Tokens, body: Token): boolean {
    const method = describeMethod(head, body, this.#lineOf);
    if (method === undefined) return this.block(body.children);
    this.builder.addFunction(method, () => this.block(body.children));
    return false;
  }

  #exit(cursor: Cursor, kind: ExitOutline['kind']): Visit {
    const value = cursor.until(';');
    cursor.accept(';');
    return () => {
      this.#expression(value, kind === 'throw' ? 'thrown' : 'value');
      return this.builder.exit(kind);
    };
  }

  #if(cursor: Cursor): Visit {
    const clauses: Clause[] = [];
    do {
      clauses.push(this.#clause(cursor.inside('('), this.#statement(cursor)));
      if (!cursor.accept('else')) return () => this.builder.conditional(clauses, undefined);
    } while (cursor.accept('if'));
    const visitElse = this.#statement(cursor);
    return () => this.builder.conditional(clauses, visitElse);
  }

  #clause(condition: Tokens, visit: Visit): Clause {
    return { condition: this.#source(condition), visitCondition: () => void this.#expression(condition), visit };
  }

  #for(head: Tokens, visit: Visit): Visit {
    const [start = [], condition, step = []] = splitAt(head, ';');
    if (condition === undefined) return () => this.#forEach(new Cursor(head), visit);
    const visitLoop = this.#while(condition, () => visit() || this.#expression(step));
    return () => this.#expression(start) || visitLoop();
  }

  #forEach(head: Cursor, visit: Visit): false {
    const item = head.until(':').slice(-1);
    const collection = head.until().slice(1);
    this.#expression(collection);
    return this.#loop(labels.eachLabel(this.#source(item), this.#source(collection), JAVA), visit);
  }

  #while(condition: Tokens, visit: Visit): Visit {
    const label = labels.whileLabel(this.#source(condition) || 'true', JAVA);
    return () => this.#loop(label, () => this.#expression(condition) || visit());
  }

  #do(cursor: Cursor): Visit {
    const visit = this.#statement(cursor);
    cursor.accept('while');
    const condition = cursor.inside('(');
    cursor.accept(';');
    const label = labels.whileLabel(this.#source(condition), JAVA);
    return () => this.#loop(label, () => visit() || this.#expression(condition));
  }

  #loop(label: string, visit: Visit): false {
    this.builder.loop(label, visit);
    return false;
  }

  #try(cursor: Cursor): Visit {
    const resources = cursor.inside('(');
    const body = cursor.inside('{');
    const arms: Arm[] = [];
    while (cursor.accept('catch')) {
      const types = splitAt(cursor.inside('(').slice(0, -1), '|').map((type) => shapeOf(type.slice(-1)));
      const label = labels.errorLabel(types.join().replace(/^(?:Exception|Throwable)$/, ''), JAVA);
      arms.push({ label, visit: this.#statement(cursor) });
    }
    const last = cursor.accept('finally') ? cursor.inside('{') : [];
    return () => {
      this.block(resources);
      const exits = this.block(body);
      const { success, allExit } = this.builder.handlers(arms);
      const finallyExits = this.block(last);
      if (arms.length > 0 && allExit) this.builder.enter(success);
      return finallyExits || (exits && allExit);
    };
  }

  #switch(subject: Tokens, contents: Tokens, use: Use): Visit {
    const cases = casesOf(contents);
    const arms = cases.map(({ values, body }) => {
      const texts = values.map((value) => this.#source(value));
      const isDefault = texts.includes('default');
      const label = isDefault ? labels.OTHERWISE : labels.caseLabel(this.#source(subject), texts, JAVA);
      return { label, isDefault, visit: () => this.block(body, use) };
    });
    const hasDefault = arms.some(({ isDefault }) => isDefault);
    return () => {
      this.#expression(subject);
      // Cases that fall through do not exclude each other.
      if (cases.slice(0, -1).every(({ isClosed }) => isClosed)) this.builder.cases(arms, hasDefault);
      else for (const { label, visit } of arms) this.builder.optional(label, visit);
      return false;
    };
  }

  #expression(tokens: Tokens, use: Use = 'value'): boolean {
    const at = tokens.findIndex(isLooseOperator);
    if (at < 0) return this.#junction(tokens, '||', use);
    const [left, right] = [tokens.slice(0, at), tokens.slice(at + 1)];
    if (tokens[at]?.text === '?') return this.#choice(left, right);
    this.#expression(right);
    const variable = /(?:^|[^.] )([\w$]+) =$/.exec(shapeOf(tokens.slice(0, at + 1)))?.[1];
    if (/^[\w$ .(]*[\w$] \($/.test(shapeOf(right))) this.builder.nameResult(variable);
    return false;
  }

  /** Walks `condition ? a : b`. Either value may be another such choice. */
  #choice(condition: Tokens, values: Tokens): false {
    let depth = 1;
    const colon = values.findIndex(({ text }) => (depth += Number(text === '?') - Number(text === ':')) === 0);
    const clause = this.#clause(condition, () => this.#expression(values.slice(0, Math.max(colon, 0))));
    this.builder.conditional([clause], () => this.#expression(values.slice(colon + 1)));
    return false;
  }

  /** Each operand after the first runs only if those before it have not decided the result. */
  #junction(tokens: Tokens, operator: '||' | '&&', use: Use): false {
    const operands = splitAt(tokens, operator);
    const labelOf = operator === '||' ? labels.oppositeLabel : labels.conditionLabel;
    for (const [index, operand] of operands.entries()) {
      const visit = (): false => (operator === '||' ? this.#junction(operand, '&&', use) : this.#chain(operand, use));
      const before = operands[index - 1];
      if (before === undefined) visit();
      else this.builder.optional(labelOf(this.#source([...tokens.slice(0, 1), ...before]), JAVA), visit);
    }
    return false;
  }

  /** Walks the brackets of `a.b(x).c()` from the left. */
  #chain(tokens: Tokens, use: Use): false {
    for (const [at, { text, children }] of tokens.entries()) {
      const before = tokens[at - 1];
      if (before === undefined) this.#operand(text, children);
      else if (tokens[at - 2]?.text === 'switch') this.#switch(before.children, children, 'value')();
      else if (text === '(' && NAME.test(before.text)) this.#call(tokens, at, at === tokens.length - 1 ? use : 'value');
      else if (before.text !== 'switch') this.#operand(text, children);
    }
    return false;
  }

  #operand(bracket: string, contents: Tokens): void {
    if (bracket === '{') this.block(contents);
    else if (contents.length > 0) for (const part of splitAt(contents, ',')) this.#expression(part);
  }

  /** Walks the call whose arguments are at this index of a chain. */
  #call(chain: Tokens, at: number, use: Use): void {
    const [first, name, list] = [chain[0], chain[at - 1], chain[at]];
    if (first === undefined || name === undefined || list === undefined) return;
    this.builder.scope(() => {
      if (ITERATES.test(shapeOf(chain.slice(0, at)))) this.builder.enter(this.#streamLoop(chain, at, list.children));
      this.#operand('(', list.children);
      this.#reference(list.children);
    });
    this.builder.addSite({
      name: name.text,
      nameLine: this.#lineOf(name.from),
      line: this.#lineOf(first.from),
      endLine: this.#lineOf(list.to - 1),
      use,
      hasMessage: LOGS.test(name.text) && list.children.some(({ text }) => /^".* /.test(text)),
    });
  }

  /** Each element goes through all stages of a stream before the next, so the stages share one loop. */
  #streamLoop(chain: Tokens, at: number, argument: Tokens): Block {
    const [item = []] = splitAt(argument, '->').slice(0, -1);
    const collection = this.#source(chain.slice(0, Math.max(at - 2, 0))).replace(/\s*\.stream\(\)[^]*/, '');
    const label = labels.eachLabel(this.#source(item), collection, JAVA);
    return this.#streamLoops.getOrInsertComputed(chain, () => this.builder.loopBlock(label));
  }

  /** A last argument such as `this::save` stands for the calls of that method. */
  #reference(values: Tokens): void {
    const [operator, name] = values.slice(-2);
    if (operator?.text !== '::' || name === undefined) return;
    const line = this.#lineOf(name.from);
    this.builder.addSite({ name: name.text, nameLine: line, line, endLine: line, use: 'value', hasMessage: false });
  }

  /** The start of the text from the first token to the last. */
  #source(tokens: Tokens): string {
    const from = tokens[0]?.from ?? 0;
    return this.#text.slice(from, Math.min(tokens.at(-1)?.to ?? 0, from + labels.SOURCE_CHARS_MAX));
  }
}

/** An assignment, a lambda's arrow or a choice, but not the wildcard in `Map<?, ?>`. */
const isLooseOperator = ({ text }: Token, at: number, tokens: Tokens): boolean =>
  text === '=' || text === '->' || (text === '?' && !/^[<,]$/.test(tokens[at - 1]?.text ?? ''));
