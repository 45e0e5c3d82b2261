/**
 * The released functions that replace secrets in a plugin's messages. The platform withholds such messages instead,
 * because a secret cannot be recognized if the workers do not reveal it or if a plugin quotes only a part of it.
 */
import type { ValidatedConnectorSetting } from "../../components/connect/job/rest.ts";

type Config = Readonly<Record<string, string>>;

/** Matches a reference as Connect resolves it: a provider, an optional path and a key. */
const REFERENCE = /\$\{[^{}:]*:[^{}]*\}/g;

const hasReference = (text: string | undefined): boolean => text !== undefined && text.search(REFERENCE) >= 0;

/** The workers report this text for every setting of the type PASSWORD. */
const HIDDEN_PASSWORD = "[hidden]";

const isRevealed = ({ value }: ValidatedConnectorSetting): boolean => value !== null && value !== HIDDEN_PASSWORD;

const escapeRegExp = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

/** Returns the secret that replaced each reference of the declared text in the resolved text. */
function extractSecrets(declared: string, resolved: string): [secret: string, reference: string][] {
  const literals = declared.split(REFERENCE).map(escapeRegExp);
  const [, ...secrets] = new RegExp(`^${literals.join("([^]*)")}$`).exec(resolved) ?? ["", resolved];
  const references = declared.match(REFERENCE) ?? [];
  return secrets.map((secret, index) => [secret, references[index] ?? declared]);
}

/**
 * Returns a function that replaces each secret in a text with its reference.
 * @param config the connector's declared config
 * @param checked the same settings as the plugin resolved them
 */
export function createSecretRedactor(
  config: Config,
  checked: readonly ValidatedConnectorSetting[],
): (text: string) => string {
  const secrets = checked
    .flatMap(({ key, value }) => {
      const declared = config[key];
      return declared === undefined || value === null || !hasReference(declared) ? [] : extractSecrets(declared, value);
    })
    .filter(([secret]) => secret !== "")
    // Replace longer secrets first, because one secret may contain another.
    .sort(([a], [b]) => b.length - a.length);
  const references = new Map(secrets);
  const secretPattern = new RegExp(secrets.map(([secret]) => escapeRegExp(secret)).join("|"), "g");
  return (text) =>
    redactInvalidValues(
      config,
      references.size === 0 ? text : text.replace(secretPattern, (secret) => references.get(secret) ?? ""),
    );
}

/**
 * Redacts Kafka's "Invalid value" message. It quotes the value even if the value could not be parsed and is therefore
 * reported nowhere else.
 */
const redactInvalidValues = (config: Config, text: string): string =>
  text.replace(/Invalid value [^]*? for configuration ([\w.-]+)/g, (whole, key: string) =>
    hasReference(config[key]) ? `Invalid value ${config[key] ?? ""} for configuration ${key}` : whole,
  );

/**
 * Returns a plugin's reasons for rejecting a setting. If the value is unknown, a reason in the plugin's own words is
 * withheld, because it may contain a secret that cannot be recognized.
 */
export function redactedValidationErrors(
  config: Config,
  setting: ValidatedConnectorSetting,
  redact: (text: string) => string,
) {
  const isKnown = isRevealed(setting) || !hasReference(config[setting.key]);
  return setting.errors.map((reason) =>
    isKnown || /^Invalid value /.test(reason)
      ? redact(reason)
      : "the plugin rejects the value; its reason is hidden, because it may contain a secret",
  );
}
