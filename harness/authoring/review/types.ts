/** What `asdrawn review` shows. The text, the JSON and the page are three views of it. */
import type { CallStatus, Remedy } from '../../core/verdict/index.ts';

/** `known`: the label or the binding names the operation. `guessed`: only words or position suggest one. `open`: nothing does. */
type ArrowState = 'known' | 'guessed' | 'open';

/** What an arrow means. */
export interface Meaning {
  /** The arrow's value under `messages`, such as `OrderRepo.save`, `POST /orders` or `not a call`. */
  readonly value: string;
  /** With spans: the entries under `participants` that it needs, from the drawn name to the traced names. */
  readonly participants?: Readonly<Record<string, readonly string[]>> | undefined;
}

/** A recorded function, request or statement. All text is masked. */
export interface RecordedOperation extends Meaning {
  /** The call as written, or the operation's label. */
  readonly call: string;
  /** The class, file, library or service that it enters. */
  readonly receiver: string;
  /** `file:line` of the call, or else of the function. */
  readonly location?: string | undefined;
  readonly isMock?: true | undefined;
}

/** An operation with up to three tests that make it, and the number of all such tests or runs. */
export interface TestedOperation extends RecordedOperation {
  readonly tests: readonly string[];
  readonly testCount: number;
}

/** An operation that an arrow may mean. */
export interface Candidate extends TestedOperation {
  /** The line that says so under `messages`, without indentation. */
  readonly line: string;
}

/** A call and the calls inside it. Equal calls in a row are merged, and counted in `times`. */
export interface CallTree extends RecordedOperation {
  readonly times: number;
  readonly hasFailed?: true | undefined;
  /** It is the known or the likeliest meaning of some arrow. */
  readonly isLikely?: true | undefined;
  readonly children: readonly CallTree[];
  /** The number of further children, which are left out to limit the size. */
  readonly omitted?: number | undefined;
}

/** One distinct way through a likely entry point. `count` is the number of tests or requests that take it. */
export interface RecordedPath {
  readonly tree: CallTree;
  /** In a flow: the other requests of the run, in order. */
  readonly later?: readonly CallTree[] | undefined;
  readonly tests: readonly string[];
  readonly count: number;
}

/** A drawn call. A reply follows from its call, and is listed only if it needs a status. */
export interface ReviewedArrow {
  /** Its index among the diagram's arrows, and its line in the document. */
  readonly index: number;
  readonly line: number;
  readonly from: string;
  readonly to: string;
  readonly text: string;
  /** The number of calls that it is drawn inside. */
  readonly depth: number;
  readonly state: ArrowState;
  /** As in a verdict. */
  readonly callStatus?: CallStatus | undefined;
  /** A key under `messages` that selects only this arrow. */
  readonly key: string;
  /** In a log: the indexes of further arrows with its label, its ends and its entry. They get the same line. */
  readonly equals?: readonly number[] | undefined;
  /** The pattern that the binding gives it, if any. */
  readonly value?: string | undefined;
  /** Why it is not checked, or why it has no candidate. */
  readonly note?: string | undefined;
  /** At most five, the best first. A known arrow has some only if the recording contradicts it or does not show it. */
  readonly candidates: readonly Candidate[];
  /** The label's words single out the first candidate, so "confirm all good guesses" takes it. */
  readonly isGoodGuess: boolean;
}

/** A line of a log. `call` is its text, `location` its number, and `testCount` the number of lines like it. */
export interface LoggedLine extends TestedOperation {
  /** The arrows that it is, or is proposed to be, by `ReviewedArrow.index`. */
  readonly arrows: readonly number[];
}

/** A change to the binding that was tried on the log. */
export interface LogOffer {
  /** The answer that makes it. */
  readonly name: string;
  readonly lines: readonly string[];
  /** What it means for the check, and the result of the sample with it. */
  readonly effect: string;
  readonly result: string;
}

/** A value that may be the ID of a log's runs. */
export interface RunIdChoice {
  /** The answer that chooses it, such as `run=41654`. */
  readonly name: string;
  readonly text: string;
  readonly isInUse: boolean;
}

/** What a log without senders and receivers shows for a diagram. */
export interface LogReview {
  readonly runs: number;
  /** One of the runs. */
  readonly run: readonly LoggedLine[];
  /** One line of each kind that this run lacks, and the number of further kinds. */
  readonly others: readonly LoggedLine[];
  readonly omitted: number;
  /** The result of the sample with all proposals, and its likeliest cause. */
  readonly outlook: readonly string[];
  readonly passes: boolean;
  readonly offers: readonly LogOffer[];
  /** The values that may separate the runs. The one in use comes first. */
  readonly runIds: readonly RunIdChoice[];
  /** What the gate catches, once every arrow has an answer and the sample passes. */
  readonly gate: readonly string[];
  /** The values of the two answers that name no line. */
  readonly notLogged: string;
  readonly untested: string;
}

/** One diagram, or one scenario of a diagram. */
export interface DiagramReview {
  readonly file: string;
  readonly name: string;
  /** Where its answers belong. The file may not exist yet. */
  readonly binding: string;
  /** The result in the words of `check`, such as `conforms in part`, and the sentences that explain it. */
  readonly result: string;
  readonly details: readonly string[];
  readonly calls: { readonly checked: number; readonly drawn: number };
  /** Such as `5 of 12 calls checked; catches 14 of 40 planted faults`. Empty if nothing ran the diagram. */
  readonly strength: string;
  readonly arrows: readonly ReviewedArrow[];
  readonly paths: readonly RecordedPath[];
  readonly log?: LogReview | undefined;
  /** As in a verdict. They are searched for once a diagram fails for another reason than missing answers. */
  readonly remedies?: readonly Remedy[] | undefined;
}

export interface Review {
  readonly v: 1;
  /** What `check` would return for this recording. */
  readonly exitCode: number;
  /** Notes on the recording, such as the files that have changed since. */
  readonly warnings: readonly string[];
  readonly diagrams: readonly DiagramReview[];
}

/** The user's answer for an arrow. `diagram` is an index into `Review.diagrams`, and `arrow` a `ReviewedArrow.index`. */
export interface Answer extends Meaning {
  readonly diagram: number;
  readonly arrow: number;
  /** It accepts the proposed line of a log together with all others. */
  readonly isGuess?: boolean;
}

/** What a recording offers for one arrow. */
export interface Suggested {
  readonly candidates: readonly TestedOperation[];
  readonly isGoodGuess: boolean;
  /** The arrow is a reply that chooses a branch, and the candidates are statuses. */
  readonly needsStatus?: true;
}

/** What a recording offers for one diagram: the candidates of each arrow, by its index, and the likely paths. */
export interface Suggestions {
  readonly arrows: ReadonlyMap<number, Suggested>;
  readonly paths: readonly RecordedPath[];
}
