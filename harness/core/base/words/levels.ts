/** The levels of log records, however a logger spells them. */

/** The levels that report no problem, as the source of a regular expression. */
export const CALM_LEVELS = 'TRACE|TRAC|DEBUG|DEBU|DBG|INFO|INF|NOTICE';

const ERROR_LEVELS = 'ERROR|ERRO|ERR|FATAL|FATA|FTL|CRITICAL|CRIT|SEVERE|ALERT|EMERG|D?PANIC';

/** All levels, as the source of a regular expression. */
export const LEVELS = `${CALM_LEVELS}|WARNING|WARN|WRN|${ERROR_LEVELS}`;

/** By logger: an error's level or a worse one. */
const SPELLINGS = {
  word: String.raw`\b(?:${ERROR_LEVELS})\b`,
  field: String.raw`\b(?:[Ll]evel|lvl|[Ss]everity|@l)"?[=:] ?"?(?:ero?r|erro|crit|[Cc]ritical|severe|alert|emerg|dpanic)\b`,
  nginx: String.raw`\[(?:\w*:)?(?:crit|alert|emerg)\]`,
  dotnet: String.raw`(?<!\S)crit: `,
  klog: String.raw`(?<!\S)[EF]\d{4}(?= \d\d:)`,
  glog: String.raw`(?<!\S)[EF]\d{8}(?= \d\d:)`,
  ruby: String.raw`(?<!\S)[EF], \[`,
  letter: String.raw`\[[EF][\] ]|(?<=^|\d )[EF]\/(?=\w)|"s":"[EF]"`,
  pino: String.raw`"level": ?[56]0\b`,
  python: String.raw`"levelno": ?[45]0\b`,
  openTelemetry: String.raw`"[Ss]everity_?[Nn]umber": ?(?:1[7-9]|2[0-4])\b`,
  journald: String.raw`"PRIORITY": ?"[0-3]"`,
};
const ERROR_LEVEL = new RegExp(Object.values(SPELLINGS).join('|'));

/** In syslog's `<11>`, the level is the remainder of a division by 8. */
const SYSLOG_PRIORITY = /^<(\d{1,3})>/;
const SYSLOG_ERROR = 3;

/** The numbers that are levels, as the source of a regular expression. */
export const LEVEL_DIGITS = String.raw`(?<=^<|"(?:level|levelno|[Ss]everity_?[Nn]umber|PRIORITY)": ?"?)\d+`;

/** The level of a record as it is written, if it is that of an error. */
export function errorLevelIn(text: string): string | undefined {
  const [priority, number] = SYSLOG_PRIORITY.exec(text) ?? [];
  return Number(number) % 8 <= SYSLOG_ERROR ? priority : ERROR_LEVEL.exec(text)?.[0];
}
