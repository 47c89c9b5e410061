/** One long trace of the simulated reference control plane, in which no two scenarios are the same. */
import { appendFileSync, writeFileSync } from 'node:fs';
import { createTarget } from '../../harness/control-plane/scenario-search/index.ts';
import { system } from '../../reference-impl/simulation/index.ts';

const POSITIONS = /"(seq|receivedSeq|time|receivedTime|etcd\.revision|k8s\.object\.resource_version)":("?)(\d+)/g;
/** The names of the generated workloads and nodes. Those of pods and containers begin with them. */
const NAMES = /(?<=["/]|%3D)(?:bare|shop|front|first|second|stray|node)(?=-\d)/g;
const UID_ENDS = /(?<="[\da-f]{8}-(?:[\da-f]{4}-){3}[\da-f]{6})[\da-f]{6}(?=")/g;
const PAUSE_MS = 60_000;

/** What the scenarios so far have used up. Each simulation starts again at the same time, with the same names and IDs. */
interface Offsets {
  readonly scenario: number;
  readonly seq: number;
  readonly timeMs: number;
}

/** Plays fuzzed scenarios of every theme in turn, until the trace has this many events. */
export async function writeReferenceTrace(file: string, eventsMin: number): Promise<void> {
  const target = createTarget({ system, contracts: [] });
  const { themes = [] } = target;
  let offsets: Offsets = { scenario: 1, seq: 0, timeMs: 0 };
  writeFileSync(file, '{"kind":"begin"}\n');
  for (let count = 0; count < eventsMin;) {
    const { scenario, seq, timeMs } = offsets;
    const { trace } = await target.play(target.generate(scenario, themes[scenario % themes.length]));
    const events = trace.events.map(({ event }) => event);
    const times = events.flatMap(({ time }) => time ?? []);
    appendFileSync(file, events.map((event) => `${moved(JSON.stringify(event), offsets)}\n`).join(''));
    count += events.length;
    offsets = {
      scenario: scenario + 1,
      // An event has at most two positions.
      seq: seq + 2 * events.length,
      timeMs: timeMs + Math.ceil(Math.max(...times) - Math.min(...times)) + PAUSE_MS,
    };
  }
  appendFileSync(file, '{"kind":"end"}\n');
}

/** Moves an event behind those of the earlier scenarios, and gives it names and IDs that they do not have. */
function moved(line: string, { scenario, seq, timeMs }: Offsets): string {
  return line
    .replace(POSITIONS, (_, key: string, quote: string, value: string) => {
      const offset = /time/i.test(key) ? timeMs : seq;
      return `"${key}":${quote}${Number(value) + offset}`;
    })
    .replace(/"(\d+-\d+)"/g, `"${scenario}-$1"`)
    .replace(NAMES, `$&${scenario}`)
    .replace(UID_ENDS, scenario.toString(16).padStart(6, '0'));
}
