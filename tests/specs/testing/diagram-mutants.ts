/** Small edits that change what a diagram claims. */
import { findRequest } from '../../../harness/core/contract/index.ts';
import type { Diagram, Item, Message, Step } from '../../../harness/core/diagram/index.ts';

/** An edited diagram. The name has the arrow's number, which unlike its line survives harmless edits. */
export interface Mutant {
  readonly name: string;
  readonly diagram: Diagram;
}

type Edit = readonly [name: string, diagram: Diagram];

/** The mutants of every arrow or step. Each end of an arrow moves to at most `endsMax` other participants. */
export function mutantsOf(diagram: Diagram, endsMax: number): Mutant[] {
  const edits = [
    ...diagram.messages.map((message, at) => arrowEdits(diagram, message, at, endsMax)),
    ...diagram.steps.map((step, at) => stepEdits(diagram, step, at)),
  ];
  return edits.flatMap((own, at) => own.map(([name, edited]) => ({ name: `${at + 1} ${name}`, diagram: edited })));
}

/** Each request or step, changed to one that no control plane sends. */
export function falseRequestsOf(diagram: Diagram): Mutant[] {
  const { messages, steps } = diagram;
  const ofArrows = messages.flatMap((message, at) =>
    (message.line === 'dashed' ? [] : falseRequests(message)).map((text) => ({
      name: `${at + 1} says ${text}`,
      diagram: { ...diagram, messages: messages.with(at, { ...message, text }) },
    })),
  );
  const ofSteps = steps.map((step, at) => ({
    name: `${at + 1} with a request`,
    diagram: { ...diagram, steps: steps.with(at, { ...step, text: `${step.text} (${NEVER_SENT})` }) },
  }));
  return [...ofArrows, ...ofSteps];
}

function arrowEdits(diagram: Diagram, message: Message, at: number, endsMax: number): Edit[] {
  const { messages, participants } = diagram;
  const changed = (change: Partial<Message>): Diagram => ({
    ...diagram,
    messages: messages.with(at, { ...message, ...change }),
  });
  const others = participants.map(({ id }) => id).filter((id) => id !== message.from && id !== message.to);
  const ends = others.flatMap((_, offset) => others[(at + offset) % others.length] ?? []).slice(0, endsMax);
  return [
    ...ends.map((from): Edit => [`from ${from}`, changed({ from })]),
    ...ends.map((to): Edit => [`to ${to}`, changed({ to })]),
    ...(message.line === 'dashed' ? falseReplies(message) : []).map((text): Edit => [
      `says ${text}`,
      changed({ text }),
    ]),
    ['doubled', doubled(diagram, at)],
    ...messages.slice(at + 1, at + 2).map((next): Edit => {
      const swapped = messages.toSpliced(at, 2, { ...next, at: message.at }, { ...message, at: next.at });
      return ['swapped', { ...diagram, messages: swapped }];
    }),
  ];
}

const falseReplies = ({ text }: Message): string[] =>
  ['(418)', '(error)'].map((status) => text.replace(/\(?(?:\d{3} \w+|OK)\)?|$/, ` ${status}`).trim());

const NEVER_SENT = 'DELETE /api/v1/nodes/foo';

/** Another method or path, or a whole other label. A label that has no request gets a false one. */
function falseRequests({ text }: Message): string[] {
  const request = findRequest(text);
  if (request === null) return [NEVER_SENT, `${text} (${NEVER_SENT})`];
  return [
    NEVER_SENT,
    text.replace(request.method, request.method === 'DELETE' ? 'PUT' : 'DELETE'),
    text.replace(request.path, '/api/v1/nodes/foo'),
    text.replace(request.path, `${request.path}/proxy`),
  ];
}

function doubled(diagram: Diagram, at: number): Diagram {
  const renumbered = (items: readonly Item[]): Item[] =>
    items.flatMap((item) => {
      if (!('message' in item) || item.message < at) return item;
      const next = { message: item.message + 1 };
      return item.message === at ? [item, next] : next;
    });
  const moved = <Mark extends { readonly before: number }>(mark: Mark): Mark =>
    mark.before > at ? { ...mark, before: mark.before + 1 } : mark;
  return {
    ...diagram,
    messages: diagram.messages.toSpliced(at, 0, ...diagram.messages.slice(at, at + 1)),
    items: renumbered(diagram.items),
    fragments: diagram.fragments.map((fragment) => ({
      ...fragment,
      operands: fragment.operands.map((operand) => ({ ...operand, items: renumbered(operand.items) })),
    })),
    notes: diagram.notes.map(moved),
    activations: diagram.activations.map(moved),
  };
}

const COMPONENT = /kubectl|API server|scheduler|kubelet|etcd|controller-manager|container runtime/g;

function stepEdits(diagram: Diagram, step: Step, at: number): Edit[] {
  const { steps } = diagram;
  const replaced = (count: number, ...texts: string[]): Diagram => ({
    ...diagram,
    steps: steps
      .toSpliced(at, count, ...texts.map((text) => ({ ...step, text })))
      .map((one, index) => ({ ...one, number: index + 1 })),
  });
  return [
    ...[...step.text.matchAll(COMPONENT)].map(({ 0: name, index }): Edit => [
      `without ${name}`,
      replaced(1, `${step.text.slice(0, index)}proxy${step.text.slice(index + name.length)}`),
    ]),
    ['doubled', replaced(1, step.text, step.text)],
    ...steps.slice(at + 1, at + 2).map((next): Edit => ['swapped', replaced(2, next.text, step.text)]),
  ];
}
