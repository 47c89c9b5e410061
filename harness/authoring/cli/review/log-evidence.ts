/** Connects a review to the proposals for a log's lines. */
import { parseDocument } from 'yaml';
import { isOpen, runIdChangeFor, studyOf, type Entry, type LogProposal } from '../../bind/index.ts';
import { diagnosisOf, proposalIn, withEdit, type Answer, type LogBinding, type Reviewed } from '../../review/index.ts';
import { groupsOf } from '../../../core/base/collections/index.ts';
import type { Log, Trace } from '../../../core/trace/index.ts';
import type { LoadedSpecs } from '../../../cli/input/specs.ts';

/** The lines of one log. */
export class LogEvidence {
  readonly #trace: Trace;
  readonly #log: Log;

  constructor(trace: Trace, log: Log) {
    this.#trace = trace;
    this.#log = log;
  }

  /** The proposal for a diagram with its binding as it was loaded. */
  proposalOf({ diagram, contract }: Reviewed, { sources }: LoadedSpecs): LogProposal {
    const text = sources.get(contract.written?.file ?? contract.binding ?? '') ?? '';
    return proposalIn(text, studyOf(diagram, this.#trace, this.#log));
  }

  /** The text of a binding with these answers. Null if it is not valid YAML. */
  withAnswers(file: Omit<LogBinding, 'study'>, { diagram }: Reviewed, answers: readonly Answer[]): string | null {
    const study = studyOf(diagram, this.#trace, this.#log);
    const entries = study.steps.flatMap((step) =>
      groupsOf(
        answers.filter(({ arrow }) => step.arrows.includes(arrow)),
        ({ value }) => value,
      ).map(([{ arrow, value, isGuess }, ...others]) => {
        const arrows = [arrow, ...others.map((one) => one.arrow)] as const;
        return { step: { ...step, arrows }, entry: entryIn(value), isGuess };
      }),
    );
    const guesses = new Set(
      entries.filter(({ entry, isGuess }) => isGuess === true && 'line' in entry).map(({ step }) => step),
    );
    return withEdit(
      { ...file, study },
      { entries: new Map(entries.map(({ step, entry }) => [step, entry])), settings: [], guesses },
    );
  }

  /** The text of a binding with the offer of this name. Undefined if there is none, or if arrows are still open. */
  withOffer(file: Omit<LogBinding, 'study'>, { diagram }: Reviewed, name: string): string | null | undefined {
    const study = studyOf(diagram, this.#trace, this.#log);
    const proposal = proposalIn(file.text, study);
    const chosen = runIdChangeFor(name, proposal);
    if (chosen !== undefined) return withEdit({ ...file, study }, chosen.edit);
    const offer = proposal.plans.some(isOpen)
      ? undefined
      : diagnosisOf(proposal).offers.find((one) => one.name === name);
    return offer && withEdit({ ...file, study }, offer.edit);
  }
}

/** Any text that is no entry is a phrase. */
function entryIn(value: string): Entry {
  const isEntry = /^\{ (?:line|unobservable|untested): .* \}$/.test(value);
  const document = parseDocument(value, { logLevel: 'silent' });
  // The binding is checked against its schema before it is written.
  return isEntry && document.errors.length === 0 ? (document.toJS() as Entry) : { line: value };
}
