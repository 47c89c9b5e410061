export { HISTORY_ATTRIBUTES } from './exchanges.ts';
export { isOfControlPlane } from './history.ts';
export { objectSource } from './source.ts';
export { secondCreationsOf } from './second-creations.ts';
