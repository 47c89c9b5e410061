/** The table of drawn calls by fault kind: which combinations remain to be tried, and the result of each. */
import type { ContractMessage } from '../../../core/contract/index.ts';
import { FAULT_KINDS, type FaultKind } from '../inject/index.ts';
import { isUsable, type Baseline } from './baseline.ts';
import type { Drawing } from './drawing.ts';
import type { Site, Variant } from './sites.ts';
import type { CallArrow, CellStatus, FaultCell, FaultTable } from './types.ts';

const BY_SEVERITY: readonly CellStatus[] = ['not-reached', 'inconclusive', 'held', 'warning', 'violated'];
/** A fault is abandoned after this many attempts without a result. */
const MISSES_MAX = 2;
const ENDED_FIRST = 'the search ended first';

export interface Cell {
  readonly drawing: Drawing;
  readonly message: ContractMessage;
  readonly kind: FaultKind;
  /** Set for a cell that the table merges into the plain cell of its call and kind. */
  readonly variant?: Variant | undefined;
  /** The recorded calls (see `Site`) into which this fault can be injected. */
  readonly sites: Site[];
  status: CellStatus;
  reason: string;
  /** These two describe a cell that is not reached, as in `FaultCell`. */
  isImpossible?: boolean | undefined;
  options?: readonly string[] | undefined;
  requests: number;
  misses: number;
}

export class Board {
  readonly cells: Cell[];
  readonly sites: Site[] = [];
  readonly #baselines: readonly Baseline[];

  constructor(baselines: readonly Baseline[]) {
    this.#baselines = baselines;
    this.cells = baselines.flatMap(({ drawing, whyNoSite }) =>
      drawing.calls.flatMap((message) => {
        const start = { status: 'not-reached', ...whyNoSite(message), requests: 0, misses: 0 } as const;
        return FAULT_KINDS.map((kind): Cell => ({ drawing, message, kind, sites: [], ...start }));
      }),
    );
    for (const site of baselines.flatMap(({ sites }) => sites)) this.add(site);
  }

  /** The cells that can still be tried and have no result. */
  get open(): readonly Cell[] {
    return this.cells.filter(
      ({ sites, requests, misses }) => sites.length > 0 && requests === 0 && misses < MISSES_MAX,
    );
  }

  /** The cell of a variant is created on first use. */
  cell(message: ContractMessage, kind: FaultKind, variant?: Variant): Cell | undefined {
    const cells = this.cells.filter((cell) => cell.message === message && cell.kind === kind);
    const known = cells.find((cell) => cell.variant === variant);
    if (known !== undefined || cells[0] === undefined) return known;
    const start = { status: 'not-reached', reason: ENDED_FIRST, requests: 0, misses: 0 } as const;
    this.cells.push({ drawing: cells[0].drawing, message, kind, variant, sites: [], ...start });
    return this.cells.at(-1);
  }

  addVariant(site: Site, kind: FaultKind): void {
    const { sites = [] } = this.cell(site.message, kind, site.variant) ?? {};
    if (!sites.some(({ observed }) => observed === site.observed)) sites.push(site);
  }

  add(site: Site): void {
    this.sites.push(site);
    if (site.variant !== undefined) {
      for (const kind of site.observed.kinds) this.addVariant(site, kind);
      return;
    }
    for (const cell of this.cells.filter(({ message, variant }) => message === site.message && !variant)) {
      const isPossible = site.observed.kinds.includes(cell.kind);
      if (cell.sites.length === 0 && cell.status === 'not-reached') {
        const { kinds, limit = 'this call cannot have this fault' } = site.observed;
        cell.reason = isPossible ? ENDED_FIRST : limit;
        // A call with no possible fault goes to a host that is off limits, which an option can allow.
        cell.isImpossible = !isPossible && kinds.length > 0;
        if (kinds.length > 0) cell.options = undefined;
      }
      if (isPossible) cell.sites.push(site);
    }
  }

  /** Records a result in a cell, which keeps the worst of its results. */
  record(cell: Cell, { status, reason }: Pick<FaultCell, 'status' | 'reason'>): void {
    if (status === 'inconclusive' || status === 'not-reached') cell.misses += 1;
    else cell.requests += 1;
    if (cell.status === 'not-reached' || severityOf(status) > severityOf(cell.status))
      Object.assign(cell, { status, reason });
  }

  tables(): readonly FaultTable[] {
    return this.#baselines.map(({ drawing, verdict }) => ({
      name: drawing.contract.spec.name,
      file: drawing.contract.spec.file,
      participants: drawing.contract.lifelines.map(({ label }) => label),
      instances: (verdict.unlisted ?? 0) + verdict.instances.filter(isUsable).length,
      rows: drawing.calls.map((message) => ({
        arrow: arrowOf(drawing, message),
        cells: this.cells
          .filter((cell) => cell.message === message && cell.variant === undefined)
          .map((cell) => this.cells.reduce(withVariant, cell))
          .map(({ kind, status, reason, requests, isImpossible, options }) => ({
            ...{ fault: kind, status, reason, requests },
            ...(status === 'not-reached' && { isImpossible, options }),
          })),
      })),
    }));
  }
}

/** Merges the result of `other` into a plain cell, if `other` is one of its variants. */
function withVariant(cell: Cell, other: Cell): Cell {
  const { message, kind, variant, status, options } = other;
  if (message !== cell.message || kind !== cell.kind || variant === undefined) return cell;
  if (status === 'not-reached' && options === undefined) return cell;
  // A variant that held does not make up for a plain fault without a result, unless it includes that fault.
  const counts = status !== 'held' || (variant === 'every-attempt' && cell.status === 'not-reached');
  const isShown = cell.status === 'held' || (counts && severityOf(status) > severityOf(cell.status));
  const reason = `${variant === 'commit' ? 'at its COMMIT' : 'on every attempt'}: ${other.reason}`;
  return { ...cell, requests: cell.requests + other.requests, ...(isShown && { status, reason, options }) };
}

export const severityOf = (status: CellStatus): number => BY_SEVERITY.indexOf(status);

export function arrowOf(drawing: Drawing, { drawn, from, to }: ContractMessage): CallArrow {
  const { file = '', line = 0, text = '' } = drawing.contract.drawn[drawn] ?? {};
  return { index: drawn, file, line, from: drawing.nameOf(from), to: drawing.nameOf(to), text };
}
