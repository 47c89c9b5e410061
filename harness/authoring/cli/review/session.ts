/** Checks the user's answers and remedies against a recording, and saves them. */
import { searchLines, searchOperations, type Answer, type TestedOperation } from '../../review/index.ts';
import type { LogProposal } from '../../bind/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import type { Choices, Offered, PageSources, ReviewView, Round } from '../../review-page/index.ts';
import { exists, readText } from '../../../cli/files/files.ts';
import type { FileChange } from '../remedies/changes.ts';
import { SET_ASIDE } from '../remedies/set-aside.ts';
import { withDiagrams, type Project } from '../remedies/project.ts';
import { projectFolder } from '../../../cli/gate/load-config.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';
import { writeChanges } from '../update/write-changes.ts';
import { answered, withBinding, type Refusal } from './answered.ts';
import { writeLock, type Saved } from './lock.ts';
import { offeredFor, remedied } from './remedies.ts';
import { sourceReader } from '../../../extras/calls/cli/source-lines.ts';
import { diagramsFor, loadDiagrams } from '../../../cli/steps/diagrams.ts';
import { Views, type View } from './views.ts';

export interface ReviewInput {
  readonly project: Project;
  readonly loaded: LoadedSpecs;
  /** The diagrams to show. The others are checked too, since they may describe some of the runs. */
  readonly selects: (diagram: Diagram) => boolean;
  readonly warnings: readonly string[];
  /** The recording shows the code as it is now, and its tests passed. Only then are there remedies, and a new lock. */
  readonly isCurrent: boolean;
  /** The command that checks this recording, if the page should name it. */
  readonly checkCommand?: string | undefined;
}

/** A view for the page. */
export type PageView = ReviewView & { readonly sources: PageSources };

const OUTDATED: Offered = {
  remedies: [],
  note: 'A remedy needs a recording of the code as it is now, with tests that pass.',
};

const IF_EDITED = '; a diagram has been edited, so reload the page';

export class Session {
  readonly isCurrent: boolean;
  readonly #views: Views;
  readonly #checkCommand: string | undefined;
  /** By the rounds that lead to them, since a remedy takes long to apply. */
  readonly #afterRounds = new Map<string, Promise<View | Refusal>>();
  #operations: readonly TestedOperation[] | undefined;
  #saved: View;

  constructor({ project, loaded, selects, warnings, isCurrent, checkCommand }: ReviewInput) {
    this.#checkCommand = checkCommand;
    this.isCurrent = isCurrent;
    this.#views = new Views(project.trace, warnings, selects);
    this.#saved = this.#views.of(project, loaded);
  }

  /** The view of the files as they were at the start, or after the last write. */
  get saved(): View {
    return this.#saved;
  }

  /** For a log: the proposal for each diagram of the saved view. */
  get proposals(): readonly LogProposal[] {
    const { specs, loaded } = this.#saved;
    return specs.flatMap((spec) => this.#views.log?.proposalOf(spec, loaded) ?? []);
  }

  /** The review as it would be with these choices. It writes nothing. */
  readonly view = async (choices: Choices): Promise<PageView | Refusal> => {
    if (choices.answers.length === 0 && choices.rounds?.[0] === undefined) await this.#followEdits();
    const view = await this.#apply(choices);
    if ('error' in view) return view;
    const offers = new Map<number, Promise<Offered>>();
    const remediesOf = (at: number): Promise<Offered> => offers.getOrInsertComputed(at, () => this.#offered(view, at));
    const root = projectFolder(view.project.diagrams);
    return {
      ...view,
      sources: { search: this.search, remediesOf, excerptsAt: sourceReader(root), checkCommand: this.#checkCommand },
    };
  };

  /** The recorded operations, or the lines of a log, that have these words. */
  readonly search = (text: string): readonly TestedOperation[] => {
    const [proposal] = this.proposals;
    if (proposal !== undefined) return searchLines(proposal, text);
    return searchOperations((this.#operations ??= this.#views.operationsFor(this.#saved)), text);
  };

  /** Writes the choices, and updates the lock. */
  readonly save = async (choices: Choices): Promise<Saved> => {
    const written = await this.write(choices);
    if ('error' in written) return written;
    const locked = await this.lock();
    if ('error' in locked) return { error: [...written.lines, locked.error].join('; ') };
    return { lines: [...new Set([...written.lines, ...locked.lines])] };
  };

  /** Writes all the files that the choices change, or none. */
  async write(choices: Choices): Promise<Saved> {
    // The remedies are applied again, to the files as they are now.
    this.#afterRounds.clear();
    const view = await this.#apply(choices);
    if ('error' in view) return view;
    const changes = await changesOf(view.project);
    // An answer changes only its own entry of a binding, but a remedy may delete arrows and their comments.
    const bindings = new Set(view.review.diagrams.map(({ binding }) => binding));
    const copies: string[] = [];
    const failed = await writeChanges(changes, {
      of: changes.filter(({ file }) => !bindings.has(file)),
      err: (line) => copies.push(line.trimEnd()),
    });
    if (failed !== null) return { error: `${failed.problem.file}: ${failed.problem.message}` };
    this.#afterRounds.clear();
    this.#saved = {
      ...view,
      project: withDiagrams(view.project, { editedTexts: undefined }),
    };
    return { lines: [...copies, ...changes.map(({ file }) => `written: ${file}`)] };
  }

  /** Brings the lock up to date with the saved files. From then on, no change is accepted. */
  async lock(): Promise<Saved> {
    const locked = await writeLock(this.#saved, this.isCurrent);
    const { project } = this.#saved;
    const view = await this.#load(withDiagrams(project, { updateLock: false }));
    if (!('error' in view)) this.#saved = view;
    return locked;
  }

  /** Answers name their arrows by position, so an edited diagram is taken over only while there are none. */
  async #followEdits(): Promise<void> {
    const view = (await hasEditedDiagram(this.#saved)) ? await this.#load(this.#saved.project) : this.#saved;
    if ('error' in view || view === this.#saved) return;
    this.#saved = view;
    this.#afterRounds.clear();
  }

  async #apply({ rounds = [], answers }: Choices): Promise<View | Refusal> {
    const base = await this.#after(rounds);
    return 'error' in base ? base : this.#withAnswers(base, answers);
  }

  async #after(rounds: readonly Round[]): Promise<View | Refusal> {
    const last = rounds.at(-1);
    if (last === undefined) return this.#saved;
    return this.#afterRounds.getOrInsertComputed(JSON.stringify(rounds), async () => {
      const before = await this.#apply({ rounds: rounds.slice(0, -1), answers: last.answers });
      return 'error' in before ? before : this.#withRemedy(before, last);
    });
  }

  async #withAnswers(view: View, answers: readonly Answer[]): Promise<View | Refusal> {
    const project = await answered(view, answers, this.#views);
    return 'error' in project ? project : this.#load(project);
  }

  async #withRemedy(view: View, { diagram, rule }: Round): Promise<View | Refusal> {
    const spec = view.specs[diagram];
    if (spec === undefined) return { error: 'there is no such diagram; reload the page' };
    const { log } = this.#views;
    const missing = {
      error: `"${rule}" is not offered here; an offer needs an answer for every arrow, and must help; a run ID must be a value of the answered lines`,
    };
    const project =
      log === undefined || rule === SET_ASIDE.name
        ? await remedied(view.project, spec.verdict, rule)
        : await withBinding(view, diagram, (file) => log.withOffer(file, spec, rule) ?? missing);
    return 'error' in project ? project : this.#load(project);
  }

  async #load(project: Project): Promise<View | Refusal> {
    const loaded = await diagramsFor(project.trace, await loadDiagrams(project.diagrams));
    const error = loaded.diagnostics.find(({ severity }) => severity === 'error');
    return error === undefined
      ? this.#views.of(project, loaded)
      : {
          error: `${error.file}: ${error.message}; ${error.hint}${(await hasEditedDiagram(this.#saved)) ? IF_EDITED : ''}`,
        };
  }

  async #offered({ project, specs }: View, at: number): Promise<Offered> {
    const spec = specs[at];
    return spec !== undefined && this.isCurrent ? offeredFor(project, spec.verdict) : OUTDATED;
  }
}

async function hasEditedDiagram({ specs, loaded }: View): Promise<boolean> {
  const files = [...new Set(specs.map(({ diagram }) => diagram.file))];
  const texts = await Promise.all(files.map((file) => readText(file)));
  return files.some((file, at) => texts[at] !== loaded.sources.get(file));
}

async function changesOf({ diagrams }: Project): Promise<FileChange[]> {
  const changes: FileChange[] = [];
  for (const [file, after] of diagrams.editedTexts ?? []) {
    const text = (await exists(file)) ? await readText(file) : null;
    if (text !== after) changes.push({ file, before: typeof text === 'string' ? text : null, after });
  }
  return changes;
}
