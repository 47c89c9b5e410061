/** Collects an outline while a reader walks a syntax tree. The rules that all languages share are here. */
import type { Block, FileOutline, FunctionOutline, SiteOutline } from '../../../traces/trace/index.ts';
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

export class OutlineBuilder {
  readonly #operators: Operators;
  readonly #functions: FunctionOutline[] = [];
  readonly #sites: SiteOutline[] = [];
  #blocks: readonly Block[] = [];
  #idCount = 0;
  #jumpCount = 0;

  constructor(operators: Operators) {
    this.#operators = operators;
  }

  /** Statements are numbered after the functions, so that no two blocks share an ID by chance. */
  finish(): FileOutline {
    const renumbered = new Map<Block, Block>();
    const renumber = (block: Block): Block => {
      if (block.kind === 'function') return block;
      const result = renumbered.get(block) ?? { ...block, id: block.id + this.#functions.length };
      renumbered.set(block, result);
      return result;
    };
    const sites = this.#sites.map((site) => ({ ...site, blocks: site.blocks.map(renumber) }));
    return { functions: this.#functions, sites };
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

  /** Notes a `return`, `break` or `continue`. */
  jump(): true {
    this.#jumpCount++;
    return true;
  }

  addFunction(outline: FunctionOutline, visit: () => unknown): void {
    const id = this.#functions.push(outline) - 1;
    this.within({ kind: 'function', id, operand: 0, label: outline.name }, visit);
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
    this.within(this.loopBlock(label), visit);
  }

  parallel(visits: readonly (() => unknown)[], label = ''): void {
    const id = this.newId();
    for (const [operand, visit] of visits.entries()) this.within({ kind: 'parallel', id, operand, label }, visit);
  }

  /** Adds the arms of a `switch` or `match`, and says whether it always exits. */
  cases(arms: readonly Arm[], hasDefault: boolean): boolean {
    const common = { kind: 'branch', id: this.newId(), arms: arms.length + (hasDefault ? 0 : 1) } as const;
    return this.#visitArms(common, arms) && hasDefault;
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
    if (visitElse !== undefined) return this.#visitArms(common, [...arms, { label, visit: visitElse }]);
    const jumpCount = this.#jumpCount;
    if (this.#visitArms(common, arms))
      this.enter({ ...common, operand: arms.length, label, ...this.#implicit(jumpCount) });
    return false;
  }

  /** Adds the handlers of a `try`. Returns the block of the code that runs only without an error. */
  handlers(arms: readonly Arm[]): { readonly success: Block; readonly allExit: boolean } {
    const common = { kind: 'catch', id: this.newId() } as const;
    const jumpCount = this.#jumpCount;
    const allExit = this.#visitArms(common, arms);
    return { success: { ...common, operand: arms.length, label: NO_ERROR, ...this.#implicit(jumpCount) }, allExit };
  }

  #implicit(jumpsBefore: number): Pick<Block, 'isImplicit' | 'followsThrow'> {
    return { isImplicit: true, ...(this.#jumpCount === jumpsBefore && { followsThrow: true }) };
  }

  #visitArms(common: Omit<Block, 'operand' | 'label'>, arms: readonly Arm[]): boolean {
    return arms.map(({ label, visit }, operand) => this.within({ ...common, operand, label }, visit)).every(Boolean);
  }
}
