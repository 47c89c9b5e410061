/** Checks a call tree once for all the tests that made it. */
import { testsOf, writeCall, type TestOfCall } from '../../spans/conventions/index.ts';
import type { SourcedEvent } from '../../../core/trace/index.ts';
import type { CallNode } from './call-tree.ts';

/** The tests for which one check of a tree holds. A rule that depends on the test must ask through `decide`. */
export class TestGroup {
  #tests: readonly TestOfCall[];
  /** The tests that need a check of their own. */
  readonly others: TestOfCall[] = [];

  constructor(tests: readonly TestOfCall[]) {
    this.#tests = tests;
  }

  get tests(): readonly TestOfCall[] {
    return this.#tests;
  }

  /** How often the tests made the tree. */
  get count(): number {
    return this.#tests.reduce((sum, { count }) => sum + count, 0);
  }

  /** The answer for the first test. A test with another answer moves to `others`. */
  decide<Answer>(ask: (test: TestOfCall) => Answer): Answer | undefined {
    const answers = this.#tests.map(ask);
    for (const [at, test] of this.#tests.entries()) if (answers[at] !== answers[0]) this.others.push(test);
    this.#tests = this.#tests.filter((_, at) => answers[at] === answers[0]);
    return answers[0];
  }
}

/** Calls `check` until each test of the tree was in a group. The root that it gets names the group's first test. */
export function forEachTestGroup(tree: CallNode, check: (root: CallNode, group: TestGroup) => void): void {
  let tests = testsOf(tree.call);
  for (let [first] = tests; first !== undefined; [first] = tests) {
    const group = new TestGroup(tests);
    check(tree.call.repeats === undefined ? tree : asMadeBy(tree, first), group);
    tests = group.others;
  }
}

function asMadeBy(root: CallNode, { title, file }: TestOfCall): CallNode {
  const fields = { test: title, testFile: file, repeats: undefined };
  const { test, testFile, repeats } = root.call;
  const replaced = writeCall({ test, testFile, repeats });
  const kept = Object.entries(root.start.event.attributes ?? {}).filter(([key]) => !(key in replaced));
  const attributes = { ...Object.fromEntries(kept), ...writeCall(fields) };
  const renamed = (sourced: SourcedEvent): SourcedEvent => ({ ...sourced, event: { ...sourced.event, attributes } });
  return { ...root, call: { ...root.call, ...fields }, start: renamed(root.start), end: root.end && renamed(root.end) };
}
