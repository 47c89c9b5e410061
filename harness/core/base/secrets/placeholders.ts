/** Replaces the secrets of a trace that is saved, so that it can still be checked. */
import { isCustomSecretName } from './custom.ts';
import { replaceLineSecrets } from './line-fields.ts';
import { knownRanges, replaceRanges } from './mask-text.ts';
import { isPlaceholder, isSecretName, looksGenerated } from './patterns.ts';
import type { ShownFields } from './shown-fields.ts';
import { CODE_FIELD } from './convention-fields.ts';
import { showCode } from './free-text.ts';

/** The recorders copy these from the source code, and the lock names tests and calls by them. */
const FROM_SOURCE = /^(?:asdrawn[._]|code\.|test\.case\.name$)/;
/** The scheme of a credential and the names and attributes of cookies stay, so that `Bearer X` and `sid=X` still have the token X. */
const CREDENTIALS = /^((?:basic|bearer|token) +)?([^]*)$/i;
const COOKIE_VALUE = /(?<==)(?<!; ?(?:path|domain|expires|max-age|samesite)=)[^;]+/gi;
const REPLACED = /hashed-[\da-f]{20}|•|^REDACTED$/;

/** Gives equal secrets equal placeholders. */
export class Placeholders {
  readonly #digestOf: (secret: string) => string;
  readonly #shown: ShownFields;
  readonly #placeholders = new Map<string, string>();
  #hasHiddenCode = false;
  #findKnown: ReturnType<typeof knownRanges> | undefined;

  /** `digestOf` gives at least 20 hexadecimal digits. */
  constructor(shown: ShownFields, digestOf: (secret: string) => string) {
    this.#digestOf = digestOf;
    this.#shown = shown;
  }

  /** Replaces what is a secret by its form, or by the name of its attribute. Call it for every text of the trace first. */
  readonly inField = (text: string, attribute = ''): string => {
    if (CODE_FIELD.test(attribute)) return this.#inCode(text);
    if (FROM_SOURCE.test(attribute)) return text;
    if (!isSecretName(attribute) && !isCustomSecretName(attribute))
      return replaceLineSecrets(text, this.#placeholderOf);
    if (/cookie/i.test(attribute) && text.includes('=')) return text.replace(COOKIE_VALUE, this.#placeholderOf);
    const [, scheme = '', secret = ''] = CREDENTIALS.exec(text) ?? [];
    return scheme + this.#placeholderOf(secret);
  };

  /** Also replaces the secrets that `inField` has found in other texts, such as a token in a path. */
  readonly everywhere = (text: string, attribute?: string): string => {
    const own = this.inField(text, attribute);
    this.#findKnown ??= knownRanges([...this.#placeholders.keys()].filter(looksGenerated));
    return replaceRanges(own, this.#findKnown(own), this.#placeholderOf);
  };

  get isEmpty(): boolean {
    return this.#placeholders.size === 0 && !this.#hasHiddenCode;
  }

  /** Any literal in the text of a call may be a password. */
  #inCode(code: string): string {
    const shown = showCode(code, this.#shown);
    this.#hasHiddenCode ||= shown !== code;
    return shown;
  }

  /** A value that the diagram or the binding spells out stays, since it must still match. */
  readonly #placeholderOf = (secret: string): string => {
    if (isPlaceholder(secret) || REPLACED.test(secret) || this.#shown.spellsOut(secret)) return secret;
    return this.#placeholders.getOrInsertComputed(secret, () => `hashed-${this.#digestOf(secret).slice(0, 20)}`);
  };
}
