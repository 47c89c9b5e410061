import type { Form } from '../types.ts';
import { callsOfLockedTest, callsWithoutLock } from './calls.ts';
import { nativeEvents, plainEvents, plainEventsWithReceipts } from './events.ts';
import { kubernetesWithInstance, kubernetesWithoutBinding } from './kubernetes.ts';
import { largeNativeTrace, largeSpanTrace } from './large.ts';
import { logLines } from './log-lines.ts';
import { spans } from './spans.ts';

/** Every kind of trace that the table is checked in. */
export const FORMS: readonly Form[] = [
  nativeEvents,
  plainEvents,
  plainEventsWithReceipts,
  logLines,
  spans,
  callsWithoutLock,
  callsOfLockedTest,
  kubernetesWithoutBinding,
  kubernetesWithInstance,
  largeNativeTrace,
  largeSpanTrace,
];
