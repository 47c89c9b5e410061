export { EventExpiry } from './event-expiry.ts';
export { createEventWriter } from './event-writer.ts';
export { NamespaceController } from './namespace-controller.ts';
