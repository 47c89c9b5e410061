/** Puts the records of a log into lists whose order is known: one for each writer, across the files of a rotation. */
import { groupsOf } from '../../base/collections/index.ts';
import { cell } from '../plain/merge/number-list.ts';
import { following } from './records/clock.ts';
import { clockNamer } from './records/loki-streams.ts';
import { byAge, rotatedFileOf, type RotatedFile } from './records/rotation.ts';
import { streamKeyOf } from './records/unwrap.ts';
import type { Log, LogRecord, Stream } from './types.ts';

/** The records of one writer, the oldest first. */
export interface Sequence {
  readonly name: string;
  /** The name of its file without a rotation's suffix. */
  readonly file: string;
  /** Equal for the writers of one file, one host and one channel. */
  readonly clock: string;
  /** The name of its file, if the log has several. It may be that of a participant. */
  readonly stem: string | undefined;
  readonly numbers: readonly number[];
  /** In place of its first record: the end of it. */
  readonly first?: LogRecord;
}

/** A record of a writer. */
export const recordOf = ({ numbers, first }: Sequence, number: number, { store }: Log): LogRecord =>
  first !== undefined && number === numbers[0] ? first : store.at(number);

interface Part extends RotatedFile, Stream {
  readonly numbers: readonly number[];
}

/** `numbers` are those of some records, in ascending order. */
export function sequencesOf(log: Log, numbers: Iterable<number>): readonly Sequence[] {
  const { store } = log;
  const parts = [...Map.groupBy([...numbers], (number) => store.streamNumberAt(number))].map(([stream, own]): Part => {
    const one = cell(store.streams, stream);
    return { ...rotatedFileOf(one.source), ...one, numbers: one.isNewestFirst() ? own.toReversed() : own };
  });
  const clockOf = clockNamer(parts.map((part) => ({ labels: part.channel?.labels ?? [], lines: part.numbers.length })));
  const isOfSeveral = new Set(log.sources.map((source) => rotatedFileOf(source).log)).size > 1;
  const sequenceOf = (file: string, { writer, host, channel }: Part, own: readonly Part[]): Sequence => ({
    name: nameOf(file, writer, channel?.name),
    file,
    clock: nameOf(file, channel?.labels ? clockOf(channel.labels) : host, channel?.name),
    stem: isOfSeveral ? stemOf(file) : undefined,
    numbers: new Array<number>().concat(...own.map((part) => part.numbers)),
  });
  return groupsOf(parts, (part) => `${part.log}\n${streamKeyOf(part)}`).flatMap((group) => {
    const sorted = group.toSorted(byAge);
    const isInTurn = sorted.slice(1).every((part, at) => !overlaps(log, cell(sorted, at), part));
    return isInTurn
      ? sequenceOf(group[0].log, group[0], sorted)
      : group.map((part) => sequenceOf(part.source, part, [part]));
  });
}

const nameOf = (...parts: readonly (string | undefined)[]): string => parts.filter(Boolean).join(': ');

/** Whether the times contradict the names: some loggers number their files upwards, and replicas write at once. */
function overlaps({ store, calendar }: Log, older: Part, newer: Part): boolean {
  const [last, first] = [cell(older.numbers, older.numbers.length - 1), cell(newer.numbers, 0)].map((number) =>
    calendar.momentOf(store.at(number).stamp),
  );
  return last !== undefined && first?.periodMs === last.periodMs && following(last.ms, first) < last.ms;
}

/** `shop` for `logs/shop.log`. */
export const stemOf = (file: string): string => file.replace(/^.*[\\/]/, '').replace(/\..*$/, '');
