/** Chooses what an output shows of the user's command, whose arguments may be passwords or test data. */
import { existsSync } from 'node:fs';
import { isSecretName, MASK, maskText, ShownFields, showText } from '../../core/base/secrets/index.ts';

/** A flag or a variable, and its value. */
const NAME_AND_VALUE = /^(--[A-Za-z][\w.:-]*(?:=|$)|-D[\w.]+=|-[A-Za-z]{1,20}$|[A-Za-z_]\w*=|)([^]*)$/;
/** The word behind one of these names a program or a script. */
const BEFORE_PROGRAM = /^(?:|run|run-script|exec|npx|pnpm|yarn|bunx|uvx|&&|;)$/;
const PROGRAM = /^[\w@./:-]+$/;
/** The word behind these is a command too. */
const SHELL = /(?:sh -\w*c|cmd(?:\.exe)?(?: \/\w)* \/c)$/i;

/** Keeps the program, the names of flags and variables, and the paths of files. Any other word is free text. */
export function showCommand(words: readonly string[]): string[] {
  const shown = new ShownFields([]);
  const showWord = (word: string, before = ''): string => {
    if (BEFORE_PROGRAM.test(before) && PROGRAM.test(word)) return word;
    const [, name = '', value = ''] = NAME_AND_VALUE.exec(word) ?? [];
    if (value !== '' && isSecretFlag(name || before)) return name + MASK;
    if (existsSync(value.replace(/::.*|^['"]|['"]$/g, ''))) return word;
    return name + showText(value, shown);
  };
  const showLine = (line: string): string => showCommand(maskText(line).split(' ')).join(' ');
  return words.map((word, at) =>
    SHELL.test(words.slice(0, at).join(' ')) ? showLine(word) : showWord(word, words[at - 1]),
  );
}

const isSecretFlag = (flag: string): boolean => /^-[^=]*$|=$/.test(flag) && isSecretName(flag.replace(/=$/, ''));
