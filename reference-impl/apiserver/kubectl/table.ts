import type { Request } from 'express';
import { columnsOf, own, textAt } from '../../api/index.ts';
import type { JsonObject, Resource } from '../../api/index.ts';
import { queryOf } from '../selection.ts';

const META_VERSION = 'meta.k8s.io/v1';

/** Formats objects as a `Table`. `metadata` is that of the list; a single object supplies its own version. */
export type ToTable = (objects: readonly JsonObject[], metadata?: JsonObject) => JsonObject;

/** Returns a formatter if the request asks for a table, as `kubectl get` does. */
export function tableFormatOf(request: Request, resource: Resource, now: () => Date): ToTable | undefined {
  if (request.headers.accept?.includes('as=Table') !== true) return undefined;
  const columns = columnsOf(resource.name);
  const include = queryOf(request.originalUrl).text('includeObject');
  return (objects, metadata = { resourceVersion: textAt(objects[0], 'metadata', 'resourceVersion') }) => ({
    kind: 'Table',
    apiVersion: META_VERSION,
    metadata,
    columnDefinitions: columns.map(({ name, isWide }) => ({
      name,
      type: 'string',
      format: name === 'Name' ? 'name' : '',
      description: '',
      priority: isWide === true ? 1 : 0,
    })),
    rows: objects.map((object) => ({
      cells: columns.map(({ cell }) => (cell(object, now().getTime()) ?? '') || '<none>'),
      object: rowObject(object, include),
    })),
  });
}

function rowObject(object: JsonObject, include: string | undefined): JsonObject | null {
  if (include === 'None') return null;
  if (include === 'Object') return object;
  return { kind: 'PartialObjectMetadata', apiVersion: META_VERSION, metadata: own(object, 'metadata') };
}
