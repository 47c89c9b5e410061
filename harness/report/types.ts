import type { Diagnostic } from '../core/base/diagnostics/index.ts';
import type { Diagram } from '../core/diagram/index.ts';
import type { Outcome, QuotedEvent, RunVerdict, SpecVerdict } from '../core/verdict/index.ts';
import type { Origin } from './wording/origin.ts';

/** A result as a heading shows it. `tone` selects the colour. */
export interface Head {
  readonly glyph: string;
  readonly word: string;
  readonly tone: Outcome;
}

/** The input of every reporter. */
export interface ReportInput {
  readonly run: RunVerdict;
  /** The diagram of each spec, in the order of `run.specs`; null if it is not available. */
  readonly diagrams: readonly (Diagram | null)[];
  /** The text of each spec file, by path. */
  readonly sources: ReadonlyMap<string, string>;
  /** In the order of `run.specs`: an edit for the HTML and Markdown reports to show. Default: the verdict's remedies. */
  readonly updates?: readonly (ProposedUpdate | null)[];
  /** In the order of `run.specs`: the runs that each verdict sums up, for the HTML report. */
  readonly grids?: readonly RunGrid[];
  /** The scenario that produced the trace. With it, the text and HTML reports start with the cause of a failure. */
  readonly scenario?: ScenarioView;
  /** The project, commit and date, for the reports that are kept as files. Text and JSON never show them. */
  readonly origin?: Origin | undefined;
  /** The files that were read, and how, for the HTML report. The terminal has printed this as it read them. */
  readonly inputs?: readonly string[];
  /** Use terminal colours in the text report. Default: false. */
  readonly colour?: boolean;
  /** Options of the text report. */
  readonly text?: TextOptions;
  /** Show values that look like secrets instead of `•••`. */
  readonly showSecrets?: boolean;
  /** Errors that prevented part of the check, such as a broken diagram. With any, the report fails with exit code 2. */
  readonly errors?: readonly Diagnostic[];
  /** The exit code of a run that a signal has ended, such as 130. JSON keeps that of the verdict. */
  readonly signalCode?: number | null;
  /** An http or https URL containing `{traceId}`. The HTML report uses it to link to a trace viewer. */
  readonly traceUrl?: string;
  /** What a diagram's test case is called in JUnit: as the diagram, which is the default, or `as drawn`. */
  readonly junitNames?: 'fixed' | 'diagram' | undefined;
  /** Converts a spec's path to one relative to the repository root, for SARIF and GitHub annotations. */
  readonly repositoryPath?: (file: string) => string;
  /** With it, the HTML report shows the code of a violation. */
  readonly excerptsAt?: SourceReader;
}

/** Returns the masked code at those of the places that are in the project, with `context` lines before and after each. */
export type SourceReader = (places: readonly SourcePlace[], context: number) => readonly SourceExcerpt[];

/** A line of a file, as a trace names it. */
export interface SourcePlace {
  readonly file: string;
  readonly line: number;
  /** The name of the function that contains the line. */
  readonly function?: string | undefined;
  /** Those of the event that was recorded there. They can show that the line has changed since. */
  readonly attributes?: QuotedEvent['attributes'] | undefined;
}

/** Some lines of a file. `first` is the number of the first, and `marked` of those that matter. */
export interface SourceExcerpt {
  readonly file: string;
  readonly first: number;
  readonly lines: readonly string[];
  /** The number of each line, if they do not follow each other. */
  readonly numbers?: readonly number[];
  readonly marked: readonly number[];
  /** What the reader should know about the marked lines, such as that they may have moved. */
  readonly note?: string;
}

/** What the text report shows besides the verdict. The page has its advice too. */
export interface TextOptions {
  /** Show every note and cause, and several examples in full. */
  readonly verbose?: boolean;
  /** The user reads the report at their own terminal, so lines and labels lose only their secrets. Default: `verbose`. */
  readonly hasWholeTexts?: boolean;
  /** The config chose the diagrams, so one that passes with its binding gets one line, and its warnings. */
  readonly isGate?: boolean;
  /** The trace comes from an endpoint that sent no end marker. */
  readonly lacksEndMarker?: boolean | undefined;
  /** The number of warnings about the input, which the last line of a pass repeats. */
  readonly warnings?: number;
  /** The number of lines that the run prints outside the report. A failing report leaves room for them. */
  readonly otherLines?: number;
  /** The commands to offer as the next step. */
  readonly commandsFor?: (spec: SpecVerdict) => {
    readonly update?: string;
    readonly bind?: string;
    /** Accepts the paths of the tests in the lock. */
    readonly accept?: string;
    readonly explain?: string;
    /** Offers candidates for its arrows. */
    readonly settle?: string;
    /** Shows what each arrow matches. Present if the binding did not fit the sample that it was inferred from. */
    readonly review?: string;
    /** The first arrow of each story, if the diagram has no binding and seems to hold several. */
    readonly stories?: readonly number[];
  };
  /** The report ends with its own advice, so none follows each diagram. */
  readonly hasOwnNextStep?: boolean;
  readonly suggestions?: readonly Suggestion[];
  /** Lines to print just before the result, such as the paths of other reports. */
  readonly footer?: readonly string[];
}

/** Binding entries for the arrows that no event matched. `brief` replaces `lines` in a shortened report. */
export interface Suggestion {
  readonly lines: readonly string[];
  readonly brief: readonly string[];
  /** The command that `lines` name, and the binding entries that they end with, for the page to offer as copies. */
  readonly command?: string | undefined;
  readonly entryCount?: number;
}

/** An edit after which the trace conforms: a unified diff, and one line for each change and each warning. */
export interface ProposedUpdate {
  readonly diff: string;
  readonly notes: readonly string[];
  /** Applies it. */
  readonly command?: string;
}

/** A report format. `render` is a pure function; `extension` is the usual file extension, without the dot. */
export interface Reporter {
  readonly name: string;
  readonly extension: string;
  readonly render: (input: ReportInput) => string;
}

/** A scenario, in words. */
export interface ScenarioView {
  /** Where it comes from, such as `shrunk in 12 runs`. */
  readonly note: string;
  readonly warnings: readonly string[];
  readonly settings: readonly (readonly [name: string, value: string])[];
  /** The invariants that were checked and held. */
  readonly held?: readonly string[];
  /** Those of them that no situation in the run could have broken. */
  readonly untested?: readonly string[];
  /** What the run tests, in one line. A report of a pass starts with it. */
  readonly subject?: string;
  /** The generated scenarios that also passed: what they varied, and the steps of each. */
  readonly fuzzed?: FuzzedScenarios | undefined;
  /** Which conformance levels pass, and what the next one needs. */
  readonly levels?: string | undefined;
  /** The command that plays it again, if the verdict has none. */
  readonly replay?: string | undefined;
  /** Only a fault has an `effect`. */
  readonly steps: readonly { readonly text: string; readonly effect?: string }[];
}

/** Further scenarios that passed. */
export interface FuzzedScenarios {
  readonly summary: string;
  readonly scenarios: readonly (readonly string[])[];
  /** Whether they had more than one replica count, and more than one set of delays. */
  readonly varied?: { readonly replicas: boolean; readonly timings: boolean };
  /** Why the system's timing could not be varied. */
  readonly fixedTiming?: string | undefined;
}

/** What one scenario says about a diagram. It is `not reached` if the diagram's flow did not start in it. */
export type RunResult = 'holds' | 'fails' | 'inconclusive' | 'not reached';

/** The scenarios that were played for one diagram, by operation, replica count and schedule. */
export interface RunGrid {
  /** Where the diagram holds, such as `holds for 2 replicas, fails for 1`. */
  readonly summary: string;
  /** Lines to show as they are, such as the smallest failure. */
  readonly notes: readonly string[];
  /** The number of squares that were left out, because they could not change the failure. `rows` lacks them. */
  readonly skipped?: number | undefined;
  /** One line for each kind of scenario that was left out, or that could not be played. */
  readonly notPlayed?: readonly string[] | undefined;
  /** If the smallest failure comes and goes: a larger one that failed in each of its plays. */
  readonly steadyFailure?: { readonly replay: string; readonly plays: number } | undefined;
  readonly varied?: SpecVerdict['varied'];
  readonly rows: readonly {
    readonly operation: string;
    readonly replicas: string;
    readonly cells: readonly GridCell[];
  }[];
  /** The smallest failure, which the diagram's verdict describes. */
  readonly scenario?: ScenarioView | undefined;
}

/** One square of the grid: a scenario, which is one operation at one replica count under one schedule. */
export interface GridCell {
  /** The heading of its column, such as `slow Docker → Kubelet`. Cells with the same schedule share a column. */
  readonly schedule: string;
  readonly result: RunResult;
  /** What the terminal calls the scenario, such as its name and its replay ID. The page's search finds it by these. */
  readonly aliases?: readonly string[] | undefined;
  /** One for each delay. The pictures mark the messages that took them. */
  readonly slowLinks?: readonly SlowLink[] | undefined;
  /** Its nodes met a fault. */
  readonly hasFaults?: boolean | undefined;
  /** It is the smallest failure, which the diagram's verdict describes. */
  readonly isSmallest?: boolean | undefined;
  /** For a scenario that was played more than once: how many of its plays failed. */
  readonly plays?: { readonly failed: number; readonly total: number } | undefined;
  /** The diagram's verdict on this scenario alone, checked with `timelines: true`. The square opens its runs. */
  readonly verdict?: SpecVerdict | undefined;
  /** The shell command that plays this scenario again. */
  readonly replay?: string | undefined;
  /** Lines to show when the square is open, such as its delays or a broken invariant. */
  readonly notes?: readonly string[] | undefined;
}

/** A delay of the messages from any of the names `from` to any of `to`. `kind` and `label` narrow it to some of them. */
export interface SlowLink {
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly kind?: string;
  readonly label?: string;
  readonly ms: number;
  /** Only some of the messages were delayed, and it is not known which. */
  readonly isOccasional?: boolean;
  /** Only the messages of these arrows waited, because the grid held them. */
  readonly heldArrows?: readonly number[];
}

/** The result of many runs, or of one run in which no diagram failed. */
export interface SummaryPage {
  readonly title: string;
  readonly outcome: Outcome;
  readonly totals: string;
  readonly origin?: Origin | undefined;
  readonly warnings: readonly string[];
  readonly failure?: Pick<ReportInput, 'run' | 'scenario'>;
  /** `href` is a relative URL. */
  readonly link?: { readonly text: string; readonly href: string };
  readonly diagrams?: readonly ExploredDiagram[];
  readonly tables: readonly SummaryTable[];
}

/** A diagram whose arrows count their instances in many traces. */
export interface ExploredDiagram extends Pick<SpecVerdict, 'spec' | 'arrows'> {
  readonly diagram: Diagram;
}

/** A collapsible table. A heading that starts with `#` marks a column of numbers. */
export interface SummaryTable {
  readonly title: string;
  readonly note: string;
  readonly isOpen: boolean;
  readonly headings: readonly string[];
  /** A cell that is a result has its colour. */
  readonly rows: readonly (readonly (string | Head)[])[];
}
