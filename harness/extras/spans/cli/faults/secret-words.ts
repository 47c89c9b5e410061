/** Writes a command line whose secrets are variables. Output is masked, so a secret itself could not be pasted. */
import type { Environment } from '../../receiver/index.ts';
import { replaceSecrets } from '../../../../core/base/secrets/index.ts';
import { shellWord } from '../../../../cli/shell-word.ts';

export interface CommandLine {
  readonly text: string;
  /** The variables in `text` that are not set yet. */
  readonly unset: readonly string[];
}

/** A secret becomes the variable of `env` that holds it, or else `SECRET_1`, `SECRET_2` and so on. */
export function commandLineOf(words: readonly string[], env: Environment): CommandLine {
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
  const quoted = words.map((word, index) => quote(word, secretsIn(`${words[index - 1] ?? ''} ${word}`)) || "''");
  return { text: quoted.join(' '), unset: [...unset.values()] };
}

function secretsIn(text: string): readonly string[] {
  const secrets: string[] = [];
  replaceSecrets(text, (secret) => {
    secrets.push(secret);
    return secret;
  });
  return secrets;
}
