/** A file that is not named like a log may still be one. It is not read, since `app.log.bak` may be a copy. */
import { isTimedText, LogReader, withLimits, type TraceReadOptions } from '../../core/trace/index.ts';
import { contentOf, headOf, textOf, textsOf, type ByteInput } from '../../sources/files/index.ts';

const HEAD_BYTES = 65_536;
const TITLE =
  'this file was skipped, but has lines of the diagram; rename it to NAME.log, or move it out of the folder';

/** In place of each skipped log that has a drawn label or phrase: a marker that says so, and prevents a pass. */
export async function markersOfSkipped(inputs: readonly ByteInput[], options: TraceReadOptions): Promise<ByteInput[]> {
  const marker = Buffer.from(`${JSON.stringify([{ kind: 'problem', title: TITLE }])}\n`);
  const markers: ByteInput[] = [];
  for (const input of inputs)
    if (await hasDrawnLine(input, options)) markers.push({ name: input.name, read: () => [marker] });
  return markers;
}

/** A diagram, a binding and a program's source have the labels too, but no times. */
async function hasDrawnLine(input: ByteInput, options: TraceReadOptions): Promise<boolean> {
  if (!isTimedText(textOf(await headOf(contentOf(input), HEAD_BYTES)).slice(0, HEAD_BYTES))) return false;
  const reader = new LogReader([input.name], { ...withLimits(options), keepsAll: false });
  const file = reader.open(input.name);
  for await (const text of textsOf(contentOf(input))) file.push(text);
  file.end();
  return [...reader.end().candidates.values()].some((numbers) => numbers.toIntegers().length > 0);
}
