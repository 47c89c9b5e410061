/** What to do when a command sends no spans, for each language. */

interface Language {
  readonly name: string;
  /** `--calls` has a recorder for it. */
  readonly hasRecorder?: true;
  /** The names of programs that run this language, and of its source files. */
  readonly word: RegExp;
  /** The files at the root of a project in this language. */
  readonly projectFile: RegExp;
  readonly hint: string;
}

const LANGUAGES: readonly Language[] = [
  {
    name: 'Node.js',
    hasRecorder: true,
    word: /^(?:node|npm|npx|pnpm|yarn|bun|tsx|ts-node|jest|vitest|mocha)$|\.[cm]?[jt]s$/,
    projectFile: /^package\.json$/,
    hint: 'add --calls or --capture if it has no OpenTelemetry; otherwise load the SDK first, as with NODE_OPTIONS="--require @opentelemetry/auto-instrumentations-node/register", and flush it (sdk.shutdown()) before the process exits; ES modules also need its loader hook',
  },
  {
    name: 'Python',
    hasRecorder: true,
    word: /^(?:python[\d.]*|py|pytest|tox|nox|uv|poetry|pipenv|hatch|pdm|gunicorn|uvicorn|flask|celery|opentelemetry-instrument)$|\.py$/,
    projectFile: /^(?:pyproject\.toml|requirements.*\.txt|setup\.py|manage\.py|Pipfile)$/,
    hint: 'install opentelemetry-distro and opentelemetry-exporter-otlp, run "opentelemetry-bootstrap -a install", and start the program with opentelemetry-instrument; if only the HTTP exporter is installed, set OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf',
  },
  {
    name: 'Java',
    hasRecorder: true,
    word: /^(?:java|mvnw?|gradlew?|sbt|kotlin)$|\.(?:jar|java)$/,
    projectFile: /^(?:pom\.xml|build\.gradle(?:\.kts)?|build\.sbt)$/,
    hint: 'add -javaagent:opentelemetry-javaagent.jar to the JVM that runs the application (argLine in Maven, jvmArgs in Gradle), and remove any -Dotel.exporter.* option, which overrides the environment',
  },
  {
    name: 'Go',
    word: /^(?:go|gotestsum|ginkgo)$|\.go$/,
    projectFile: /^go\.(?:mod|work)$/,
    hint: 'pass otel.SetTracerProvider a provider with an otlptracehttp or otlptracegrpc exporter without WithEndpoint, and call its Shutdown before exit (os.Exit skips deferred calls); add -count=1 to go test, because cached tests do not run',
  },
  {
    name: '.NET',
    word: /^dotnet$|\.(?:dll|csproj|sln)$/,
    projectFile: /\.(?:[cf]sproj|slnx?)$/,
    hint: 'call AddOpenTelemetry().WithTracing(...) with your instrumentations, AddSource and AddOtlpExporter() without an Endpoint, and dispose of the host or TracerProvider before exit',
  },
  {
    name: 'Ruby',
    word: /^(?:ruby|bundle|rake|rails|rspec|puma)$|\.rb$/,
    projectFile: /^Gemfile$/,
    hint: 'add the gems opentelemetry-sdk, opentelemetry-exporter-otlp and opentelemetry-instrumentation-all, call OpenTelemetry::SDK.configure(&:use_all), and call OpenTelemetry.tracer_provider.shutdown in at_exit',
  },
  {
    name: 'PHP',
    word: /^(?:php|phpunit|composer|artisan|pest)$|\.php$/,
    projectFile: /^composer\.json$/,
    hint: 'install the opentelemetry extension, open-telemetry/sdk and open-telemetry/exporter-otlp, and set OTEL_PHP_AUTOLOAD_ENABLED=true',
  },
  {
    name: 'Rust',
    word: /^cargo$/,
    projectFile: /^Cargo\.toml$/,
    hint: 'build a tracer provider with an opentelemetry-otlp exporter without with_endpoint, and call its shutdown() before exit',
  },
];

/** The programs that start containers. */
export const CONTAINER_WORD = /^(?:docker|docker-compose|podman|podman-compose|kubectl)$/;
const CONTAINER_HINT =
  'containers do not inherit the OTEL_* variables: give the receiver a fixed address with --listen, and set OTEL_EXPORTER_OTLP_ENDPOINT to it in each container';
const PROXY_HINT = '--proxy VARIABLE=URL records HTTP requests without any instrumentation';
const GENERAL_HINT =
  'start the OpenTelemetry SDK before the application code, let its exporter use OTEL_EXPORTER_OTLP_ENDPOINT, and flush it before the process exits; without OpenTelemetry, use --calls, --capture or --proxy';

/** The words of a command, including those inside a shell line. */
export const wordsOf = (command: readonly string[]): readonly string[] =>
  command.flatMap((argument) => argument.split(/[\s;&|()'"]+/));

/** The language of a command, by its words. For `make test` and the like, the files in its folder decide. */
function languageOf(command: readonly string[], projectFiles: readonly string[]): Language | 'container' | undefined {
  for (const word of wordsOf(command)) {
    const name = word.replace(/^.*[\\/]|\.(?:exe|cmd|bat)$/gi, '');
    const found = CONTAINER_WORD.test(name) ? 'container' : LANGUAGES.find((row) => row.word.test(name));
    if (found !== undefined) return found;
  }
  const [only, other] = LANGUAGES.filter(({ projectFile }) => projectFiles.some((file) => projectFile.test(file)));
  return other === undefined ? only : undefined;
}

/** How to make the command send spans. */
export function noSpansHint(command: readonly string[], projectFiles: readonly string[]): string {
  const language = languageOf(command, projectFiles);
  if (language === undefined) return GENERAL_HINT;
  if (language === 'container') return CONTAINER_HINT;
  const { name, hint, hasRecorder } = language;
  return `for ${name}, ${hint}${hasRecorder ? '' : `; --calls cannot record ${name}, but ${PROXY_HINT}`}`;
}

/** If `--calls` has no recorder for the command's language: a clause that says so, and what works instead. */
export function unsupportedLanguage(
  command: readonly string[],
  projectFiles: readonly string[],
): readonly [why: string, hint: string] | undefined {
  const language = languageOf(command, projectFiles);
  if (typeof language !== 'object' || language.hasRecorder) return undefined;
  return [
    `it has no recorder for ${language.name}, only for Node.js, Python and Java`,
    `check OpenTelemetry spans instead: ${language.hint}; spans with a code.function.name attribute count as function calls, and ${PROXY_HINT}`,
  ];
}
