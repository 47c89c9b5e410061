// `gate` takes a diagram, any `== messages` of its binding, `== calls` and the calls that follow it, and keeps the lock. Each `update` gives changed calls.
// With `source`, the source was read and has no further call sites. `gone=NAME` is a function that it has lost, and
// `elsewhere=NAME` one that an undrawn file calls.
import { join } from 'node:path';
import { expect } from '@jest/globals';
import { checkCalls, withCheckedArrows } from '../../../checking/driver/index.ts';
import { wantedCalls } from '../../../extras/calls/checker/index.ts';
import type { Contract, LockEntry } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { emptyOutlines, readCalls, unitsIn } from '../../../extras/calls/testing/call-shorthand.ts';
import { datadriven } from '../../../testing/index.ts';
import { draftOf, editLines, unifiedDiff, updateDiagram, type Texts } from '../index.ts';

/** As `init` writes it. */
const BINDING = 'unawaited: violate\nerrors: violate\nmessages:\n';

/** Without `at`, the first call of a function by its caller has one line in all tests, the second another, and so on. */
function withSites(calls: string): string {
  const sites = new Map<string, number>();
  const earlier: string[][] = [];
  return calls.replace(/^( +)(\S+)(.*)$/gmu, (line, indent: string, name: string, marks: string) => {
    earlier.length = indent.length + 1;
    const siblings = indent.length === 2 ? [] : (earlier[indent.length] ??= []);
    const key = `${name} ${siblings.filter((one) => one === name).length}`;
    siblings.push(name);
    if (!sites.has(key)) sites.set(key, 100 + sites.size);
    return marks.includes(' at=') || marks.includes(' on ') ? line : `${line} at=${sites.get(key)}`;
  });
}

datadriven(join(import.meta.dirname, 'testdata'), () => {
  let [file, document, original, binding] = ['', '', '', ''];
  let gone: string[] = [];
  let elsewhere: string[] = [];
  let entry: LockEntry | undefined;
  const subjectWith = (lock: Contract['lock']) => ({
    file,
    name: readDocument(document, file).value[0]!.name,
    bindingFile: 'flow.bindings.yaml',
    compileOptions: { lock },
  });
  const traceOf = (contract: Contract, calls: string) => {
    const absent = gone.filter((name) => !calls.includes(name)).map((name) => ({ name, isEdited: true }));
    const source = absent.length > 0 ? calls : `${original} ${calls}`;
    const { units, drawn, declared } = wantedCalls([contract], unitsIn(source));
    const mentions = elsewhere.map((name) => ({ name, files: ['src/adapter.js'] }));
    return readCalls(withSites(calls), { units, functions: [...drawn, ...declared], absent, mentions, gaps: [] });
  };
  const check = (texts: Texts, calls: string, lock: Contract['lock']) => {
    const { contract } = draftOf(subjectWith(lock), texts)!;
    return withCheckedArrows(checkCalls([contract], traceOf(contract, calls))![0]!, contract, false);
  };

  return ({ command, input, args }) => {
    elsewhere = args.get('elsewhere')?.split(',') ?? [];
    gone = args.get('gone')?.split(',') ?? [];
    if (command === 'gate') {
      [document = '', original = ''] = input.split('== calls\n');
      file = args.get('file') ?? 'flow.mmd';
      const [drawn = '', entries = ''] = document.split('== messages\n');
      [document, binding] = [drawn, BINDING + entries];
      const verdict = check({ document, binding }, original, {});
      entry = verdict.paths?.entry;
      return verdict.outcome;
    }
    const texts = { document, binding };
    const subject = subjectWith({ entry });
    const trace = traceOf(draftOf(subject, texts)!.contract, input);
    const update = updateDiagram(subject, texts, trace, args.has('source') ? { outlines: emptyOutlines(trace) } : {});
    if (update.kind !== 'edited') return update.kind === 'refused' ? `refused: ${update.refusal.reason}` : update.kind;
    const accepted = check(update.texts, input, { entry, acceptsChanges: true });
    const lock = { entry: accepted.paths?.entry };
    expect([accepted.outcome, check(update.texts, input, lock).outcome]).toEqual(['conforms', 'conforms']);
    if (args.has('counts')) return editLines(update.edits).join('\n');
    const diff = unifiedDiff(file, document, update.texts.document) + unifiedDiff(file, binding, update.texts.binding);
    return [
      ...update.edits.flatMap(({ summary, stopsChecking }) => [
        summary,
        ...stopsChecking.map((one) => `  no longer checked: ${one}`),
      ]),
      ...diff.split('\n').filter((line) => /^[-+](?![-+]{2} )/.test(line)),
      `the earlier code: ${check(update.texts, original, lock).outcome}`,
    ].join('\n');
  };
});
