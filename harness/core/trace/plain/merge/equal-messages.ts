/** Decides which sends and receipts may belong together: those with one route, trace ID and repeated fields. */
import { nameIn, TRACE_ID, valueIn, type FieldHashes } from './field-hashes.ts';
import { cell } from './number-list.ts';
import { NO_ROW, type Rows } from './rows.ts';

/** The sends and receipts, in classes of equal messages. */
export interface EqualMessages {
  /** By row: the number of its class, or -1 if it is neither a send nor a receipt. */
  readonly classes: Int32Array;
  readonly classCount: number;
  /** Some message between two participants has both ends. */
  readonly showsDelivery: boolean;
  /** Some row is a send. Otherwise no receipt is expected to have one. */
  readonly hasSends: boolean;
  /** The fields that both ends of a route have, but with other values, and a row of that route. */
  readonly differences: readonly { readonly field: string; readonly row: number }[];
  /** By route: 1 if its receipts have fields that its sends may lack. */
  readonly hasReceiptFields: Uint8Array;
}

/** How often the sends and the receipts of one route have a field, and the sums of its values modulo `SUM_MAX`. */
interface FieldUse {
  sends: number;
  receipts: number;
  balance: number;
}

interface Ends {
  readonly sends: Int32Array;
  readonly receipts: Int32Array;
}

const SUM_MAX = 2 ** 50;

/**
 * A field is repeated on a route if as many sends find a receipt with it as without it. So `term` tells messages apart,
 * and `node` or `thread` does not.
 */
export function findEqualMessages(rows: Rows): EqualMessages {
  const { messages, agreeing, differing } = compareEnds(rows, new Set());
  // With few messages, the threads of one route may agree by chance.
  const local = [...agreeing].filter(([name, count]) => (differing.get(name) ?? 0) >= Math.max(2, count));
  return local.length === 0 ? messages : compareEnds(rows, new Set(local.map(([name]) => name))).messages;
}

/** By field: a number of routes. */
type RouteCounts = Map<number, number>;

function countRoute(counts: RouteCounts, names: Iterable<number>): void {
  for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1);
}

/** The `local` fields belong to the writer of each end, and are not compared. */
function compareEnds(
  rows: Rows,
  local: ReadonlySet<number>,
): { messages: EqualMessages; agreeing: RouteCounts; differing: RouteCounts } {
  const counts = { agreeing: new Map<number, number>(), differing: new Map<number, number>() };
  const classes = new Int32Array(rows.size).fill(NO_ROW);
  const hasReceiptFields = new Uint8Array(rows.routes.length);
  const differences: { field: string; row: number }[] = [];
  let classCount = 0;
  let showsDelivery = false;
  for (const [number, ends] of endsByRoute(rows)) {
    const { from, to } = cell(rows.routes, number);
    const uses = usesOf(rows.fields, ends);
    const differing = differingFields(rows.fields, ends, uses);
    const repeated = [...uses].filter(([name, use]) => isOnBothEnds(use) && !differing.has(name));
    const compared = new Set([TRACE_ID, ...repeated.map(([name]) => name).filter((name) => !local.has(name))]);
    countRoute(counts.agreeing, compared);
    countRoute(counts.differing, differing);
    classCount += classify(rows.fields, ends, compared, (row, own) => (classes[row] = classCount + own));
    for (const name of differing) differences.push({ field: rows.fields.nameOf(name), row: cell(ends.receipts, 0) });
    hasReceiptFields[number] = Number([...uses.values()].some((use) => isAddedByReceipt(use, ends)));
    showsDelivery ||= from !== to && ends.sends.length > 0 && ends.receipts.length > 0;
  }
  const hasSends = classes.some((_, row) => rows.endAt(row) === 'send');
  return { ...counts, messages: { classes, classCount, showsDelivery, hasSends, differences, hasReceiptFields } };
}

const isOnBothEnds = ({ sends, receipts }: FieldUse): boolean => sends > 0 && receipts > 0;

const isAddedByReceipt = (use: FieldUse, { sends }: Ends): boolean => use.receipts > 0 && use.sends < sends.length;

/** A counting sort of the rows that are ends. */
function* endsByRoute(rows: Rows): Generator<readonly [route: number, Ends]> {
  const starts = new Int32Array(2 * rows.routes.length + 1);
  const forEachEnd = (take: (bucket: number, row: number) => void): void => {
    for (let row = rows.size - 1; row >= 0; row--) {
      const end = rows.endAt(row);
      if (end !== undefined) take(2 * rows.routeNumberAt(row) + Number(end === 'receive'), row);
    }
  };
  forEachEnd((bucket) => (starts[bucket] = cell(starts, bucket) + 1));
  for (let at = 1; at < starts.length; at++) starts[at] = cell(starts, at) + cell(starts, at - 1);
  const sorted = new Int32Array(cell(starts, starts.length - 1));
  forEachEnd((bucket, row) => (sorted[(starts[bucket] = cell(starts, bucket) - 1)] = row));
  const rowsIn = (bucket: number): Int32Array => sorted.subarray(starts[bucket], starts[bucket + 1]);
  for (let route = 0; route < rows.routes.length; route++)
    yield [route, { sends: rowsIn(2 * route), receipts: rowsIn(2 * route + 1) }];
}

function usesOf(fields: FieldHashes, ends: Ends): ReadonlyMap<number, FieldUse> {
  const uses = new Map<number, FieldUse>();
  for (const [side, sign] of SIDES) {
    const count = (hash: number): void => {
      const use = uses.getOrInsertComputed(nameIn(hash), newUse);
      const balance = use.balance + sign * valueIn(hash);
      use[side]++;
      use.balance = balance - Math.floor(balance / SUM_MAX) * SUM_MAX;
    };
    for (const row of ends[side]) fields.forEachOf(row, count);
  }
  return uses;
}

const SIDES = [
  ['sends', 1],
  ['receipts', -1],
] as const;

const newUse = (): FieldUse => ({ sends: 0, receipts: 0, balance: 0 });

/** Without a loss, the sums of the values decide. Otherwise each value of the rarer end must be among the other's. */
function differingFields(fields: FieldHashes, ends: Ends, uses: ReadonlyMap<number, FieldUse>): ReadonlySet<number> {
  const shared = [...uses].filter(([name, use]) => name !== TRACE_ID && isOnBothEnds(use));
  const unequal = shared.filter(([, { sends, receipts, balance }]) => sends === receipts && balance !== 0);
  const differing = new Set(unequal.map(([name]) => name));
  const uneven = new Map(shared.filter(([, { sends, receipts }]) => sends !== receipts));
  for (const [hash, surplus] of uneven.size === 0 ? [] : surplusOfSends(fields, ends, uneven)) {
    const { sends, receipts } = uneven.get(nameIn(hash)) ?? newUse();
    if (surplus * (sends - receipts) < 0) differing.add(nameIn(hash));
  }
  return differing;
}

/** For each value of these fields: how many more sends than receipts have it. */
function surplusOfSends(fields: FieldHashes, ends: Ends, names: ReadonlyMap<number, unknown>): Map<number, number> {
  const surplus = new Map<number, number>();
  for (const [side, sign] of SIDES) {
    const count = (hash: number): void => {
      if (names.has(nameIn(hash))) surplus.set(hash, (surplus.get(hash) ?? 0) + sign);
    };
    for (const row of ends[side]) fields.forEachOf(row, count);
  }
  return surplus;
}

/** Numbers the classes of one route from 0, and returns how many there are. */
function classify(
  fields: FieldHashes,
  { sends, receipts }: Ends,
  compared: ReadonlySet<number>,
  take: (row: number, number: number) => void,
): number {
  const numbers = new Map<number, number>();
  const nextNumber = (): number => numbers.size;
  let sum = 0;
  const add = (hash: number): void => {
    if (compared.has(nameIn(hash))) sum += valueIn(hash);
  };
  for (const side of [sends, receipts])
    for (const row of side) {
      sum = 0;
      fields.forEachOf(row, add);
      take(row, numbers.getOrInsertComputed(sum, nextNumber));
    }
  return numbers.size;
}
