import { memoizeShared } from '../../../core/operations/index.ts';
import { createResource, type SpanAttributes, type SpanResource } from '../span.ts';

const RECENT_MAX = 32;
/** Larger resources are not kept, because no limit on spans would cover their memory. */
const KEPT_CHARS_MAX = 16_384;
const recent: { readonly resource: SpanResource; readonly size: number }[] = [];

/** Like `createResource`, but reuses a recent equal resource. Every request of a process repeats the same one. */
export const sharedResource = memoizeShared(findOrCreate);

function findOrCreate(attributes: SpanAttributes): SpanResource {
  const keys = Object.keys(attributes);
  const service = attributes['service.name'];
  const known = recent.find(
    ({ resource, size }) =>
      resource.service === service &&
      size === keys.length &&
      keys.every((key) => resource.attributes[key] === attributes[key]),
  );
  if (known !== undefined) return known.resource;
  const resource = createResource(attributes);
  const chars = keys.reduce((sum, key) => sum + key.length + String(attributes[key]).length, 0);
  if (chars <= KEPT_CHARS_MAX && recent.unshift({ resource, size: keys.length }) > RECENT_MAX) recent.pop();
  return resource;
}
