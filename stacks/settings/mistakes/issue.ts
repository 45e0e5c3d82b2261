/** Turns a validation issue from the schema into a problem that tells the user what to write. */
import type * as z from "zod";
import {
  formatSettingPath,
  getAtPath,
  isJsonObject,
  type SettingPathSegment,
} from "../../../components/shared/settings/path.ts";
import { formatInlineYaml, formatRedacted, type SettingsProblem } from "../../../components/shared/settings/problem.ts";
import {
  isSecretInContext,
  mayBeSecret,
  REDACTED_PLACEHOLDER,
  redactSecretsInText,
} from "../../../kafka/values/redaction.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import { entryMapKeysAt, isMapEntryPath, settingAcceptsValue, settingKeysAt } from "../schemaKeys.ts";
import { bitnamiImportAdvice } from "./chartKeys.ts";
import { remedyForOtherToolsValue } from "./foreignValues.ts";
import { guessIntendedSettingValue } from "./intendedValue.ts";
import { remedyForMisplacedKey, remedyForNearbyKey, remedyForStackWideKey } from "./misplacedKeys.ts";
import { readOnOrOff, remedyForSwitch } from "./switchOff.ts";

export type SchemaIssue = z.core.$ZodIssue;

/** @param path the path in `tree` that the issue refers to */
export function schemaIssueToProblem(
  issue: SchemaIssue,
  path: readonly SettingPathSegment[],
  tree: unknown,
): SettingsProblem {
  // Redact the path too, because a value becomes part of the key if the space after its colon is missing.
  const problem = { severity: "error", path: redactSecretsInText(formatSettingPath(path)) } as const;
  if (issue.code === "unrecognized_keys")
    return {
      ...problem,
      rule: "unknown-key",
      message: `${problem.path} is not a known setting.`,
      ...describeUnknownKey(path, tree),
    };
  if (issue.code === "invalid_key")
    return {
      ...problem,
      rule: "invalid-value",
      message: `${problem.path} has an invalid name.`,
      found: redactSecretsInText(JSON.stringify(path.at(-1))),
      expected: describeExpected(issue.issues[0] ?? issue),
      remedy: "rename it",
    };
  const expected = describeExpected(issue);
  const value = getAtPath(tree, path);
  if (value === null && isMapEntryPath(path) && expected === TYPE_DESCRIPTIONS["object"]) {
    const remedy = `write ${String(path.at(-1))}: {}`;
    return {
      ...problem,
      rule: ruleId(issue),
      message: `${problem.path} has no value.`,
      found: "null",
      expected: "a mapping such as {}",
      remedy,
    };
  }
  const isHidden = isSecretAt(tree, path);
  return {
    ...problem,
    rule: ruleId(issue),
    message: `${problem.path} ${value === undefined ? "is missing" : "has an invalid value"}.`,
    found: isHidden ? REDACTED_PLACEHOLDER : formatRedacted(value, String(path.at(-1))),
    expected,
    // The more specific remedies repeat the value.
    remedy: isHidden ? generalRemedy(path) : chooseRemedy(issue, path, value, expected),
  };
}

const isSecretAt = (tree: unknown, path: readonly SettingPathSegment[]): boolean =>
  isSecretInContext(getAtPath(tree, path.slice(0, -1)), path.at(-1) ?? "");

const generalRemedy = (path: readonly SettingPathSegment[]): string =>
  `give ${formatSettingPath(path)} a value of that form, or remove it`;

/** Guesses the value that was meant instead of a rejected value. Returns `undefined` if nothing is close. */
export const guessValueForIssue = (issue: SchemaIssue, path: readonly SettingPathSegment[], value: unknown): unknown =>
  // No value repairs an invalid name.
  issue.code === "invalid_key" ? undefined : (guessEnumValue(issue, value) ?? guessIntendedSettingValue(path, value));

/** Guesses which of the allowed values was meant, allowing for letter case, trailing punctuation and typos. */
function guessEnumValue(issue: SchemaIssue, value: unknown): string | number | undefined {
  if (issue.code !== "invalid_value" || typeof value !== "string") return undefined;
  const plain = value
    .normalize("NFKC")
    .trim()
    .toLowerCase()
    .replace(/[.,;]$/, "");
  const words = issue.values.map(String);
  // `production` matches `prod`, and vice versa.
  const prefixMatch = words.find(
    (word) =>
      /^[\w-]{3,}$/.test(plain) && (plain.startsWith(word.toLowerCase()) || word.toLowerCase().startsWith(plain)),
  );
  // An abbreviation such as `TU` is one letter away from several words, so its spelling is no guide.
  const [expansion, otherExpansion] = words.filter((word) => plain.length > 1 && word.toLowerCase().startsWith(plain));
  const guess =
    (otherExpansion === undefined ? expansion : undefined) ?? suggestSimilarWords(plain, words)[0] ?? prefixMatch;
  return (
    issue.values.find((allowed): allowed is number => typeof allowed === "number" && String(allowed) === guess) ?? guess
  );
}

function chooseRemedy(
  issue: SchemaIssue,
  path: readonly SettingPathSegment[],
  value: unknown,
  expected: string,
): string {
  const customRemedy: unknown = issue.code === "custom" ? issue.params?.["remedy"] : undefined;
  if (typeof customRemedy === "string") return customRemedy;
  const name = formatSettingPath(path);
  const foreign = remedyForOtherToolsValue(path, value);
  if (foreign !== undefined) return foreign;
  const word = guessEnumValue(issue, value);
  if (typeof word === "number" && value === String(word)) return `write ${word} without quotes`;
  if (word !== undefined) return `did you mean ${word}?`;
  if (isUserPassword(path) && typeof value !== "boolean" && readOnOrOff(value) === undefined)
    return passwordFromRemedy(path);
  if (value === ENCRYPTED) return `remove the encrypted value from ${name}, because ${PASSWORD_ADVICE}`;
  if (mayBeSecret(String(path.at(-1)), value)) return `remove it, because ${PASSWORD_ADVICE}`;
  if (typeof value === "string" && /:\u00a0/.test(value) && expected === TYPE_DESCRIPTIONS["object"])
    return "replace the no-break space after the colon, which web pages often contain, with an ordinary space";
  if (value === undefined) return `add ${name}, or remove ${formatSettingPath(path.slice(0, -1))}`;
  if (value === null && expected === TYPE_DESCRIPTIONS["object"])
    return `indent the settings of ${name} below it, or remove it`;
  const intended = guessIntendedSettingValue(path, value);
  const key = path.at(-1);
  const text = intended === undefined ? "" : formatInlineYaml(typeof key === "string" ? { [key]: intended } : intended);
  // Don't suggest a line that is long or contains a secret.
  if (text !== "" && text.length <= 200 && !text.includes(REDACTED_PLACEHOLDER)) return `write ${text}`;
  const isOn = expected === TYPE_DESCRIPTIONS["object"] ? readOnOrOff(value) : undefined;
  if (isOn !== undefined) return remedyForSwitch(path, isOn);
  if (Array.isArray(value) && (expected === TYPE_DESCRIPTIONS["record"] || expected === TYPE_DESCRIPTIONS["object"]))
    return "write a mapping, with a colon after each name and no dash before it";
  // Removing a duration such as `retention: 720` would silently bring back the default.
  if (
    (typeof value === "number" || typeof value === "string") &&
    Number(value) > 0 &&
    settingAcceptsValue(path, "1h") &&
    !settingAcceptsValue(path, "1x")
  )
    return `give ${name} a unit, such as h for hours or d for days`;
  // Suggest quotes for any number, but for a boolean only in a free-form map. A label may well have the value "true",
  // whereas a setting such as a topic's name hardly does.
  const unquoted = (typeof value === "boolean" && isMapEntryPath(path)) || typeof value === "number";
  return unquoted && expected === TYPE_DESCRIPTIONS["string"] ? `write "${value}", in quotes` : generalRemedy(path);
}

const isUserPassword = (path: readonly SettingPathSegment[]): boolean =>
  path.length === 4 && path[0] === "users" && path[3] === "password";

const passwordFromRemedy = (path: readonly SettingPathSegment[]): string =>
  `remove it, so that the stack generates a password; to choose the password, put it into a Secret under the key ${path[2]}, and set ${formatSettingPath(path.with(-1, "passwordFrom"))}=<Secret>`;

/** The placeholder for an encrypted value (see stacks/settings/files/stackFile.ts). */
const ENCRYPTED = "[secret]";
const PASSWORD_ADVICE = "the stack generates its own passwords, and settings refer to other passwords by their Secret";

function describeUnknownKey(
  path: readonly SettingPathSegment[],
  tree: unknown,
): Pick<SettingsProblem, "found" | "expected" | "remedy"> {
  const key = String(path.at(-1));
  const known = settingKeysAt(path.slice(0, -1));
  const [guess] = suggestSimilarWords(key, known);
  const value = getAtPath(tree, path);
  // The key may be the name of a topic, user or namespace that is one level too high. Check whether its value would be
  // a valid entry.
  const parentPath = path.slice(0, -1);
  const [map] = entryMapKeysAt(parentPath).filter((mapKey) => {
    const entryKeys = settingKeysAt([...parentPath, mapKey, key]);
    return (
      value === null || (isJsonObject(value) && Object.keys(value).every((childKey) => entryKeys.includes(childKey)))
    );
  });
  const fallback =
    map === undefined
      ? (remedyForNearbyKey(path, value) ?? "remove it")
      : `move it under ${formatSettingPath([...path.slice(0, -1), map])}`;
  const remedy =
    remedyForMisplacedKey(path, tree) ??
    (guess === undefined ? (remedyForStackWideKey(path, value) ?? fallback) : `did you mean ${guess}?`);
  const importAdvice = bitnamiImportAdvice(path, tree);
  const isHidden = isSecretAt(tree, path) || suggestSimilarWords(key, ["password"]).length > 0;
  return {
    found: `${redactSecretsInText(key)}: ${isHidden ? REDACTED_PLACEHOLDER : formatRedacted(value, key)}`,
    expected: `one of ${known.join(", ")}`,
    remedy: importAdvice === undefined ? remedy : `${remedy}; ${importAdvice}`,
  };
}

function ruleId(issue: SchemaIssue): string {
  const rule: unknown = issue.code === "custom" ? issue.params?.["rule"] : undefined;
  return typeof rule === "string" ? rule : "invalid-value";
}

/** Describes the value that the schema expected. */
function describeExpected(issue: SchemaIssue): string {
  switch (issue.code) {
    case "invalid_type":
      return CUSTOM_MESSAGE_PREFIX.test(issue.message)
        ? issue.message.replace(CUSTOM_MESSAGE_PREFIX, "")
        : (TYPE_DESCRIPTIONS[issue.expected] ?? issue.expected);
    case "invalid_value":
      return `one of ${issue.values.map(String).join(", ")}`;
    case "too_small":
      return issue.origin === "string" ? "some text" : `at least ${issue.minimum}`;
    case "too_big":
      return `at most ${issue.maximum}`;
    default:
      return issue.message.replace(CUSTOM_MESSAGE_PREFIX, "");
  }
}

/** The prefix of the custom messages in the settings schema. */
const CUSTOM_MESSAGE_PREFIX = /^expected /;

const TYPE_DESCRIPTIONS: Readonly<Record<string, string>> = {
  string: "text",
  int: "a whole number",
  number: "a number",
  boolean: "true or false",
  object: "a mapping of keys",
  record: "a mapping of names",
  array: "a list",
};
