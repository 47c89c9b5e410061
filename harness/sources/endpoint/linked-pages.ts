/** Decides how far the links of one response are followed. */
import type { Finding } from '../../core/trace/findings.ts';
import { unfollowedLink } from './failures.ts';
import type { NextLink } from './next-link.ts';

/** Some servers link every page to another, also after their last event. */
export const EMPTY_PAGES_MAX = 100;

/** A page that has been read. */
export interface LinkedPage {
  readonly url: URL;
  readonly next: NextLink | undefined;
  readonly isEmpty: boolean;
  /** The server has said in another way that all events have been read. */
  readonly isLast: boolean;
}

/** What to do after a page. */
export type Step =
  | { readonly kind: 'follow'; readonly url: URL }
  | { readonly kind: 'end' }
  | { readonly kind: 'too-many-empty' }
  | { readonly kind: 'fail'; readonly failure: Finding };

export class LinkedPages {
  readonly #visited = new Set<string>();
  /** The pages since the latest event. A server that filters its pages may have more events after any number of them. */
  #empty: string[] = [];

  after({ url, next, isEmpty, isLast }: LinkedPage): Step {
    this.#visited.add(url.href);
    this.#empty = isEmpty ? [...this.#empty, url.href] : [];
    if (next === undefined || (isLast && this.#empty.length > 1)) return { kind: 'end' };
    if (typeof next === 'string') return { kind: 'fail', failure: unfollowedLink(next) };
    // An empty page that links to itself is where later events will appear.
    if (this.#empty.includes(next.href)) return { kind: 'end' };
    if (this.#visited.has(next.href)) return { kind: 'fail', failure: unfollowedLink('repeated') };
    return this.#empty.length < EMPTY_PAGES_MAX ? { kind: 'follow', url: next } : { kind: 'too-many-empty' };
  }
}
