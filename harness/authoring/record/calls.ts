/** Draws diagrams of recorded calls. Classes and files become participants, and the usual search finds the fragments. */
import { callsIn, callTreesOf, hasBody, type CallNode } from '../../checking/checker/index.ts';
import { compileContract } from '../../diagrams/contract/index.ts';
import { readDocument } from '../../diagrams/dialects/index.ts';
import { verify } from '../bind/index.ts';
import { EXTERNAL_CALLER, type SourcedEvent, type Trace } from '../../traces/trace/index.ts';
import { recordDiagrams, type Recording, type RecordOptions } from './record.ts';

/** `options.entry` is a function's name, or else a part of a test's name or of a request. */
export function recordCalls(trace: Trace, { entry, ...options }: RecordOptions): Recording {
  const roots = callTreesOf(trace.events);
  const entries = entriesOf(roots, entry);
  const events = entries
    .filter(({ end }) => end !== undefined && end.event.span?.failed !== true)
    .map((node) => eventsOf(node, options.internal === true))
    .filter((own) => entry !== undefined || own.length > 2)
    .flat()
    .map((sourced, at) => ({ ...sourced, event: { ...sourced.event, seq: at + 1 } }));
  const { diagrams, notes } = recordDiagrams(
    { events, begun: true, ended: true },
    { ...options, sampleEvents: Infinity },
  );
  const names = events.flatMap(({ event: { label } }) => (label.endsWith('()') ? [label.slice(0, -2)] : []));
  const traceIds = new Set(entries.map(({ start }) => start.event.traceId));
  const selected = trace.events.filter(({ event }) => traceIds.has(event.traceId));
  const recorded = {
    ...trace,
    events: selected,
    ...(trace.calls && { calls: { ...trace.calls, functions: [...new Set(names)] } }),
  };
  return {
    notes,
    diagrams: diagrams.map((diagram) => {
      const [drawn] = readDocument(diagram.text, `${diagram.name}.mmd`).value;
      return drawn === undefined
        ? diagram
        : { ...diagram, sample: verify(compileContract(drawn, []).value, recorded).sample };
    }),
  };
}

function entriesOf(roots: readonly CallNode[], entry: string | undefined): CallNode[] {
  if (entry === undefined) return [...roots];
  const named = roots.flatMap(callsIn).filter((node) => {
    const { name, owners = [] } = node.call;
    return hasBody(node) && [name, ...owners.map((owner) => `${owner}.${name}`)].includes(entry.replace(/\(\)$/u, ''));
  });
  const isSelected = ({ call, start }: CallNode): boolean =>
    [call.test ?? '', start.event.label].some((text) => text.toLowerCase().includes(entry.toLowerCase()));
  return named.length > 0 ? named : roots.filter(isSelected);
}

/** The name that `check` finds the callee by. Undefined for a library's function, which is not drawn. */
function participantOf(node: CallNode): string | undefined {
  const { call, start, children } = node;
  if (call.role === 'request') return children.map(participantOf).find((name) => name !== undefined) ?? 'Server';
  if (start.event.span?.protocol !== 'other')
    return start.event.span?.protocol === 'database' ? 'Database' : start.event.to;
  const [owner] = call.owners ?? [];
  const file = (call.file ?? call.module)?.replace(/\/(?:index|__init__)\.\w+$/u, '').replace(/.*\//u, '');
  if (call.file === undefined && call.isMock !== true) return undefined;
  return owner !== undefined && /^\p{Lu}/u.test(owner) ? owner : (file ?? call.receiver?.at(-1));
}

/** The calls between participants inside an entry, as the events of one request. */
function eventsOf(root: CallNode, hasSelfCalls: boolean): SourcedEvent[] {
  const traceId = root.start.event.id ?? '';
  const events: SourcedEvent[] = [];
  const pending = [{ node: root, from: EXTERNAL_CALLER, parent: undefined as string | undefined }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, from, parent } = next;
    const { seq, id = '', label: name, span } = node.start.event;
    const to = participantOf(node) ?? from;
    const isFunction = span?.protocol === 'other';
    const isNamed = !isFunction || /^[\w$]+$/u.test(name);
    const isCall = to !== from && span?.isHousekeeping !== true;
    const common = { traceId, ...(parent !== undefined && { parent }) };
    const label = isFunction ? (isNamed ? `${name}()` : 'call') : name;
    if (isCall || (hasSelfCalls && isNamed && hasBody(node) && from !== EXTERNAL_CALLER))
      events.push({ ...node.start, event: { seq, from, to, kind: isCall ? 'call' : 'self', label, id, ...common } });
    if (isCall && node.end !== undefined) {
      const { seq: end, label: result, status } = node.end.event;
      const reply = {
        seq: end,
        from: to,
        to: from,
        label: result,
        replyTo: id,
        ...(status !== undefined && { status }),
      };
      events.push({ ...node.end, event: { ...reply, kind: 'reply', traceId } });
    }
    for (const child of node.children) pending.push({ node: child, from: to, parent: isCall ? id : parent });
  }
  return events.sort((one, other) => one.event.seq - other.event.seq);
}
