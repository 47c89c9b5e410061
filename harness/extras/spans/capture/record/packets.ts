/** The format of parts in the pipe that all processes of a command share. */
import type { Part, Sink } from './part.ts';

/** The variable that tells the preload where to send its parts. It holds `PipeSettings` as JSON. */
export const SETTINGS_VARIABLE = 'ASDRAWN_CAPTURE';

export interface PipeSettings {
  readonly pipe: string;
  readonly bodyBytesMax: number;
}

/** PIPE_BUF: the system does not interleave writes of up to this size, so each packet arrives whole. */
const PACKET_BYTES_MAX = process.platform === 'linux' ? 4096 : 512;
/** A packet starts with its writer's ID, the length of its content, and whether it is the last of a part. */
const WRITER_BYTES = 8;
const HEADER_BYTES = WRITER_BYTES + 3;

/** A sink that passes each part to `write` as packets. A part is a line of JSON followed by its bytes. */
export function packetWriter(writerId: string, write: (packet: Buffer) => void): Sink {
  const packet = Buffer.alloc(PACKET_BYTES_MAX);
  packet.write(writerId, 'hex');
  return (part, bytes) => {
    const line = Buffer.from(`${JSON.stringify(part)}\n`);
    const content = bytes === undefined ? line : Buffer.concat([line, bytes]);
    for (let at = 0; at < content.length;) {
      const length = content.copy(packet, HEADER_BYTES, at);
      at += length;
      packet.writeUInt16LE(length, WRITER_BYTES);
      packet.writeUInt8(Number(at === content.length), WRITER_BYTES + 2);
      write(packet.subarray(0, HEADER_BYTES + length));
    }
  };
}

/** Returns a function that takes the pipe's bytes and passes on each complete part. It throws if they are damaged. */
export function packetReader(sink: Sink): (chunk: Buffer) => void {
  const unfinished = new Map<string, Buffer[]>();
  let rest: Buffer = Buffer.alloc(0);
  return (chunk) => {
    rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    while (rest.length >= HEADER_BYTES) {
      const end = HEADER_BYTES + rest.readUInt16LE(WRITER_BYTES);
      if (rest.length < end) return;
      const writer = rest.toString('latin1', 0, WRITER_BYTES);
      const isLast = rest[WRITER_BYTES + 2] === 1;
      const pieces = unfinished.get(writer) ?? [];
      pieces.push(rest.subarray(HEADER_BYTES, end));
      rest = rest.subarray(end);
      if (!isLast) unfinished.set(writer, pieces);
      else {
        unfinished.delete(writer);
        const content = Buffer.concat(pieces);
        const lineEnd = content.indexOf('\n');
        sink(JSON.parse(content.toString('utf8', 0, lineEnd)) as Part, content.subarray(lineEnd + 1));
      }
    }
  };
}
