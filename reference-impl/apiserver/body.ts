import type { Request } from 'express';
import { applyJsonPatch, applyMergePatch, applyStrategicMergePatch, nestsTooDeep, NESTING_MAX } from '../api/index.ts';
import { decodeProtobuf, isJsonArray, isJsonObject, isProtobuf } from '../api/index.ts';
import type { Json, JsonObject } from '../api/index.ts';
import { badRequest, failure, unsupportedMediaType } from './status-error.ts';

const JSON_TYPE = 'application/json';
const OBJECT_TYPES = [JSON_TYPE, 'application/vnd.kubernetes.protobuf'];

/** Decodes a JSON or protobuf body. Undefined if the body is empty. */
export function parseBody(bytes: unknown): Json | undefined {
  if (!Buffer.isBuffer(bytes) || bytes.length === 0) return undefined;
  const value = isProtobuf(bytes) ? parseProtobuf(bytes) : parse(bytes.toString('utf8'));
  if (nestsTooDeep(value)) throw badRequest(`the body of the request nests deeper than ${NESTING_MAX} levels`);
  return value;
}

function parseProtobuf(bytes: Buffer): Json {
  const decoded = decodeProtobuf(bytes);
  if (!decoded.ok) throw badRequest(decoded.message);
  return decoded.value;
}

function parse(text: string): Json {
  try {
    return JSON.parse(text) as Json;
  } catch (error) {
    // The parser's message quotes the body, so only its position is reported.
    const place = error instanceof Error ? (/position \d+/.exec(error.message)?.[0] ?? 'its end') : 'an unknown place';
    throw badRequest(`the body of the request is not valid JSON: error at ${place}`);
  }
}

/** The media type of a body, without parameters. Default: JSON. */
function mediaTypeOf(request: Request): string {
  return (request.get('content-type') ?? JSON_TYPE).split(';', 1)[0]?.trim().toLowerCase() ?? '';
}

/** Rejects bodies that are neither JSON nor protobuf. */
export function requireObjectType(request: Request): void {
  const type = mediaTypeOf(request);
  if (!OBJECT_TYPES.includes(type)) throw unsupportedMediaType(type, OBJECT_TYPES);
}

type ApplyPatch = (target: JsonObject) => JsonObject;

/** The patch implementation for each media type. */
const PATCHES: ReadonlyMap<string, (patch: Json) => ApplyPatch> = new Map([
  ['application/json-patch+json', jsonPatch],
  ['application/merge-patch+json', mergePatch],
  ['application/strategic-merge-patch+json', strategicMergePatch],
]);

/** Returns a function that applies the request's patch. */
export function patchOf(request: Request, body: Json | undefined): ApplyPatch {
  const type = mediaTypeOf(request);
  const patch = PATCHES.get(type);
  if (patch === undefined) throw unsupportedMediaType(type, [...PATCHES.keys()]);
  if (body === undefined) throw badRequest('the body of a patch is empty');
  return patch(body);
}

function jsonPatch(patch: Json): ApplyPatch {
  // Clients that default to this media type often send an object by mistake.
  if (!isJsonArray(patch)) throw badRequest('a JSON patch must be a list of operations');
  return (target) => required(applyJsonPatch(target, patch));
}

function mergePatch(patch: Json): ApplyPatch {
  if (!isJsonObject(patch)) throw badRequest('a merge patch must be an object');
  return (target) => required({ ok: true, value: applyMergePatch(target, patch) });
}

function strategicMergePatch(patch: Json): ApplyPatch {
  if (!isJsonObject(patch)) throw badRequest('a strategic merge patch must be an object');
  return (target) => required(applyStrategicMergePatch(target, patch));
}

function required(patched: ReturnType<typeof applyJsonPatch>): JsonObject {
  if (!patched.ok && patched.kind === 'malformed') throw badRequest(patched.message);
  if (!patched.ok) {
    throw failure({
      code: 422,
      reason: 'Invalid',
      message: `the server rejected our request due to an error in our request: ${patched.message}`,
    });
  }
  if (!isJsonObject(patched.value) || nestsTooDeep(patched.value))
    throw badRequest('the patch does not yield an object');
  return patched.value;
}
