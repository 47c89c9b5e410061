/** Checks answers against a recording, and saves them. Bindings are read anew each time, so edits by hand are kept. */
import { sampleOf } from '../../authoring/bind/index.ts';
import { bindingKeyOf, participantsOfAnswer, reviewArrows, withAnswers } from '../../authoring/review/index.ts';
import { recordedCalls, recordedSpans, searchOperations } from '../../authoring/review/index.ts';
import { suggestForCalls, suggestForSpans } from '../../authoring/review/index.ts';
import type { Answer, DiagramReview, Reviewed, Suggestions, TestedOperation } from '../../authoring/review/index.ts';
import { maskData } from '../../base/secrets/index.ts';
import { callCountOf } from '../../checking/verdict/index.ts';
import { lockedCounts, type LockEntry } from '../../diagrams/contract/index.ts';
import { specHead, type ReviewView } from '../../report/index.ts';
import { bindingFileOf } from '../binding-file.ts';
import { exists, readText, writeText } from '../files.ts';
import type { CheckFlags } from '../gate/check-flags.ts';
import { lockEntryOf } from '../gate/lock-entry.ts';
import { updateLock } from '../gate/write-lock.ts';
import type { Io } from '../io.ts';
import { loadSpecs, type LoadedSpecs } from '../specs.ts';
import { detailsOf, judgeRecording, strengthOfSpec, type Recorded } from './judge.ts';

/** The diagrams to review, and the recording. */
export interface ReviewInput extends Recorded {
  readonly paths: readonly string[];
  readonly options: CheckFlags;
  readonly warnings: readonly string[];
  /** The recording shows the code as it is now, and its tests passed. Only then may the lock be written. */
  readonly isCurrent: boolean;
}

export interface View extends ReviewView {
  readonly specs: readonly Reviewed[];
  readonly loaded: LoadedSpecs;
}

/** Why answers cannot be checked or saved, in a sentence for the user. */
interface Refusal {
  readonly error: string;
}

/** A line for each file that was written. */
type Saved = { readonly lines: readonly string[] } | Refusal;

export class Session {
  readonly #io: Io;
  readonly #input: ReviewInput;
  readonly #sample: ReturnType<typeof sampleOf>;
  /** By contract, since an answer changes only one of them. */
  readonly #costly = new Map<string, { readonly suggestions: Suggestions; readonly strength: string }>();
  #operations: readonly TestedOperation[] | undefined;
  /** The view without answers. */
  readonly first: View;

  constructor(io: Io, input: ReviewInput, loaded: LoadedSpecs) {
    [this.#io, this.#input, this.#sample] = [io, input, sampleOf(input.trace)];
    this.first = this.#viewOf(withLocks(loaded));
  }

  /** The review as it would be with these answers in the bindings. It writes nothing. */
  readonly view = async (answers: readonly Answer[]): Promise<ReviewView | Refusal> => {
    const edited = await this.#load(answers);
    return 'error' in edited ? edited : this.#viewOf(edited.loaded);
  };

  /** The recorded operations that have these words. */
  readonly search = (text: string): readonly TestedOperation[] => {
    const { trace } = this.#input;
    const { specs } = this.first;
    const hasCalls = trace.calls !== undefined && specs.some(({ verdict }) => verdict.isOfCalls === true);
    this.#operations ??= maskData([
      ...(hasCalls ? recordedCalls({ ...trace, calls: trace.calls }) : []),
      ...(specs.some(({ verdict }) => verdict.isOfCalls !== true) ? recordedSpans(this.#sample) : []),
    ]);
    return searchOperations(this.#operations, text);
  };

  /** Writes the answers to the bindings, and updates the lock. */
  readonly save = async (answers: readonly Answer[]): Promise<Saved> => {
    const written = await this.write(answers);
    if ('error' in written) return written;
    const { lines, view } = written;
    const locked = await this.lock(view);
    return 'error' in locked ? { error: [...lines, locked.error].join('; ') } : { lines: [...lines, ...locked.lines] };
  };

  /** Writes the answers to the bindings. */
  async write(
    answers: readonly Answer[],
  ): Promise<{ readonly lines: readonly string[]; readonly view: View } | Refusal> {
    const edited = await this.#load(answers);
    if ('error' in edited) return edited;
    const lines: string[] = [];
    for (const [file, text] of edited.texts) {
      const failed = await writeText(file, text);
      if (failed !== null) return { error: [...lines, `${file} ${failed.problem.message}`].join('; ') };
      lines.push(`written: ${file}`);
    }
    return { lines, view: this.#viewOf(edited.loaded) };
  }

  /** Brings the lock up to date with the bindings. */
  async lock({ loaded, specs }: View): Promise<Saved> {
    const verdicts = specs.map((spec) => (changesLock(spec) ? spec.verdict : { ...spec.verdict, paths: undefined }));
    const { lock } = loaded;
    if (lock === undefined || verdicts.every(({ paths }) => paths === undefined)) return { lines: [] };
    if (!this.#input.isCurrent) return { lines: [`${lock.file} was not updated: record the tests again`] };
    const lines: string[] = [];
    const failed = await updateLock((line) => lines.push(line.trimEnd()), { specs: loaded.specs, lock }, verdicts, []);
    return failed === null ? { lines } : { error: `${lock.file} ${failed.problem.message}` };
  }

  /** The specs as they would be with the answers, and the new text of each binding that changes. */
  async #load(
    answers: readonly Answer[],
  ): Promise<{ readonly loaded: LoadedSpecs; readonly texts: ReadonlyMap<string, string> } | Refusal> {
    const texts = await this.#editedBindings(this.first, answers);
    if ('error' in texts) return texts;
    const loaded = withLocks(await loadSpecs(this.#input.paths, { ...this.#input.options, editedTexts: texts }));
    const before = this.first.loaded.diagnostics;
    const error = loaded.diagnostics.find(
      ({ severity, message }) => severity === 'error' && !before.some((one) => one.message === message),
    );
    return error === undefined ? { loaded, texts } : { error: `${error.file}: ${error.message}; ${error.hint}` };
  }

  async #editedBindings(
    { review, specs, loaded }: View,
    answers: readonly Answer[],
  ): Promise<ReadonlyMap<string, string> | Refusal> {
    const texts = new Map<string, string>();
    for (const at of new Set(answers.map(({ diagram }) => diagram))) {
      const [binding = '', spec] = [review.diagrams[at]?.binding, specs[at]];
      const own = answers.filter((answer) => answer.diagram === at);
      const isDrawn = ({ arrow }: Answer): boolean => spec?.diagram.messages[arrow] !== undefined;
      if (spec === undefined || !own.every(isDrawn)) return { error: 'there is no such arrow; reload the page' };
      const { diagram } = spec;
      const keyed = own.map((answer) => ({
        ...this.#completed(spec, answer),
        key: bindingKeyOf(diagram, answer.arrow),
      }));
      const text = texts.get(binding) ?? ((await exists(binding)) ? await readText(binding) : '');
      const isOneOfSeveral = (loaded.documented ?? []).filter(({ file }) => file === diagram.file).length > 1;
      const edited = typeof text === 'string' ? withAnswers(text, diagram, isOneOfSeveral, keyed) : null;
      if (edited === null) return { error: `${binding} cannot be read as YAML; fix it first` };
      texts.set(binding, edited);
    }
    return texts;
  }

  /** With spans, an answer that was searched for or typed may need entries under `participants`, as a candidate does. */
  #completed(spec: Reviewed, answer: Answer): Answer {
    const isComplete =
      answer.participants !== undefined || spec.verdict.isOfCalls === true || spec.diagram.dialect === 'steps';
    return isComplete ? answer : { ...answer, participants: participantsOfAnswer(spec, this.#sample, answer) };
  }

  #viewOf(loaded: LoadedSpecs): View {
    const { options, warnings } = this.#input;
    const { specs, exitCode } = judgeRecording(this.#io, loaded, this.#input, options);
    const diagrams = specs.map((spec) => this.#reviewOf(spec));
    return { review: { v: 1, exitCode, warnings, diagrams }, specs, loaded };
  }

  #reviewOf(spec: Reviewed): DiagramReview {
    const { diagram, contract, verdict } = spec;
    const key = JSON.stringify({ ...contract, lock: undefined });
    const costly = this.#costly.get(key) ?? {
      suggestions: masked(this.#suggest(spec)),
      strength: strengthOfSpec(spec, this.#input.trace),
    };
    this.#costly.set(key, costly);
    return {
      file: diagram.file,
      name: diagram.name,
      binding: this.#input.options.binding ?? verdict.binding ?? bindingFileOf(diagram.file),
      result: specHead(verdict).word,
      details: detailsOf(spec),
      calls: callCountOf(verdict.arrows),
      strength: costly.strength,
      arrows: reviewArrows(spec, costly.suggestions),
      paths: costly.suggestions.paths,
    };
  }

  #suggest(spec: Reviewed): Suggestions {
    const { diagram, contract, verdict } = spec;
    const { trace } = this.#input;
    if (diagram.dialect === 'steps') return { arrows: new Map(), paths: [] };
    return trace.calls !== undefined && verdict.isOfCalls === true
      ? suggestForCalls(spec, { ...trace, calls: trace.calls })
      : suggestForSpans(diagram, contract, this.#sample);
  }
}

/** Only `--update-lock` accepts a change in the code, so an entry otherwise changes only with its arrows. */
export const changesLock = ({ contract: { lock }, verdict }: Reviewed): boolean =>
  lock?.acceptsChanges === true ||
  (verdict.outcome === 'conforms' && callsIn(lockEntryOf(verdict)) !== callsIn(lock?.entry));

/** The arrows that an entry of the lock has, and those that must stay checked, as a text to compare. */
const callsIn = (entry: LockEntry | undefined): string | undefined =>
  entry &&
  [...new Set(entry.paths.flatMap(({ calls }) => calls)), ...lockedCounts(entry)].map(String).sort().join('\n');

/** A review never guesses, so it checks each diagram as one that has an entry in the lock. */
const withLocks = (loaded: LoadedSpecs): LoadedSpecs => ({
  ...loaded,
  specs: loaded.specs.map((one) => ({ ...one, contract: { lock: {}, ...one.contract } })),
});

/** Only recorded text is masked. Masking a whole line would corrupt an entry such as `Get token: load`. */
const masked = ({ arrows, paths }: Suggestions): Suggestions => ({
  arrows: new Map(maskData([...arrows])),
  paths: maskData(paths),
});
