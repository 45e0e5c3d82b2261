/** Prepares a stack file for readers who must not see its secrets, such as the visitors of an approval page. */
import { stringify } from "yaml";
import { getAtPath, isJsonObject } from "../../components/shared/settings/path.ts";
import { REDACTED_PLACEHOLDER, redactSecrets } from "../../kafka/values/redaction.ts";
import { parsePulumiYaml } from "../../stacks/settings/files/engineYaml.ts";

/** Matches the platform's keys, except `kubernetes`, which can contain a kubeconfig. A provider's key can contain any credential. */
const VISIBLE_KEY = /^(?:kafka-platform:)?(?!kubernetes$)[^:]+$/;

/**
 * Returns the `config` section of a stack file as YAML in a uniform layout, without comments. Credentials, encrypted
 * values and everything that may be a secret are replaced by `(not shown)`.
 * @returns undefined if the text is not valid YAML. The parser's message is not passed on, because it quotes the text.
 */
export function redactStackFile(text: string): string | undefined {
  const document = parsePulumiYaml(text);
  if (document.errors.length > 0) return undefined;
  const config = getAtPath(document.toJS(), ["config"]);
  const entries = Object.entries(isJsonObject(config) ? config : {}).map(
    ([key, value]) => [key, VISIBLE_KEY.test(key) ? redactSecrets(value, key) : REDACTED_PLACEHOLDER] as const,
  );
  const hideCiphertext = (key: unknown, value: unknown): unknown => (key === "secure" ? REDACTED_PLACEHOLDER : value);
  return stringify(Object.fromEntries(entries), hideCiphertext, { lineWidth: 0, aliasDuplicateObjects: false });
}
