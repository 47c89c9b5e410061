/** All that follows from a diagram and a log alone. A review checks many bindings against one study. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { showText } from '../../../core/base/secrets/index.ts';
import { shownBy, type Contract } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { LineMatcher, stampRangeIn, targetsOf, type Log, type Trace } from '../../../core/trace/index.ts';
import { compileContract } from '../../../sources/index.ts';
import { WordEvidence } from './evidence.ts';
import { Keys } from './keys.ts';
import { PhraseWriter } from './phrases.ts';
import { splitsByKey, splitsInTurn, type Split } from './runs.ts';
import { Statements } from './statements.ts';
import { Vocabulary } from './step-words.ts';
import { stepsOf, type Step } from './steps.ts';
import { linesOf, templatesOf, type Line } from './templates.ts';
import { Trials } from './trials.ts';

/** A diagram with the sample of a log. */
export class Study {
  readonly diagram: Diagram;
  /** Without a binding. */
  readonly contract: Contract;
  readonly steps: readonly Step[];
  readonly vocabulary: Vocabulary;
  readonly lines: readonly Line[];
  readonly statements: Statements;
  readonly words: WordEvidence;
  readonly phrases: PhraseWriter;
  readonly keys: Keys;
  /** The best first. */
  readonly keyedSplits: readonly Split[];
  readonly otherSplits: readonly Split[];
  readonly trials: Trials;
  readonly #sources: readonly string[];

  /** `log` is that of `trace`. */
  constructor(diagram: Diagram, trace: Trace, log: Log) {
    this.diagram = diagram;
    this.contract = compileContract(diagram, []).value;
    this.steps = stepsOf(this.contract);
    this.vocabulary = new Vocabulary(this.steps.map(({ text }) => text));
    this.trials = new Trials(diagram, trace, log);
    const targets = targetsOf(this.contract);
    this.lines = linesOf(this.trials.whole.lines?.log ?? log, this.vocabulary, new LineMatcher(targets, targets));
    this.statements = new Statements(this.lines, this.steps, this.vocabulary);
    this.words = new WordEvidence(this.statements.all);
    this.phrases = new PhraseWriter(this);
    this.keys = new Keys(templatesOf(this.lines));
    this.keyedSplits = splitsByKey(this.lines, this.keys.all());
    this.otherSplits = splitsInTurn(this.lines);
    this.#sources = log.sources;
  }

  /** How an answer names a line: by its number, and by its file if the log has several. */
  numberOf({ record: { source, line } }: Line): string {
    if (this.#sources.length === 1) return String(line);
    const isUnique = groupsOf(this.#sources, nameOf).length === this.#sources.length;
    return `${isUnique ? nameOf(source) : source}:${line}`;
  }

  /** The line with a record's message, without its time. */
  messageOf({ record, start }: Line): string {
    const text = record.text.slice(start);
    const stamp = stampRangeIn(text);
    const said = stamp !== undefined && stamp.start < 12 ? text.slice(0, stamp.start) + text.slice(stamp.end) : text;
    return said
      .replace(/\n.*/s, '')
      .replace(/^[\s:]+|(?<=^.{0,12})\[\] ?|(?<=^\[): /g, '')
      .replace(/\s+/gu, ' ')
      .trim();
  }

  /** A binding is committed, so its comments have only the values that a report has. */
  quote(line: Line): string {
    return showText(this.messageOf(line), shownBy(this.contract));
  }

  /** The line of the diagram's file on which a step is first drawn. */
  drawnLineOf({ arrows: [first] }: Step): number {
    return Number(this.contract.drawn[first]?.line);
  }
}

const nameOf = (file: string): string => file.replace(/.*[/\\]/, '');

const studies = new WeakMap<Log, Map<string, Study>>();

/** The study of a diagram and a log. It is made only once, although a review loads the diagram many times. */
export function studyOf(diagram: Diagram, trace: Trace, log: Log): Study {
  const known = studies.getOrInsertComputed(log, () => new Map<string, Study>());
  return known.getOrInsertComputed(JSON.stringify(diagram), () => new Study(diagram, trace, log));
}
