export { faultsHtml } from './html.ts';
export { faultsJunit } from './junit.ts';
export { faultsText } from './text.ts';
