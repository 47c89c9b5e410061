/** What to do about a diagram that does not conform. */
import { printable } from '../../diagnostics/index.ts';
import type { SpecVerdict, ViolationKind } from '../../verdict/index.ts';
import type { Cause } from '../causes.ts';
import type { TextContext } from './context.ts';

/** Violations of a rule in the binding or the topology, which a change to the arrows cannot fix. */
const RULE_KINDS: ReadonlySet<ViolationKind | undefined> = new Set(['forbidden', 'too-late', 'no-such-connection']);

/** The next step for a diagram. */
export function nextStep(spec: SpecVerdict, causes: readonly Cause[], { options }: TextContext): readonly string[] {
  const commands = options.commandsFor?.(spec) ?? {};
  const step = (text: string, command?: string): readonly string[] =>
    [`next: ${text}${command === undefined ? '' : ':'}`, ...(command === undefined ? [] : [`  ${command}`])].map(
      printable,
    );
  switch (spec.outcome) {
    case 'violates': {
      const kinds = causes
        .filter(({ outcome }) => outcome === 'violates')
        .map(({ instances }) => instances[0].violations[0]?.kind);
      if (kinds.length > 0 && kinds.every((kind) => RULE_KINDS.has(kind)))
        return step('fix the code or, if the change is intended, change the rule that it breaks');
      const update = step('fix the code or, if the change is intended, update the diagram', commands.update);
      if (!isOtherPath(spec, causes)) return update;
      if (spec.binding !== null)
        return [...update, 'if the test takes an undrawn path on purpose, add it to "tests: except" in the binding'];
      return step(
        'other tests follow the diagram here; fix the code or, if this test takes an undrawn path on purpose, list such tests in a binding',
        commands.bind,
      );
    }
    case 'incomplete':
      return step(
        spec.isOfCalls === true
          ? 'add a test that reaches these arrows, or mark them unobservable in the binding'
          : 'check a trace that covers the whole run',
      );
    case 'inconclusive':
      return step('this is neither a pass nor a violation; remove the cause above and check again');
    case 'vacuous':
      if (spec.isOfCalls === true)
        return step(
          'if the tests do run this flow, name the code of its participants in a binding; this writes a first one',
          commands.bind,
        );
      // A suggested binding is the better next step.
      if (commands.explain === undefined || (options.suggestions ?? []).length > 0) return [];
      return step('check that the run exercises this flow, and see which events the diagram expects', commands.explain);
    case 'conforms':
      return [];
  }
}

/** Whether every violated arrow is taken as drawn by another test. */
const isOtherPath = ({ isOfCalls, instances }: SpecVerdict, causes: readonly Cause[]): boolean =>
  isOfCalls === true &&
  causes.every(({ instances: [{ events, violations }] }) => {
    const arrow = violations[0]?.arrow ?? -1;
    return events > 0 && instances.some(({ outcome, taken }) => outcome === 'conforms' && arrow in taken);
  });
