export { EventExpiry } from './event-expiry.ts';
export { createEventWriter, QUEUED_EVENTS_MAX } from './event-writer.ts';
export { NamespaceController } from './namespace-controller.ts';
