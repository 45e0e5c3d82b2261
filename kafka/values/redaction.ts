/**
 * Detects secrets by their keys and content, and redacts them from output. No other file decides what is a secret.
 * Rules refuse values that are certainly secrets and warn about likely ones, while messages, plans and logs hide every
 * value that might be one.
 */

/** Matches the broker, client and plugin keys whose values are always secrets. */
const SECRET_KEY = /(?:^|[._-])(?:secret|password|passphrase|token|(?:access|master|private|secret)[._-]?key)$/i;
/** Matches the key of Confluent's serializers that holds both username and password. */
const BASIC_AUTH_KEY = /(?:^|\.)basic\.auth\.user\.info$/;
/** Matches other keys, in any spelling, whose values may be secrets, such as a webhook URL or a JAAS configuration. */
const POSSIBLE_SECRET_KEY =
  /(?:secret|password|(?<!platform)passwords|passwd|passphrase|pwd|token|webhook|credentials|jaas[._-]?config|user[._-]?info|(?:access|account|api|master|private|routing|secret|shared)[._-]?key)$/i;

/** Matches a private key, or a JAAS option such as `password="…"` whose value is not a reference. */
const SECRET_VALUE = /-----BEGIN [A-Z ]*PRIVATE KEY-----|(?:password|secret)\s*=\s*["']?(?!\$\{)[^\s"';]/i;
/** The text that is shown in place of a secret. */
export const REDACTED_PLACEHOLDER = "(not shown)";
/**
 * Patterns for secrets in free text. The first group captures the text before the secret. They must not match a setting
 * path or a topic that ends in such a word, as in an error's `backup.secret: found …`, a plan's `backup.secret: null → …`
 * or a Job's `auth.token: deleted, …`.
 */
const SECRETS_IN_TEXT: readonly RegExp[] = [
  /((?:password|passwd|passphrase|secret|token)["']?\s*[=:]\s*)(?!found |(?<=: )(?:deleted|recreated|Kafka has|tiered storage|partitions:|(?:retention|delete|min|cleanup)\.[a-z.]+)[ ,:]|(?<=\.secret: )(?:null|none|"[^"]*") → |["']?(?:\(not shown\)|\$\{))(?:"[^"]*"|'[^']*'|[^\s"',;]+)/gi,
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

/** Matches `$(NAME)`, which Kubernetes expands, and Datadog's `%%env_NAME%%`. */
const VARIABLE_REFERENCE = /\$\([A-Za-z_][\w.-]*\)|%%env_\w+%%/g;

/** Rewrites references to variables in the form that {@link exposesSecret} recognizes as a reference. */
export const withoutVariableReferences = (text: string): string => text.replaceAll(VARIABLE_REFERENCE, "${variable}");

/** Matches the name of a secret, once its words are in lower case and separated by dots. */
const LIKELY_SECRET_NAME =
  /(?:passwords?|passwd|passphrase|\.pass|\.pwd|(?:^|\.)token|authorization|(?:api|app|application|access|account|client|encryption|integration|licen[cs]e|master|private|secret|shared)\.?(?:key|secret))$/;
/** A bare `secret` often holds the name of a Kubernetes Secret, so it counts only in a flag or a variable. */
const SECRET_FLAG_OR_VARIABLE = /^-.*(?:[-._]secret|Secret)$|^[A-Z\d_]*SECRET$/;
/** Matches names such as `--no-password` and `--tls-secret`, which switch something or refer to a Secret. */
const HARMLESS_NAME =
  /(?:^|\.)(?:no|ask|use|skip|disable|enable|with|without|prompt|require|allow|print|show)\.[a-z]+$|(?:tls|ca|cert|certificate|existing|pull|auth|credentials|config|clusters\..+)\.secret$/;
/** Matches references, placeholders, switches, files and URLs. A URL with a password has its own pattern. */
const HARMLESS_VALUE =
  /^(?:(?:Basic|Bearer|Token) )?(?:$|\$[({]|\$[A-Z_][A-Z\d_]*$|%%|\{|ENC\[|<|`|…|\(not\b|\[secret\]|vault:|file:|https?:\/\/|(?:true|false|null|none|yes|no|on|off|Basic|Bearer|Token)$|\.?\/[a-z\d._-]+\/[\w./-]+$)/;

function isLikelySecretName(name: string): boolean {
  const words = name
    .replaceAll(/([a-z\d])([A-Z])/g, "$1.$2")
    .toLowerCase()
    .replaceAll(/[-_/]+/g, ".");
  return (LIKELY_SECRET_NAME.test(words) || SECRET_FLAG_OR_VARIABLE.test(name)) && !HARMLESS_NAME.test(words);
}

/** Returns whether the value of a variable, header, flag or property is probably a secret, judging by its name. */
export const isLikelySecret = (name: string, value: string): boolean =>
  isLikelySecretName(name) && !HARMLESS_VALUE.test(value) && withoutVariableReferences(value) === value;

/** Returns whether an argument is the value of the flag before it, as in `--password`, `s3cret`. */
export const isSecretFlagValue = (flag: unknown, value: unknown): boolean =>
  typeof flag === "string" &&
  /^--?[\w.-]+=?$/.test(flag) &&
  (typeof value === "string" || typeof value === "number") &&
  !String(value).startsWith("-") &&
  isLikelySecret(flag.replace(/^-D/, "-").replace(/=$/, ""), String(value));

// The lookbehind lets each word be scanned once. Quotes may be escaped, because settings are also printed as JSON.
const NAME = String.raw`(?<![\w.-])(?<name>[\w.-]*(?:pass(?:words?|wd|phrase)?|pwd|secret|token|key|authorization))`;
const QUOTE = String.raw`\\{0,3}["']`;
const QUOTED_VALUE = String.raw`(?<=["'])[^"'\\\n]+`;
const VALUE = String.raw`(?<value>${QUOTED_VALUE}|[^\s"'\\,;&]+)`;

/** Each pattern ends with the group `value`. If it has the group `name`, that must be the name of a secret. */
const LIKELY_SECRETS_IN_TEXT: readonly RegExp[] = [
  /\bauthorization[:=] *(?:basic|bearer|token) +(?<value>[^\s"'\\,;&]+)/gi,
  // Flags, properties and URL parameters.
  new RegExp(`${NAME}=(?:${QUOTE})?${VALUE}`, "gi"),
  new RegExp(`(?=-)${NAME}(?: +(?:${QUOTE})?|${QUOTE}, ?${QUOTE})(?!-)${VALUE}`, "gi"),
  // An assignment in a script, or a line of the applied settings, such as `annotations["example.com/api-key"] = "…"`.
  new RegExp(String.raw`${NAME}(?:${QUOTE}\])? = ${QUOTE}${VALUE}`, "gi"),
  // JSON, including the entries of `env` and `httpHeaders`.
  new RegExp(String.raw`${NAME}${QUOTE}\s*(?:,\s*${QUOTE}value${QUOTE}\s*)?:\s*${QUOTE}${VALUE}`, "gi"),
  // A line of YAML, or an HTTP header in a command.
  new RegExp(
    String.raw`(?<=^[ -]{0,40}|["'])${NAME}: +(?:${QUOTE})?(?<value>(?:(?:Basic|Bearer|Token) )?[^\s"'\\]+)(?=${QUOTE}|$)`,
    "gim",
  ),
  /:\/\/[^\s:@/]*:(?!\d+[?#])(?<value>[^\s/]+)(?=@)/g,
  /\bjdbc:oracle:\w+:\w+\/(?<value>[^\s@]{1,200})(?=@)/g,
  /[?&](?:sig|signature|x-(?:amz|goog)-signature)=(?<value>[^\s&"']+)/gi,
  /\bhttps:\/\/hooks\.slack\.com\/(?<value>[^\s"']+)/g,
  /\bcurl\b[^\n|;]{0,200}? (?:-u|--user) +["']?[^\s:]+:(?<value>[^\s"']+)/g,
  /-----BEGIN [A-Z ]*PRIVATE KEY-----(?<value>[^-]+)/g,
];
/** Most text fails this test, which is much cheaper than the patterns. */
const MAY_CONTAIN_SECRET = /pass|pwd|secret|token|key|authorization|:\/\/|jdbc:|curl/i;

/** Replaces the likely secrets in a text. Unlike {@link redactSecretsInText}, it leaves `set backup.secret=keys` alone. */
export function redactLikelySecrets(text: string, replacement = REDACTED_PLACEHOLDER): string {
  if (!MAY_CONTAIN_SECRET.test(text)) return text;
  const redactMatch = (match: string, ...rest: unknown[]): string => {
    const { name, value } = rest.at(-1) as { name?: string; value: string };
    const isSecret = name === undefined ? !HARMLESS_VALUE.test(value) : isLikelySecret(name, value);
    return isSecret ? match.slice(0, -value.length) + replacement : match;
  };
  return LIKELY_SECRETS_IN_TEXT.reduce((clean, pattern) => clean.replace(pattern, redactMatch), text);
}

/** Returns whether a text, such as a flag, a script or a URL, probably contains a secret. */
export const containsLikelySecret = (text: string): boolean => redactLikelySecrets(text) !== text;

/** Replaces everything in a text that looks like a secret. */
export const redactSecretsInText = (text: string, replacement = REDACTED_PLACEHOLDER): string =>
  redactLikelySecrets(
    SECRETS_IN_TEXT.reduce((clean, pattern) => clean.replace(pattern, `$1${replacement}`), text),
    replacement,
  );

/** Returns whether a value may be a secret, including a secret that was put in a list or mapping by mistake. */
export function mayBeSecret(key: string, value: unknown): boolean {
  if (typeof value === "object" && value !== null)
    return POSSIBLE_SECRET_KEY.test(key) && Object.values(value).some((child) => mayBeSecret(key, child));
  if (typeof value !== "string") return ["number", "bigint"].includes(typeof value) && POSSIBLE_SECRET_KEY.test(key);
  if (value === "" || isConfigProviderReference(value)) return false;
  return (
    POSSIBLE_SECRET_KEY.test(key) ||
    exposesSecret(key, value) ||
    isLikelySecret(key, value) ||
    redactSecretsInText(value) !== value
  );
}

/**
 * Returns whether an item of a list or mapping is a secret because of its neighbours. That is the case after a flag such
 * as `--password`, and next to the name of a variable or header, even if the key `value` is misspelt.
 */
export function isSecretInContext(parent: unknown, key: string | number): boolean {
  if (Array.isArray(parent)) return isSecretFlagValue(parent[Number(key) - 1], parent[Number(key)]);
  if (typeof parent !== "object" || parent === null || key === "name") return false;
  const { name, [key]: item } = parent as Readonly<Record<string, unknown>>;
  if (typeof name !== "string") return false;
  if (key === "value") return mayBeSecret(name, item);
  // The name of a volume, container or connector does not describe its other fields.
  const isVariableOrHeader = /^[A-Z][\w-]*$/.test(name) || String(key).startsWith("va");
  return isVariableOrHeader && typeof item !== "object" && mayBeSecret(name, item);
}

/** Returns a deep copy of a value in which each secret is replaced by `(not shown)`. */
export function redactSecrets(value: unknown, key = ""): unknown {
  if (mayBeSecret(key, value)) return REDACTED_PLACEHOLDER;
  if (Array.isArray(value))
    return value.map((item, index) =>
      isSecretInContext(value, index) ? REDACTED_PLACEHOLDER : redactSecrets(item, key),
    );
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([childKey, item]) => [
      childKey,
      isSecretInContext(value, childKey) ? REDACTED_PLACEHOLDER : redactSecrets(item, childKey),
    ]),
  );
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
