/** Recognizes the traffic of development tools, which is not part of the application. */
import { headerOf } from '../record/part.ts';
import type { View } from './collector.ts';

const PATHS = [
  // The Chrome DevTools protocol and WebDriver BiDi, as Playwright and Puppeteer use them.
  /^\/devtools\/(?:browser|page)\//,
  /^\/json\/(?:version|list|protocol)\/?$/,
];
const USER_AGENT = /^(?:OTel-OTLP-Exporter|selenium\/|webdriver\/|Puppeteer )/i;

/** `ownUrls` are the addresses of our OTLP receiver. */
export function isToolTraffic({ request: { url, headers } }: View, ownUrls: readonly string[]): boolean {
  const path = url.replace(/^\w+:\/\/[^/]*|\?.*/g, '');
  return (
    ownUrls.some((own) => url.startsWith(`${own}/`)) ||
    PATHS.some((pattern) => pattern.test(path)) ||
    USER_AGENT.test(headerOf(headers, 'user-agent') ?? '') ||
    headerOf(headers, 'x-playwright-browser') !== undefined
  );
}
