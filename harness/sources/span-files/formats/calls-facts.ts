/** The document in a recording of function calls that describes the project's source. */
import type { CallsFacts, TestStatus } from '../../../core/trace/index.ts';
import { isObject, MalformedSpans, textOf, type JsonObject } from './fields.ts';

export const FIELD = 'asdrawnCalls';
const VERSION = 1;

/** An OTLP/JSON document without spans, which other tools ignore. */
export const callsDocument = (facts: CallsFacts): JsonObject => ({
  resourceSpans: [],
  [FIELD]: { v: VERSION, ...facts },
});

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const textsOf = (value: unknown): string[] => listOf(value).filter((item) => typeof item === 'string');
const objectsOf = (value: unknown): JsonObject[] => listOf(value).filter(isObject);

/** Returns undefined for any other document. */
export function readCallsFacts(document: JsonObject): CallsFacts | undefined {
  const facts = document[FIELD];
  if (facts === undefined) return undefined;
  if (!isObject(facts) || facts['v'] !== VERSION)
    throw new MalformedSpans(`"${FIELD}" is not of version ${VERSION}; a later release may have recorded these calls`);
  return {
    units: objectsOf(facts['units']).map(({ file, owners, functions }) => ({
      file: textOf(file),
      owners: textsOf(owners),
      functions: textsOf(functions),
    })),
    functions: textsOf(facts['functions']),
    absent: objectsOf(facts['absent']).map(({ name, commit, renamedTo, isEdited }) => ({
      name: textOf(name),
      ...(typeof commit === 'string' && { commit }),
      ...(typeof renamedTo === 'string' && { renamedTo }),
      ...(isEdited === true && { isEdited }),
    })),
    gaps: objectsOf(facts['gaps']).map(({ reason, file }) => ({
      reason: textOf(reason),
      ...(typeof file === 'string' && { file }),
    })),
    classes: objectsOf(facts['classes']).map(({ name, bases }) => ({ name: textOf(name), bases: textsOf(bases) })),
    collectionCalls: objectsOf(facts['collectionCalls']).map(({ file, variable, name }) => ({
      file: textOf(file),
      variable: textOf(variable),
      name: textOf(name),
    })),
    mentions: objectsOf(facts['mentions']).map(({ name, files }) => ({ name: textOf(name), files: textsOf(files) })),
    aliases: objectsOf(facts['aliases']).map(({ name, file, alias }) => ({
      name: textOf(name),
      file: textOf(file),
      alias: textOf(alias),
    })),
    unseenMocks: facts['unseenMocks'] === true,
    ...(facts['seen'] !== undefined && { seen: textsOf(facts['seen']) }),
    ...(facts['isBroad'] === true && { isBroad: true }),
    ...(facts['tests'] !== undefined && { tests: objectsOf(facts['tests']).flatMap(testStatusOf) }),
    ...(facts['failedTests'] !== undefined && { failedTests: textsOf(facts['failedTests']) }),
  };
}

const testStatusOf = ({ id, status, mayHaveFailed }: JsonObject): TestStatus[] =>
  status === 'ran' || status === 'not-run' || status === 'gone'
    ? [{ id: textOf(id), status, ...(mayHaveFailed === true && { mayHaveFailed }) }]
    : [];

/** The facts of two recordings, such as those of two test suites. */
export function mergeCallsFacts(one: CallsFacts | undefined, other: CallsFacts): CallsFacts {
  if (one === undefined) return other;
  return {
    units: [...one.units, ...other.units],
    functions: [...one.functions, ...other.functions],
    absent: [...one.absent, ...other.absent],
    gaps: [...one.gaps, ...other.gaps],
    classes: [one, other].flatMap(({ classes = [] }) => classes),
    collectionCalls: [one, other].flatMap(({ collectionCalls = [] }) => collectionCalls),
    mentions: [one, other].flatMap(({ mentions = [] }) => mentions),
    aliases: [one, other].flatMap(({ aliases = [] }) => aliases),
    tests: [one, other].flatMap(({ tests = [] }) => tests),
    ...((one.failedTests ?? other.failedTests) && {
      failedTests: [one, other].flatMap(({ failedTests = [] }) => failedTests),
    }),
    unseenMocks: one.unseenMocks === true || other.unseenMocks === true,
    ...(one.seen && other.seen && { seen: [...one.seen, ...other.seen] }),
    ...(one.isBroad === true && other.isBroad === true && { isBroad: true }),
  };
}
