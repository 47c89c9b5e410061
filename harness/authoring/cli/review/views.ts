/** Reviews one version of a project: checks its recording, and finds the candidates of its arrows. */
import { sampleOf, type Sample } from '../../bind/index.ts';
import { logArrows, logReview, reviewArrows } from '../../review/index.ts';
import type { DiagramReview, Reviewed, Suggestions, TestedOperation } from '../../review/index.ts';
import { maskData } from '../../../core/base/secrets/index.ts';
import { callCountOf, bindingFileOf } from '../../../core/verdict/index.ts';
import type { Diagram } from '../../../core/diagram/index.ts';
import { specHead } from '../../../report/index.ts';
import type { ReviewView } from '../../review-page/index.ts';
import type { Trace } from '../../../core/trace/index.ts';
import type { Project } from '../remedies/project.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';
import { checkRecorded } from '../../../cli/steps/verdict.ts';
import { evidenceIn, type EvidenceTable } from './evidence.ts';
import { LogEvidence } from './log-evidence.ts';
import { detailsOf, reviewedOf, strengthOfSpec } from './judge.ts';

/** A review with its origin. `specs` has the diagrams that it shows, and `all` every one of `loaded`. */
export interface View extends ReviewView {
  readonly specs: readonly Reviewed[];
  readonly all: readonly Reviewed[];
  readonly loaded: LoadedSpecs;
  readonly project: Project;
}

/** The views of one recording. */
export class Views {
  readonly sample: Sample;
  readonly evidence: EvidenceTable;
  /** If the recording is a log without senders and receivers. */
  readonly log: LogEvidence | undefined;
  readonly #trace: Trace;
  readonly #warnings: readonly string[];
  readonly #selects: (diagram: Diagram) => boolean;
  /** By contract, since an answer changes only one of them. */
  readonly #costly = new Map<string, { readonly suggestions: Suggestions; readonly strength: string }>();

  constructor(trace: Trace, warnings: readonly string[], selects: (diagram: Diagram) => boolean) {
    this.sample = sampleOf(trace);
    this.evidence = evidenceIn(this.sample);
    this.log = trace.lines && new LogEvidence(trace, trace.lines.log);
    this.#trace = trace;
    this.#warnings = warnings;
    this.#selects = selects;
  }

  of(project: Project, read: LoadedSpecs): View {
    const loaded = withLocks(read);
    const { specs: all, exitCode } = reviewedOf(checkRecorded(loaded, project, { ...project.gate, timelines: true }));
    const specs = all.filter(({ diagram }) => this.#selects(diagram));
    const diagrams = specs.map((spec) => this.#reviewOf(spec, project, loaded));
    return { review: { v: 1, exitCode, warnings: this.#warnings, diagrams }, specs, all, loaded, project };
  }

  /** Every recorded operation that an arrow of these diagrams may mean. */
  operationsFor({ specs }: View): readonly TestedOperation[] {
    const used = new Set(specs.map(this.evidence.of));
    return maskData(this.evidence.all.filter((one) => used.has(one)).flatMap((one) => one.operations()));
  }

  #reviewOf(spec: Reviewed, { diagrams }: Project, loaded: LoadedSpecs): DiagramReview {
    const { diagram, verdict } = spec;
    const proposal = this.log?.proposalOf(spec, loaded);
    return {
      file: diagram.file,
      name: diagram.name,
      binding: diagrams.binding ?? verdict.binding ?? bindingFileOf(diagram.file),
      result: specHead(verdict).word,
      details: detailsOf(spec),
      calls: callCountOf(verdict.arrows),
      ...(proposal === undefined
        ? this.#arrowsOf(spec)
        : { strength: '', arrows: logArrows(proposal), paths: [], log: logReview(proposal) }),
    };
  }

  #arrowsOf(spec: Reviewed): Pick<DiagramReview, 'strength' | 'arrows' | 'paths'> {
    const { suggestions, strength } = this.#costly.getOrInsertComputed(
      JSON.stringify({ ...spec.contract, lock: undefined }),
      () => ({
        suggestions: masked(this.#suggest(spec)),
        strength: strengthOfSpec(spec, this.#trace),
      }),
    );
    return { strength, arrows: reviewArrows(spec, suggestions), paths: suggestions.paths };
  }

  #suggest(spec: Reviewed): Suggestions {
    return spec.diagram.dialect === 'steps' ? { arrows: new Map(), paths: [] } : this.evidence.of(spec).suggest(spec);
  }
}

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
