/** An argument as it can be pasted into the platform's shell. */
export const shellWord = (text: string): string => (process.platform === 'win32' ? windowsWord : posixWord)(text);

/** The text that the shell reads as exactly this value, behind a part of its line that may have opened quotes. */
export function shellText(value: string, before: string): string {
  if (process.platform === 'win32') return before.split('"').length % 2 === 0 ? value : windowsWord(value);
  const [open] = /['"]/.exec(before.replace(/\\.|'[^']*'|"(?:[^"\\]|\\.)*"|(['"]).*/gs, '$1')) ?? [];
  if (open === '"') return value.replace(/["$`\\]/g, '\\$&');
  return open === undefined ? posixWord(value) : value.replaceAll("'", `'\\''`);
}

const posixWord = (text: string): string =>
  /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;

/** Quotes an argument for cmd.exe. PowerShell reads it the same way unless it contains `"`, `$`, `%` or a backtick. */
export function windowsWord(text: string): string {
  if (/^[\w+=:./-]+$/.test(text)) return text;
  // Programs read backslashes as escapes only before a quote. A doubled quote does not end cmd.exe's own quoting.
  const quote = (part: string): string => `"${part.replace(/\\+(?="|$)/g, '$&$&').replaceAll('"', '""')}"`;
  // cmd.exe expands %NAME% even inside quotes.
  return /%[a-z_]\w*%/i.test(text) ? text.split('%').map(quote).join('^%') : quote(text);
}

/** The words before a line that cmd.exe is to run. */
export const WINDOWS_SHELL = ['cmd.exe', '/d', '/s', '/c'];

/** The command that runs a line in the platform's shell. */
export const shellCommand = (line: string, platform = process.platform): readonly string[] => [
  ...(platform === 'win32' ? WINDOWS_SHELL : ['sh', '-c']),
  line,
];
