/** Reads a diagram in the words of Kubernetes, and adds the exceptions and runs that go with them. */
import type { Sources, Vocabulary } from '../../../core/contract/compile/sources.ts';
import type { CompileOptions } from '../../../core/contract/index.ts';
import type { Contract } from '../../../core/contract/types.ts';
import { withVocabulary } from './entries.ts';
import { sharedExceptions } from './exceptions.ts';
import { withFlow, type DiagramReading } from './flow.ts';
import { overtakingNotes } from './overtaking.ts';
import { withUnreadWords } from './read-words.ts';
import { readingsOf } from './readings.ts';
import { asUnplayable, isAboutOtherKinds } from './other-kinds.ts';

/** A list of steps has no arrows to read, and gets only the exceptions. */
export const readKubernetes =
  (options: CompileOptions): Vocabulary['read'] =>
  (own, content, diagram) => {
    const { meanings, situations, ...read } =
      diagram.dialect === 'steps' ? { ...own, meanings: [], situations: [] } : withVocabulary(own, content, diagram);
    return {
      ...read,
      withRules: (contract, sources) =>
        withOvertakingNotes(
          withUnreadWords(withRules(contract, sources, { meanings, situations }), meanings),
          sources,
          options,
        ),
    };
  };

/** An order that the user has given holds as it is, and so does the diagram with `--no-errata`. */
function withOvertakingNotes(contract: Contract, { content }: Sources, options: CompileOptions): Contract {
  if ((options.order ?? content.order) !== undefined || options.errata === false) return contract;
  return { ...contract, notes: [...contract.notes, ...overtakingNotes(contract)] };
}

/** Adds the vocabulary's exceptions and, unless the binding says what an instance is, its runs. */
function withRules(own: Contract, sources: Sources, reading: DiagramReading): Contract {
  const { meanings } = reading;
  const messages = own.messages.filter(({ entry }) => entry === undefined);
  const exceptions = [...sharedExceptions(messages, sources), ...(own.exceptions ?? [])];
  const readings = readingsOf(meanings, own.drawn);
  const contract: Contract = {
    ...own,
    ...(sources.content.participants === undefined && { isOfControlPlane: true }),
    ...(readings.length > 0 && { readings }),
    ...(exceptions.length > 0 && { exceptions }),
  };
  const hasOwnRuns = sources.content.instance !== undefined || meanings.length === 0;
  if (hasOwnRuns) return contract;
  const isUnplayable = sources.content.messages === undefined && isAboutOtherKinds(sources.diagram);
  return isUnplayable ? asUnplayable(contract) : withFlow(contract, reading, sources.plans);
}
