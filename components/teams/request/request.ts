/**
 * Parses a team's request, which is one YAML document in a file of the platform's repository or in a ConfigMap of the
 * team's namespace. A request never names its team, because its location determines the owner. For example:
 * `topics: { shop.orders: { purpose: "Paid orders", partitions: 12, readers: [billing] } }`
 * `users: { checkout: { writes: [shop.orders] } }`
 */
import { USER_STATES } from "../../../kafka/access/userFile.ts";
import { TOPIC_COMPRESSION_TYPES } from "../../../kafka/compressions.ts";
import { isValidTopicName } from "../../../kafka/topicFile.ts";
import { formatRedacted } from "../../../kafka/values/redaction.ts";
import { formatSettingPath } from "../../../kafka/values/settingPath.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import {
  booleanField,
  byteSizeField,
  durationField,
  enumField,
  formatFlowYaml,
  guessIntendedFieldValue,
  listField,
  patternField,
  positiveIntegerField,
  type RequestFieldParser,
  retentionField,
  singleLineTextField,
  tieredField,
  topicConfigField,
} from "./fieldParsers.ts";
import { kubernetesManifestProblem } from "./kubernetesObject.ts";
import { parseUntrustedYaml } from "./plainYaml.ts";
import { type RequestProblem, requestProblem } from "./problem.ts";

const topicName: RequestFieldParser<string> = {
  expected: "the name of a topic",
  read: (value) => (typeof value === "string" && isValidTopicName(value) ? value : undefined),
};
const team = patternField(/^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/, "the name of a team, or all");

const TOPIC_FIELDS = {
  purpose: singleLineTextField,
  contact: singleLineTextField,
  partitions: positiveIntegerField(1_000_000),
  retention: retentionField,
  retentionBytes: byteSizeField("10Gi"),
  cleanupPolicy: enumField(["delete", "compact", "compact,delete"]),
  compression: enumField(TOPIC_COMPRESSION_TYPES),
  tiered: tieredField,
  localRetention: durationField,
  localRetentionBytes: byteSizeField("1Gi"),
  config: topicConfigField,
  readers: listField(team),
  writers: listField(team),
  state: enumField(["present", "absent"]),
} as const;

const USER_FIELDS = {
  reads: listField(topicName),
  writes: listField(topicName),
  streams: patternField(/^[a-zA-Z0-9._-]{1,200}$/, "an application.id of a-z A-Z 0-9 . _ -"),
  quotas: { producerRate: byteSizeField("10Mi"), consumerRate: byteSizeField("10Mi") },
  // `default` is rejected, because every pod in the namespace runs as that account unless it specifies another.
  account: patternField(
    /^(?!default$)[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?$/,
    "the name of the application's own ServiceAccount, other than default",
  ),
  credential: { generation: positiveIntegerField(1_000_000), keepPrevious: booleanField },
  state: enumField(USER_STATES),
} as const;

type FieldParsers = { readonly [key: string]: RequestFieldParser<unknown> | FieldParsers };
type ParsedFields<F> = {
  readonly [K in keyof F]?:
    | (F[K] extends RequestFieldParser<infer T> ? T : F[K] extends FieldParsers ? ParsedFields<F[K]> : never)
    | undefined;
};

export type RequestedTopic = ParsedFields<typeof TOPIC_FIELDS>;
export type RequestedUser = ParsedFields<typeof USER_FIELDS>;
export interface TeamRequest {
  readonly topics: Readonly<Record<string, RequestedTopic>>;
  /** The users, keyed by name without the team prefix. */
  readonly users: Readonly<Record<string, RequestedUser>>;
}
export const EMPTY_TEAM_REQUEST: TeamRequest = { topics: {}, users: {} };

export interface ParsedTeamRequest {
  /** The parts that could be parsed. An entry with an invalid value is included without that value. */
  readonly request: TeamRequest;
  /** All problems that were found, not just the first. */
  readonly problems: readonly RequestProblem[];
  /** Returns the line of a value, or of its nearest parent. */
  readonly lineOf: (at: readonly string[]) => number;
}

/** The remedies for keys that are valid in a stack file but not in a request. */
const STACK_ONLY_KEY_REMEDIES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    ["replicationFactor", "minInSyncReplicas", "critical", "recreate"].map((key) => [
      key,
      "remove it, because the platform sets it",
    ]),
  ),
  serviceAccounts: "use account with only the ServiceAccount's name, because the namespace is always the team's",
  ...Object.fromEntries(
    ["certificate", "certificateSubjects", "subjects", "passwordFrom"].map((key) => [
      key,
      `remove it, and log in with the generated password or with account; for ${key}, ask the platform's owner for a user in the stack file`,
    ]),
  ),
  password:
    "remove it, because the platform generates the password; to keep an existing password, ask the platform's owner for a user with passwordFrom",
  ...Object.fromEntries(["acls", "roles"].map((key) => [key, "list the topics in reads and writes"])),
  ...Object.fromEntries(
    ["team", "owner", "namespace", "namespaces"].map((key) => [
      key,
      "remove it, because the location of the request determines the team",
    ]),
  ),
};

/** Parses a request. Invalid content is reported in `problems` and never throws. */
export function parseTeamRequest(text: string): ParsedTeamRequest {
  const { tree, problems, lineOf } = parseUntrustedYaml(text);
  const manifestProblem = kubernetesManifestProblem(tree);
  if (manifestProblem !== undefined)
    return { request: EMPTY_TEAM_REQUEST, problems: [...problems, manifestProblem], lineOf };
  const entries = <F extends FieldParsers>(map: "topics" | "users", parsers: F): Record<string, ParsedFields<F>> =>
    Object.fromEntries(
      Object.entries(expectMapping(tree[map], [map], problems)).map(([name, value]) => [
        name,
        parseFields(parsers, value, [map, name], problems),
      ]),
    );
  reportUnknownKeys(["topics", "users"], tree, [], problems);
  const request = { topics: entries("topics", TOPIC_FIELDS), users: entries("users", USER_FIELDS) };
  return { request, problems, lineOf };
}

/** Parses one mapping key by key, adding any errors to `problems`. */
function parseFields<F extends FieldParsers>(
  parsers: F,
  value: unknown,
  at: readonly string[],
  problems: RequestProblem[],
): ParsedFields<F> {
  const values = expectMapping(value, at, problems);
  reportUnknownKeys(Object.keys(parsers), values, at, problems);
  const read = Object.entries(parsers).flatMap(([key, parser]): [string, unknown][] => {
    if (!Object.hasOwn(values, key)) return [];
    const path = [...at, key];
    if (!isFieldParser(parser)) return [[key, parseFields(parser, values[key], path, problems)]];
    const found = parser.read(values[key]);
    if (found !== undefined) return [[key, found]];
    const suggestion = guessIntendedFieldValue(parser, values[key]);
    // Never suggest removing the key, because the topic would then have one partition or lose old records.
    const remedy =
      suggestion === undefined
        ? `give ${formatSettingPath(path)} a value of that form`
        : `write ${formatFlowYaml({ [key]: suggestion }).replace(/^\{ | \}$/g, "")}`;
    problems.push(
      requestProblem("invalid-value", path, {
        found: formatRedacted(values[key], key),
        expected: parser.expected,
        remedy,
      }),
    );
    return [];
  });
  return Object.fromEntries(read) as ParsedFields<F>;
}

const isFieldParser = (parser: RequestFieldParser<unknown> | FieldParsers): parser is RequestFieldParser<unknown> =>
  typeof parser["read"] === "function";

function expectMapping(value: unknown, at: readonly string[], problems: RequestProblem[]): Record<string, unknown> {
  if (value === undefined) return {};
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return value as Record<string, unknown>;
  const remedy = `write ${at.at(-1) ?? ""}: {}, with its keys between the braces`;
  problems.push(
    requestProblem("invalid-value", at, {
      found: formatRedacted(value, at.at(-1)),
      expected: "a mapping of keys",
      remedy,
    }),
  );
  return {};
}

function reportUnknownKeys(
  known: readonly string[],
  values: Readonly<Record<string, unknown>>,
  at: readonly string[],
  problems: RequestProblem[],
): void {
  for (const key of Object.keys(values).filter((name) => !known.includes(name))) {
    const [guess] = suggestSimilarWords(key, known);
    const remedy =
      (Object.hasOwn(STACK_ONLY_KEY_REMEDIES, key) ? STACK_ONLY_KEY_REMEDIES[key] : undefined) ??
      (guess ? `did you mean ${guess}?` : "remove it");
    problems.push(
      requestProblem("unknown-key", [...at, key], {
        found: formatRedacted(key),
        expected: `one of ${known.join(", ")}`,
        remedy,
      }),
    );
  }
}

/** Merges two requests key by key. The second request wins. */
export function mergeTeamRequests(base: TeamRequest, override: TeamRequest): TeamRequest {
  const merged = <T extends object>(one: Readonly<Record<string, T>>, other: Readonly<Record<string, T>>) =>
    Object.fromEntries(
      [...new Set([...Object.keys(one), ...Object.keys(other)])].map((name) => [
        name,
        mergeEntry(ownEntry(one, name), ownEntry(other, name)),
      ]),
    ) as Record<string, T>;
  return { topics: merged(base.topics, override.topics), users: merged(base.users, override.users) };
}

const ownEntry = (map: object, key: string): object =>
  Object.hasOwn(map, key) ? ((map as Record<string, object | undefined>)[key] ?? {}) : {};

function mergeEntry(base: object, override: object): object {
  const both = Object.entries(override).map(([key, value]: [string, unknown]): [string, unknown] => [
    key,
    typeof value === "object" && value !== null && !Array.isArray(value) ? { ...ownEntry(base, key), ...value } : value,
  ]);
  return { ...base, ...(Object.fromEntries(both) as object) };
}
