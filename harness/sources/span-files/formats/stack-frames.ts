/** Finds the top frame of a stack trace from Python, Java, Go, Node or .NET. */

interface Frame {
  readonly name: string;
  /** `file:line`, or empty. */
  readonly place: string;
}

/** Only this much of a stack trace is searched, and longer lines are skipped. */
const CHARACTERS_MAX = 30_000;
const LINE_MAX = 500;

const PYTHON = /^[\s|]*File "(?<file>[^"]+)", line (?<line>\d+)(?:, in (?<name>.+))?$/u;
/** Go prints the function on the line above. */
const GO = /^\s+(?<file>\S.*\.go):(?<line>\d+)(?: \+0x[\da-f]+)?$/u;
const FORMATS: readonly RegExp[] = [
  PYTHON,
  GO,
  // Node
  /^\s*at (?:async )?(?:(?<name>.+?) \()?(?:file:\/\/)?(?<file>[^()]+?):(?<line>\d+):\d+\)?(?: \{)?$/u,
  // Java
  /^\s*at (?:[\w.@-]*\/){0,2}(?<name>[^\s(]+)\((?<file>[\w$-]+\.\w+)(?::(?<line>\d+))?\)(?: ~?\[.*\])?$/u,
  // .NET
  /^\s*at (?<name>[^\s(]+)\([^()]*\)(?: in (?<file>.+):line (?<line>\d+))?$/u,
];

const LIBRARY_PLACE =
  /(?:site|dist)-packages|[\\/]lib(?:64)?[\\/]python\d|[\\/]Python\d+[\\/]Lib[\\/]|(?:^|\()(?:<[^>]*>:\d|node:)|node_modules|\.yarn[\\/]|\/vendor\/|\/pkg\/mod\/|@v\d+\.\d|\/(?:local|lib|libexec|opt|sdk)\/go(?:lang)?[\d.-]*\/src\/|\/go[\d.-]*\/src\/(?:runtime|net|database|testing|reflect)\//u;
const LIBRARY_PACKAGES = [
  'javax?|jakarta|jdk|sun|kotlinx?|scala|akka|reactor|okhttp3|okio|retrofit2|feign|oracle|redis\\.clients|software\\.amazon',
  'org\\.(?:springframework|apache|hibernate|postgresql|eclipse|glassfish|jboss|junit|jooq|mybatis|mariadb|sqlite|h2)',
  'com\\.(?:sun|zaxxer|mysql|fasterxml|mongodb|rabbitmq|amazonaws|google\\.(?:common|gson|protobuf))',
  'io\\.(?:opentelemetry|grpc|netty|micrometer|lettuce|vertx|quarkus|micronaut|ktor|undertow|github\\.resilience4j)',
  'System|Microsoft|Npgsql|Grpc|Polly|Dapper|Newtonsoft|StackExchange',
  'runtime|net/http|database/sql|encoding/json|go\\.opentelemetry',
];
const LIBRARY_NAME = new RegExp(`^(?:${LIBRARY_PACKAGES.join('|')})[./]|^panic(?: |$)`, 'u');

/** Whether a frame or code location, as `name (file:line)`, belongs to a runtime, a framework or an installed package. */
export const isLibraryCode = (location: string): boolean => LIBRARY_PLACE.test(location) || LIBRARY_NAME.test(location);

/** The innermost frame outside libraries, or else the innermost one, as `name (file:line)`. */
export function topFrameOf(stack: string): string | undefined {
  // Python lists the innermost frame last, and a cause before the exception that it led to.
  const isReversed = / File "[^"\n]{1,500}", line \d/u.test(stack.slice(0, CHARACTERS_MAX));
  const lines = (isReversed ? stack.slice(-CHARACTERS_MAX) : stack.slice(0, CHARACTERS_MAX)).split(/\r?\n/u);
  const frames = lines.flatMap((line, index) => frameOf(line, lines[index - 1] ?? '') ?? []);
  if (isReversed) frames.reverse();
  const locations = frames.map(({ name, place }) =>
    name === '' || place === '' ? name + place : `${name} (${place})`,
  );
  return locations.find((location) => !isLibraryCode(location)) ?? locations[0];
}

function frameOf(text: string, previous: string): Frame | undefined {
  const format = text.length > LINE_MAX ? undefined : FORMATS.find((one) => one.test(text));
  if (format === undefined) return undefined;
  const { name = '', file = '', line } = format.exec(text)?.groups ?? {};
  return {
    name: format === GO ? previous.slice(0, LINE_MAX).replace(/\([^()]*\)$/u, '') : name,
    place: line === undefined ? file : `${file}:${line}`,
  };
}
