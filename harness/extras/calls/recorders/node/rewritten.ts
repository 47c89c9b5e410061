/** What the rewriter gives to the preload. It is plain data, because it is cached in files and sent between threads. */

/** The global through which rewritten code calls the preload. */
export const RUNTIME = '__asdrawn';

/** Each insertion stands between these comments, so that a function's original text can be restored from its own. */
export const [INSERTION_START, INSERTION_END] = [' /*<@*/', '/*@>*/'];

/** A function whose body is recorded. */
export interface FunctionInfo {
  readonly name: string;
  readonly file: string;
  readonly line: number;
  readonly owners: readonly string[];
  /** It is anonymous or declared in another function, and so is a helper of any caller in its file. */
  readonly isLocal: boolean;
  /** For an anonymous function: the call that it is given to, whether the plan names that, and whether it is like `on()`. */
  readonly registration?: string;
  readonly isDrawn?: boolean;
  readonly isListener?: boolean;
  /** `own` if it is an async function, and its promise is the last one created before its body starts. */
  readonly promise?: 'own' | 'unknown';
  readonly isGenerator?: true;
  /** It is an argument of a call whose result is not kept, as in `queue.push(() => …)`. */
  readonly isJob?: boolean;
  /** It is a callback of a library's promise, so it continues the call that created it. */
  readonly isContinuation?: boolean;
  /** The parameter that `enter` is given: a callback for its reply, or the error of a reply that it receives. */
  readonly parameter?: 'callback' | 'error' | undefined;
}

/**
 * What the code does with a call's result. `dropped`: nothing. `caught`: it only adds `catch` or `finally`. `chained`:
 * it calls a method of it, in a chain whose last result is dropped.
 */
export type ResultUse = 'awaited' | 'dropped' | 'caught' | 'chained';

/** A call site that may be recorded, or a place that passes a drawn function on as a value. */
export interface SiteInfo {
  /** Empty for `a[key]()`. */
  readonly name: string;
  readonly file: string;
  readonly line: number;
  readonly receiver: readonly string[];
  readonly module?: string;
  readonly library?: string;
  readonly written?: string;
  /** The plan has its name, its alias or a word of its literals. */
  readonly isDrawn?: boolean;
  /** If false, the call is recorded only when its callee is a method, a mock or the project's, or it is given an SQL statement. */
  readonly isWanted: boolean;
  readonly mayTakeSql: boolean;
  readonly use?: ResultUse | undefined;
  readonly isUnused?: boolean;
  /** The receiver is the result of another call. */
  readonly isOnResult?: boolean;
  /** In Node's callback style: its last argument is to get the reply, or its callee is such an argument. */
  readonly callback?: 'passes' | 'calls' | undefined;
  readonly isNew: boolean;
  /** The call is written `f?.()`. */
  readonly isOptional: boolean;
  /** The callee as V8 would print it in "… is not a function". */
  readonly text: string;
}

/** Text that was inserted into compiled code. The position is the one before any insertion, and lines start at 1. */
export interface Insertion {
  readonly offset: number;
  readonly line: number;
  readonly column: number;
  readonly length: number;
  /** After a callee: the column of its name. V8 reports a call there, but a rewritten call at its parenthesis. */
  readonly nameColumn?: number | undefined;
  /** The text ends with `?.`, for which V8's coverage has a range. */
  readonly startsBranch?: boolean;
  /** It stands between an `await` or `yield` and its semicolon, after which V8's next range would have started. */
  readonly hidesSemicolon?: boolean;
}

/** A module with recording calls inserted. Lines never move, and nothing is removed. */
export interface Rewritten {
  readonly kind: 'rewritten';
  readonly code: string;
  /** The absolute paths of the code that runs, and of the source that it was compiled from. */
  readonly path: string;
  readonly sourcePath: string;
  /** The code refers to each of `probes` as `RUNTIME.key[index]`. */
  readonly key: string;
  readonly probes: readonly (FunctionInfo | SiteInfo)[];
  /** In order of position. */
  readonly insertions: readonly Insertion[];
}

/** What became of a module of the project. */
export type LoadedModule =
  | Rewritten
  | { readonly kind: 'test'; readonly path: string; readonly text: string }
  | { readonly kind: 'failed'; readonly file: string; readonly reason: string };
