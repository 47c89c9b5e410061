import { createResource, type SpanAttributes, type SpanResource } from '../span.ts';

const RECENT_MAX = 32;
const recent: { readonly resource: SpanResource; readonly size: number }[] = [];

/** Like `createResource`, but reuses a recent equal resource. Every request of a process repeats the same one. */
export function sharedResource(attributes: SpanAttributes): SpanResource {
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
  if (recent.unshift({ resource, size: keys.length }) > RECENT_MAX) recent.pop();
  return resource;
}
