// Checks saved spans as a stream, and draws them.
import assert from 'node:assert/strict';
import { createReadStream, readFileSync } from 'node:fs';
import * as asdrawn from 'asdrawn';
import type { ByteInput, Recording, StreamedCheck } from 'asdrawn';

const input = (name: string): ByteInput => ({ name, read: () => createReadStream(name) });
const [diagram] = asdrawn.readDocument(readFileSync('order.mmd', 'utf8'), 'order.mmd').value;

const source = await asdrawn.openSpanSource([input('spans-bug.jsonl')]);
const streamed: StreamedCheck = await asdrawn.checkStream([asdrawn.compileContract(diagram, []).value], source);
await source.dispose();
assert.equal(streamed.verdicts[0].outcome, 'violates');

const spans = await asdrawn.readSpans(input('spans-good.jsonl'));
const recording: Recording = asdrawn.recordDiagrams(asdrawn.traceOfSpans(spans.value));
assert.equal(recording.diagrams.length, 1);
