/**
 * Measures `bind` on a folder of Mermaid diagrams: node bench/corpus-bind.ts FOLDER [--list | FILE...]
 *
 * Each diagram is simulated with renamed services, meaningless request paths, no events for self-messages, and traffic to
 * other endpoints. The binding is inferred from 12 runs. It is then checked against the known paths, against the same runs with
 * other IDs, and against runs that skip a required call.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { arrowsOfEvents } from '../harness/checking/driver/index.ts';
import type { Item } from '../harness/core/diagram/index.ts';
import {
  check,
  compileContract,
  createRecorder,
  firstBinding,
  readBinding,
  readDocument,
  type Diagram,
  type Trace,
} from '../harness/index.ts';

const RUNS = 12;
const [folder, ...rest] = process.argv.slice(2);
if (folder === undefined) throw new Error('Usage: node bench/corpus-bind.ts FOLDER [--list | FILE...]');
const selected = rest.filter((argument) => argument !== '--list');

/** The arrows of one random run. */
function walk(diagram: Diagram, items: readonly Item[], random: (below: number) => number): number[] {
  return items.flatMap((item) => {
    if ('message' in item) return [item.message];
    const { kind, operands = [] } = diagram.fragments[item.fragment] ?? {};
    const run = (operand: number): number[] => walk(diagram, operands[operand]?.items ?? [], random);
    if (kind === 'break') return [];
    if (kind === 'alt' || kind === 'opt') return run(random(Math.max(2, operands.length)));
    if (kind === 'loop') return Array.from({ length: 1 + random(3) }, () => run(0)).flat();
    return kind === 'critical' ? run(0) : operands.flatMap((_, operand) => run(operand));
  });
}

/** A trace, and the arrow behind each call or asynchronous message, by event ID. */
function simulate(diagram: Diagram, firstId: number, skipped?: number): { trace: Trace; arrows: Map<string, number> } {
  const { messages, lifelines } = compileContract(diagram, []).value;
  const [recorder, arrows] = [createRecorder(), new Map<string, number>()];
  const nameOf = (id: string | null): string =>
    `${
      lifelines
        .find((one) => one.id === id)
        ?.label.toLowerCase()
        .replace(/\W+/g, '-') ?? ''
    }-prod`;
  let state = 7;
  const random = (below: number): number => (state = (state * 48_271) % 2_147_483_647) % below;
  for (let run = 0; run < RUNS; run += 1) {
    const traceId = `t${run}`;
    const open: { id: string; from: string; to: string; isCall: boolean }[] = [];
    for (const arrow of walk(diagram, diagram.items, random)) {
      const message = diagram.messages[arrow];
      if (message === undefined || message.from === message.to) continue;
      const [from, to] = [nameOf(message.from), nameOf(message.to)];
      const { template } = messages.find(({ drawn }) => drawn === arrow)?.match ?? {};
      const call = open.findLastIndex((one) => one.isCall && one.from === to && one.to === from);
      if (call >= 0 && template === undefined) {
        recorder.reply(open.splice(call, 1)[0]?.id ?? '', { traceId });
        continue;
      }
      const path = template?.segments.map((part) => (part.kind === 'text' ? part.text : firstId + run)).join('/');
      const word = String(arrow).replace(/\d/g, (digit) => 'qzjkvwbfhm'.charAt(Number(digit)));
      const label = `${template?.method ?? 'POST'} /${path ?? `zz${word}/${firstId + run}`}`;
      const isCall = message.line === 'solid' && message.head !== 'open' && message.head !== 'cross';
      const parent = open.findLast((one) => one.to === from && one.id !== '')?.id;
      const draft = {
        from,
        to,
        label,
        traceId,
        kind: isCall ? 'call' : 'async',
        ...(parent === undefined ? {} : { parent }),
      } as const;
      const id = arrow === skipped ? '' : recorder.message(draft);
      open.push({ id, from, to, isCall });
      arrows.set(id, arrow);
    }
    const { from = '', to = '' } = recorder.trace().events[0]?.event ?? {};
    for (const label of ['GET /healthz', 'GET /other']) {
      const other = { traceId: `${label}${run}` };
      recorder.reply(recorder.message({ from, to, label, ...other }), other);
    }
  }
  recorder.end();
  return { trace: recorder.trace(), arrows };
}

const totals = { diagrams: 0, conforming: 0, arrows: 0, arrowsRight: 0, skips: 0, skipsCaught: 0 };
for (const file of selected.length > 0 ? selected : readdirSync(folder).filter((name) => name.endsWith('.mmd'))) {
  const {
    value: [diagram],
    diagnostics,
  } = readDocument(readFileSync(join(folder, file), 'utf8'), file);
  if (diagram === undefined) continue;
  if ([...diagnostics, ...compileContract(diagram, []).diagnostics].some(({ severity }) => severity === 'error'))
    continue;
  const { trace, arrows } = simulate(diagram, 5_000);
  const exercised = new Set(arrows.values());
  if (exercised.size < 3) continue;
  const { text, sample } = firstBinding(diagram, simulate(diagram, 1_000).trace);
  if (selected.length > 0) console.log(text);
  const contract = compileContract(diagram, readBinding(text, 'binding').value).value;
  const right = new Set(exercised);
  for (const [index, matched] of arrowsOfEvents(contract, trace).entries()) {
    const arrow = arrows.get(trace.events[index]?.event.id ?? '') ?? -1;
    if (!matched.includes(arrow)) right.delete(arrow);
  }
  const conforms = check(contract, trace).outcome === 'conforms';
  const required = diagram.items
    .flatMap((item) => ('message' in item && exercised.has(item.message) ? [item.message] : []))
    .at(-1);
  totals.diagrams += 1;
  totals.conforming += Number(conforms);
  totals.arrows += exercised.size;
  totals.arrowsRight += right.size;
  if (conforms && required !== undefined) {
    totals.skips += 1;
    totals.skipsCaught += Number(check(contract, simulate(diagram, 5_000, required).trace).outcome !== 'conforms');
  }
  if (rest.length > 0 && (!conforms || right.size < exercised.size))
    console.log(`${file}: ${right.size} of ${exercised.size} right; ${sample?.problem ?? sample?.outcome ?? ''}`);
}
if (totals.diagrams === 0) throw new Error(`Nothing was measured: ${folder} has no usable .mmd diagram.`);
console.log(totals);
