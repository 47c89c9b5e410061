/** Recognizes the reports and results that asdrawn wrote. */
import { stat } from 'node:fs/promises';
import { readStart } from '../input/file-start.ts';

/** How our reports begin. The HTML report of version 0.1 has no generator tag, and is recognized by its style sheet. */
const SIGNATURES = [
  /^<!doctype html>[^]*(?:name="generator" content="asdrawn"|--strong-rule: #b9c0cc)/,
  /^<\?xml [^>]*>\s*<testsuites name="asdrawn"/,
  /^\{[^]*"driver": \{\s*"name": "asdrawn"/,
  /^<!-- asdrawn report -->/,
  /^<svg data-asdrawn="/,
];
const RESULT_SIGNATURE = /^\{"v":\d+,"format":"asdrawn/;
/** How much of a file's start is needed to recognize it. */
const SIGNATURE_BYTES = 4096;

/** The start of a file, by which to recognize it. Empty for any other path, since opening a named pipe would block. */
export const startOf = async (file: string): Promise<string> =>
  (await stat(file).catch(() => null))?.isFile() === true ? (await readStart(file, SIGNATURE_BYTES)).toString() : '';

/** Whether this is the start of a report that asdrawn wrote. */
export const isReportStart = (start: string): boolean =>
  SIGNATURES.some((signature) => signature.test(start.slice(0, SIGNATURE_BYTES)));

/** Whether this is the start of a report or result file that asdrawn wrote. */
export const isOwnOutput = (start: string): boolean => isReportStart(start) || RESULT_SIGNATURE.test(start);
