import type { Matcher, Parameter, QueryParameter, TemplateSegment, UrlTemplate } from '../types.ts';
import { printWords } from './label-words.ts';
import { findRequest, withoutArguments, type RequestLine } from './request-line.ts';
import { parametersIn, splitSegment } from './segments.ts';
import { otherSpellings, plainLabel } from './spellings.ts';
import { anyValue, decoded, printTemplate, queryOf, segmentsOf } from './template.ts';

/** Parameters by name: those declared in the binding, then those guessed from placeholders in labels. */
export class Parameters {
  readonly #byName = new Map<string, Parameter>();
  /** Parameters that somewhere make up a whole word or path segment, as in `/pods/{pod}` but not `stock:{sku}`. */
  readonly #standalone = new Set<string>();

  constructor(declared: readonly Parameter[]) {
    for (const parameter of declared) this.#byName.set(parameter.name, parameter);
  }

  get list(): readonly Parameter[] {
    return [...this.#byName.values()];
  }

  get names(): readonly string[] {
    return [...this.#byName.keys()];
  }

  /** The last guessed parameter, preferring those that fill a word or path segment. */
  get guessedKey(): Parameter | undefined {
    return this.list.findLast(({ name }) => this.#standalone.has(name)) ?? this.list.at(-1);
  }

  get(name: string): Parameter | undefined {
    return this.#byName.get(name);
  }

  /** Adds a placeholder from a pattern of the binding. */
  add(name: string): void {
    if (!this.#byName.has(name)) this.#byName.set(name, { name, guessed: true });
  }

  withExample(text: string): Parameter | undefined {
    return this.list.find(({ example }) => example === text);
  }

  /** The parameter that a word or path segment stands for. Guesses a new one if the word looks like a placeholder. */
  of(word: string): Parameter | undefined {
    const parameter = this.ofPart(word);
    if (parameter !== undefined) this.#standalone.add(parameter.name);
    return parameter;
  }

  /** Like `of`, for a placeholder inside a word. */
  ofPart(word: string): Parameter | undefined {
    const known = this.withExample(word);
    if (known !== undefined) return known;
    const name = guessedName(word);
    if (name === undefined) return undefined;
    const parameter = this.#byName.get(name) ?? { name, example: word, guessed: true };
    this.#byName.set(name, parameter);
    return parameter;
  }
}

/** `{id}`, `{{id}}`, `${id}`, `{id:int}`, `<pod-name>`, `<int:id>`, `:id` and `$id`. */
const BRACKETED =
  /^(?:\$?\{\{? ?([A-Za-z_][\w.-]*)(?::\w+)? ?\}\}?|<(?:\w+:)?([A-Za-z_][\w. -]*)>|[:$]([A-Za-z_][\w-]*))$/u;
/** The spellings that are unambiguous inside a word. `List<Order>` has no placeholder. */
const EMBEDDED =
  /(\$?\{\{[A-Za-z_][\w.-]*\}\}|\$?\{[A-Za-z_][\w.-]*\}|(?<![\p{L}<])<[A-Za-z_][\w.-]*>|(?<=[:./-])\*(?!\*)|(?<=\/):[A-Za-z_]\w*|(?<=[:-])(?:\.{3}|…)$)/u;
const ELLIPSIS = /^(?:\.{3}|…|\*\*)$/u;
/** `my-pod-xxx`, `my-pod-x…` and `podxxx`. The parameter's name is the part before the x's. */
const CROSSED = /^([A-Za-z_](?:[\w.-]*[\w.])??)(?:[-_]x+(?:…|\.\.\.)|[-_]x{2,}|x{3,})$/iu;
/** Unnamed wildcards: `xxxxxxxx` and `…`. */
const ANYTHING = /^(?:x{3,}|…|\.\.\.)$/iu;

/** A longer word is not a placeholder. The limit also keeps the regular expressions above cheap. */
const NAME_MAX = 100;

function guessedName(word: string): string | undefined {
  if (word.length > NAME_MAX) return undefined;
  const bracketed = BRACKETED.exec(word);
  const name = bracketed?.[1] ?? bracketed?.[2] ?? bracketed?.[3] ?? CROSSED.exec(word)?.[1];
  return name === undefined || ANYTHING.test(word) ? undefined : name.trim().replace(/\s+/gu, '-');
}

/** The matcher of an arrow without a pattern in the binding: the request in its label, if any, or else its words. */
export function matchDrawnText(
  text: string,
  parameters: Parameters,
): Pick<Matcher, 'template' | 'words' | 'label' | 'also'> {
  const label = text.trim();
  if (label === '') return {};
  const request = findRequest(text);
  if (request !== null) {
    const template = templateOf(request, parameters);
    if (label === printTemplate(template)) return { template };
    // An event may repeat the whole label, with values of its own. A placeholder in the prose defines no parameter.
    const { words } = matchWords(label, new Parameters(parameters.list));
    return { template, also: [{ label }, ...(words === undefined ? [] : [{ words }])] };
  }
  const match = matchWords(label, parameters);
  const bare = hasPlaceholderBeforeBracket(match) ? [plainLabel(label).replace(BRACKET, '')] : [];
  const also = [...otherSpellings(label), ...bare].map((spelling) => matchWords(spelling, parameters));
  return also.length === 0 ? match : { ...match, also };
}

const BRACKET = / ?\(.*/su;

/** The event of `get {name} (runId)` may be `get n7`, with the rest in its fields. */
export const hasPlaceholderBeforeBracket = ({ words = [] }: Pick<Matcher, 'words'>): boolean =>
  /^[^(]*\{[^()]*\([^()]*\)$/u.test(printWords(words));

/** The template of a request as a diagram spells it. */
export function templateOf({ method, path, query }: RequestLine, parameters: Parameters): UrlTemplate {
  const queryParameter = ({ key, value }: QueryParameter): QueryParameter => {
    if (value === null || value === '*' || /\.{3}|…/u.test(value)) return { key, value: null };
    const pattern = wordOf(value, parameters);
    return pattern.kind === 'text' ? { key, value } : anyValue(key, pattern);
  };
  return {
    method,
    segments: segmentsOf(withoutArguments(path)).map((segment) => segmentOf(segment, parameters)),
    query: queryOf(query)
      .filter(({ key }) => !ELLIPSIS.test(key) && !BRACKETED.test(key.replace(/^\$/u, '')))
      .map(queryParameter),
  };
}

function matchWords(label: string, parameters: Parameters): Pick<Matcher, 'words' | 'label'> {
  const words = label.split(/\s+/u).map((word) => proseWordOf(word, parameters));
  return words.some(({ kind }) => kind !== 'text') ? { words } : { label };
}

/** What may stand around an example name in prose, as in `(my-pod-xxx)`, `name=my-pod-xxx` or `pods/my-pod-xxx`. */
const AROUND_NAME = /([()[\]"'`,;:=/?&]+|[.!]$)/u;

function proseWordOf(word: string, parameters: Parameters): TemplateSegment {
  const isExample = (token: string): boolean =>
    token.length <= NAME_MAX && (parameters.withExample(token) !== undefined || CROSSED.test(token));
  const tokens = word.split(AROUND_NAME).filter((token) => token !== '');
  if (isExample(word) || !tokens.some(isExample)) return wordOf(word, parameters);
  const parts: TemplateSegment[] = [];
  for (const token of tokens) {
    const [last, parameter] = [parts.at(-1), parameters.ofPart(token)];
    if (parameter !== undefined) parts.push(captureOf(parameter));
    else if (last?.kind === 'text') parts.splice(-1, 1, { kind: 'text', text: last.text + token });
    else parts.push({ kind: 'text', text: token });
  }
  return { kind: 'any', parts };
}

const captureOf = (parameter: Parameter | undefined): TemplateSegment =>
  parameter === undefined ? { kind: 'any' } : { kind: 'capture', parameter: parameter.name };

/** OData's reserved path segments, which only look like `$name`. */
const RESERVED = /^\$(?:batch|count|metadata|ref|value)$/u;
const FORMATTING_TAG = /^<(?:b|i|u|em|strong|code|tt|small)>./iu;

function wordOf(word: string, parameters: Parameters): TemplateSegment {
  if (RESERVED.test(word) || FORMATTING_TAG.test(word)) return { kind: 'text', text: word };
  const parameter = parameters.of(word);
  if (parameter !== undefined || ANYTHING.test(word)) return captureOf(parameter);
  return splitSegment(word, EMBEDDED, (token) => captureOf(parameters.ofPart(token)));
}

function segmentOf(segment: string, parameters: Parameters): TemplateSegment {
  if (segment === '*') return { kind: 'any' };
  if (ELLIPSIS.test(segment)) return { kind: 'any', many: true };
  const prefix = /^([^{}]+?)(?:\.{3}|…)$/u.exec(segment)?.[1];
  if (prefix !== undefined && parameters.of(segment) === undefined)
    return {
      kind: 'any',
      parts: [
        { kind: 'text', text: prefix },
        { kind: 'any', many: true },
      ],
    };
  // Two spellings that only paths use: `[id]`, and `:id` before an extension.
  const spelled = segment
    .replace(/(?<=\})(?:\.{3}|…)$/u, '')
    .replace(/^\[([A-Za-z_]\w*)\]$|^:([A-Za-z_]\w*)(?=[.:])/u, '{$1$2}');
  const read = wordOf(spelled, parameters);
  return read.kind === 'text' ? { kind: 'text', text: decoded(segment).normalize() } : read;
}

/** Whether a label contains the parameter's example value. */
export const showsExample = (text: string, parameter: Parameter): boolean =>
  parameter.example !== undefined && text.includes(parameter.example);

/** The parameters that a request, or the words of a label, capture. */
export const capturesOf = ({ template, words = [] }: Pick<Matcher, 'template' | 'words'>): string[] =>
  [...(template?.segments ?? []), ...(template?.query ?? []).flatMap(({ pattern }) => pattern ?? []), ...words].flatMap(
    parametersIn,
  );
