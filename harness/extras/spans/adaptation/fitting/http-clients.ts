/** What an HTTP request or reply says about its client. */
import type { TraceEvent } from '../../../../core/trace/index.ts';

const REDIRECTS: ReadonlySet<number | undefined> = new Set([301, 302, 303, 307, 308]);

/** Whether the reply sends its client to another URL. */
export const isRedirect = (reply: TraceEvent | undefined): boolean => REDIRECTS.has(reply?.status);

/** Whether a browser made the request. */
export const isFromBrowser = ({ attributes }: TraceEvent): boolean =>
  String(attributes?.['user_agent.original'] ?? '').startsWith('Mozilla/');

/** Whether the response is an HTML page. Spans lack the content type, so there any `GET` of a browser may be one. */
export function isPageRequest(request: TraceEvent): boolean {
  const { span, attributes = {} } = request;
  return span?.isExchange === true
    ? String(attributes['http.response.header.content-type']).startsWith('text/html')
    : attributes['http.request.method'] === 'GET' && isFromBrowser(request);
}
