/** Inputs that repeat one kind of mistake, for measuring how the cost of reporting them grows. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { generateImportedStackFile } from "../../../cli/import/stackFile.ts";
import type { JsonObject } from "../../../components/shared/settings/path.ts";
import { readStackFileSettings } from "../../../stacks/settings/files/stackFile.ts";
import {
  type LoadSettingsOptions,
  loadSettings,
  SettingsError,
  type SettingsProblem,
} from "../../../stacks/settings/load.ts";
import { changeProblems } from "../settings/changes.ts";
import { TODAY } from "../settings/load.ts";

/** Returns what is reported for an input that has the mistake once for each of the names. */
type Report = (names: readonly string[]) => readonly string[];

type Entry = (name: string) => unknown;
const mapOf = (names: readonly string[], entry: Entry = () => ({}), key = (name: string) => name): JsonObject =>
  Object.fromEntries(names.map((name) => [key(name), entry(name)]));
const items = (names: readonly string[], entry?: Entry) => ({ items: mapOf(names, entry) });

function rulesOf(action: () => readonly SettingsProblem[]): string[] {
  try {
    return action().map(({ rule }) => rule);
  } catch (error) {
    if (!(error instanceof SettingsError)) throw error;
    return error.problems.map(({ rule }) => rule);
  }
}

const BASE = { security: { mode: "scram" }, clients: { namespaces: { apps: {} } } } as const;

const check = (input: JsonObject, options: Partial<LoadSettingsOptions> = {}): string[] =>
  rulesOf(() => loadSettings({ ...BASE, ...input }, { today: TODAY, ...options }).warnings);
const inTopics =
  (entry: Entry): Report =>
  (names) =>
    check({ topics: items(names, entry) });
const inUsers =
  (entry: Entry): Report =>
  (names) =>
    check({ topics: items(names), users: items(names, entry) });
const inTeamFiles =
  (text: (name: string) => string, team = (name: string) => name): Report =>
  (names) =>
    check(
      { teams: items(names) },
      {
        teamFiles: () =>
          names.map((name) => ({
            path: `teams/${team(name)}.yaml`,
            team: team(name),
            ofStack: false,
            text: text(name),
          })),
      },
    );
const inChange =
  (section: "topics" | "users", before: Entry, after: Entry): Report =>
  (names) =>
    changeProblems({ ...BASE, [section]: items(names, before) }, { ...BASE, [section]: items(names, after) }).map(
      ({ rule }) => rule,
    );

const withTopics =
  (sections: (names: readonly string[]) => JsonObject, topic?: Entry): Report =>
  (names) =>
    check({ topics: items(names, topic), ...sections(names) });
const REMOTE = { brokers: "kafka.example.com:9093", secret: "dr" };
const mirroring = (topics: readonly string[], clusters: JsonObject = { dr: REMOTE }): JsonObject => ({
  mirrorMaker: { enabled: true, topics, clusters },
});
const suffixed = (names: readonly string[], suffix: string): string[] => names.map((name) => name + suffix);

const inStackFile =
  (line: (name: string) => string, head = "config:\n  p:topics:\n    items:\n"): Report =>
  (names) => {
    const dir = mkdtempSync(join(tmpdir(), "repeated-mistakes-"));
    try {
      writeFileSync(join(dir, "Pulumi.yaml"), "name: p\n");
      writeFileSync(join(dir, "Pulumi.dev.yaml"), head + names.map(line).join(""));
      return rulesOf(() => loadSettings(readStackFileSettings(dir, "dev"), { today: TODAY }).warnings);
    } finally {
      rmSync(dir, { recursive: true });
    }
  };

/** Each kind of mistake, with the rule that reports it, and with a size if quadratic time would not show in a small input. */
export const REPEATED_MISTAKES: readonly (readonly [kind: string, rule: string, report: Report, few?: number])[] = [
  ["an unknown key in topics", "unknown-key", inTopics(() => ({ replicas: 3 }))],
  ["a wrong type in topics", "invalid-value", inTopics(() => ({ partitions: "3" }))],
  ["a number in place of topics", "invalid-value", inTopics(() => 6)],
  ["null in place of topics", "invalid-value", inTopics(() => null)],
  ["null in topics", "invalid-value", inTopics(() => ({ partitions: null }))],
  ["placeholders in topics", "duration-unparsable", inTopics(() => ({ retention: "$RETENTION" }))],
  ["an unknown topic config", "unknown-topic-key", inTopics(() => ({ config: { "segmnt.ms": 1 } }))],
  ["topics at the top level", "unknown-key", (names) => check(mapOf(names, () => 1))],
  ["invalid topic names", "topic-name-invalid", (names) => check({ topics: items(names.map((name) => `${name}!`)) })],
  [
    "errors that the running stack has too",
    "partitions-not-positive",
    (names) => check({ topics: items(names, () => ({ partitions: 0 })) }, { running: (next) => next }),
  ],
  [
    "misspelt topics in roles",
    "user-topic-unknown",
    inUsers((name) => ({ roles: [{ role: "producer", topics: [`${name}xyz`] }] })),
  ],
  [
    "invalid ACLs",
    "acl-impossible",
    inUsers((name) => ({ acls: [{ resource: "group", name, operations: ["Write"] }] })),
  ],
  [
    "subjects without topics",
    "schema-without-topic",
    (names) =>
      check({
        topics: items(names),
        schemaRegistry: {
          enabled: true,
          schemas: mapOf(
            names,
            () => '"string"',
            (name) => `x${name}-value`,
          ),
        },
      }),
  ],
  [
    "unknown topics in connectors",
    "connector-topic-unknown",
    (names) =>
      check({
        topics: items(names),
        connect: { enabled: true, connectors: mapOf(names, (name) => ({ class: "a.Sink", topics: [`x${name}`] })) },
      }),
  ],
  [
    "misspelt topics of ksqlDB",
    "ksqldb-topic-unknown",
    withTopics((names) => ({ ksqldb: { enabled: true, reads: suffixed(names, "-old") } })),
    500,
  ],
  [
    "wildcards in the topics of ksqlDB",
    "ksqldb-topic-undeclared",
    withTopics((names) => ({ ksqldb: { enabled: true, reads: names.map((name) => `*${name.slice(9)}*`) } })),
    500,
  ],
  [
    "misspelt replicated topics",
    "mirror-topic-unknown",
    withTopics((names) => mirroring(suffixed(names, "-old"))),
    500,
  ],
  ["replicated topics that expire", "mirror-behind-retention", withTopics(mirroring, () => ({ retention: "1h" })), 500],
  [
    "excluded replicated topics",
    "mirror-topic-left-out",
    withTopics((names) => mirroring(suffixed(names, ".replica"))),
    500,
  ],
  [
    "globs in two opposite mirrors",
    "name-with-star",
    (names) =>
      check(
        mirroring(suffixed(names, "a*"), {
          to: { ...REMOTE, names: "same" },
          from: { ...REMOTE, names: "same", direction: "from", topics: names.map((name) => `x${name}`) },
        }),
      ),
    500,
  ],
  [
    "wildcards in archived topics",
    "archive-of-unknown-topic",
    withTopics((names) => ({
      backup: { enabled: true, bucket: "kafka", secret: "backup", topics: names.map(() => "orders*") },
    })),
    500,
  ],
  ["invalid pools", "unknown-key", (names) => check({ kafka: { pools: mapOf(names, () => ({ brokers: 3 })) } })],
  [
    "pools with the same ids",
    "pool-ids",
    (names) => check({ kafka: { pools: mapOf(names, () => ({ firstId: 10, replicas: 1 })) } }),
  ],
  [
    "unknown rules in allowUnsafe",
    "allow-unsafe-unknown",
    (names) => check({ allowUnsafe: names.map((rule) => ({ rule, reason: "a test of many entries" })) }),
  ],
  [
    "teams with the same prefix",
    "team-prefix-overlap",
    (names) => check({ teams: items(names, () => ({ prefixes: ["shop."] })) }),
  ],
  [
    "unknown topics in teams' files",
    "user-topic-unknown",
    inTeamFiles((name) => `topics: { ${name}.a: {} }\nusers: { app: { reads: [${name}.b] } }`),
  ],
  [
    "files of unknown teams",
    "team-file-unused",
    inTeamFiles(
      () => "",
      (name) => `x${name}`,
    ),
  ],
  [
    "fewer partitions",
    "partitions-decreased",
    inChange(
      "topics",
      () => ({ partitions: 2 }),
      () => ({ partitions: 1 }),
    ),
  ],
  [
    "replaced passwords",
    "password-replaced-at-once",
    inChange(
      "users",
      () => ({}),
      () => ({ credential: { generation: 3 } }),
    ),
  ],
  ["duplicate keys", "duplicate-key", inStackFile((name) => `      ${name}: { partitions: 1, partitions: 2 }\n`)],
  ["invalid YAML", "stack-file-unreadable", inStackFile((name) => `      ${name}: a: b\n`)],
  ["settings outside config", "stack-file-unreadable", inStackFile((name) => `p:${name}: 1\n`, ""), 1000],
  [
    "imported topics without partitions",
    "partitions-not-positive",
    (names) => {
      const topics = names.map((name) => ({ name, partitions: 0, replicationFactor: 1, config: {} }));
      const { errors } = generateImportedStackFile({
        from: "a test",
        mode: "plaintext",
        brokers: 1,
        config: {},
        topics,
        users: [],
        notes: [],
      });
      return errors.map((error) => /^\[(.*?)\]/.exec(error)?.[1] ?? "");
    },
  ],
];

let runs = 0;

/** Returns the CPU time in microseconds. Each run has new names, so that no cache has seen its input. */
export function measureReport(report: Report, count: number): { cost: number; rules: readonly string[] } {
  runs += 1;
  const names = Array.from({ length: count }, (_, index) => `orders${runs}-${index}`);
  const before = process.cpuUsage();
  const rules = report(names);
  const { user, system } = process.cpuUsage(before);
  return { cost: user + system, rules };
}
