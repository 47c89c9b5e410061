/** Reads what Docker, Kubernetes, syslog and loggers write before a record. */
import { CALM_LEVELS } from '../../../base/words/index.ts';
import { withoutColors } from './colors.ts';

/** What a line says apart from its record. */
export interface Prefix {
  readonly container: string | undefined;
  readonly time: string | undefined;
  /** A level shows that a logger wrote the line, so the text behind it is the logger's message. */
  readonly hasLevel: boolean;
  /** The line without the known parts. */
  readonly rest: string;
}

/**
 * `web-1  | ` of `docker compose logs`, or `[pod/web-1/app] ` of `kubectl logs --prefix`. A number before a bar is a time,
 * and a word with a capital begins a row of a table, as in `Heartbeat | charger | ok`.
 */
export const CONTAINER = /^(?:(?![\d.T-]+ |[A-Z][A-Za-z]* \| .* \| )([A-Za-z\d][\w.-]*) +\| ?|\[pod\/([^\]\s]+)\] ?)/;
const TIME = String.raw`\d{4}[-/]\d\d[-/]\d\d[T ][\d:.,]+(?:Z|[+-][\d:]+)?`;
/** A warning or an error may be about a message that was not sent, so its level stays in the text. */
const LEVEL = `(?:${CALM_LEVELS}|${CALM_LEVELS.toLowerCase()})`;
const LOGGER = String.raw`[\w./-]+`;
/** Each may be absent. */
const PARTS = [
  // `--timestamps` or a logger, or syslog
  String.raw`\[?(?<time>${TIME})\]?\s+|[A-Z][a-z]{2} [ \d]\d [\d:.]+ `,
  // The stream that a container runtime names, or syslog's host and process
  String.raw`std(?:out|err) F |\S+ [\w.-]+\[\d+\]: `,
  // The logger's time behind the collector's
  String.raw`\[?(?<ownTime>${TIME})\]?\s+|\d\d?:\d\d[\d:.]*(?:[AP]M)? `,
  `(?<level>${[
    // Python
    `${LEVEL}:${LOGGER}:`,
    `- (?:${LOGGER} - )?${LEVEL} - `,
    // klog
    String.raw`I\d{4} [\d:.]+ +\d+ \S+\] `,
    // zap, with the logger's name and the caller
    String.raw`${LEVEL}\t(?:${LOGGER}\t)?\S+:\d+\t`,
    // A logger's name has a dot, unlike `[dropped]`.
    String.raw`\[?${LEVEL}(?:\[[\w:+-]+)?(?: *\])?:?\s+(?:\[?\w+\.[\w.]+\]?(?::| -)? )?`,
  ].join('|')})`,
];
const TIME_AND_LEVEL = new RegExp(`^${PARTS.map((part) => `(?:${part})?`).join('')}`);

/** Splits the known parts from the start of a line. */
export function readPrefix(colored: string): Prefix {
  const line = withoutColors(colored);
  const [name = '', compose, pod] = CONTAINER.exec(line) ?? [];
  const behindName = line.slice(name.length);
  const { time, ownTime, level } = { ...TIME_AND_LEVEL.exec(behindName)?.groups };
  return {
    container: compose ?? pod,
    time: time ?? ownTime,
    hasLevel: level !== undefined,
    rest: behindName.replace(TIME_AND_LEVEL, '').trim(),
  };
}
