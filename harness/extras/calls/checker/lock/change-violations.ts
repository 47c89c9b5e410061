/** Words the differences from the lock as violations, one for each test. */
import { sentence, showAsIs, type ShownText } from '../../../../core/base/secrets/index.ts';
import { groupsOf } from '../../../../core/base/collections/index.ts';
import { lockedName, titleOfTest } from '../../lock-entries/index.ts';
import type { Contract } from '../../../../core/contract/index.ts';
import { EMPTY_RUN, withViolations, type InstanceVerdict, type Violation } from '../../../../core/verdict/index.ts';
import { nameArrow } from '../../../../core/checker/violations/messages.ts';
import { policyOf } from '../policy.ts';
import type { SuiteChanges } from './changed-tests.ts';
import type { Difference } from './differences.ts';

/** `made` are the arrows that some test makes. A call that none makes any more is never accepted. */
export function violationsOf(contract: Contract, suite: SuiteChanges, made: ReadonlySet<number>): InstanceVerdict[] {
  const { acceptsChanges } = policyOf(contract);
  const counts = ({ step: { arrow } }: Difference): boolean => !acceptsChanges || (arrow !== null && !made.has(arrow));
  const tests = suite.changed.filter(({ former }) => !acceptsChanges || former === undefined);
  const found = tests.flatMap(({ changes, former }) =>
    changes.flatMap(({ path, differences }) =>
      differences.filter(counts).map((difference) => ({ path, difference, former })),
    ),
  );
  const changed = groupsOf(found, ({ path }) => path.test).map(
    ([{ path, difference, former = path.test }]): InstanceVerdict => {
      const { step } = difference;
      const test =
        former === path.test
          ? sentence`this test`
          : sentence`"${showAsIs(titleOfTest(former))}", which this test seems to replace,`;
      const violation =
        step.arrow === null
          ? writeViolation(difference, test, suite.newWrites.has(step.name))
          : callViolation(contract, step.arrow, difference, test);
      const run = violation.expected.length > 0 ? (path.violation ?? path.place) : path.place;
      const excerpt = step.event === undefined ? run.excerpt : [{ event: step.event, arrow: null, violating: true }];
      return violating({ ...run, excerpt, ...(step.site && { codeSites: [step.site] }) }, violation);
    },
  );
  return [...changed, ...(acceptsChanges ? [] : departures(contract, suite, made))];
}

const violating = (run: InstanceVerdict, violation: Violation): InstanceVerdict => ({
  ...withViolations({ ...run, violations: [] }, [violation]),
  isAcceptable: true,
});

/** If no test enters the diagram there any more, the outcome of the suite says so. */
function departures(contract: Contract, { departed }: SuiteChanges, made: ReadonlySet<number>): InstanceVerdict[] {
  return departed.flatMap(({ test, call }) => {
    const arrow = contract.drawn.findIndex((one) => lockedName(one) === call && made.has(one.index));
    if (arrow < 0) return [];
    const violation = callViolation(contract, arrow, { kind: 'lost' }, sentence`this test`);
    return violating({ ...EMPTY_RUN, key: { test: titleOfTest(test) } }, violation);
  });
}

const PLAIN = { event: null, mustFollow: null, expected: [] } as const;

function callViolation(
  { drawn }: Contract,
  arrow: number,
  { kind, status }: Omit<Difference, 'step'>,
  test: ShownText,
): Violation {
  const name = nameArrow(drawn, arrow);
  if (kind === 'status') {
    const text = sentence`the status ${status} is not drawn here, but the lock shows that ${test} got a drawn one, such as ${name}`;
    return { ...PLAIN, kind: 'wrong-status', arrow, text, change: `a test now gets the status ${status}` };
  }
  if (kind === 'lost') {
    const text = sentence`${name} never happened, but the lock shows that ${test} made that call`;
    return { ...PLAIN, kind: 'missing', arrow, expected: [arrow], text };
  }
  const text = sentence`${name} happened, but the lock shows that ${test} took a path without it`;
  return { ...PLAIN, kind: 'unexpected', arrow, text, change: `a test now also makes "${drawn[arrow]?.text}"` };
}

function writeViolation({ kind, step: { name }, place = '' }: Difference, test: ShownText, isNew: boolean): Violation {
  const violation = (own: Violation['kind'], predicate: ShownText, evidence: ShownText): Violation => {
    const change = sentence`the ${showAsIs(name)} ${predicate}`;
    return { ...PLAIN, kind: own, arrow: null, change, text: sentence`${change}: ${evidence}` };
  };
  if (isNew) return violation('unexpected', sentence`is new`, sentence`neither the diagram nor the lock has it`);
  if (kind === 'lost')
    return violation('missing', sentence`was dropped`, sentence`the lock shows that ${test} made it`);
  if (kind === 'gained')
    return violation('unexpected', sentence`was added`, sentence`the lock shows that ${test} did not make it here`);
  const where = showAsIs(place.replace(/ (?:write|.*?:) /u, ' '));
  return violation(
    'out-of-order',
    sentence`now comes ${where}`,
    sentence`the lock shows that ${test} had the other order`,
  );
}
