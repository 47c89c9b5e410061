import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { compileContract } from '../../../../sources/index.ts';
import { lockedName } from '../../lock-entries/index.ts';
import { readBinding } from '../../../../core/contract/index.ts';
import { readDocument } from '../../../../notations/index.ts';
import { readCalls, sourceFactsOf, unitsIn } from '../../testing/call-shorthand.ts';
import { datadriven } from '../../../../testing/index.ts';
import { callsIn, callTreesOf } from '../call-tree.ts';
import { START_RULES } from '../cut/run.ts';
import { Resolution } from './resolution.ts';
import { RULES, type Rule } from './rules.ts';
import { wantedCalls } from './wanted.ts';

const TESTDATA = join(import.meta.dirname, 'testdata');

/**
 * Each stanza has arrows, an optional `binding` line, and the `calls` that `Shop.run` makes. With `lock` nothing is guessed,
 * and with `locked` the lock also has each arrow. `absent` names a function that the source lacks, and `source` those that
 * it has besides the called ones. The result must change if the stanza's rule is taken away.
 */
datadriven(TESTDATA, () => ({ input, args }) => {
  const [head = '', calls = ''] = input.split('\ncalls\n');
  const [arrows, entry] = head.split('\nbinding ');
  const diagram = readDocument(`sequenceDiagram\n${arrows}\n`, 'd.mmd').value[0]!;
  const binding = entry === undefined ? [] : readBinding(`messages:\n  ${entry}`, 'b.yaml').value;
  const compiled = compileContract(diagram, binding);
  expect(compiled.diagnostics.filter(({ severity }) => severity === 'error')).toEqual([]);
  const paths = [{ run: 'follows', calls: compiled.value.drawn.map(lockedName), tests: [] }] as const;
  const lock = args.has('locked') ? { entry: { paths, undrawn: [] } } : {};
  const contract = args.has('lock') || args.has('locked') ? { ...compiled.value, lock } : compiled.value;
  const outline = `test runs\n  Shop.run\n${calls.replace(/^/gmu, '  ')}`;
  const { units, drawn, declared } = wantedCalls([contract], unitsIn(`${args.get('source') ?? ''} ${outline}`));
  const absent = [args.get('absent') ?? []].flat().map((name) => ({ name }));
  const facts = { units, functions: [...drawn, ...declared], absent, gaps: [], ...sourceFactsOf(args) };
  const fitsWith = (rules: readonly Rule[]): string[] => {
    const [root] = new Resolution(contract, facts, rules).resolve(callTreesOf(readCalls(outline, facts).events)[0]!);
    return callsIn(root!)
      .slice(1)
      .map(({ matches, guesses }) => {
        const fits = matches.map(({ arrow, fit }) => `${fit} for line ${arrow.drawn.line}`);
        return (
          [...fits, ...guesses.map(({ drawn: { line } }) => `needs review for line ${line}`)].join(', ') || 'no arrow'
        );
      });
  };
  const withRule = fitsWith(RULES);
  const withoutRule = fitsWith(RULES.filter(({ name }) => name !== args.get('name')));
  expect(withoutRule).not.toEqual(withRule);
  return calls
    .split('\n')
    .map(
      (call, at) =>
        `${call.trim()}: ${withRule[at]}${withoutRule[at] === withRule[at] ? '' : ` (without the rule: ${withoutRule[at]})`}`,
    )
    .join('\n');
});

test('each rule has an example', () => {
  const examples = readFileSync(join(TESTDATA, 'rules.txt'), 'utf8').match(/(?<=^rule name=)\S+/gmu);
  expect(examples).toEqual(RULES.map(({ name }) => name));
});

const MANUAL_ROWS = ['README.md', '../../../../../docs/reference/call-rules.md']
  .flatMap((page) => readFileSync(join(import.meta.dirname, page), 'utf8').split('\n'))
  .filter((line) => /^\| `[a-z -]+` /u.test(line))
  .map((row) => row.split(/ *\| */u).slice(1, -1));

test('the manual has the sentence of each rule, in their order', () => {
  const tables = ['same name', 'other name', 'request'].flatMap((on) => RULES.filter((rule) => rule.on === on));
  const rules = [...tables.map(({ name, sentence }) => [name, sentence]), ...Object.entries(START_RULES)];
  expect(MANUAL_ROWS.map((row) => row.slice(0, 2))).toEqual(rules.map(([name, sentence]) => [`\`${name}\``, sentence]));
});

test.each([...RULES])('the manual has the fit of $name, and an example from its stanza', ({ name, fit }) => {
  const stanzas = readFileSync(join(TESTDATA, 'rules.txt'), 'utf8').split('\nrule name=');
  const stanza = stanzas.find((one) => one.split(/\s/u)[0] === name);
  const [, , arrow, call, shownFit] = MANUAL_ROWS.find(([first]) => first === `\`${name}\``) ?? [];
  expect(shownFit).toBe(fit);
  for (const code of `${arrow} ${call}`.match(/`[^`]+`/gu)!) expect(stanza).toContain(code.slice(1, -1));
});
