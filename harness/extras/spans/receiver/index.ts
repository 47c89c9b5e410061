export { formatAddress, isLoopback, LOOPBACK } from './address.ts';
export type { Address } from './address.ts';
export { exporterEnvironment, proxyExemption, SDK_CONFIG_VARIABLES } from './environment.ts';
export type { Environment } from './environment.ts';
export { RECEIVER_SOURCE } from './intake.ts';
export type { Page } from './pages.ts';
export { startReceiver } from './receiver.ts';
export type { Receiver, ReceiverOptions } from './receiver.ts';
