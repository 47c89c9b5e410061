import { FuzzError } from '../../core/base/diagnostics/index.ts';

/** The endpoint has skipped or reordered events, so the verdicts on its earlier scenarios cannot be trusted either. */
export class UnreliableTrace extends FuzzError {}
