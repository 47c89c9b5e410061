export { append, groupBy } from '../../../base/collections/index.ts';
