/** Rules for the passwords and references in a connector's config. They guess from text, so they can be overridden. */

import { createNameIndex } from "../../kafka/values/nameIndex.ts";
import { exposesSecret, isLikelySecret, REDACTED_PLACEHOLDER } from "../../kafka/values/redaction.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import type { RuleFinding } from "../shared/settings/problem.ts";
import { findUnresolvableProviderRefs, referencedSecretNames } from "./config/declared.ts";
import {
  connectorKeyPath,
  connectorSettingPath,
  defineConnectorRule,
  unknownReferenceFinding,
} from "./connectorRule.ts";
import type { ConnectSettingsView } from "./settingsView.ts";

interface ConfigEntry {
  readonly name: string;
  readonly key: string;
  readonly value: string;
  readonly secrets: Readonly<Record<string, string>>;
}

const PLACEHOLDER = /\$\{[^${}]*\}/g;
const VARIABLE_NAME = /^[A-Z][A-Z\d_]+$/;
/** Matches the keys in which plugins and transforms define their own placeholders. */
const TEMPLATE_KEY = /(?:format|replacement|template|expression)$/i;
/** Matches the expressions of Camel's connectors that have the form of a reference. */
const CAMEL_EXPRESSION =
  /\$\{(?:date|date-with-timezone|headers?|exchangeProperty|variable|bean|file(?=:[a-z.]+\})):[^${}]*\}/g;

const defineTextRule = (
  rule: { readonly id: string; readonly summary: string },
  check: (entry: ConfigEntry) => Omit<RuleFinding, "path">[],
): ComponentRule<ConnectSettingsView> => ({
  ...defineConnectorRule("error", rule, (name, { config = {}, secrets = {} }) =>
    Object.entries(config).flatMap(([key, text]) => {
      const value = key.startsWith("camel.") ? text.replaceAll(CAMEL_EXPRESSION, "${expression}") : text;
      return check({ name, key, value, secrets }).map((found) => ({ ...found, path: connectorKeyPath(name, key) }));
    }),
  ),
  overridable: true,
});

function referenceRemedy({ name, secrets }: ConfigEntry, secret: string | undefined, secretKey = "<key>"): string {
  const write = `write \${${secret ?? "login"}:${secretKey || "<key>"}} here`;
  return Object.hasOwn(secrets, secret ?? "login")
    ? write
    : `set ${connectorSettingPath(name, "secrets.login")}=<Secret>, and ${write}`;
}

/** Returns whether a value contains a secret outside its references. */
export function hasPlainSecret(key: string, value: string): boolean {
  const masked = value.replaceAll(PLACEHOLDER, "${}");
  if (masked === value) return exposesSecret(key, value);
  // A username or the scheme of an HTTP header may precede the reference.
  const hasPlainText =
    masked
      .replace(/^(?:[^:]*:|[A-Za-z-]+ )(?=\$\{\}$)/, "")
      .replaceAll("${}", "")
      .trim() !== "";
  return exposesSecret("", masked) || (hasPlainText && exposesSecret(key, "text"));
}

/** Returns the placeholders that seem to be meant as references. Plugins have their own, such as `${topic}`. */
function findMalformedReferences({ key, value, secrets }: ConfigEntry): string[] {
  const holdsSecret = exposesSecret(key, "text") || isLikelySecret(key, "text");
  const isTemplate = TEMPLATE_KEY.test(key);
  const namesSecret = (content: string): boolean => Object.hasOwn(secrets, /^([\w-]+)[./:]/.exec(content)?.[1] ?? "");
  const placeholders = [...value.matchAll(PLACEHOLDER)].filter(({ 0: text, index }) => {
    const content = text.slice(2, -1);
    // The other rules judge a complete reference.
    if (/^[^:]+:.+/.test(content)) return namesSecret(content) && /\s/.test(content);
    const followsPasswordOption = /(?:password|secret)\s*=\s*["']?$/i.test(value.slice(Math.max(0, index - 20), index));
    return (
      holdsSecret || followsPasswordOption || (!isTemplate && (namesSecret(content) || VARIABLE_NAME.test(content)))
    );
  });
  // In the value of a secret, other text is reported as a plain password, and is never printed.
  const [whole, unclosed, variable] = /^\$(?:\{([^${}]*)|(\w+))$/.exec(holdsSecret ? "" : value) ?? [];
  const isIncomplete = namesSecret(unclosed ?? "") || VARIABLE_NAME.test(variable ?? "");
  return [...placeholders.map(([text]) => text), ...(whole !== undefined && isIncomplete ? [whole] : [])];
}

export const CONNECTOR_SECRET_RULES: readonly ComponentRule<ConnectSettingsView>[] = [
  defineTextRule(
    {
      id: "connector-secret-unknown",
      summary: "Every Secret that a connector's config refers to must be listed in the connector's `secrets`.",
    },
    (entry) =>
      referencedSecretNames(entry.value)
        // Other characters show that the text is a plugin's template.
        .filter((secret) => /^[\w -]+$/.test(secret) && !Object.hasOwn(entry.secrets, secret))
        .map((secret) =>
          unknownReferenceFinding(
            "",
            secret,
            createNameIndex(Object.keys(entry.secrets)),
            "one of the connector's secrets",
            /^[a-z\d-]+$/.test(secret)
              ? `set ${connectorSettingPath(entry.name, `secrets.${secret}`)}=<Secret>`
              : referenceRemedy(entry, undefined),
          ),
        ),
  ),
  defineTextRule(
    {
      id: "connector-provider-unknown",
      summary:
        "A connector's config must only refer to its own `secrets`. Nothing resolves variables or other config providers, so their text would become the value.",
    },
    (entry) => {
      const secrets = Object.entries(entry.secrets);
      const expected = "a reference to a key of one of the connector's secrets";
      return [
        ...findUnresolvableProviderRefs(entry.value).map(({ reference, path, key }) => {
          const [secret] = secrets.find(([, object]) => object === path.split("/").at(-1)) ?? [];
          return { found: reference, expected, remedy: referenceRemedy(entry, secret, key) };
        }),
        ...findMalformedReferences(entry).map((found) => {
          const [secret] = secrets.find(([name]) => secrets.length === 1 || found.startsWith(`\${${name}`)) ?? [];
          return { found, expected, remedy: referenceRemedy(entry, secret) };
        }),
      ];
    },
  ),
  defineTextRule(
    {
      id: "connector-secret-plain",
      summary:
        "A connector's passwords must be references to Secrets, because Connect stores the config in a topic and returns it over REST.",
    },
    (entry) =>
      hasPlainSecret(entry.key, entry.value)
        ? [
            {
              found: REDACTED_PLACEHOLDER,
              expected: "a reference to a key of a Secret",
              remedy: referenceRemedy(entry, undefined),
            },
          ]
        : [],
  ),
];
