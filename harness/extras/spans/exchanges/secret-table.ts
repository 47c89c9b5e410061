/** Gives each credential a hash, and finds known credentials inside other text. */
import { createHash, createHmac, randomBytes } from 'node:crypto';
import { addShortSecret, MASK } from '../../../core/base/secrets/index.ts';

const HASH_PREFIX = 'hashed-';
const HASH_DIGITS = 20;
/** Further credentials are still hashed, but are no longer searched for in other text. */
const SECRETS_MAX = 2_000_000;
/** The search looks up this many characters at each position, so shorter credentials are not searched for. */
const PREFIX_CHARS = 6;
const FILTER_BITS = 22;
/**
 * Placeholders that SDKs and route templates write instead of a value. They are not hashed, because the hash would look
 * like a real credential's.
 */
const NO_VALUE = /^(?:\[?REDACTED\]?|[*?]*|\{\w{1,40}\})$/u;

/** Whether a text is the replacement of a credential. */
export const isHashed = (text: string): boolean =>
  text === MASK || (text.length === HASH_PREFIX.length + HASH_DIGITS && text.startsWith(HASH_PREFIX));

/**
 * Whether a credential is unusual enough to search for. A plain word, such as `password`, also occurs in ordinary text,
 * so it stays in the events, and is hidden when they are shown.
 */
const isDistinctive = (text: string): boolean =>
  text.length >= 8
    ? !/^[A-Za-z][a-z]{0,11}$/u.test(text)
    : text.length >= PREFIX_CHARS && /\d/u.test(text) && /[a-z]/iu.test(text);

/** Decodes percent escapes, and leaves a text with invalid ones as it is. */
export function percentDecoded(text: string): string {
  try {
    return text.includes('%') ? decodeURIComponent(text) : text;
  } catch {
    return text;
  }
}

/**
 * The credentials of one recording. A hash is computed from the order in which its credential first appeared, not from the
 * credential. So no guess can be tested against it, and the same recording always gives the same hashes.
 */
export class SecretTable {
  /** Keeps the hashes of separate recordings apart. Set it before the first credential. */
  salt = '';
  readonly #replacements = new Map<string, string>();
  readonly #lengthsByPrefix = new Map<number, number[]>();
  #filter: Uint8Array | undefined;
  #overflowKey: Buffer | undefined;

  /** The hash of a credential. It is the same however a URL, a form or a cookie encodes the credential. */
  hash(secret: string): string {
    if (isHashed(secret) || NO_VALUE.test(secret)) return secret;
    const known = this.#replacements.get(secret);
    if (known !== undefined) return known;
    const plain = percentDecoded(secret).replaceAll(' ', '+');
    const hash = this.#replacements.get(plain) ?? this.#newHash(plain);
    this.#remember([secret, plain], hash);
    return hash;
  }

  /** Removes a password. It gets no hash, because two runs of one user would be joined by it. */
  drop(password: string): string {
    if (password === '') return password;
    if (isHashed(password) || NO_VALUE.test(password)) return MASK;
    if (isDistinctive(password)) this.#remember([password], MASK);
    else hideWhenShown(password);
    return MASK;
  }

  /** Replaces every known credential in a text. */
  replaceKnown(text: string): string {
    const filter = this.#filter;
    if (filter === undefined || text.length < PREFIX_CHARS) return text;
    let [result, copied, prefix] = ['', 0, 0];
    for (let end = 0; end < text.length; end++) {
      prefix = roll(prefix, text.charCodeAt(end));
      const start = end + 1 - PREFIX_CHARS;
      if (filter[slotOf(prefix)] === 0 || start < copied) continue;
      for (const length of this.#lengthsByPrefix.get(prefix) ?? []) {
        const candidate = text.slice(start, start + length);
        const replacement = this.#replacements.get(candidate);
        if (replacement === undefined || !isDistinctive(candidate)) continue;
        result += text.slice(copied, start) + replacement;
        copied = start + length;
        break;
      }
    }
    return copied === 0 ? text : result + text.slice(copied);
  }

  #newHash(secret: string): string {
    const { size } = this.#replacements;
    const digest =
      size < SECRETS_MAX
        ? createHash('sha256').update(`${this.salt} ${size}`)
        : createHmac('sha256', (this.#overflowKey ??= randomBytes(32))).update(secret);
    return HASH_PREFIX + digest.digest('hex').slice(0, HASH_DIGITS);
  }

  #remember(spellings: readonly string[], replacement: string): void {
    if (this.#replacements.size >= SECRETS_MAX) return;
    for (const spelling of spellings.flatMap(withEncodings)) {
      if (this.#replacements.has(spelling)) continue;
      // Store a copy, because a substring would keep the entire body that it came from in memory.
      this.#replacements.set(structuredClone(spelling), replacement);
      if (isDistinctive(spelling)) this.#index(spelling);
      else addShortSecret(spelling);
    }
  }

  #index(spelling: string): void {
    let prefix = 0;
    for (let at = 0; at < PREFIX_CHARS; at++) prefix = roll(prefix, spelling.charCodeAt(at));
    (this.#filter ??= new Uint8Array(1 << FILTER_BITS))[slotOf(prefix)] = 1;
    const lengths = this.#lengthsByPrefix.get(prefix) ?? [];
    if (!lengths.includes(spelling.length))
      this.#lengthsByPrefix.set(
        prefix,
        [...lengths, spelling.length].sort((one, other) => other - one),
      );
  }
}

function hideWhenShown(password: string): void {
  for (const spelling of withEncodings(password)) addShortSecret(spelling);
}

function withEncodings(text: string): string[] {
  if (/^[\w.~-]*$/u.test(text)) return [text];
  const inForm = new URLSearchParams({ '': text }).toString().slice(1);
  return [text, inForm, inForm.replaceAll('+', '%20')];
}

/** A rolling hash of the last `PREFIX_CHARS` characters, with five bits of each. */
const roll = (prefix: number, code: number): number => ((prefix << 5) | (code & 31)) & 0x3fffffff;
const slotOf = (prefix: number): number => Math.imul(prefix, 0x9e3779b1) >>> (32 - FILTER_BITS);
