/**
 * What the CLI and the call recorders exchange. The CLI writes a `RecordingPlan` as JSON, and each recorded thread
 * appends `CallsRecord`s as JSON lines to a file of its own. Both are temporary, so neither format is public.
 */
import type { CallDelay } from '../../spans/conventions/index.ts';

/** The environment variable with the path of the plan. */
export const PLAN_VARIABLE = 'ASDRAWN_CALLS';

/**
 * What to record. Paths in plans and records are relative to `root`, with forward slashes.
 *
 * Every command records by the same rules. A function of the project is recorded if it is in one of `files`, or if
 * `functions` has its name. A handler also has the names of its registration, as `namesIn` finds them.
 *
 * A call site is recorded only inside a recorded call, and never in test code. In one of `files`, it is recorded if the
 * callee is the project's, a library's or a mock, or is given an SQL statement. Any other site is recorded if `functions`
 * has the callee's name or alias, the name of an argument or a word of a literal, or if a name in its receiver contains
 * one of `objects`.
 * Methods of the language's own strings and collections are never recorded: `tools.push()` is no call to Tools.
 */
export interface RecordingPlan {
  /** The absolute path of the project, without symbolic links. */
  readonly root: string;
  /** The folder for the record files, whose names end in `.ndjson`. */
  readonly folder: string;
  /** The source files of the project. */
  readonly files: readonly string[];
  /** The names of the functions that the diagrams may mean. A class name stands for its constructor. */
  readonly functions: readonly string[];
  /** Parts of participant names, in lower case. Receivers are compared in lower case, without `_`, `$` and `#`. */
  readonly objects: readonly string[];
  /** A regular expression for the paths of test code, which is valid in JavaScript and Python. */
  readonly testPattern: string;
  /** The most calls to record below one outermost call. */
  readonly callsMax: number;
  /**
   * The most calls to record of each function or call site: below each outermost call, and among the outermost calls of
   * each test. A further call is left out with the calls inside it, and its caller gets a `CutRecord`. The limit does not
   * apply to drawn calls: those of `functions`, requests and statements.
   */
  readonly repeatsMax: number;
  /**
   * The participants' files of the diagrams that have prose, which may mean any call. So that each iteration of a drawn
   * loop is complete, the counts in these files restart after each drawn call. So do those of mocks, and of the code
   * around a drawn call.
   */
  readonly proseFiles?: readonly string[] | undefined;
  /**
   * Set if every arrow names a function or route. Runs then begin only at these functions, and at requests if it has
   * `''`. A recorder may cut any call that is not in or around a run.
   */
  readonly entries?: readonly string[] | undefined;
  /** Set by `fuzz --calls`, also for its run without delays. */
  readonly delay?: CallDelay | undefined;
}

/** One line of a record file, with `kind` first and no spaces. A `code` or `test` record comes before the first record that refers to it. */
export type CallsRecord = ProcessRecord | CodeRecord | TestRecord | CallRecord | AwaitRecord | CutRecord | GapRecord;

/** The first record of a file. */
export interface ProcessRecord {
  readonly kind: 'process';
  /** `node`, `python` or `java`, or the language of a project's own spans. */
  readonly language: string;
  readonly pid: number;
}

/**
 * Describes a callee and its call site, once for all calls that share them. If a recorded call site leads directly to a
 * recorded function, they are one call, and this record has the fields of both.
 */
export interface CodeRecord {
  readonly kind: 'code';
  readonly id: number;
  /** The function's name. For a constructor, the name of its class. */
  readonly name: string;
  /** Where the function is defined. Both are absent unless the project's own code ran. */
  readonly file?: string;
  readonly line?: number;
  /**
   * The class, object or factory function that defines it, then the class of `this` or `self` and its base classes.
   * For a mock, the class that it imitates, if that is known.
   */
  readonly owners?: readonly string[];
  /** Where the call was made, if a call site was recorded. */
  readonly callerFile?: string;
  readonly callerLine?: number;
  /** The call site does nothing with the result. */
  readonly isUnused?: boolean | undefined;
  /** The names before the function's at the call site, without `this` and `self`: `["prisma", "user"]`. */
  readonly receiver?: readonly string[];
  /** The call as written, and for a handler the call or decorator that registers it. The CLI masks their literals. */
  readonly written?: string | undefined;
  readonly registration?: string | undefined;
  /** The project file from which the callee, or the first name of its receiver, was imported. */
  readonly module?: string;
  /** The package from which the callee or its receiver comes, such as `stripe` or `sqlite3`. */
  readonly library?: string;
  /** The callee is a mock or a fake, and the project's function did not run. */
  readonly isMock?: true;
}

/** A test, or a stretch of set-up code: hooks, fixtures, and whatever a test runner executes outside its tests. */
export interface TestRecord {
  readonly kind: 'test';
  readonly id: number;
  /** With its suites, as the runner prints it: `POST /rooms > books a free slot`, `ImportTest.test_total`. */
  readonly name: string;
  readonly file?: string;
  readonly isSetup?: true;
  /** The project files that are replaced as a whole, as with `jest.mock()`. */
  readonly mocked?: readonly string[];
}

/**
 * A function call or an HTTP request, written when it ends. An asynchronous call ends when its promise settles. One
 * that is still open when the process exits is written then, without `end`.
 */
export interface CallRecord {
  readonly kind: 'call';
  /** Unique in its file, and greater than 0. */
  readonly id: number;
  /** The enclosing call, and the outermost one. Both are absent for an outermost call. */
  readonly parent?: number;
  readonly root?: number;
  /** Absent for an HTTP request. */
  readonly code?: number;
  /** For an outermost call: the test during which it began. Absent if the process runs no tests. */
  readonly test?: number;
  /** Whole microseconds since the epoch, on a clock that tests cannot fake. No two times in a file are equal. */
  readonly start: number;
  readonly end?: number;
  /** If a queue, timer, task or thread pool started the call later: when its caller handed that work over. */
  readonly handedOff?: number;
  /** It only built lazy work, such as a query or a coroutine, which nothing ever started. */
  readonly isUnsent?: true;
  /** The class name of the error that the call threw or was rejected with. */
  readonly error?: string;
  /** A library or mock ran a callback of the caller, or a generator yielded to it. Those calls belong to the caller. */
  readonly ranCallback?: true;
  /** If the plan has a `delay` and the call is asynchronous: how late it was to return, which may be 0. */
  readonly delayMs?: number;
  /**
   * A request that this process served or sent. A served request ends when its response is complete. The CLI masks the
   * URL.
   */
  readonly http?: {
    readonly role: 'server' | 'client';
    readonly method: string;
    readonly url: string;
    readonly status?: number;
    /** The pattern that the framework matched, in its own syntax. It may lack the prefix of a mounted router. */
    readonly route?: string | undefined;
  };
  /** The SQL text that the call was given. The CLI masks its literals. */
  readonly statement?: string;
}

/**
 * A call whose promise, task or future was not consumed at once. To consume is to await it, to add a handler for its
 * value, or to return it. This record may come before or after that of its call, and replaces an earlier one.
 */
export interface AwaitRecord {
  readonly kind: 'await';
  readonly call: number;
  /** When it was first consumed. Absent if that had not happened when its outermost call ended. */
  readonly at?: number;
}

/** Some undrawn calls inside this call were left out. This record may come before or after that of its call. */
interface CutRecord {
  readonly kind: 'cut';
  readonly call: number;
}

/**
 * Something that could not be recorded: a `file`, calls of the function `name` inside `call`, the rest of the outermost
 * call `root`, or else a whole process.
 */
export interface GapRecord {
  readonly kind: 'gap';
  /** A clause for the user, such as `src/a.js cannot be parsed: Unexpected token (3:5)`. */
  readonly reason: string;
  readonly file?: string;
  readonly root?: number;
  /** These two come together: the code of `call` reached a use of the drawn function `name` that cannot be followed. */
  readonly call?: number;
  readonly name?: string;
}

/** How a language takes part in a recording. */
export interface Recorder {
  /** Adds the variables that make the command's processes load the recorder. `PLAN_VARIABLE` is already set. */
  readonly environment: (env: Readonly<NodeJS.ProcessEnv>, plan: RecordingPlan) => NodeJS.ProcessEnv;
}

/** The paths of test code, in any language. */
export const TEST_PATTERN = String.raw`(^|/)(tests?|__tests__|__mocks__|e2e|spec)/|[._-](test|spec)\.[^/.]+$|(^|/)(test_[^/]*|tests?|conftest)\.(py|[cm]?[jt]s)$`;
