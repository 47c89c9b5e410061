import type { Diagram } from '../../diagram/index.ts';
import { Addresses } from '../arrows/addresses.ts';
import { withArrowRoles } from '../arrows/arrow-roles.ts';
import { boundArrows, type Bound } from '../arrows/bound-arrows.ts';
import { drawingOf, type Drawing } from '../arrows/drawing.ts';
import { withLayersMerged } from '../arrows/layers.ts';
import { pairReplies, type Pairing } from '../arrows/pairing.ts';
import { answerableCalls } from '../arrows/solid-replies.ts';
import { showSteps, type ShownStep, type ShownSteps } from '../arrows/steps.ts';
import type { BindingContent } from '../binding/binding.ts';
import type { Findings } from '../findings.ts';
import { overtakenArrows } from '../ordering/overtaking.ts';
import { Parameters } from '../patterns/placeholders.ts';
import { withGroups } from '../replicas/groups.ts';
import type { Contract, Lifeline, Order, Parameter } from '../types.ts';
import { planArrows, type ArrowPlan } from './arrow-plans.ts';
import { chooseFragments } from './fragment-choices.ts';
import { traceParticipants } from './participants.ts';
import { refuseForeignKeys } from './refusals.ts';
import type { FragmentChoices } from './term.ts';

/** A diagram with its binding applied to its arrows. Messages, orders and rules are all compiled from this. */
export interface Sources {
  readonly diagram: Diagram;
  readonly content: BindingContent;
  readonly findings: Findings;
  readonly order: Order;
  readonly drawing: Drawing;
  readonly addresses: Addresses;
  readonly choices: FragmentChoices;
  /** Empty unless the diagram is a list of steps. */
  readonly steps: readonly ShownStep[];
  readonly lifelines: readonly Lifeline[];
  readonly withRules?: Interpreted['withRules'];
  readonly parameters: Parameters;
  readonly pairing: Pairing;
  readonly plans: readonly ArrowPlan[];
  /** For each solid arrow, the calls that it could be the reply to. See `answerableCalls`. */
  readonly answerable: ReadonlyMap<number, readonly number[]>;
  /** Maps an arrow to the later arrows that are sent before it is received. */
  readonly overtaken: ReadonlyMap<number, ReadonlySet<number>>;
}

/** A diagram with the entries for its participants and arrows. */
export interface Interpreted extends Pick<Sources, 'drawing' | 'lifelines'> {
  readonly bound: ReadonlyMap<number, Bound>;
  /** Adds a vocabulary's exceptions and runs to the compiled contract. */
  readonly withRules?: ((contract: Contract, sources: Sources) => Contract) | undefined;
}

/** Says what the usual words of one kind of system mean. It never sees a trace, so it cannot bend a diagram to fit one. */
export interface Vocabulary {
  /** Whether a diagram without a binding is written in these words. */
  readonly isNeededBy: (diagram: Diagram) => boolean;
  /** Adds the entries that the diagram's own binding lacks. */
  readonly read: (own: Interpreted, content: BindingContent, diagram: Diagram) => Interpreted;
}

/** Applies a binding to the arrows of a diagram, and pairs the replies with their calls. */
export function sourcesOf(
  diagram: Diagram,
  content: BindingContent,
  options: Pick<BindingContent, 'order'> & {
    readonly participants?: BindingContent['participants'];
    readonly words: Vocabulary;
  },
  findings: Findings,
): Sources {
  const { bound: entries, ...shown } = show(diagram, content, findings);
  const named = withGroups(
    traceParticipants(shown.drawing.lifelines, content, options.participants, findings),
    content,
    findings,
  );
  const own: Interpreted = {
    drawing: withLayersMerged(shown.drawing, entries, named),
    lifelines: named,
    bound: entries,
  };
  const { drawing, lifelines, bound, withRules } =
    content.vocabulary === undefined ? own : options.words.read(own, content, diagram);
  const pairing = pairReplies(diagram, drawing, shown.choices.optional, findings);
  return {
    ...shown,
    diagram,
    content,
    findings,
    order: options.order ?? content.order ?? 'lifeline',
    drawing,
    lifelines,
    withRules,
    parameters: new Parameters([...traceParameter(content), ...declaredParameters(content)]),
    pairing,
    plans: planArrows(drawing, bound, pairing, content, findings),
    answerable: answerableCalls(drawing.arrows, pairing.answered, diagram.fragments),
    overtaken: overtakenArrows(diagram),
  };
}

/** The common form of a diagram and a list of steps. */
type Shown = ShownSteps & Pick<Sources, 'addresses' | 'choices'>;

const NO_CHOICES: FragmentChoices = {
  bounds: new Map(),
  optional: new Set(),
  concurrent: new Set(),
  each: new Map(),
  boundLoops: new Set(),
  countedLoops: new Set(),
  guards: [],
};

function show(diagram: Diagram, content: BindingContent, findings: Findings): Shown {
  refuseForeignKeys(diagram, content, findings);
  if (diagram.dialect === 'steps') {
    const shown = showSteps(diagram, content, findings);
    return { ...shown, addresses: new Addresses(shown.drawing), choices: NO_CHOICES };
  }
  const drawing = drawingOf(diagram);
  const addresses = new Addresses(drawing);
  const bound = boundArrows(content.messages, drawing, addresses, findings);
  const choices = chooseFragments(diagram, content, addresses, findings);
  return { drawing: withArrowRoles(drawing, bound), bound, addresses, choices, steps: [] };
}

/** An entry with only `same` refers to a placeholder of the diagram. It declares nothing, and so does not become the key. */
const declaredParameters = (content: BindingContent) =>
  Object.entries(content.parameters ?? {}).flatMap(([name, parameter]) => {
    if (typeof parameter === 'string') return [{ name, from: parameter, guessed: false }];
    const { same, ...declared } = parameter;
    return same !== undefined && Object.keys(declared).length === 0 ? [] : [{ name, ...declared, guessed: false }];
  });

/** `instance: [traceId, node]` needs no declaration of `traceId`. */
function traceParameter({ instance = [], parameters = {} }: BindingContent): Parameter[] {
  const key = [instance].flat();
  const isImplied = key.length > 1 && key.includes('traceId') && !Object.hasOwn(parameters, 'traceId');
  return isImplied ? [{ name: 'traceId', from: 'traceId', guessed: false }] : [];
}
