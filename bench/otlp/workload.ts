import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { recordedRequests, recordedSpans, recordingPath } from '../../harness/testing/otlp.ts';

const RECORDING = 'shop/good-300';
export const SHOP_SPEC = recordingPath('shop/technical.mmd');
export const CHECKOUTS_PER_COPY = 300;
export const SPANS_PER_COPY = recordedSpans(RECORDING).length;

/** The OTLP/JSON requests of the shop recording, repeated with new trace IDs, order IDs and times. */
export function* shopRequests(copies: number): Generator<string> {
  const requests = recordedRequests(RECORDING);
  for (let copy = 0; copy < copies; copy++)
    for (const request of requests)
      yield request
        .replace(/"traceId":"\w{6}/g, `"traceId":"${copy.toString(16).padStart(6, '0')}`)
        .replace(/\/(?:orders|reservations)\/\d+/g, (path) => `${path}${copy}`)
        .replace(/UnixNano":"(\d{10})/g, (_, seconds: string) => `UnixNano":"${Number(seconds) + copy * 600}`);
}

export async function writeShopFile(file: string, copies: number): Promise<void> {
  await pipeline(function* () {
    for (const request of shopRequests(copies)) yield `${request}\n`;
  }, createWriteStream(file));
}
