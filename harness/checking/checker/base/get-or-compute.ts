export { getOrCompute } from '../../../base/collections/index.ts';
