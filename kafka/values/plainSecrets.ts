/**
 * Which values are secrets, by their keys and by what is in them: the one place that decides it, and that leaves them out of what
 * people read. Rules refuse what is certain to be one; messages, plans and logs show none that may be.
 */

/** Keys of brokers, of clients and of their plugins whose values open something. */
const CERTAIN_KEY = /(?:^|[._-])(?:secret|password|passphrase|token|(?:access|master|private|secret)[._-]?key)$/i;
/** Of Confluent's serializers: name and password in one. */
const LOGIN_KEY = /(?:^|\.)basic\.auth\.user\.info$/;
/** Others whose values may, in any spelling: a URL that takes messages from everybody, a login module with its options. */
const POSSIBLE_KEY =
  /(?:secret|password|passwd|passphrase|pwd|token|webhook|credentials|jaas[._-]?config|user[._-]?info|(?:access|account|api|master|private|routing|secret|shared)[._-]?key)$/i;

/** A private key, or an option of a login module, such as `password="…"`; not one that refers to its value. */
const CERTAIN_TEXT = /-----BEGIN [A-Z ]*PRIVATE KEY-----|(?:password|secret)\s*=\s*["']?(?!\$\{)[^\s"';]/i;
/** What stands for a secret. */
export const NOT_SHOWN = "(not shown)";
/** Secrets in any text, each behind what leads to it. A path may end in such a word: `backup.secret: found …`. */
const IN_TEXT: readonly RegExp[] = [
  /((?:password|passwd|passphrase|secret|token)["']?\s*[=:]\s*)(?!found |["']?(?:\(not shown\)|\$\{))(?:"[^"]*"|'[^']*'|[^\s"',;]+)/gi,
  // A scheme is short; without a limit a long text would be read anew from each of its words.
  /(\b[a-z][a-z\d+.-]{0,30}:\/\/[^\s:@/]*:)[^\s/]+(?=@)/gi,
  /(\bhttps:\/\/hooks\.[^\s/"']+\/)[^\s"']+/gi,
  /([?&](?:access_token|api_?key|code|key|sig|signature|token)=)[^\s&"']+/gi,
  /(\bBearer\s+)[\w.~+/=-]+/g,
  /(\b)(?:AKIA|ASIA)[A-Z0-9]{16}\b/g,
  /()-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/g,
];

/** What a config provider, or the application, puts the value in place of: `${file:/etc/kafka/login:password}`. */
const REFERENCE = /^\$\{[^}]+\}$/;

export const isReference = (value: string): boolean => REFERENCE.test(value);

/** Whether the values of a property are secrets, whatever they are. */
export const isSecretKey = (key: string): boolean => CERTAIN_KEY.test(key);

/** Whether a client's property tells a secret to whoever reads it. */
export const tellsSecret = (key: string, value: string): boolean =>
  value !== "" && !isReference(value) && (isSecretKey(key) || LOGIN_KEY.test(key) || CERTAIN_TEXT.test(value));

/** Text without what looks like a secret in it. */
export const withoutSecretsIn = (text: string, instead = NOT_SHOWN): string =>
  IN_TEXT.reduce((clean, pattern) => clean.replace(pattern, `$1${instead}`), text);

/** Whether a value may be a secret, also one that stands in a list or a mapping by mistake. */
export function mayBeSecret(key: string, value: unknown): boolean {
  if (typeof value === "object" && value !== null)
    return POSSIBLE_KEY.test(key) && Object.values(value).some((below) => mayBeSecret(key, below));
  if (typeof value !== "string") return ["number", "bigint"].includes(typeof value) && POSSIBLE_KEY.test(key);
  if (value === "" || isReference(value)) return false;
  return POSSIBLE_KEY.test(key) || tellsSecret(key, value) || withoutSecretsIn(value) !== value;
}

/** The same value with `(not shown)` in place of each secret. */
export function withoutSecrets(value: unknown, key = ""): unknown {
  if (mayBeSecret(key, value)) return NOT_SHOWN;
  if (Array.isArray(value)) return value.map((one) => withoutSecrets(one, key));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([below, one]) => [below, withoutSecrets(one, below)]));
}

/** A property's value as plans and logs show it. */
export const shownText = (key: string, value: string): string => (mayBeSecret(key, value) ? NOT_SHOWN : value);

/**
 * A value as a message shows it: text in quotes, everything else as YAML's flow form.
 * @param key whose value it is
 */
export function show(value: unknown, key = ""): string {
  if (value === undefined) return "nothing";
  if (mayBeSecret(key, value)) return NOT_SHOWN;
  const text = JSON.stringify(withoutSecrets(value, key), (_, one: unknown) =>
    typeof one === "bigint" ? Number(one) : one,
  );
  return text.length > 80 ? `${text.slice(0, 77)}…` : text;
}
