/** An issue that the schema has with a value, as a problem that says what to write. */
import type * as z from "zod";
import { formatPath, isTree, type Segment, valueAt } from "../../../components/shared/settings/path.ts";
import { inYaml, type Problem, show } from "../../../components/shared/settings/problem.ts";
import { nearest } from "../../../kafka/values/nearest.ts";
import { mayBeSecret, NOT_SHOWN, withoutSecretsIn } from "../../../kafka/values/plainSecrets.ts";
import { entryMapsAt, isEntry, keysAt } from "../schemaKeys.ts";
import { meantValue } from "./meantValue.ts";
import { misplacedKey } from "./misplacedKeys.ts";

export type Issue = z.core.$ZodIssue;

/** @param path what the issue is about, in the tree */
export function issueProblem(issue: Issue, path: readonly Segment[], tree: unknown): Problem {
  // Without a blank after its colon a value is a part of the key.
  const problem = { severity: "error", path: withoutSecretsIn(formatPath(path)) } as const;
  if (issue.code === "unrecognized_keys") return { ...problem, rule: "unknown-key", ...unknownKey(path, tree) };
  const expected = expectation(issue);
  const value = valueAt(tree, path);
  if (value === null && isEntry(path) && expected === TYPES["object"]) {
    const remedy = `write ${String(path.at(-1))}: {}`;
    return { ...problem, rule: ruleOf(issue), found: "null", expected: "a mapping such as {}", remedy };
  }
  return {
    ...problem,
    rule: ruleOf(issue),
    found: show(value, String(path.at(-1))),
    expected,
    remedy: remedyOf(issue, path, value, expected),
  };
}

/** What somebody meant by a value that is refused; `undefined` where nothing is near. */
export const meantBy = (issue: Issue, path: readonly Segment[], value: unknown): unknown =>
  meantWord(issue, value) ?? meantValue(path, value);

/** The word of a list that somebody meant: in another letter case, with a full stop, or mistyped. */
function meantWord(issue: Issue, value: unknown): string | undefined {
  if (issue.code !== "invalid_value" || typeof value !== "string") return undefined;
  const plain = value
    .normalize("NFKC")
    .trim()
    .toLowerCase()
    .replace(/[.,;]$/, "");
  const words = issue.values.map(String);
  // `production` is `prod`, and the other way round.
  const longer = words.find((word) => /^[\w-]{3,}$/.test(plain) && (plain.startsWith(word) || word.startsWith(plain)));
  return nearest(plain, words)[0] ?? longer;
}

function remedyOf(issue: Issue, path: readonly Segment[], value: unknown, expected: string): string {
  const own: unknown = issue.code === "custom" ? issue.params?.["remedy"] : undefined;
  if (typeof own === "string") return own;
  const name = formatPath(path);
  const word = meantWord(issue, value);
  if (word !== undefined) return `did you mean ${word}?`;
  if (value === ENCRYPTED) return `take what is encrypted out of ${name}: ${OWN_PASSWORDS}`;
  if (mayBeSecret(String(path.at(-1)), value)) return `take it out: ${OWN_PASSWORDS}`;
  if (typeof value === "string" && /:\u00a0/.test(value) && expected === TYPES["object"])
    return "type an ordinary blank after the colon: this is a no-break space, as web pages have it";
  if (value === undefined) return `add ${name}, or leave ${formatPath(path.slice(0, -1))} out`;
  if (value === null && expected === TYPES["object"])
    return `write what belongs to ${name} below it, further to the right, or leave it out`;
  const meant = meantValue(path, value);
  const key = path.at(-1);
  const text = meant === undefined ? "" : inYaml(typeof key === "string" ? { [key]: meant } : meant);
  // A long line, and one with a secret in it, is no help.
  if (text !== "" && text.length <= 200 && !text.includes(NOT_SHOWN)) return `write ${text}`;
  if (Array.isArray(value) && (expected === TYPES["record"] || expected === TYPES["object"]))
    return "write a mapping: each name as a key, with a colon behind it and no dash before it";
  // A topic is hardly called true; a label may be.
  const unquoted = (typeof value === "boolean" && isEntry(path)) || typeof value === "number";
  return unquoted && expected === TYPES["string"]
    ? `write "${value}", in quotes`
    : `give ${name} a value of that form, or leave it out`;
}

/** What stands for an encrypted value, see stackFile.ts. */
const ENCRYPTED = "[secret]";
const OWN_PASSWORDS = "the stack makes its passwords itself, and settings name the Secrets of others";

function unknownKey(path: readonly Segment[], tree: unknown): Pick<Problem, "found" | "expected" | "remedy"> {
  const key = String(path.at(-1));
  const known = keysAt(path.slice(0, -1));
  const [guess] = nearest(key, known);
  const value = valueAt(tree, path);
  // The name of a topic, a user or a namespace, written one level too high: what stands below it fits an entry.
  const above = path.slice(0, -1);
  const [map] = entryMapsAt(above).filter((one) => {
    const ofEntry = keysAt([...above, one, key]);
    return value === null || (isTree(value) && Object.keys(value).every((own) => ofEntry.includes(own)));
  });
  const otherwise = map === undefined ? "take it out" : `move it under ${formatPath([...path.slice(0, -1), map])}`;
  return {
    found: `${withoutSecretsIn(key)}: ${show(value, key)}`,
    expected: `one of ${known.join(", ")}`,
    remedy: misplacedKey(path, value) ?? (guess === undefined ? otherwise : `did you mean ${guess}?`),
  };
}

function ruleOf(issue: Issue): string {
  const rule: unknown = issue.code === "custom" ? issue.params?.["rule"] : undefined;
  return typeof rule === "string" ? rule : "invalid-value";
}

/** What the schema wanted, in words. */
function expectation(issue: Issue): string {
  switch (issue.code) {
    case "invalid_type":
      return OWN_WORDS.test(issue.message)
        ? issue.message.replace(OWN_WORDS, "")
        : (TYPES[issue.expected] ?? issue.expected);
    case "invalid_value":
      return `one of ${issue.values.map(String).join(", ")}`;
    case "too_small":
      return issue.origin === "string" ? "some text" : `at least ${issue.minimum}`;
    case "too_big":
      return `at most ${issue.maximum}`;
    default:
      return issue.message.replace(OWN_WORDS, "");
  }
}

/** How messages of the schema's own begin; see values.ts. */
const OWN_WORDS = /^expected /;

const TYPES: Readonly<Record<string, string>> = {
  string: "text",
  int: "a whole number",
  number: "a number",
  boolean: "true or false",
  object: "a mapping of keys",
  record: "a mapping of names",
  array: "a list",
};
