/** Reads the attributes that `Frame.java`, `Job.java` and `Extension.java` write. */
import type { Span } from '../../../../sources/span-files/index.ts';
import { callOf, functionOf, textOf, type SpanCall, type SpanCode } from '../span-records.ts';
import type { JavaClasses } from './classes.ts';

/** Classes that are never participants: the JDK's basic ones, and those that proxies and mocks add. */
const HIDDEN_TYPE =
  /^(?:java\.(?:lang|io|util)|jdk|com\.sun\.proxy|org\.mockito|org\.springframework\.(?:aop|cglib|core)|io\.opentelemetry\.javaagent)\.|\$(?:\$|MockitoMock|Proxy)/;

/** Returns a function that turns a span into a call. Calls share their descriptions, since a run may have a million. */
export function createSpanReader(classes: JavaClasses, callsMax: number): (span: Span) => SpanCall {
  const codes = new Map<string, SpanCode | undefined>();
  return (span) => {
    const own = (name: string): string | undefined => textOf(span, `asdrawn.java.${name}`);
    const call = callOf(span);
    const fields = ['name', 'types', 'site', 'body', 'mock'].map(own);
    const key = fields.join('\n');
    if (!codes.has(key)) codes.set(key, codeOf(fields, classes));
    const test = own('test');
    return {
      ...call,
      // Its parent was current before the test began, and would make it a part of set-up or of an earlier test.
      ...(own('detached') !== undefined && { parentSpanId: undefined }),
      code: codes.get(key) ?? call.code ?? repositoryCodeOf(span, classes),
      error: own('error')?.split(/[.$]/).at(-1) ?? call.error,
      test: testOf(test, classes),
      isCut: own('cut') !== undefined,
      isOpen: own('open') !== undefined,
      dropped: (['future', 'lazy'] as const).find((kind) => kind === own('dropped')),
      isHandOff: span.scope === 'asdrawn' && own('name') === undefined,
      unfollowed: unfollowedOf(own('unfollowed'), classes),
      gap:
        own('full') === undefined
          ? undefined
          : `a call has more than ${callsMax} calls below it (raise --max-nested-calls)`,
    };
  };
}

/** The file of a class, which may be nested. */
export const fileOf = (type: string, classes: JavaClasses): string | undefined =>
  classes.get(type.split('$')[0] ?? '')?.file;

const simpleNameOf = (type: string): string => type.replace(/\$\d.*/, '').replace(/.*[.$]/, '');

function codeOf(fields: readonly (string | undefined)[], classes: JavaClasses): SpanCode | undefined {
  const [name, hierarchy = '', site = '', body = '', mock] = fields;
  if (name === undefined) return undefined;
  const [caller = '', callerLine, receiver = '', unused] = site.split(' ');
  const [owner = '', line] = body.split(' ');
  const [file, callerFile, module] = [owner, caller, receiver].map((type) => fileOf(type, classes));
  const types = [owner, ...hierarchy.split(' ')].filter((type) => type !== '' && !HIDDEN_TYPE.test(type));
  const isTest = (type: string): boolean => classes.get(type.split('$')[0] ?? '')?.role === 'TEST';
  const foreign = types.find((type) => fileOf(type, classes) === undefined);
  return {
    name,
    owners: [...new Set(types.filter((type) => !isTest(type)).map(simpleNameOf))],
    ...(file !== undefined && { file, ...(Number(line) > 0 && { line: Number(line) }) }),
    // A call site in a test only joins a proxy's work to the method behind it.
    ...(callerFile !== undefined &&
      !isTest(caller) && {
        ...{ callerFile, callerLine: Number(callerLine), receiver: [simpleNameOf(receiver)] },
        isUnused: unused === 'true',
        ...(module !== undefined && { module }),
      }),
    ...(file === undefined && foreign !== undefined && { library: foreign.replace(/\.[^.]*$/, '') }),
    // A spy runs the project's method after all.
    ...(file === undefined && mock !== undefined && { isMock: true }),
  };
}

/** The agent's span for a Spring Data repository. It stands alone if there was no call site, as with `orders::save`. */
function repositoryCodeOf(span: Span, classes: JavaClasses): SpanCode | undefined {
  const found = span.scope.includes('spring-data') ? functionOf(span) : undefined;
  if (found === undefined) return undefined;
  const { namespace: type, name } = found;
  const module = fileOf(type, classes);
  return {
    name,
    owners: [simpleNameOf(type)],
    library: 'org.springframework.data',
    ...(module !== undefined && { module }),
  };
}

function unfollowedOf(text: string | undefined, classes: JavaClasses): SpanCall['unfollowed'] {
  if (text === undefined) return undefined;
  const [type = '', line = '', names = ''] = text.split(' ');
  const place = `${fileOf(type, classes) ?? type}:${line}`;
  return names
    .split(',')
    .map((name) => ({ name, reason: `${place} passes on a job that calls ${name}, which no test ran` }));
}

/** Reads a test as the extension names it: `CLASS METHOD`, `setup` or `none`. */
export function testOf(text: string | undefined, classes: JavaClasses): SpanCall['test'] {
  if (text === undefined || text === 'none') return undefined;
  if (text === 'setup') return { name: 'set-up', isSetup: true };
  const [type = '', method = ''] = text.split(' ');
  const file = fileOf(type, classes);
  return { name: `${type.replace(/.*\./, '').replaceAll('$', '.')}.${method}`, ...(file !== undefined && { file }) };
}
