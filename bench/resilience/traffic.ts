import { recordedRequests } from '../../harness/extras/spans/testing/otlp.ts';

/** The OTLP/JSON requests of a shop recording. Each `copy` has its own trace IDs, order IDs and times. */
export const shopCopy = (recording: string, copy: number): readonly string[] =>
  recordedRequests(`shop/${recording}`).map((request) =>
    request
      .replace(/"traceId":"\w{6}/g, `"traceId":"${copy.toString(16).padStart(6, '0')}`)
      .replace(/\/(?:orders|reservations)\/\d+/g, (path) => `${path}${copy}`)
      .replace(/UnixNano":"(\d{10})/g, (_, seconds: string) => `UnixNano":"${Number(seconds) - copy * 600}`),
  );

/** Joins OTLP/JSON requests into one. */
export const asOneRequest = (requests: readonly string[]): string =>
  `{"resourceSpans":[${requests.map((text) => text.slice(text.indexOf('[') + 1, text.lastIndexOf(']'))).join()}]}`;
