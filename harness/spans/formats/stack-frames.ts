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
  /(?:site|dist)-packages|[\\/]lib[\\/]python\d|^<frozen |node_modules|^node:|\/pkg\/mod\/|@v\d+\.\d|\/go[\d.-]*\/src\/(?:runtime|net|database|testing|reflect)\//u;
const LIBRARY_NAME =
  /^(?:javax?|jakarta|jdk|sun|kotlinx?|reactor|okhttp3|org\.(?:springframework|apache|hibernate|postgresql|eclipse)|com\.(?:zaxxer|mysql|fasterxml)|io\.(?:opentelemetry|grpc|netty|micrometer)|System|Microsoft|Npgsql|Grpc|runtime|go\.opentelemetry)[./]|^panic$/u;

/** The innermost frame outside libraries, or else the innermost one, as `name (file:line)`. */
export function topFrameOf(stack: string): string | undefined {
  // Python lists the innermost frame last, and a cause before the exception that it led to.
  const isReversed = / File "[^"\n]{1,500}", line \d/u.test(stack.slice(0, CHARACTERS_MAX));
  const lines = (isReversed ? stack.slice(-CHARACTERS_MAX) : stack.slice(0, CHARACTERS_MAX)).split(/\r?\n/u);
  const frames = lines.flatMap((line, index) => frameOf(line, lines[index - 1] ?? '') ?? []);
  if (isReversed) frames.reverse();
  const top = frames.find(({ name, place }) => !LIBRARY_PLACE.test(place) && !LIBRARY_NAME.test(name)) ?? frames[0];
  if (top === undefined) return undefined;
  return top.name === '' || top.place === '' ? top.name + top.place : `${top.name} (${top.place})`;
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
