/** Reads HTTP requests from event labels and from the labels of arrows. */
import { withoutMarkup } from './spellings.ts';

/** The HTTP methods, and `WATCH` and `TXN`, which appear in the labels of Kubernetes watches and etcd transactions. */
const METHOD = 'GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS|WATCH|TXN';
const ORIGIN = String.raw`https?://[^\s/?]+`;
/** In a diagram, a URL may also start with a host name, a base URL placeholder or an ellipsis. */
const BASE = String.raw`(?:[\w-]+(?:\.[\w-]+)+(?::\d+)?|[\w-]+:\d+|\$?\{\{?\w+\}\}?)(?=/)`;
const REQUEST_LINE = new RegExp(
  String.raw`^\s*(${METHOD})\s+(?:${ORIGIN}|(?=/))((?:[/?]\S*)?)(?:\s+HTTP/[\d.]+)?\s*$`,
  'u',
);
/** What authors put between the method and the URL: `POST /a`, `POST - /a`, `POST: /a`, `[POST] /a`, `POST request to /a`. */
const SEPARATOR = String.raw`[\])]?(?:\s*[:–—-]\s*|\s+(?:request\s+)?(?:to\s+)?)`;
const REQUEST_IN_TEXT = new RegExp(
  String.raw`(?:^|[^\p{L}\p{N}_])(${METHOD})${SEPARATOR}(?:${ORIGIN}|${BASE}|(?=(?:\.{3}|…)?/))((?:\{\{ \w+ \}\}|[^\s"\x60])*)`,
  'u',
);

/** A method and a target. `query` is the raw text after `?`, or null. */
export interface RequestLine {
  readonly method: string;
  readonly path: string;
  readonly query: string | null;
}

/** Reads a label that consists of a request, such as `PUT /registry/pods/default/web-1`. */
export function readRequestLine(label: string): RequestLine | null {
  const [, method, target] = REQUEST_LINE.exec(label) ?? [];
  return method === undefined || target === undefined ? null : requestOf(method, target);
}

/** Finds the first request in an arrow's label, such as `Create Pod (POST /api/v1/namespaces/default/pods)`. */
export function findRequest(text: string): RequestLine | null {
  const [, method, rest] = REQUEST_IN_TEXT.exec(withoutMarkup(text)) ?? [];
  if (method === undefined || rest === undefined) return null;
  return requestOf(method, withoutPunctuation(balancedPrefix(rest).replace(/#.*/u, ''), ".,;:!'"));
}

/** `POST /login(user,password)` ends in a list of arguments, but `GET /orders(7)` does not. */
export const withoutArguments = (path: string): string =>
  path.replace(/(?<=[\p{L}\p{N}}])\((?:[\p{L}_]+(?:,[\p{L}_]+)+)?\)$/u, '');

/** Where the first request of a label stands. */
export function requestRange(text: string): { readonly start: number; readonly end: number } | undefined {
  const found = REQUEST_IN_TEXT.exec(text);
  const [whole, method, rest] = found ?? [];
  if (found === null || whole === undefined || method === undefined || rest === undefined) return undefined;
  const target = withoutArguments(withoutPunctuation(balancedPrefix(rest), ".,;:!'"));
  return { start: found.index + whole.indexOf(method), end: found.index + whole.length - rest.length + target.length };
}

/** A URL in prose ends at a bracket that it did not open, or that it does not close. */
function balancedPrefix(text: string): string {
  const open: number[] = [];
  for (const { 0: bracket, index } of text.matchAll(/[()[\]]/gu))
    if (bracket === '(' || bracket === '[') open.push(index);
    else if (open.pop() === undefined) return text.slice(0, index);
  return text.slice(0, open[0]);
}

/** Removes closing punctuation, but keeps an ellipsis. */
function withoutPunctuation(text: string, marks: string): string {
  let end = text.length;
  while (end > 0 && marks.includes(text.charAt(end - 1))) end--;
  return text.slice(0, text.startsWith('...', end) ? end + 3 : end);
}

function requestOf(method: string, target: string): RequestLine {
  const mark = target.indexOf('?');
  const path = withoutPunctuation(mark < 0 ? target : target.slice(0, mark), '.:!');
  return { method, path: path === '' ? '/' : path, query: mark < 0 ? null : target.slice(mark + 1) };
}
