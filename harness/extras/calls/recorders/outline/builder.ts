/** Collects an outline while a reader walks a syntax tree. The rules that all languages share are here. */
import type { Block, ExitOutline, FileOutline, FunctionOutline, SiteOutline } from '../../../../core/trace/index.ts';
import { conditionLabel, oppositeLabel, OTHERWISE, type Operators } from './labels.ts';

const NO_ERROR = 'on success';

export type Use = SiteOutline['use'];

/** One alternative of a statement. `visit` walks its code, and says whether that ends with `return` or the like. */
export interface Arm {
  readonly label: string;
  readonly visit: () => boolean;
}

/** An `if` or an `else if`. */
export interface Clause {
  readonly condition: string;
  readonly visitCondition: () => void;
  readonly visit: () => boolean;
}

/** The conditions of an exit inside these blocks. A loop is one only if the exit has no other inside it. */
function conditionsOf(blocks: readonly Block[]): string[] {
  const labels = blocks.filter(({ kind }) => kind !== 'loop').map(({ label }) => label);
  return blocks.at(-1)?.kind === 'loop' ? [...labels, 'the loop returns'] : labels;
}

export class OutlineBuilder {
  readonly #operators: Operators;
  readonly #functions: FunctionOutline[] = [];
  readonly #sites: SiteOutline[] = [];
  #blocks: readonly Block[] = [];
  #idCount = 0;
  readonly #exits: ExitOutline[] = [];
  readonly #endings = new Map<Block, Block['ends']>();

  constructor(operators: Operators) {
    this.#operators = operators;
  }

  /** Statements are numbered after the functions, so that no two blocks share an ID by chance. */
  finish(): FileOutline {
    const renumbered = new Map<Block, Block>();
    const renumber = (block: Block): Block => {
      if (block.kind === 'function') return block;
      const result = renumbered.get(block) ?? {
        ...block,
        id: block.id + this.#functions.length,
        ends: this.#endings.get(block),
      };
      renumbered.set(block, result);
      return result;
    };
    const sites = this.#sites.map((site) => ({ ...site, blocks: site.blocks.map(renumber) }));
    const exits = this.#exits.map((exit) => ({ ...exit, blocks: exit.blocks.map(renumber) }));
    return { functions: this.#functions, sites, exits };
  }

  newId(): number {
    return this.#idCount++;
  }

  addSite(site: Omit<SiteOutline, 'blocks'>): void {
    this.#sites.push({ ...site, blocks: this.#blocks });
  }

  /** Says that the result of the last call is assigned to this variable. */
  nameResult(resultName: string | undefined): void {
    const site = resultName ? this.#sites.pop() : undefined;
    if (site !== undefined && resultName !== undefined) this.#sites.push({ ...site, resultName });
  }

  /** The `return` of a callback of `forEach` only ends an iteration. */
  exit(written: ExitOutline['kind']): true {
    const blocks = this.#blocks;
    const isIteration = blocks[blocks.findLastIndex(({ kind }) => kind === 'function') - 1]?.kind === 'loop';
    const kind = written === 'return' && isIteration ? 'continue' : written;
    this.#exits.push({ kind, sitesBefore: this.#sites.length, blocks });
    return true;
  }

  addFunction(outline: FunctionOutline, visit: () => unknown): void {
    const id = this.#functions.push(outline) - 1;
    this.within({ kind: 'function', id, operand: 0, label: outline.name }, () => {
      this.scope(visit);
      this.exit('return');
    });
  }

  /** Opens a block, which lasts until the end of the enclosing `scope` or `within`. */
  enter(block: Block): void {
    this.#blocks = [...this.#blocks, block];
  }

  scope<T>(visit: () => T): T {
    const outer = this.#blocks;
    const result = visit();
    this.#blocks = outer;
    return result;
  }

  within<T>(block: Block, visit: () => T): T {
    return this.scope(() => {
      this.enter(block);
      return visit();
    });
  }

  /** The block of code that runs only under a condition, and has no alternative. */
  optionalBlock(label: string): Block {
    return { kind: 'branch', id: this.newId(), operand: 0, label, arms: 2 };
  }

  optional(label: string, visit: () => unknown): void {
    this.within(this.optionalBlock(label), visit);
  }

  loopBlock(label: string): Block {
    return { kind: 'loop', id: this.newId(), operand: 0, label };
  }

  loop(label: string, visit: () => unknown): void {
    this.loopStatement(() => this.within(this.loopBlock(label), visit));
  }

  /** Walks a loop. A `return` inside it also ends the code below it. */
  loopStatement(visit: () => unknown): void {
    const start = this.#exits.length;
    this.scope(visit);
    this.#enterRest(start);
  }

  parallel(visits: readonly (() => unknown)[], label = ''): void {
    const id = this.newId();
    for (const [operand, visit] of visits.entries()) this.within({ kind: 'parallel', id, operand, label }, visit);
  }

  /** Adds the arms of a `switch` or `match`, and says whether it always exits. */
  cases(arms: readonly Arm[], hasDefault: boolean): boolean {
    const common = { kind: 'branch', id: this.newId(), arms: arms.length + (hasDefault ? 0 : 1) } as const;
    const start = this.#exits.length;
    const allExit = this.#visitArms(common, arms);
    // A `break` only ends its case.
    const breaks = this.#exitsSince(start).filter(({ kind }) => kind === 'break');
    for (const exit of breaks) this.#exits.splice(this.#exits.indexOf(exit), 1);
    for (const block of breaks.flatMap(({ blocks }) => blocks)) this.#endings.delete(block);
    return allExit && hasDefault && breaks.length === 0;
  }

  /**
   * Adds an `if` with its `else if` clauses, and says whether it always exits. The calls in a later condition also run
   * when a still later arm is taken, so they come before all arms, each in a block of its own.
   */
  conditional(clauses: readonly Clause[], visitElse: (() => boolean) | undefined): boolean {
    let opposite: string | undefined;
    for (const { condition, visitCondition } of clauses) {
      if (opposite === undefined) visitCondition();
      else this.optional(opposite, visitCondition);
      opposite = oppositeLabel(condition, this.#operators);
    }
    const label = clauses.length === 1 && opposite !== undefined ? opposite : OTHERWISE;
    const arms = clauses.map(({ condition, visit }) => ({ label: conditionLabel(condition, this.#operators), visit }));
    const common = { kind: 'branch', id: this.newId(), arms: arms.length + 1 } as const;
    const start = this.#exits.length;
    const allExit = this.#visitArms(common, visitElse === undefined ? arms : [...arms, { label, visit: visitElse }]);
    if (!allExit) this.#enterRest(start);
    else if (visitElse === undefined) this.enter({ ...common, operand: arms.length, label, ...this.#implicit(start) });
    return allExit && visitElse !== undefined;
  }

  /** The code below a statement runs unless one of the conditions of its nested exits holds. */
  #enterRest(start: number): void {
    const { and, or } = this.#operators;
    const conditions = this.#exitsSince(start)
      .filter(({ kind }) => kind !== 'throw')
      .map(({ blocks }) =>
        conditionsOf(blocks.slice(this.#blocks.length)).map((label) => (label.includes(or) ? `(${label})` : label)),
      );
    if (conditions.length === 0) return;
    const text = conditions.map((labels) => labels.join(` ${and.trim()} `)).join(` ${or.trim()} `);
    this.enter({ ...this.optionalBlock(`unless ${conditionLabel(text, this.#operators)}`), isImplicit: true });
  }

  /** The exits that leave the current block, and not only a function or loop inside it. */
  #exitsSince(start: number): ExitOutline[] {
    return this.#exits.slice(start).filter(({ kind, blocks }) => {
      const ended = kind === 'return' || kind === 'throw' ? ['function'] : ['function', 'loop'];
      return blocks.slice(this.#blocks.length).every((block) => !ended.includes(block.kind));
    });
  }

  /** Adds the handlers of a `try`. Returns the block of the code that runs only without an error. */
  handlers(arms: readonly Arm[]): { readonly success: Block; readonly allExit: boolean } {
    const common = { kind: 'catch', id: this.newId() } as const;
    const start = this.#exits.length;
    const allExit = this.#visitArms(common, arms);
    return { success: { ...common, operand: arms.length, label: NO_ERROR, ...this.#implicit(start) }, allExit };
  }

  #implicit(start: number): Pick<Block, 'isImplicit' | 'followsThrow'> {
    return {
      isImplicit: true,
      ...(this.#exitsSince(start).every(({ kind }) => kind === 'throw') && { followsThrow: true }),
    };
  }

  #visitArms(common: Omit<Block, 'operand' | 'label'>, arms: readonly Arm[]): boolean {
    const results = arms.map(({ label, visit }, operand) => {
      const block = { ...common, operand, label };
      const start = this.#exits.length;
      if (!this.within(block, visit)) return false;
      this.#endings.set(block, this.#exitsSince(start).find(({ kind }) => kind !== 'throw')?.kind ?? 'throw');
      return true;
    });
    return results.every(Boolean);
  }
}
