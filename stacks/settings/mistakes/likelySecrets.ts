/**
 * Searches all text in the settings for values that are probably secrets. It walks the settings instead of listing
 * places, so that a new setting is searched too. The findings are warnings, because the match is a heuristic and
 * running stacks may contain such values.
 */

import { remedyForSecretJvmFlag, remedyForSecretVariable } from "../../../components/additions/plaintextSecrets.ts";
import { hasPlainSecret } from "../../../components/connect/secretRules.ts";
import type { Settings } from "../../../components/settings.ts";
import { memoize } from "../../../components/shared/memoize.ts";
import { JVM_OPTIONS_SECTIONS } from "../../../components/shared/settings/jvm.ts";
import { formatSettingPath, isJsonObject, type SettingPathSegment } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import {
  containsLikelySecret,
  isLikelySecret,
  isSecretFlagValue,
  REDACTED_PLACEHOLDER,
} from "../../../kafka/values/redaction.ts";

type Path = readonly SettingPathSegment[];

interface FoundSecret {
  readonly path: Path;
  /** The name of the variable, header, property or flag, if the secret has one. */
  readonly name: string;
  readonly value: string;
  readonly isArgument?: boolean;
}

/** The mappings whose keys describe their values. Elsewhere a key such as `secret` holds the name of a Secret. */
const FREE_FORM_MAP = /^(?:config|env|producer|consumer|labels|\w*[aA]nnotations|volumeAttributes|options)$/;

/** Schemas declare fields such as `string password = 2`, and Pulumi's provider keeps the kubeconfig to itself. */
const isSkipped = ([top, key]: Path): boolean =>
  top === "kubernetes" || (top === "schemaRegistry" && key === "schemas");

function listSecrets(value: unknown, path: Path, name = ""): FoundSecret[] {
  if (isSkipped(path)) return [];
  if (typeof value === "string") {
    // Annotations such as vault.hashicorp.com/tls-secret, and clients' variables such as KAFKA_SECRET, name a Secret.
    const isReference = (name.includes("/") || path[0] === "clients") && /secret$/i.test(name);
    // The colon of a reference would look like the one before the password in a URL.
    const text = path[0] === "connect" ? value.replaceAll(/\$\{[^${}]*\}/g, "${}") : value;
    return containsLikelySecret(text) || (!isReference && isLikelySecret(name, value)) ? [{ path, name, value }] : [];
  }
  if (Array.isArray(value)) {
    const items: readonly unknown[] = value;
    return items.flatMap((item, index) =>
      isSecretFlagValue(items[index - 1], item)
        ? [{ path: [...path, index], name: "", value: String(item), isArgument: true }]
        : listSecrets(item, [...path, index]),
    );
  }
  if (!isJsonObject(value)) return [];
  const isFreeForm = FREE_FORM_MAP.test(String(path.findLast((segment) => typeof segment === "string")));
  const entryName = typeof value["name"] === "string" ? value["name"] : "";
  return Object.entries(value).flatMap(([key, child]) => {
    const childName = key === "value" && entryName !== "" ? entryName : isFreeForm ? key : "";
    return listSecrets(child, [...path, key], childName);
  });
}

const secretsOfStack = memoize((settings: Settings) => listSecrets(settings, []));

/** The secrets that are whole items of a list. Only the flag before such an item shows that it is a secret. */
const secretArgumentsOfStack = memoize(
  (settings: Settings) =>
    new Set(secretsOfStack(settings).flatMap(({ value, isArgument }) => (isArgument === true ? [value] : []))),
);

/** Hides a secret argument in the finding of another rule, which quotes the argument without its flag. */
export function hideSecretArgument(finding: RuleFinding, settings: Settings): RuleFinding {
  const value = finding.found.replace(/^"(.*)"$/s, "$1");
  if (!/\.(?:jvmOptions|args|command)\b/.test(finding.path) || !secretArgumentsOfStack(settings).has(value))
    return finding;
  const remedy = finding.remedy.replaceAll(`"${value}"`, "the value");
  return { ...finding, found: REDACTED_PLACEHOLDER, remedy };
}

function remedyInAdditions({ path, name }: FoundSecret): string {
  const below = (key: string): string => formatSettingPath([...path.slice(0, path.indexOf(key)), "volumeMounts"]);
  if (path.includes("env")) return remedyForSecretVariable(name, below("env"));
  if (path.includes("httpHeaders"))
    return "use an endpoint that needs no login, or an exec command that reads the secret from a variable with valueFrom.secretKeyRef";
  if (path.includes("exec"))
    return 'give the container a variable with valueFrom.secretKeyRef, and run the command with sh -c, as in "$NAME"';
  if (path.includes("command") || path.includes("args"))
    return "give the container a variable with valueFrom.secretKeyRef, and write $(NAME) in place of the secret";
  if (path.includes("annotations"))
    return "put it into a Secret, and refer to it in the way of the tool that reads the annotation, such as Datadog's ENC[…]";
  return "remove it, and refer to a Secret instead";
}

export const BROKER_SECRET_REMEDY = "remove it, and let the plugin authenticate with its pod's identity";

function chooseRemedy(secret: FoundSecret): string {
  const { path } = secret;
  const [section, key] = path;
  if (section === "additions") return remedyInAdditions(secret);
  if (key === "jvmOptions") {
    const [app = ""] = Object.entries(JVM_OPTIONS_SECTIONS).find(([, candidate]) => candidate === section) ?? [];
    return remedyForSecretJvmFlag(formatSettingPath(["additions", app, "volumeMounts"]));
  }
  if (path.includes("archives"))
    return "use a URL that needs no login, or put the plugin into an image and pull it with namespace.imagePullSecrets";
  if (key === "endpoint") return `remove the login from the URL, and put the keys into the Secret of ${section}.secret`;
  if (section === "connect" && key === "connectors")
    return `put it into a Secret, list the Secret in ${formatSettingPath([...path.slice(0, 3), "secrets"])}, and write a reference such as \${login:<key>}`;
  if (section === "kafka" && key === "config") return BROKER_SECRET_REMEDY;
  if (section === "clients") return "remove it, and let the applications read it from their own Secret";
  return "remove the secret from the value";
}

/** @param reported the findings of the checks for certain secrets, which are not repeated */
export function findLikelySecrets(settings: Settings, reported: readonly RuleFinding[]): RuleFinding[] {
  const reportedPaths = new Set(reported.map(({ path }) => path));
  return secretsOfStack(settings).flatMap((secret) => {
    const path = formatSettingPath(secret.path);
    // Connect has its own rule for certain secrets.
    const isReportedForConnect =
      secret.path[0] === "connect" && secret.path.includes("config") && hasPlainSecret(secret.name, secret.value);
    if (isReportedForConnect || reportedPaths.has(path)) return [];
    const subject = secret.path.at(-1) === "value" && secret.name !== "" ? secret.name : path;
    return {
      severity: "warning",
      message: `${subject} seems to contain a secret, which would be readable in the cluster and in the stack's state.`,
      path,
      found: REDACTED_PLACEHOLDER,
      expected: "no secret",
      remedy: chooseRemedy(secret),
    } as const;
  });
}
