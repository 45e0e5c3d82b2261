/**
 * What a team asks for: one YAML text, a file of the platform's repository or a ConfigMap of the team's namespace. It never says
 * whose it is; the place where it stands does.
 *
 *     topics:
 *       shop.orders: { purpose: "Paid orders, one record each", partitions: 12, readers: [billing] }
 *     users:
 *       checkout: { writes: [shop.orders] }
 */
import { USER_STATES } from "../../../kafka/access/userFile.ts";
import { TOPIC_COMPRESSIONS } from "../../../kafka/compressions.ts";
import { isTopicName } from "../../../kafka/topicFile.ts";
import { nearest } from "../../../kafka/values/nearest.ts";
import { show } from "../../../kafka/values/plainSecrets.ts";
import { formatPath } from "../../../kafka/values/settingPath.ts";
import { kubernetesObject } from "./kubernetesObject.ts";
import { readYaml } from "./plainYaml.ts";
import { type RequestProblem, refusal } from "./problem.ts";
import {
  type Form,
  inFlow,
  listOf,
  matching,
  meant,
  oneOf,
  properties,
  sentence,
  size,
  time,
  truth,
  wholeNumber,
} from "./values.ts";

const topicName: Form<string> = {
  expected: "the name of a topic",
  read: (value) => (typeof value === "string" && isTopicName(value) ? value : undefined),
};
const team = matching(/^[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?$/, "the name of a team, or all");

const TOPIC = {
  purpose: sentence,
  contact: sentence,
  partitions: wholeNumber(1_000_000),
  retention: time,
  retentionBytes: size("10Gi"),
  cleanupPolicy: oneOf(["delete", "compact", "compact,delete"]),
  compression: oneOf(TOPIC_COMPRESSIONS),
  config: properties,
  readers: listOf(team),
  writers: listOf(team),
  state: oneOf(["present", "absent"]),
} as const;

const USER = {
  reads: listOf(topicName),
  writes: listOf(topicName),
  streams: matching(/^[a-zA-Z0-9._-]{1,200}$/, "an application.id of a-z A-Z 0-9 . _ -"),
  quotas: { producerRate: size("10Mi"), consumerRate: size("10Mi") },
  // Every pod of the namespace has `default` that states no other.
  account: matching(
    /^(?!default$)[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?$/,
    "the name of the application's own ServiceAccount, which is not default",
  ),
  credential: { generation: wholeNumber(1_000_000), keepPrevious: truth },
  state: oneOf(USER_STATES),
} as const;

type Forms = { readonly [key: string]: Form<unknown> | Forms };
type Read<F> = {
  readonly [K in keyof F]?: (F[K] extends Form<infer T> ? T : F[K] extends Forms ? Read<F[K]> : never) | undefined;
};

export type RequestTopic = Read<typeof TOPIC>;
export type RequestUser = Read<typeof USER>;
export interface TeamRequest {
  readonly topics: Readonly<Record<string, RequestTopic>>;
  /** By their names without the team's. */
  readonly users: Readonly<Record<string, RequestUser>>;
}
export const NO_REQUEST: TeamRequest = { topics: {}, users: {} };

export interface ParsedRequest {
  /** Whatever could be read; an entry with a wrong value is there without it. */
  readonly request: TeamRequest;
  /** All at once. */
  readonly problems: readonly RequestProblem[];
  /** Line of a value, or of the nearest thing around it. */
  readonly lineOf: (at: readonly string[]) => number;
}

/** Keys that a stack file knows and a request does not. */
const PLATFORMS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    ["replicationFactor", "minInSyncReplicas", "critical", "recreate"].map((key) => [
      key,
      "leave it out: the platform sets it",
    ]),
  ),
  serviceAccounts: "state the name alone as account: the namespace is the team's",
  ...Object.fromEntries(["acls", "roles"].map((key) => [key, "name the topics in reads and writes"])),
  ...Object.fromEntries(
    ["team", "owner", "namespace"].map((key) => [key, "leave it out: where the text stands says whose it is"]),
  ),
};

/** Reads a request; never throws for what it says. */
export function parseRequest(text: string): ParsedRequest {
  const { tree, problems, lineOf } = readYaml(text);
  const object = kubernetesObject(tree);
  if (object !== undefined) return { request: NO_REQUEST, problems: [...problems, object], lineOf };
  const entries = <F extends Forms>(map: "topics" | "users", forms: F): Record<string, Read<F>> =>
    Object.fromEntries(
      Object.entries(mapping(tree[map], [map], problems)).map(([name, value]) => [
        name,
        fields(forms, value, [map, name], problems),
      ]),
    );
  unknownKeys(["topics", "users"], tree, [], problems);
  const request = { topics: entries("topics", TOPIC), users: entries("users", USER) };
  return { request, problems, lineOf };
}

/** Forms of one mapping, read key by key. */
function fields<F extends Forms>(forms: F, value: unknown, at: readonly string[], problems: RequestProblem[]): Read<F> {
  const said = mapping(value, at, problems);
  unknownKeys(Object.keys(forms), said, at, problems);
  const read = Object.entries(forms).flatMap(([key, one]): [string, unknown][] => {
    if (!Object.hasOwn(said, key)) return [];
    const path = [...at, key];
    if (!isForm(one)) return [[key, fields(one, said[key], path, problems)]];
    const found = one.read(said[key]);
    if (found !== undefined) return [[key, found]];
    const instead = meant(one, said[key]);
    // Left out, a topic would have one partition, or lose old records.
    const remedy =
      instead === undefined
        ? `give ${formatPath(path)} a value of that form`
        : `write ${inFlow({ [key]: instead }).replace(/^\{ | \}$/g, "")}`;
    problems.push(refusal("invalid-value", path, { found: show(said[key], key), expected: one.expected, remedy }));
    return [];
  });
  return Object.fromEntries(read) as Read<F>;
}

const isForm = (one: Form<unknown> | Forms): one is Form<unknown> => typeof one["read"] === "function";

function mapping(value: unknown, at: readonly string[], problems: RequestProblem[]): Record<string, unknown> {
  if (value === undefined) return {};
  if (typeof value === "object" && value !== null && !Array.isArray(value)) return value as Record<string, unknown>;
  const remedy = `write ${at.at(-1) ?? ""}: {}, with its keys between the braces`;
  problems.push(refusal("invalid-value", at, { found: show(value, at.at(-1)), expected: "a mapping of keys", remedy }));
  return {};
}

function unknownKeys(
  known: readonly string[],
  said: Readonly<Record<string, unknown>>,
  at: readonly string[],
  problems: RequestProblem[],
): void {
  for (const key of Object.keys(said).filter((one) => !known.includes(one))) {
    const [guess] = nearest(key, known);
    const remedy =
      (Object.hasOwn(PLATFORMS, key) ? PLATFORMS[key] : undefined) ??
      (guess ? `did you mean ${guess}?` : "take it out");
    problems.push(
      refusal("unknown-key", [...at, key], { found: show(key), expected: `one of ${known.join(", ")}`, remedy }),
    );
  }
}

/** Two requests as one: the second wins, key by key. */
export function mergeRequests(below: TeamRequest, above: TeamRequest): TeamRequest {
  const merged = <T extends object>(one: Readonly<Record<string, T>>, other: Readonly<Record<string, T>>) =>
    Object.fromEntries(
      [...new Set([...Object.keys(one), ...Object.keys(other)])].map((name) => [
        name,
        mergedEntry(own(one, name), own(other, name)),
      ]),
    ) as Record<string, T>;
  return { topics: merged(below.topics, above.topics), users: merged(below.users, above.users) };
}

const own = (map: object, key: string): object =>
  Object.hasOwn(map, key) ? ((map as Record<string, object | undefined>)[key] ?? {}) : {};

function mergedEntry(below: object, above: object): object {
  const both = Object.entries(above).map(([key, value]: [string, unknown]): [string, unknown] => [
    key,
    typeof value === "object" && value !== null && !Array.isArray(value) ? { ...own(below, key), ...value } : value,
  ]);
  return { ...below, ...(Object.fromEntries(both) as object) };
}
