/** Checks the sample of a log against bindings that are not written yet. */
import { check } from '../../../checking/driver/index.ts';
import { addressesOf, readBinding, type Contract } from '../../../core/contract/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import {
  readForContract,
  startOfLog,
  traceOfLog,
  type IdField,
  type Log,
  type Trace,
} from '../../../core/trace/index.ts';
import type { SpecVerdict } from '../../../core/verdict/index.ts';
import { compileContract } from '../../../sources/index.ts';
import type { Step } from './steps.ts';

/** The value of an arrow under `messages`. */
export type Entry =
  | { readonly line: string | readonly string[] }
  | { readonly unobservable: string }
  | { readonly untested: string };

/** A value outside `messages`. Undefined deletes it. */
export type Setting = readonly [path: readonly [string, ...(string | number)[]], value: unknown];

/** Changes to a binding. */
export interface Edit {
  readonly entries: ReadonlyMap<Step, Entry>;
  readonly settings: readonly Setting[];
  /** For entries that answers give: the steps whose answer was `all`. */
  readonly guesses?: ReadonlySet<Step>;
}

/** A change that an answer can make. */
export interface Change {
  /** That answer, such as `unordered`. */
  readonly name: string;
  readonly edit: Edit;
  /** What it means for the check, as a clause. */
  readonly effect: string;
}

/** The data of a binding's YAML document. */
export type Content = Readonly<Record<string, unknown>>;

/** A verdict, and a number that is higher for a better one. */
export interface Tried {
  readonly verdict: SpecVerdict;
  readonly worth: number;
}

/** The worth of a sample in which nothing speaks against the diagram. Otherwise, it is about the share of the runs that conform. */
export const PASS = 2;
/** A first look checks so many records. */
const FIRST_RECORDS = 1_000;
/** So many records are the sample of `bind` and `review`. */
const SAMPLE_RECORDS = 10_000;
/** No trial needs the smallest fix of a failed run. */
const NO_ALIGNMENT = { instancesMax: 0, lettersMax: 0, statesMax: 0, stepsMax: 0 };

/** The sample of a log as a trace of its own. */
export const sampleTraceOf = ({ begun, ended, ...trace }: Trace, log: Log, recordsMax = SAMPLE_RECORDS): Trace => ({
  ...trace,
  ...traceOfLog(startOfLog({ ...log, begun, ended }, recordsMax), []).value,
});

/** The later edit wins. */
export const combined = (first: Edit, second: Edit): Edit => ({
  entries: new Map([...first.entries, ...second.entries]),
  settings: [...first.settings, ...second.settings],
});

/** Tries bindings for one diagram. */
export class Trials {
  /** The first records, and the whole sample. They are one trace if the sample is small. */
  readonly start: Trace;
  readonly whole: Trace;
  readonly #diagram: Diagram;

  constructor(diagram: Diagram, trace: Trace, log: Log) {
    this.#diagram = diagram;
    this.whole = sampleTraceOf(trace, log);
    this.start = log.sample.length > FIRST_RECORDS ? sampleTraceOf(trace, log, FIRST_RECORDS) : this.whole;
  }

  /** The result of a binding with these changes. */
  run(content: Content, edit: Edit, trace = this.start, { timelines = false } = {}): Tried {
    const contract = this.compile(this.#edited(content, edit));
    const verdict = check(contract, trace, { complete: trace.ended, alignment: NO_ALIGNMENT, timelines });
    return { verdict, worth: worthOf(verdict, trace) };
  }

  /** The ID that `check` finds by itself, for a binding with these changes. */
  runIdOf(content: Content, edit: Edit): IdField | undefined {
    const contract = this.compile({ ...this.#edited(content, edit), instance: undefined, parameters: undefined });
    return readForContract(this.start, contract).lines?.runId.chosen;
  }

  /** The diagram with a binding. */
  compile(content: Content): Contract {
    const text = JSON.stringify({ ...content, diagram: undefined, scenario: undefined });
    return compileContract(this.#diagram, readBinding(text, 'the binding').value).value;
  }

  /** A key such as `line 7` wins over any other, except one such as `2nd write`, which therefore goes. */
  #edited(content: Content, { entries, settings }: Edit): Content {
    const messages = [...entries].flatMap(([{ arrows }, entry]) =>
      arrows.map((arrow): Setting => [['messages', `line ${this.#diagram.messages[arrow]?.at.line}`], entry]),
    );
    const edited = new Set([...entries.keys()].flatMap(({ arrows }) => arrows));
    const addresses = addressesOf(this.#diagram);
    const replaced = Object.keys(content['messages'] ?? {})
      .filter((key) => addresses.find(key)?.arrows.every((arrow) => edited.has(arrow)))
      .map((key): Setting => [['messages', key], undefined]);
    return [...replaced, ...messages, ...settings].reduce(
      (data, [path, value]) => Object.assign<Content, unknown>({}, withValueAt(data, path, value)),
      content,
    );
  }
}

function withValueAt(data: unknown, [key, ...rest]: readonly (string | number)[], value: unknown): unknown {
  if (key === undefined) return value;
  const copy: object = Object.assign(typeof key === 'number' ? [] : {}, data);
  return Object.assign(copy, { [key]: withValueAt(Reflect.get(copy, key), rest, value) });
}

/** A sample that is cut off ends in the middle of its last runs. */
function worthOf({ outcome, instances, unlisted = 0 }: SpecVerdict, { ended }: Trace): number {
  const count = (wanted: string): number => instances.filter((one) => one.outcome === wanted).length;
  const conforming = unlisted + count('conforms');
  if (outcome === 'conforms' || (outcome === 'incomplete' && !ended && conforming > 0)) return PASS;
  return conforming / Math.max(1, unlisted + instances.length);
}
