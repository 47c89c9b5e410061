const SECRET_NAME =
  /authori[sz]ation|cookie|token|passw|passphrase|secret|credential|(?:api|access|account|private|signing|subscription)[-_.]?key|(?:^|[-_.])(?:pwd|pass|auth|jwt|sig|otp)$|signature$|sessionid$|sessid$/i;
/** Names that describe a secret without holding it, such as `k8s.secret.name` or `usage.input_tokens`. */
const METADATA_NAME = /[-_.](?:name|type|count|ttl)$|(?:input|output|prompt|completion|total|max)_tokens$/i;
/** Query parameters that hold a credential in some APIs and an ordinary short value in others. */
const AMBIGUOUS_PARAMETER = /^(?:key|code|session|session[-_]id|sid|ticket|assertion|code_verifier)$/i;

/** Whether an attribute, header or parameter with this name holds a secret. */
export const isSecretName = (name: string): boolean => SECRET_NAME.test(name) && !METADATA_NAME.test(name);

/** The number of a card, an account or a person, and what unlocks a card. The words are in lower case, with a space between them. */
const PERSONAL_NAME =
  /(?:^| )(?:(?:card|cc|account|acct|routing|passport|licen[cs]e|insurance|security|phone|mobile|tax|patient) ?(?:number|num|nr|no)|(?:credit|debit)? ?card|pan|cv[vcn]2?|csc|pin(?: ?code)?|(?:security|verification) ?code|iban|ssn|nino|passport|phone|msisdn|(?:tax|national) ?id)$/;

/** Whether a field with this name stays hidden even if a diagram draws it. */
export const isPersonalName = (name: string): boolean =>
  PERSONAL_NAME.test(name.replace(/(?<=[a-z])(?=[A-Z])|[-_.]+/g, ' ').toLowerCase());

/** Whether a value looks generated, as opposed to being a word in a sentence. */
export const looksGenerated = (value: string): boolean =>
  value.length >= 20 || (value.length >= 5 && /\d/.test(value) && /[a-z]/i.test(value));

/** Whether a value is the hash that replaced a credential of an HTTP exchange. It is safe to show, and names a run. */
export const isHashed = (value: unknown): boolean =>
  typeof value === 'string' && /^(?:\w{1,40} )?hashed-[\da-f]{20}(?: #\d+)?$/.test(value);

/** `{token}`, `<token>`, `${TOKEN}`, `$1`, `:token`, `*`, `?` and `...` stand for a value and reveal nothing. */
export const isPlaceholder = (value: string): boolean =>
  value.length <= 100 &&
  /^(?:\$?\{{1,2}[\w.:-]*\}{1,2}|<[\w .-]*>|\$(?:\d{1,2}|[A-Z_]+)|:[a-zA-Z_]+|[*?.…•]+|true|false|null)[,.:;)\]}]*$/.test(
    value,
  );

/**
 * One way that a secret appears in text. The group `value` is masked, and the group `name` is passed to `accepts`.
 * Patterns run in linear time and never cross a line break or the end of a JSON string, so masked JSON stays valid.
 */
export interface SecretPattern {
  readonly pattern: RegExp;
  readonly accepts?: (name: string, value: string) => boolean;
}

/** Part of every name listed above. Requiring it avoids scanning the values of ordinary names. */
const STEM = '(?:auth|cookie|token|pass|secret|credential|key|pwd|jwt|sig|otp|sess|sid|code|ticket|assertion)';
const NAME = String.raw`(?<![\w.-])(?=[\w.-]{0,80}?${STEM})(?<name>[\w.-]{1,80})\]?`;
/** Excludes the receiver of an arrow: `Client->>TokenService: v2login` has no secret. */
const NOT_RECEIVER = String.raw`(?<![>→⇢)][ +-]?)`;
const JSON_STRING = String.raw`(?<value>(?:[^"\\\n]|\\.){1,8192})`;
/** A string inside another string, whose quotes may be escaped. */
const INNER_STRING = String.raw`(?<value>(?:[^"\\\n]|\\[^"\n]){1,8192})`;

const pattern = (source: string): RegExp => new RegExp(source, 'dgi');

/** Matches the name only and looks ahead for the value, so a rejected name cannot hide a secret inside its value. */
const named = (separator: string, value: string): SecretPattern => ({
  pattern: pattern(`${NAME}${separator}(?=${value})`),
  accepts: isSecretName,
});

const SECRET_PATTERNS: readonly SecretPattern[] = [
  // postgres://user:password@host, including passwords with an unescaped "/", "?" or "#"
  {
    pattern: /:\/\/(?<=(?<name>[\w+]{0,30}):\/\/)(?<value>[^\s/?#"<>\\]+)@/dg,
    // In these schemes, a single word is a user name. In others it may be a token.
    accepts: (scheme, value) => !/^(?:postgres|mysql|mariadb|mongodb)/i.test(scheme) || !/^[\w.-]{1,19}$/.test(value),
  },
  { pattern: /:\/\/(?<value>[\w.%-]{0,80}:(?!(?:\d+|\{\w+\})[/?#])[^\s"<>\\@]{1,200})@/dg },
  // user:password@tcp(host) and jdbc:oracle:thin:user/password@host
  { pattern: /:(?<value>[^\s"\\:@]{1,200})@(?:tcp|unix)\(/dg },
  { pattern: /jdbc:oracle:\w{1,8}:(?<value>[^\s"\\@]{1,200})@/dg },
  // ?token=value, and the same inside a percent-encoded URL
  {
    pattern: pattern(
      String.raw`[?&#](?=[^=?&#\s]{0,80}?${STEM})(?<name>[^=?&#\s"\\]{1,80})=(?=(?<value>[^&#\s"'<>\\]{1,8192}))`,
    ),
    accepts: (name, value) => isSecretName(name) || (AMBIGUOUS_PARAMETER.test(name) && looksGenerated(value)),
  },
  { pattern: /%(?:3F|26)(?<name>[\w.-]{1,80})%3D(?=(?<value>(?:(?!%26)[\w.~%+-]){1,8192}))/dgi, accepts: isSecretName },
  // Password=value; in connection strings, forms and environment variables
  named('=', String.raw`(?<value>[^=&;\s"'<>\\][^&;\s"'<>\\]{0,8192})`),
  named('=', String.raw`(?<value>[^=&;\s"'<>\\][^=&;\n"'<>\\]{0,200});\w`),
  // password = 'value', "password": "value" and token == "value"
  named(`'? ?(?:==?|:) ?'`, String.raw`(?<value>(?:[^'"\\\n]|\\[^"\n]){1,8192})'`),
  named(String.raw`" ?(?::|=>) ?\[?"`, JSON_STRING),
  named(String.raw`(?:\\{1,7}" ?:| ?==?|:) ?\\{0,7}"(?![,:}\]])`, INNER_STRING),
  // An attribute in OTLP or Jaeger JSON
  named(String.raw`", ?(?:"type": ?"string", ?)?"value": ?(?:\{ ?"stringValue": ?)?"`, JSON_STRING),
  // Header lines
  {
    pattern: pattern(String.raw`${NOT_RECEIVER}${NAME}: ?(?=(?<value>[\w~+!@#$%^*-][^\s"'\\,;]{0,8192}))`),
    accepts: (name, value) =>
      isSecretName(name) && looksGenerated(value) && !/^\d+:\d|^[a-z]+(?:\.[a-z_]+)+$/.test(value),
  },
  { pattern: /\bcookie(?:: ?|=)(?<value>[\w.-]{1,80}=[^\s"'\\;]*(?:; ?[\w.-]{1,80}=[^\s"'\\;]*){0,100})/dgi },
  {
    pattern: /authori[sz]ation(?:: ?|=)(?:basic|bearer|token|apikey|negotiate|ntlm) +(?<value>[\w.~+/=:-]+)/dgi,
    accepts: (_name, value) => !/^(?:(?:access|id)[-_]?)?(?:token|jwt|credentials)$/i.test(value),
  },
  { pattern: /\bbearer(?: +|%20)(?<value>[\w.~+/=-]+)/dgi, accepts: (_name, value) => looksGenerated(value) },
  { pattern: /\bbasic +(?<value>[a-z\d+/]{4,}={0,2})/dgi, accepts: (_name, value) => isBasicCredential(value) },
  // --password value, SQL and Redis
  {
    pattern: /(?<![\w-])--(?<name>[\w-]{1,40}) (?<value>[^\s"'\\<-][^\s"'\\]*)/dg,
    accepts: (name, value) => isSecretName(name) && looksGenerated(value),
  },
  { pattern: /\b(?:password|identified by) '(?<value>[^'"\\\n]{1,200})'/dgi },
  { pattern: /\bAUTH (?:[a-z]{1,40} )?(?<value>[^\s"'\\]+)/dg, accepts: (_name, value) => looksGenerated(value) },
  // Credentials with a recognizable format: JWT, AWS, GitHub, GitLab, Slack, Stripe, Google, AI services, npm, PyPI, PEM
  { pattern: /(?<![\w-])(?<value>eyJ[\w-]{6,}\.[\w-]{2,}\.[\w-]*)/dg },
  {
    pattern:
      /(?<![\w-])(?<value>(?:AKIA|ASIA)[A-Z\d]{16}|(?:gh[pousr]_|github_pat_|glpat-|xox[abprs]-|[sr]k_(?:live|test)_|AIza)[\w-]{10,})/dg,
  },
  {
    pattern: /(?<![\w-])(?<value>(?:sk-|hf_|gsk_|xai-|npm_|pypi-)[\w-]{20,})/dg,
    accepts: (_name, value) => /^sk-(?:proj|ant|svcacct|admin)-/.test(value) || /[a-z\d]{20}/i.test(value),
  },
  { pattern: /BEGIN [A-Z ]{0,20}PRIVATE KEY-----(?<value>(?:[A-Za-z\d+/=\s]|\\[nr]){1,16384})/dg },
];

const HAS_STEM = new RegExp(STEM, 'i');
const WITHOUT_STEM = SECRET_PATTERNS.filter(({ pattern: { source } }) => !source.includes(STEM));

/** The patterns that may match in a text. Those for names are the slowest, and most texts have no such name. */
export const patternsFor = (text: string): readonly SecretPattern[] =>
  HAS_STEM.test(text) ? SECRET_PATTERNS : WITHOUT_STEM;

/** Basic credentials are `user:password` in Base64, which distinguishes them from prose such as "basic checks". */
function isBasicCredential(value: string): boolean {
  try {
    return looksGenerated(value) || /^[ -9;-~]*:[ -~]*$/.test(atob(value));
  } catch {
    return false;
  }
}
