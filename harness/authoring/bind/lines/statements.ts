/** What each logging statement says. One statement may have several templates, as when a path has more segments. */
import { groupsOf } from '../../../core/base/collections/index.ts';
import { alarmFinder, statusRangeIn, type Token } from '../../../core/trace/index.ts';
import { COMPLETION, LEVEL, RECEIPT, SEND, START, termsOfTokens, type Vocabulary } from './step-words.ts';
import type { Step } from './steps.ts';
import { templatesOf, type Line, type Template } from './templates.ts';

/** The lines that one phrase should take. */
export interface Statement {
  readonly templates: readonly Template[];
  readonly lines: readonly Line[];
  readonly example: Line;
  /** The tokens of the example that all its lines have, without those that most statements have. */
  readonly tokens: readonly Token[];
  /** The words of its message, and the names of its fields. */
  readonly words: readonly string[];
  readonly fields: readonly string[];
  /** It has a negation or an error. */
  readonly isAlarmed: boolean;
  readonly isStart: boolean;
  /** `<` or `>` if it has a sign such as `<-`, and otherwise empty. */
  readonly direction: string;
  readonly isSend: boolean;
  readonly isReceipt: boolean;
  readonly isCompletion: boolean;
  /** It has the status of an HTTP reply. */
  readonly hasStatus: boolean;
}

interface Start {
  readonly text: string;
  readonly hasLabel: boolean;
}

const START_WORDS = 3;
/** A word that this share of the templates have says nothing, if there are enough templates to tell. */
const [COMMON_SHARE, TEMPLATES_MIN] = [0.74, 8];
/** Only so many templates are compared with each other. */
const COMPARED_MAX = 200;

/** The HTTP status that a line has. */
export function statusOf({ record: { text } }: Line): number | undefined {
  const range = statusRangeIn(text);
  return range && Number(text.slice(range.start, range.end));
}

/** Whether a token is the name of a field. */
export const isFieldName = (text: string, { end }: Token): boolean => /^(?:=|":)/.test(text.slice(end, end + 2));

/** The statements of a log. */
export class Statements {
  readonly all: readonly Statement[];
  readonly #steps: readonly Step[];
  readonly #starts = new Map<Template, Start>();
  readonly #templateCount: number;
  readonly #spreads = new Map<string, number>();
  readonly #byTemplate = new Map<Template, Statement>();

  constructor(lines: readonly Line[], steps: readonly Step[], vocabulary: Vocabulary) {
    this.#steps = steps;
    const templates = templatesOf(lines).toSorted((one, other) => other.lines.length - one.lines.length);
    this.#templateCount = templates.length;
    for (const { words } of templates) for (const word of words) this.#spreads.set(word, this.spreadOf(word) + 1);
    const meaningOf = ({ words, example }: Template): string =>
      `${[...words].filter((word) => vocabulary.isMeaningful(word)).join()} ${marksOf(example)}`;
    this.all = groupsOf(templates, meaningOf)
      .flatMap((alike) => this.#merged(alike))
      .map((group) => this.#statementOf(group))
      .sort((one, other) => one.example.index - other.example.index);
    for (const statement of this.all) for (const one of statement.templates) this.#byTemplate.set(one, statement);
  }

  /** The number of templates that have this token. */
  spreadOf(token: string): number {
    return this.#spreads.get(token) ?? 0;
  }

  /** The statements of these lines. */
  of(lines: readonly Line[]): readonly Statement[] {
    return [...new Set(templatesOf(lines).flatMap((template) => this.#byTemplate.get(template) ?? []))];
  }

  #merged(templates: readonly Template[]): readonly (readonly [Template, ...Template[]])[] {
    const groups: [Template, ...Template[]][] = [];
    for (const template of templates) {
      const twin = groups.slice(0, COMPARED_MAX).find(([first]) => this.#areTwins(first, template));
      if (twin === undefined) groups.push([template]);
      else twin.push(template);
    }
    return groups;
  }

  /** Two templates are one statement if they begin alike, and then have a label or mostly the same rare words. */
  #areTwins(one: Template, other: Template): boolean {
    const start = this.#startOf(one);
    if (start.text !== this.#startOf(other).text) return false;
    const shared = [...one.words].filter((word) => other.words.has(word));
    const differing = [...one.words, ...other.words].filter((word) => !shared.includes(word));
    const weightOf = (words: readonly string[]): number =>
      words.reduce((sum, word) => sum + Math.log((this.#templateCount + 1) / this.spreadOf(word)), 0);
    return start.hasLabel || weightOf(shared) > weightOf(differing) / 2;
  }

  /** The words around a label, up to the next value or sign, or else the first rare words. */
  #startOf(template: Template): Start {
    return this.#starts.getOrInsertComputed(template, () => {
      const { tokens, record } = template.example;
      const rare = template.fixed.flatMap((at) => tokens[at] ?? []).filter(({ text }) => this.#isTelling(text));
      const end = Math.min(...this.#steps.flatMap(({ find }) => find(record.text)?.end ?? []));
      const isJoined = (token: Token, at: number): boolean => record.text.slice(rare[at - 1]?.end, token.start) === ' ';
      const hasLabel = end < Infinity;
      const stop = rare.findIndex((token, at) =>
        hasLabel ? token.start >= end && !isJoined(token, at) : at >= START_WORDS,
      );
      return {
        hasLabel,
        text: rare
          .slice(0, stop < 0 ? undefined : stop)
          .map(({ text }) => text)
          .join(),
      };
    });
  }

  #isTelling(token: string): boolean {
    const isCommon = this.#templateCount >= TEMPLATES_MIN && this.spreadOf(token) > COMMON_SHARE * this.#templateCount;
    return !isCommon && !LEVEL.test(token);
  }

  #statementOf(templates: readonly [Template, ...Template[]]): Statement {
    const [{ example, fixed }] = templates;
    const { record } = example;
    const tokens = fixed
      .flatMap((at) => example.tokens[at] ?? [])
      .filter(({ text }) => this.#isTelling(text) && templates.every(({ words }) => words.has(text)));
    const textsOf = (isName: boolean): readonly string[] =>
      tokens.flatMap((token) => (isFieldName(record.text, token) === isName ? token.text : []));
    const parts = textsOf(false).flatMap((text) => text.split(/[._-]/));
    const hasStatus = statusOf(example) !== undefined;
    return {
      ...{ templates, example, tokens, hasStatus },
      lines: templates.flatMap(({ lines }) => lines).sort((one, other) => one.index - other.index),
      words: termsOfTokens(textsOf(false)),
      fields: termsOfTokens(textsOf(true)),
      isAlarmed: alarmFinder('')(record) !== undefined,
      direction: marksOf(example).replace(/[^<>]/g, '').charAt(0),
      isSend: parts.some((part) => SEND.test(part)),
      isReceipt: parts.some((part) => RECEIPT.test(part)),
      isStart: parts.some((part) => START.test(part)),
      isCompletion: hasStatus || parts.some((part) => COMPLETION.test(part)),
    };
  }
}

/** The signs that give a line its direction, as in `-> PING` and `+sdown`, also at the start of a string. */
const marksOf = ({ record }: Line): string =>
  record.text.slice(0, 300).match(/(?<![^\s"])(?:<+-*(?!\w)|-*>+|[+-](?=\p{L}))/gu)?.[0] ?? '';
