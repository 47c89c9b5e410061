/** Writes a command line whose secrets are variables. Output is masked, so a secret itself could not be pasted. */
import type { Environment } from '../../receiver/index.ts';
import { maskText, replaceSecrets } from '../../../../core/base/secrets/index.ts';
import { shellWord } from '../../../../cli/hints/shell-word.ts';
import { showCommand } from '../../../../cli/trace-sources/shown-command.ts';

export interface CommandLine {
  readonly text: string;
  /** The variables in `text` that are not set yet. */
  readonly unset: readonly string[];
}

/** A secret becomes the variable of `env` that holds it, or else `SECRET_1`, `SECRET_2` and so on. */
export function commandLineOf(words: readonly string[], env: Environment): CommandLine {
  const hidden = hiddenArguments(words);
  const variables = Object.entries(env)
    .flatMap(([name, value = '']) => (/^\w+$/u.test(name) ? { name, value } : []))
    .sort((a, b) => b.value.length - a.value.length);
  const unset = new Map<string, string>();
  const quote = (text: string, secrets: readonly string[]): string => {
    const secret = secrets.find((one) => text.includes(one));
    if (secret === undefined) return text && shellWord(text);
    const holder = variables.find(({ value }) => value.includes(secret) && text.includes(value));
    const { name, value } = holder ?? { name: unset.get(secret) ?? `SECRET_${unset.size + 1}`, value: secret };
    if (holder === undefined) unset.set(secret, name);
    const parts = text.split(value).map((part) => quote(part, secrets));
    return parts.join(process.platform === 'win32' ? `"%${name}%"` : `"\${${name}}"`);
  };
  // The word before may be what makes a word secret, as in `--password VALUE`.
  const quoted = words.map(
    (word, index) =>
      quote(word, hidden.includes(word) ? [word] : secretsIn(`${words[index - 1] ?? ''} ${word}`)) || "''",
  );
  return { text: quoted.join(' '), unset: [...unset.values()] };
}

/** The words behind `--` of which a report would hide more than their known secrets. */
function hiddenArguments(words: readonly string[]): readonly string[] {
  const command = words.includes('--') ? words.slice(words.indexOf('--') + 1) : [];
  const shown = showCommand(command);
  return command.filter((word, at) => maskText(String(shown[at])) !== maskText(word));
}

function secretsIn(text: string): readonly string[] {
  const secrets: string[] = [];
  replaceSecrets(text, (secret) => {
    secrets.push(secret);
    return secret;
  });
  return secrets;
}
