import { beforeAll, expect, test } from '@jest/globals';
import type { RunVerdict } from '../../core/verdict/index.ts';
import { checkedTrace, rendered } from '../../testing/report/plain-report.ts';
import { unpackDetail, type PageData } from '../html/model.ts';
import { DETAILED_MAX } from './repeated-runs.ts';
import type { ReportInput } from '../types.ts';

const RUNS = DETAILED_MAX + 30;
const SECRET = 'q7Zk29xLm4Pw81VbTn5c';
let input: ReportInput;

// Every run sends "done" too early. The last but one also has a secret as its ID, and the last one has another fault.
beforeAll(() => {
  const events = Array.from({ length: RUNS }, (_, run) => {
    const fields = run === RUNS - 2 ? { job: SECRET, token: SECRET } : { job: `j${run}` };
    const labels = run === RUNS - 1 ? ['ship', 'load'] : ['ship', 'done', 'load'];
    return labels.map((message) => JSON.stringify({ from: 'A', to: 'B', message, ...fields }));
  });
  input = checkedTrace(['A-)B: ship(job)', 'A-)B: load(job)', 'A-)B: done(job)'], events.flat().join('\n'));
});

test.each(['text', 'junit', 'markdown', 'html'])('the %s report counts every failure of each cause', (format) => {
  expect(rendered(format, input)).toMatch(
    new RegExp(`\\b${RUNS - 1} of ${RUNS} instances[^]*\\b1 of ${RUNS} instances`),
  );
});

test('JSON lists no run twice, and counts the others', () => {
  const [spec] = (JSON.parse(rendered('json', input)) as RunVerdict).specs;
  expect([new Set(spec!.instances.map(({ key }) => key['job'])).size, spec!.omitted]).toEqual([
    DETAILED_MAX,
    { violates: 30 },
  ]);
});

test('on the page, a later run has its own name and lines, and no secret', () => {
  const page = rendered('html', input);
  const { specs, tables } = JSON.parse(/id="data">(.*?)<\/script>/.exec(page)![1]!) as PageData;
  const { detail } = specs[0]!.instances.find(({ name }) => name === 'job=j1020')!;
  expect(unpackDetail(detail!, tables).steps.map(({ label, line, mark }) => [label, line, mark?.text])).toEqual([
    ['ship(job)', 3061, undefined],
    ['done(job)', 3062, 'out of order'],
    ['load(job)', 3063, undefined],
  ]);
  expect(page).not.toContain(SECRET);
});
