/** Gathers the parts of a run in memory. They hold credentials, so they cannot go to a temporary file. */
import type { StatedGap } from '../../exchanges/index.ts';
import type {
  EndPart,
  Part,
  ProcessPart,
  RequestPart,
  ResponsePart,
  Sender,
  SentPart,
  ServerPart,
} from '../record/part.ts';

/** A rough size of a part's objects and headers. */
const PART_BYTES = 512;
const GAPS_MAX = 32;

export interface Chunk {
  readonly timeMs: number;
  readonly bytes: Buffer;
}

/** The bytes that went in one direction. */
export interface Flow {
  readonly chunks: Chunk[];
  isCut: boolean;
}

/** Everything that one process recorded about one exchange. */
export interface View {
  readonly request: RequestPart;
  readonly process: ProcessPart | undefined;
  readonly flows: Readonly<Record<Sender, Flow>>;
  sent?: SentPart;
  response?: ResponsePart;
  end?: EndPart;
  /** What its process could not see while it handled the request. */
  readonly gaps: StatedGap[];
  /** The time of its latest part. */
  lastMs: number;
}

/** Adds a gap once. Beyond a number of paths, one gap without a path stands for the rest. */
export function addGap(view: View | undefined, gap: StatedGap): void {
  const added = (view?.gaps.length ?? 0) < GAPS_MAX ? gap : { ...gap, path: undefined };
  if (view?.gaps.some(({ reason, path }) => reason === added.reason && path === added.path) === false)
    view.gaps.push(added);
}

export class Collector {
  readonly views = new Map<string, View>();
  readonly servers = new Map<string, ServerPart>();
  /** The Node processes by ID. A later process with the same ID replaces an earlier one. */
  readonly processes = new Map<number, ProcessPart>();
  /** Why requests are missing, as clauses. */
  readonly losses = new Set<string>();
  /** The limit was reached, and later parts were dropped. */
  isFull = false;
  #room: number;

  constructor(bytesMax: number) {
    this.#room = bytesMax;
  }

  readonly add = (part: Part, bytes: Uint8Array = new Uint8Array()): void => {
    this.#room -= PART_BYTES + bytes.length;
    this.isFull ||= this.#room < 0;
    if (this.isFull) return;
    if (part.kind === 'process') this.processes.set(part.pid, part);
    else if (part.kind === 'server') this.servers.set(part.id, part);
    else if (part.kind === 'gap' && part.id === undefined) this.losses.add(part.reason);
    else if (part.kind === 'gap')
      addGap(this.views.get(part.id ?? ''), { hides: 'calls', reason: part.reason, path: part.path });
    else if (part.kind === 'request')
      this.views.set(part.id, {
        request: part,
        process: this.processes.get(part.pid ?? 0),
        flows: { client: { chunks: [], isCut: false }, server: { chunks: [], isCut: false } },
        gaps: [],
        lastMs: part.timeMs,
      });
    else {
      const view = this.views.get(part.id);
      if (view === undefined) return;
      if (part.kind === 'sent') view.sent = part;
      else view.lastMs = part.timeMs;
      if (part.kind === 'response') view.response = part;
      else if (part.kind === 'end') view.end = part;
      else if (part.kind === 'data') {
        view.flows[part.from].chunks.push({ timeMs: part.timeMs, bytes: Buffer.from(bytes) });
        view.flows[part.from].isCut = part.isCut === true;
      }
    }
  };
}
