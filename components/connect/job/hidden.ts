/**
 * Reasons of workers and plugins without the secrets in them: Connect fills in references before a plugin sees a setting, and plugins
 * repeat in their messages what they were given.
 */
import type { CheckedSetting } from "./rest.ts";

type Config = Readonly<Record<string, string>>;

/** As Connect resolves them: a provider, maybe a path, a key. */
const REFERENCE = /\$\{[^{}:]*:[^{}]*\}/g;

const refers = (text: string | undefined): boolean => text !== undefined && text.search(REFERENCE) >= 0;

/** Whether any setting refers to a secret. */
export const hasReferences = (config: Config): boolean => Object.values(config).some(refers);

const escape = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

/** What stands in a resolved text in the place of each reference of the declared one. */
function filledIn(declared: string, resolved: string): [secret: string, reference: string][] {
  const literals = declared.split(REFERENCE).map(escape);
  const [, ...secrets] = new RegExp(`^${literals.join("([^]*)")}$`).exec(resolved) ?? ["", resolved];
  const references = declared.match(REFERENCE) ?? [];
  return secrets.map((secret, index) => [secret, references[index] ?? declared]);
}

/**
 * Gives a text back with references where their secrets stand.
 * @param config the connector's settings as they are declared
 * @param checked what its plugin makes of them
 */
export function hideSecrets(config: Config, checked: readonly CheckedSetting[]): (text: string) => string {
  const secrets = checked
    .flatMap(({ key, value }) => {
      const declared = config[key];
      return declared === undefined || value === null || !refers(declared) ? [] : filledIn(declared, value);
    })
    .filter(([secret]) => secret !== "")
    // One may be a part of another.
    .sort(([one], [other]) => other.length - one.length);
  const references = new Map(secrets);
  const found = new RegExp(secrets.map(([secret]) => escape(secret)).join("|"), "g");
  return (text) =>
    withoutValues(config, references.size === 0 ? text : text.replace(found, (secret) => references.get(secret) ?? ""));
}

/** Kafka's own message names the value, also one that could not be read and is told nowhere else. */
const withoutValues = (config: Config, text: string): string =>
  text.replace(/Invalid value [^]*? for configuration ([\w.-]+)/g, (whole, key: string) =>
    refers(config[key]) ? `Invalid value ${config[key] ?? ""} for configuration ${key}` : whole,
  );

/** Why a plugin refuses a setting. A reason in words of its own may hold a secret that nothing else tells, and is left out. */
export function reasonsOf(config: Config, { key, value, errors }: CheckedSetting, hide: (text: string) => string) {
  const isKnown = value !== null || !refers(config[key]);
  return errors.map((reason) =>
    isKnown || /^Invalid value /.test(reason)
      ? hide(reason)
      : "its plugin cannot read the value, which is not shown here",
  );
}
