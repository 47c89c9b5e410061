import { bundleOf } from './bundle.ts';
import type * as Checks from './checks.ts';

let loading: Promise<typeof Checks> | undefined;

/** Imports checks.ts as one bundle, which takes a fraction of the time. */
export const loadChecks = (): Promise<typeof Checks> =>
  (loading ??= bundleOf('checks.ts').then(({ url }) => import(url.href) as Promise<typeof Checks>));
