/**
 * Detects secrets by their keys and content, and redacts them from output. No other file decides what is a secret.
 * Rules refuse values that are certainly secrets, while messages, plans and logs hide every value that might be one.
 */

/** Matches the broker, client and plugin keys whose values are always secrets. */
const SECRET_KEY = /(?:^|[._-])(?:secret|password|passphrase|token|(?:access|master|private|secret)[._-]?key)$/i;
/** Matches the key of Confluent's serializers that holds both username and password. */
const BASIC_AUTH_KEY = /(?:^|\.)basic\.auth\.user\.info$/;
/** Matches other keys, in any spelling, whose values may be secrets, such as a webhook URL or a JAAS configuration. */
const POSSIBLE_SECRET_KEY =
  /(?:secret|password|passwd|passphrase|pwd|token|webhook|credentials|jaas[._-]?config|user[._-]?info|(?:access|account|api|master|private|routing|secret|shared)[._-]?key)$/i;

/** Matches a private key, or a JAAS option such as `password="…"` whose value is not a reference. */
const SECRET_VALUE = /-----BEGIN [A-Z ]*PRIVATE KEY-----|(?:password|secret)\s*=\s*["']?(?!\$\{)[^\s"';]/i;
/** The text that is shown in place of a secret. */
export const REDACTED_PLACEHOLDER = "(not shown)";
/**
 * Patterns for secrets in free text. The first group captures the text before the secret. They must not match a setting
 * path that ends in such a word, as in `backup.secret: found …`.
 */
const SECRETS_IN_TEXT: readonly RegExp[] = [
  /((?:password|passwd|passphrase|secret|token)["']?\s*[=:]\s*)(?!found |["']?(?:\(not shown\)|\$\{))(?:"[^"]*"|'[^']*'|[^\s"',;]+)/gi,
  // The scheme's length is limited, because otherwise a long text would be rescanned from each of its words.
  /(\b[a-z][a-z\d+.-]{0,30}:\/\/[^\s:@/]*:)[^\s/]+(?=@)/gi,
  /(\bhttps:\/\/hooks\.[^\s/"']+\/)[^\s"']+/gi,
  /([?&](?:access_token|api_?key|code|key|sig|signature|token)=)[^\s&"']+/gi,
  /(\bBearer\s+)[\w.~+/=-]+/g,
  /(\b)(?:AKIA|ASIA)[A-Z0-9]{16}\b/g,
  /()-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/g,
];

/**
 * Matches a placeholder that a config provider or the application resolves, such as
 * `${file:/etc/kafka/login:password}`.
 */
const CONFIG_REFERENCE = /^\$\{[^}]+\}$/;

export const isConfigProviderReference = (value: string): boolean => CONFIG_REFERENCE.test(value);

/** Returns whether a property is a secret regardless of its value. */
export const isSecretPropertyKey = (key: string): boolean => SECRET_KEY.test(key);

/** Returns whether a client property would reveal a secret to anyone who reads it. */
export const exposesSecret = (key: string, value: string): boolean =>
  value !== "" &&
  !isConfigProviderReference(value) &&
  (isSecretPropertyKey(key) || BASIC_AUTH_KEY.test(key) || SECRET_VALUE.test(value));

/** Replaces everything in a text that looks like a secret. */
export const redactSecretsInText = (text: string, replacement = REDACTED_PLACEHOLDER): string =>
  SECRETS_IN_TEXT.reduce((clean, pattern) => clean.replace(pattern, `$1${replacement}`), text);

/** Returns whether a value may be a secret, including a secret that was put in a list or mapping by mistake. */
export function mayBeSecret(key: string, value: unknown): boolean {
  if (typeof value === "object" && value !== null)
    return POSSIBLE_SECRET_KEY.test(key) && Object.values(value).some((child) => mayBeSecret(key, child));
  if (typeof value !== "string") return ["number", "bigint"].includes(typeof value) && POSSIBLE_SECRET_KEY.test(key);
  if (value === "" || isConfigProviderReference(value)) return false;
  return POSSIBLE_SECRET_KEY.test(key) || exposesSecret(key, value) || redactSecretsInText(value) !== value;
}

/** Returns a deep copy of a value in which each secret is replaced by `(not shown)`. */
export function redactSecrets(value: unknown, key = ""): unknown {
  if (mayBeSecret(key, value)) return REDACTED_PLACEHOLDER;
  if (Array.isArray(value)) return value.map((item) => redactSecrets(item, key));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([childKey, item]) => [childKey, redactSecrets(item, childKey)]));
}

/** Returns a property's value for plans and logs, or the placeholder if it may be a secret. */
export const redactPropertyValue = (key: string, value: string): string =>
  mayBeSecret(key, value) ? REDACTED_PLACEHOLDER : value;

/**
 * Formats a value for a message as compact JSON, with secrets redacted and long values truncated.
 * @param key the key that the value belongs to
 */
export function formatRedacted(value: unknown, key = ""): string {
  if (value === undefined) return "nothing";
  if (mayBeSecret(key, value)) return REDACTED_PLACEHOLDER;
  const text = JSON.stringify(redactSecrets(value, key), (_, item: unknown) =>
    typeof item === "bigint" ? Number(item) : item,
  );
  return text.length > 80 ? `${text.slice(0, 77)}…` : text;
}
