/** The ordered list of conventions. */
import type { SpanFacts } from '../trace/index.ts';
import type { Attributes, Convention } from './convention.ts';
import { database } from './database.ts';
import { http } from './http.ts';
import { messaging } from './messaging.ts';
import { other } from './other.ts';
import { rpc } from './rpc.ts';

/** Higher-level protocols come first, because their spans often have the attributes of their transport too. */
export const CONVENTIONS: readonly Convention[] = [database, rpc, http, messaging, other];

const BY_NAME = new Map(CONVENTIONS.map((convention) => [convention.name, convention]));

/** The first convention that recognizes a call with these attributes. */
export const recognize = (attributes: Attributes, spanName: string): Convention =>
  CONVENTIONS.find((convention) => convention.recognizes(attributes, spanName)) ?? other;

/** The convention of an event. */
export const conventionOf = (span: SpanFacts | undefined): Convention =>
  BY_NAME.get(span?.convention ?? span?.protocol ?? '') ?? other;
