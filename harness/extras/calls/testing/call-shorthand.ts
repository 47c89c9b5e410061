/**
 * Builds a recording of calls from an indented outline. A test's name stands at the margin, after `test`. It may begin with
 * `FILE#`, and end in `mocks=Class`. Below it, each line is one call:
 *
 * - `Class.method`: the project's code, in the file `src/Class.js`. `Class<Base.method` has a base class.
 * - `~variable.method`: a mock. `~Class#method`: a mock that imitates a class. `@library.method`: a library's function.
 *   `?module.method`: a built-in one.
 * - `POST /path 201`: a served request, with its route after the status if that is known. `> POST http://host/path 200`: a sent one. `sql SELECT …`: a query.
 * - `file/Class.method`: a class in `src/file.js`.
 *
 * After a function, `as TEXT` gives the call as written, and `on TEXT` its registration. A call may end in `!Error` (it throws), `&` (it ends after everything else), `^` (a framework makes it) or `cut` (its
 * inside exceeded the limit). Further marks:
 *
 * - `dropped`: nothing awaits it. `awaited=N`: it is awaited N steps after its start. `unsent`: it is lazy and never starts.
 * - `late`: it starts after everything else. `queued`: the same, but it is known to have been handed off at its place.
 * - `at=N`: it is made in line N, and not in a line of its own. `from=Name`: a mock was imported from `src/Name.js`.
 * - `callback`: a library or mock runs a callback of its caller, whose calls follow it. `until=N`: it ends N steps later.
 * - `limited`: the limit on repeats left out some calls inside it. `huge`: it exceeded `--max-nested-calls`.
 * - `line=N`: its function begins in line N, and not in the first. `conditions=N`: it has N conditions, and `digest=X` is their hash.
 * - `unused`: its call site does nothing with its result.
 * - `loses=NAME`: its code uses NAME in a way that the recorder cannot follow.
 */
import { writeCall, type RecordedCall } from '../../spans/conventions/index.ts';
import { createResource, traceOfSpans, type Span, type SpanAttributes } from '../../../sources/span-files/index.ts';
import { readTestId } from '../lock-entries/index.ts';
import type { CallsFacts, Outlines, SourceUnit, Trace } from '../../../core/trace/index.ts';

interface Line {
  readonly text: string;
  readonly marks: readonly string[];
  readonly children: Line[];
}

const fileOf = (owner: string): string => `src/${owner}.js`;
const MARK =
  /^(?:!\w+|&|\^|cut|limited|huge|dropped|unsent|unused|late|queued|callback|(?:awaited|loses|at|from|line|until|conditions|digest)=\w+)$/u;
const LATE_MS = 1000;

/** The source of a recording, in which no call site is left untested. */
export const emptyOutlines = ({ calls }: Trace): Outlines =>
  new Map(calls?.units.map(({ file }) => [file, { functions: [], sites: [], exits: [] }]));

/** The source files that declare each `Class.method` of a text. */
export function unitsIn(text: string): SourceUnit[] {
  const units = new Map<string, SourceUnit>();
  const declarations = text
    .replace(/ (?:as|on) \S+\(.*/gu, '')
    .matchAll(/(?<![~@?\w/.<])(?:(\w+)\/)?([\w-]+)(?:<\w+)*\.(\w+)/gu);
  for (const [, stem, owner = '', name = ''] of declarations) {
    const { file = fileOf(stem ?? owner), owners = [], functions = [] } = units.get(stem ?? owner) ?? {};
    units.set(stem ?? owner, { file, owners: [...new Set([...owners, owner])], functions: [...functions, name] });
  }
  return [...units.values()];
}

/** The trace of an outline. */
export function readCalls(outline: string, calls: CallsFacts): Trace {
  const spans: Span[] = [];
  let clock = 0;
  const add = (
    line: Line,
    parent: Span | undefined,
    callerFile: string | undefined,
    test: Partial<RecordedCall>,
  ): void => {
    const { call, attributes } = describe(line.text);
    const error = line.marks.find((mark) => mark.startsWith('!'))?.slice(1);
    const site =
      line.marks.includes('^') || callerFile === undefined
        ? {}
        : { callerFile, callerLine: Number(valueOf(line.marks, 'at') ?? clock + 1) };
    const gap = line.marks.includes('cut') ? { gap: 'too many calls' } : {};
    const id = (++clock).toString(16);
    const isLate = line.marks.includes('late') || line.marks.includes('queued');
    if (isLate) clock += LATE_MS;
    const span: Span = {
      traceId: parent?.traceId ?? id.padStart(32, '0'),
      spanId: id.padStart(16, '0'),
      parentSpanId: parent?.spanId,
      name: call.name ?? 'request',
      kind: 'internal',
      startMs: clock,
      endMs: clock,
      status: error === undefined ? 'unset' : 'error',
      attributes: {
        ...writeCall({ ...call, ...site, ...test, ...gap, ...markedIn(line.marks) }),
        ...attributes,
        ...(error && { 'error.type': error }),
      },
      links: [],
      resource: createResource({ 'service.name': 'node' }),
      scope: '',
      source: 'calls',
      line: 1,
    };
    for (const child of line.children) add(child, span, call.file ?? callerFile, {});
    spans.push({ ...span, endMs: ++clock + lateness(line.marks) });
    if (isLate) clock -= LATE_MS;
  };
  for (const { text, children } of linesOf(outline)) {
    const [id = '', mocked] = text.replace(/^test /u, '').split(' mocks=');
    const { title: test, file: testFile } = readTestId(id);
    for (const line of children)
      add(line, undefined, undefined, { test, testFile, mocked: mocked?.split(',').map(fileOf) });
  }
  return { ...traceOfSpans(spans), calls };
}

const valueOf = (marks: readonly string[], key: string): string | undefined =>
  marks.find((mark) => mark.startsWith(`${key}=`))?.slice(key.length + 1);

function lateness(marks: readonly string[]): number {
  const until = valueOf(marks, 'until');
  if (until !== undefined) return Number(until) + 0.5;
  return marks.includes('&') ? 1_000_000 : 0;
}

/**
 * Reads the facts about the source from `classes=A,B<Base`, `mentions=word:File:File,word`, `aliases=variable:File:alias`
 * and `collections=File:variable:method`.
 */
export function sourceFactsOf(
  args: ReadonlyMap<string, string>,
): Pick<CallsFacts, 'classes' | 'mentions' | 'aliases' | 'collectionCalls'> {
  const listOf = (key: string, separator: string): string[][] =>
    (args.get(key)?.split(',') ?? []).map((item) => item.split(separator));
  return {
    classes: listOf('classes', '<').map(([name = '', ...bases]) => ({ name, bases })),
    mentions: listOf('mentions', ':').map(([name = '', ...files]) => ({ name, files: files.map(fileOf) })),
    collectionCalls: listOf('collections', ':').map(([stem = '', variable = '', name = '']) => ({
      file: fileOf(stem),
      variable,
      name,
    })),
    aliases: listOf('aliases', ':').map(([name = '', stem = '', alias = '']) => ({ name, file: fileOf(stem), alias })),
  };
}

function markedIn(marks: readonly string[]): Partial<RecordedCall> {
  const [awaited, lost, module] = ['awaited', 'loses', 'from'].map((key) => valueOf(marks, key));
  return {
    module: module && fileOf(module),
    ranCallback: marks.includes('callback'),
    isUnawaited: marks.includes('dropped'),
    ...(marks.includes('huge') && { gap: 'too many calls (raise --max-nested-calls)' }),
    ...(valueOf(marks, 'line') && { line: Number(valueOf(marks, 'line')) }),
    ...(valueOf(marks, 'conditions') && { conditions: Number(valueOf(marks, 'conditions')) }),
    digest: valueOf(marks, 'digest'),
    isUnused: marks.includes('unused'),
    isCut: marks.includes('limited'),
    isUnsent: marks.includes('unsent'),
    ...(marks.includes('queued') && { queuedMs: LATE_MS }),
    ...(awaited !== undefined && { awaitedAfterMs: Number(awaited) + 0.5 }),
    ...(lost !== undefined && { unfollowed: [lost], unfollowedReason: `${lost} is passed on as a value` }),
  };
}

function linesOf(outline: string): Line[] {
  const levels: Line[][] = [[]];
  for (const raw of outline.split('\n').filter((one) => one.trim() !== '')) {
    const words = raw.trim().split(' ');
    const line = {
      text: words.filter((word) => !MARK.test(word)).join(' '),
      marks: words.filter((word) => MARK.test(word)),
      children: [],
    };
    const depth = raw.search(/\S/u) / 2;
    levels[depth]?.push(line);
    levels[depth + 1] = line.children;
  }
  return levels[0] ?? [];
}

function describe(text: string): { readonly call: RecordedCall; readonly attributes?: SpanAttributes } {
  const [, callee = '', form, source = ''] = /^(\S+) (as|on) (.*)$/u.exec(text) ?? [];
  const receiver = source.split('(')[0]?.split('.').slice(0, -1);
  if (form !== undefined)
    return {
      call: { ...describe(callee).call, ...(form === 'as' ? { written: source, receiver } : { registration: source }) },
    };
  const [, sent, method, url = '', status, route = ''] = /^(> )?([A-Z]+) (\S+) (\d+)(?: (\S+))?$/u.exec(text) ?? [];
  if (method !== undefined)
    return {
      call: { role: sent === undefined ? 'request' : 'outgoing' },
      attributes: {
        'http.request.method': method,
        'url.full': url,
        'http.response.status_code': Number(status),
        ...(route && { 'http.route': route }),
      },
    };
  if (text.startsWith('sql '))
    return { call: { role: 'function', name: 'query', library: 'pg' }, attributes: { 'db.query.text': text.slice(4) } };
  const [, sign, owner = '', separator, name] = /^([~@?]?)(.*)([.#])([\w$]+)$/u.exec(text) ?? [];
  const owners = owner.replace(/.*\//u, '').split('<');
  if (sign === '')
    return { call: { role: 'function', name, owners, file: fileOf(owner.split(/[</]/u)[0] ?? ''), line: 1 } };
  const holder = separator === '#' ? { owners } : { receiver: owner.split('.') };
  const origin = { '~': { isMock: true }, '@': { library: owner } }[sign ?? ''];
  return { call: { role: 'function', name, ...holder, ...origin } };
}
