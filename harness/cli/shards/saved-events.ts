/** The example events in a result file. It has only what a report may show of them. */
import { createHash } from 'node:crypto';
import type { SpecResult } from '../../checking/shards/index.ts';
import { showMessageName, showText, type ShownFields } from '../../core/base/secrets/index.ts';
import type { PartitionResult } from '../../core/checker/index.ts';
import type { Contract } from '../../core/contract/index.ts';
import type { Note, NoteKind } from '../../core/verdict/index.ts';
import { verdictOfResult } from '../../sources/index.ts';

type Tables = PartitionResult['tables'];

/** The findings that the words of one event decide. */
const OF_WORDS: readonly NoteKind[] = ['other-words', 'undrawn-error', 'undrawn-write'];

/** Completes `masked`, which is `whole` after `maskData`. */
export function savedResultOf(
  contract: Contract,
  whole: SpecResult,
  masked: SpecResult,
  shown: ShownFields,
): SpecResult {
  const partition = { ...masked.partition, tables: withSavedKeys(masked.partition.tables, shown) };
  const warnings = [...(partition.tables.warnings ?? [])];
  for (const { kind, text, subjects = [], cases } of lostNotes(contract, whole.partition, partition)) {
    const names = subjects.map((subject) => (shown.isDrawn(subject) ? subject : showText(subject, shown)));
    warnings.push({ key: text, count: 1, first: { key: text, count: 1, kind, subjects: names, cases } });
  }
  return { ...masked, partition: { ...partition, tables: { ...partition.tables, warnings } } };
}

/** `merge` reads the examples again, and would miss a finding that rests on a hidden word. */
function lostNotes(contract: Contract, whole: PartitionResult, saved: PartitionResult): readonly Note[] {
  const notesOf = (result: PartitionResult): readonly Note[] =>
    verdictOfResult(contract, result).notes.filter(({ kind }) => OF_WORDS.includes(kind));
  const keyOf = ({ kind, text, subjects }: Note): string =>
    `${kind} ${kind === 'undrawn-write' ? text : subjects?.join()}`;
  const found = notesOf(whole);
  const kept = new Set(found.length === 0 ? [] : notesOf(saved).map(keyOf));
  return found.filter((note) => !kept.has(keyOf(note)));
}

/** A row is named by what the file has of its event, and not by the event's whole text. */
function withSavedKeys(tables: Tables, shown: ShownFields): Tables {
  const { examples = [], planned = [], unmatched = [], undrawnWrites = [] } = tables;
  return {
    ...tables,
    examples: examples.map(withEventKey),
    planned: planned.map(withEventKey),
    unmatched: unmatched.map(withEventKey),
    undrawnWrites: undrawnWrites.map(({ count, first }) => {
      const write = { ...first, recorded: showMessageName(first.recorded ?? first.label, shown, [first.label]) };
      return { key: digestOf({ ...write, first: undefined }), count, first: write };
    }),
  };
}

type EventRow = NonNullable<Tables['examples']>[number];

function withEventKey(row: EventRow): EventRow {
  const { from, to, kind, label, status, attributes, span, parent, traceId } = row.first.event;
  return { ...row, key: digestOf([from, to, kind, label, status, attributes, span, typeof parent, typeof traceId]) };
}

const digestOf = (data: unknown): string =>
  createHash('sha256').update(JSON.stringify(data)).digest('hex').slice(0, 40);
