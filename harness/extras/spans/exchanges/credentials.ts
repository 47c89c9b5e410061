/** Decides which values of an exchange are credentials, and replaces them. */
import { isCustomSecretName, isSecretName, looksGenerated, replaceSecrets } from '../../../core/base/secrets/index.ts';
import { isHashed, percentDecoded, SecretTable } from './secret-table.ts';

/** `ambiguous`: a credential in some APIs, and an ordinary value in others. */
type NameKind = 'password' | 'credential' | 'ambiguous' | 'ordinary';

/** Names are compared in snake case. */
const PASSWORD = /passw|passphrase|passcode|(?:^|_)(?:pwd|pw|pass|pin|cvv|cvc)(?:_?\d|_confirm\w*)?$/u;
const CREDENTIAL =
  /(?:^|_)(?:[ht]?otp|[cx]srf|bearer|dpop|saml_?(?:response|art)|code_verifier|(?:device|auth|otp|mfa|2fa|verification|recovery|backup|reset)_codes?)$/u;
const AMBIGUOUS = /(?:^|_)(?:code|key|session(?:_id)?|sid|ticket|assertion)$/u;
/** Names that describe a credential but do not hold one, such as `token_endpoint`. */
const DESCRIPTION =
  /_(?:endpoint|ur[il]|supported|methods?|required|enabled|in|at|expiry|length|usage|details|tokens)$|^access_control_|^idempotency_key$/u;
const SESSION_COOKIE = /sess|sid|auth|login|user|id$/iu;

/** Text that may hold a credential contains one of these. The full patterns are too slow to run on every value. */
const SUSPICIOUS =
  /(?:auth|cookie|token|pass|secret|credential|key|pwd|jwt|sig|otp|sess|sid|code|ticket|assertion)[^]{0,80}[=:%]|(?:bearer|basic|auth)[ %]|:\/\/.{0,300}@|eyJ|A[KS]IA|gh[pousr]_|github_pat|glpat|xox|[sr]k[-_]|AIza|hf_|gsk_|xai-|npm_|pypi-|PRIVATE KEY|(?:^| )--\w|(?:password|identified by) '|@(?:tcp|unix)\(|jdbc:/iu;
const PARAMETER = /(^|[?&#])([^=?&#\s"'<>]{1,100})=([^&#\s"'<>]*)/gu;
const URL_DEPTH_MAX = 3;
const NAMES_CACHED_MAX = 10_000;

/** Replaces the credentials of one recording. Every method returns its value with them replaced. */
export class Credentials {
  readonly table = new SecretTable();
  readonly #kinds = new Map<string, NameKind>();

  /** Whether a field with this name holds a credential, whatever its value. */
  isSecret(name: string): boolean {
    const kind = this.#kindOf(name);
    return kind === 'password' || kind === 'credential';
  }

  /** A field of a JSON document. */
  inField(name: string, value: string): string {
    return this.#byName(name, value, isOpaque) ?? this.inText(value);
  }

  /** The decoded value of a form field or query parameter. */
  inParameter(name: string, value: string, depth = 0): string {
    return this.#byName(name, value, isOpaqueParameter) ?? this.inText(value, depth + 1);
  }

  /** A header other than `Cookie` and `Set-Cookie`. */
  inHeader(name: string, value: string): string {
    if (name === 'sec-websocket-protocol')
      return value.replace(/[^,\s]{20,}/gu, (part) => (isRandom(part) ? this.table.hash(part) : part));
    const [, scheme, secret] = (this.isSecret(name) ? /^([A-Za-z][\w-]{1,19}) +(\S.*)$/u.exec(value) : null) ?? [];
    if (scheme === undefined || secret === undefined || this.#kindOf(name) === 'password')
      return name === 'sec-websocket-key' ? value : this.inField(name, value);
    if (scheme.toLowerCase() !== 'basic') return `${scheme} ${this.table.hash(secret)}`;
    const login = Buffer.from(secret, 'base64').toString();
    this.table.drop(login.slice(login.indexOf(':') + 1));
    return `${scheme} ${this.table.drop(secret)}`;
  }

  /** The value of a cookie. Only a short word or number under an ordinary name, such as `theme=dark`, is kept. */
  inCookie(name: string, value: string): string {
    if (value === 'deleted') return value;
    const isPlain = /^(?:[a-z]{1,8}(?:-[A-Z]{2})?|\d{1,3})$/u.test(value);
    return isPlain && this.#kindOf(name) === 'ordinary' && !SESSION_COOKIE.test(name) ? value : this.table.hash(value);
  }

  /** A query string, or any text with URLs. A parameter may itself hold an encoded URL. */
  inQuery(text: string, depth = 0): string {
    return text.replace(PARAMETER, (all, separator: string, name: string, encoded: string) => {
      const value = percentDecoded(encoded);
      const replaced = this.inParameter(percentDecoded(name), value, depth);
      if (replaced === value) return all;
      return `${separator}${name}=${isHashed(replaced) ? replaced : encodeURIComponent(replaced)}`;
    });
  }

  /** Any text that may be a URL. Servlet containers put the session into the path. */
  inUrl(text: string): string {
    const [, start, session = '', end = ''] = /^(.*?;jsessionid=)([^/;?#\s]+)(.*)$/isu.exec(text) ?? [];
    return start === undefined ? this.inText(text) : this.inText(start) + this.table.hash(session) + this.inText(end);
  }

  /** Any text. Credentials are found in its URLs, after their names, and by their format. */
  inText(text: string, depth = 0): string {
    if (text.length < 6) return text;
    const hasQuery = depth < URL_DEPTH_MAX && /[?&#][^=]{1,100}=/u.test(text);
    const rest = hasQuery ? this.inQuery(text, depth) : text;
    if (!SUSPICIOUS.test(hasQuery ? rest.replace(PARAMETER, '') : rest)) return rest;
    return replaceSecrets(rest, (secret) => this.table.hash(secret));
  }

  #byName(name: string, value: string, isCredential: (value: string) => boolean): string | undefined {
    switch (this.#kindOf(name)) {
      case 'password':
        return this.table.drop(value);
      case 'credential':
        return /^(?:true|false|null)$/u.test(value) ? value : this.table.hash(value.replace(/^bearer /iu, ''));
      case 'ambiguous':
        return isCredential(value) ? this.table.hash(value) : undefined;
      case 'ordinary':
        return undefined;
    }
  }

  #kindOf(name: string): NameKind {
    let kind = this.#kinds.get(name);
    if (kind !== undefined) return kind;
    kind = kindOf(name);
    if (this.#kinds.size < NAMES_CACHED_MAX) this.#kinds.set(name, kind);
    return kind;
  }
}

function kindOf(name: string): NameKind {
  if (isCustomSecretName(name)) return 'credential';
  const words = name
    .slice(-100)
    .replace(/(?<=[a-z])(?=[A-Z])|[^A-Za-z\d]+/gu, '_')
    .replace(/_$/u, '')
    .toLowerCase();
  if (DESCRIPTION.test(words)) return 'ordinary';
  if (PASSWORD.test(words)) return 'password';
  if (isSecretName(words) || CREDENTIAL.test(words)) return 'credential';
  return AMBIGUOUS.test(words) ? 'ambiguous' : 'ordinary';
}

/** Error codes and enumerations, such as `INVALID_GRANT`, `rate-limited` and `PersistedQueryNotFound`. */
const WORDS = /^(?:[A-Z_]+|[a-z_. -]+|[A-Z]?[a-z]{2,}(?:[. ]?[A-Z][a-z]{1,})+)$/u;
const ONE_TIME_CODE = /^\d{6,10}$/u;

const isRandom = (value: string): boolean =>
  /\d/u.test(value) && /[a-z]/u.test(value) && /[A-Z]|[\da-f]{16}/u.test(value);
const isOpaqueParameter = (value: string): boolean =>
  ONE_TIME_CODE.test(value) || (looksGenerated(value) && !WORDS.test(value));
/**
 * Whether a value under an ambiguous name, such as `code`, looks like a credential. Short values such as `E1001` are
 * usually product or error codes.
 */
const isOpaque = (value: string): boolean =>
  ONE_TIME_CODE.test(value) || (value.length >= 12 && !WORDS.test(value) && !value.includes(' '));
