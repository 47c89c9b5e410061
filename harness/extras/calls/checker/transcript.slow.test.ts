import { join } from 'node:path';
import { expect } from '@jest/globals';
import { compileContract } from '../../../sources/index.ts';
import { readBinding, type LockEntry } from '../../../core/contract/index.ts';
import { readDocument } from '../../../notations/index.ts';
import { firstBinding } from '../../../authoring/bind/index.ts';
import { emptyOutlines, readCalls, sourceFactsOf, unitsIn } from '../testing/call-shorthand.ts';
import { datadriven } from '../../../testing/index.ts';
import { updateDiagram } from '../../../authoring/update/index.ts';
import { conclude, type SpecVerdict } from '../../../core/verdict/index.ts';
import { withCheckedArrows, checkCalls } from '../../../checking/driver/index.ts';
import { migrateEntry } from '../lock-entries/index.ts';
import { wantedCalls } from './resolve/wanted.ts';
import { outcomeWithKinds, withRemarks } from '../../../testing/transcripts/verdict-remarks.ts';

/**
 * Runs the transcripts in testdata/, which specify by example how recorded calls are checked.
 *
 * - `draw`: a Mermaid diagram without its header line. `source=A.b,C.d` lists functions that no test calls, and
 *   `edited` keeps the lock.
 * - `also`: a second diagram, which later checks print below the first.
 * - `bind`: the binding for the current diagram.
 * - `lock` and `accept`: like `check`, and they keep and print the lock, as `init` and `check --update-lock` do.
 *   `version=1` keeps only what that version has, and `version=2` marks the entry as one of that version.
 * - `check`: checks the calls of testing/call-shorthand.ts. `absent=NAME` is missing from the source (`renamed=NEW` in git), `broken=FILE` could
 *   not be recorded, `killed` loses a process, `arrows` lists the arrows that were not checked, and `stages` prints the result of each
 *   stage. `ran=A,B` and `not-run=A,B` are tests of the lock without calls, and `all-tests` demands them.
 *   `broad` gives the checker all the source, as a real recording does. The tests are also checked in reverse order, which must give the same outcome.
 * - `infer` and `update`: what `bind` and `update` make of those calls. Later checks use the inferred binding, which is
 *   printed without its header and rules unless `whole` is given.
 */
datadriven(join(import.meta.dirname, 'testdata'), () => {
  let [document, binding, source] = ['', '', ''];
  let second: string | undefined;
  let entries: readonly (LockEntry | undefined)[] = [];
  return ({ command, input, args }) => {
    if (command === 'draw' && !args.has('edited')) [second, entries] = [undefined, []];
    if (command === 'also') second = `sequenceDiagram\n${input}\n`;
    if (command === 'draw') [document, binding, source] = [`sequenceDiagram\n${input}\n`, '', args.get('source') ?? ''];
    if (command === 'bind') binding = input;
    if (command === 'draw' || command === 'bind' || command === 'also') return '';
    const [diagram] = readDocument(document, 'd.mmd').value;
    if (diagram === undefined) throw new Error('the diagram cannot be read');
    const read = binding === '' ? { value: [], diagnostics: [] } : readBinding(binding, 'b.yaml');
    const compiled = compileContract(diagram, read.value);
    expect([...read.diagnostics, ...compiled.diagnostics].filter(({ severity }) => severity === 'error')).toEqual([]);
    const others = second === undefined ? [] : [compileContract(readDocument(second, 'e.mmd').value[0]!, []).value];
    const writesLock = command === 'lock' || command === 'accept';
    const contracts = [compiled.value, ...others].map((contract, at) => {
      const lock = {
        entry: command === 'lock' ? undefined : entries[at],
        acceptsChanges: command === 'accept',
        needsAllTests: args.has('all-tests'),
      };
      return writesLock || lock.entry !== undefined ? { ...contract, lock } : contract;
    });
    const { units, drawn, declared } = wantedCalls(contracts, unitsIn(`${source} ${input}`));
    const facts = {
      units,
      ...(isBroad(command, args) && { units: unitsIn(`${source} ${input}`), isBroad: true }),
      functions: [...drawn, ...declared],
      ...sourceFactsOf(args),
      tests: (['ran', 'not-run'] as const).flatMap((status) =>
        (args.get(status)?.split(',') ?? []).map((id) => ({ id, status })),
      ),
      absent: [args.get('absent') ?? []]
        .flat()
        .map((name) => ({ name, ...(args.has('renamed') && { commit: 'abc1234', renamedTo: args.get('renamed')! }) })),
      gaps: [
        ...[args.get('broken') ?? []].flat().map((file) => ({ file, reason: `${file} cannot be parsed` })),
        ...(args.has('killed') ? [{ reason: 'a process was killed' }] : []),
      ],
    };
    const trace = readCalls(input, facts);
    if (command === 'infer') {
      binding = firstBinding(diagram, trace).text;
      return binding
        .replace(
          /^(?:# (?:A first|Lines marked|REVIEW)|unawaited|errors|  # .* was found in).*\n/gmu,
          args.has('whole') ? '$&' : '',
        )
        .trimEnd();
    }
    if (command === 'update') {
      const subject = {
        file: 'd.mmd',
        name: diagram.name,
        bindingFile: 'b.yaml',
        compileOptions: { lock: contracts[0]!.lock },
      };
      const update = updateDiagram(subject, { document, binding: null }, trace, {
        alternatives: contracts.slice(1),
        outlines: emptyOutlines(trace),
      });
      if (update.kind !== 'edited')
        return update.kind === 'refused' ? `refused: ${update.refusal.reason}` : update.kind;
      return [...update.edits.map(({ summary }) => summary), update.texts.document.trimEnd()].join('\n');
    }

    const verdicts = checkCalls(contracts, trace)!.map((verdict, at) =>
      withCheckedArrows(verdict, contracts[at]!, false),
    );
    const reversed = readCalls(
      input
        .split(/^(?=test )/mu)
        .reverse()
        .join('\n'),
      facts,
    );
    expect(checkCalls(contracts, reversed)!.map(({ outcome }) => outcome)).toEqual(
      checkCalls(contracts, trace)!.map(({ outcome }) => outcome),
    );
    const isKept = (verdict: SpecVerdict): boolean =>
      command === 'lock' || (writesLock && verdict.outcome === 'conforms');
    entries = verdicts.map((verdict, at) =>
      !isKept(verdict)
        ? entries[at]
        : verdict.outcome === 'vacuous' && verdict.partialRun === undefined
          ? { paths: [], undrawn: [] }
          : verdict.paths?.entry,
    );
    entries = entries.map((entry) => asVersion(args.get('version'), entry));
    return verdicts
      .flatMap((verdict, at) => [
        print(conclude(verdict, contracts[at]!, {}), args.has('arrows')),
        ...(args.has('stages')
          ? verdict.stages!.flatMap(({ name, lines }) => lines.map((line) => `${name}: ${line}`))
          : []),
        ...(isKept(verdict) ? printEntry(entries[at]!) : []),
      ])
      .join('\n');
  };
});

function asVersion(version: string | undefined, entry: LockEntry | undefined): LockEntry | undefined {
  if (version === '1') return migrateEntry(asVersion1(entry!));
  return version === '2' ? { ...entry!, version: 2 } : entry;
}

const isBroad = (command: string, args: ReadonlyMap<string, string>): boolean =>
  command === 'infer' || args.has('broad');

const asVersion1 = ({ paths, undrawn }: LockEntry): LockEntry => ({
  paths: paths.map((path) => ({ ...path, steps: undefined, inside: undefined })),
  undrawn,
});

const printEntry = ({ paths, undrawn, conditions = [] }: LockEntry): string[] => [
  ...paths.map(
    ({ run, calls, steps = calls, failed = [], tests }) =>
      `lock: ${run} [${steps.map((call) => (call.split(': ')[1] ?? call) + (failed.includes(call) ? ' failed' : '')).join(', ')}] ${tests.join(', ')}`,
  ),
  ...undrawn.map((call) => `lock: undrawn ${call}`),
  ...conditions.map((one) => `lock: conditions of ${one}`),
];

function print(verdict: SpecVerdict, listsArrows: boolean): string {
  const { reason, settlement, arrows, instances, remarks, unchecked } = withRemarks(verdict);
  const cause = reason === undefined || settlement !== undefined ? '' : `: ${reason}`;
  const checked = arrows.filter(({ events }) => events > 0).length;
  return [
    `${outcomeWithKinds(verdict)}${cause} (${checked} of ${arrows.length} checked${unchecked ? `, ${unchecked} unsure` : ''})`,
    ...instances.flatMap(({ key, outcome: own, violations, reason: why, codeSites = [] }) =>
      own === 'conforms'
        ? []
        : `[${Object.values(key).join()}] ${violations[0]?.text ?? why} ${codeSites[0]?.location ?? ''}`.trimEnd(),
    ),
    ...arrows.flatMap(({ line, status, events, reason: why }) =>
      listsArrows && events === 0 ? `line ${line} ${status}: ${why ?? ''}`.trimEnd() : [],
    ),
    ...remarks.map((remark) => `note: ${remark}`),
  ]
    .join('\n')
    .replaceAll('d.mmd:', 'line ');
}
