/** Tests that run the runbooks' commands in page order, because later sections use the results of earlier sections. */
import assert from "node:assert/strict";
import { posix } from "node:path";
import type { PlatformUnderTest } from "../cluster/platformUnderTest.ts";
import { runRecipes } from "./recipes.ts";

interface Case {
  /** The page's path without its extension, relative to docs/runbooks. */
  readonly page:
    | "../topics"
    | "kafka-operations"
    | "consumer-groups"
    | "scaling"
    | "troubleshooting"
    | "coordination"
    | "zookeeper";
  readonly heading: string;
  /** The ids of the requirements that the section covers. */
  readonly rows: string;
  /** Patterns that the section's output must match. */
  readonly shows: readonly RegExp[];
}

const TEST_RECORD = "Write and read a test record";

/** The cases that apply to every stack with the topic user.events. */
const EVERYWHERE: readonly Case[] = [
  {
    page: "../topics",
    heading: "Inspect a topic",
    rows: "R-OPS-05",
    shows: [/^user\.events$/m, /PartitionCount: ?12/],
  },
  { page: "kafka-operations", heading: TEST_RECORD, rows: "R-LSN-10", shows: [/Processed a total of 1 messages/] },
  {
    page: "consumer-groups",
    heading: "Use Kafka's consumer group tool",
    rows: "R-OPS-06",
    shows: [/^my-group$/m, /CURRENT-OFFSET +LOG-END-OFFSET +LAG/, /NEW-OFFSET/],
  },
  { page: "kafka-operations", heading: "Lag that grows", rows: "R-OPS-08", shows: [/LAG[^]*LAG/] },
  {
    page: "troubleshooting",
    heading: "Logs and events",
    rows: "R-OPS-13 R-OPS-14",
    shows: [/LAST SEEN/, /\[pod\/kafka-0\/sidecar\]/, /\[pod\/kafka-topics-init-/],
  },
  {
    page: "troubleshooting",
    heading: "Pods that do not start",
    rows: "R-OPS-09",
    shows: [/^Events:/m, /Allocated resources/, /data-kafka-0 +Bound/, /\/var\/lib\/kafka\/data/],
  },
  {
    page: "kafka-operations",
    heading: "Under-replicated partitions",
    rows: "R-OPS-07",
    shows: [/^kafka-0 reaches kafka-0$/m, /id: 0 /, /"logDirs"/],
  },
];
const ON_THREE: readonly Case[] = [
  {
    page: "scaling",
    heading: "Replication factor",
    rows: "R-OPS-02",
    shows: [/ReplicationFactor: ?3/, /No partition reassignments found/],
  },
];
const WITH_CONTROLLERS: readonly Case[] = [
  {
    page: "coordination",
    heading: "Controller election failure",
    rows: "R-CRD-34",
    shows: [/LeaderId: +\d+[^]*LeaderId: +\d+/, /NodeId/],
  },
];
const ON_ZOOKEEPER: readonly Case[] = [
  { page: "zookeeper", heading: "Check the members", rows: "R-CRD-34", shows: [/imok/, /zk_server_state/] },
  { page: "zookeeper", heading: "ZooKeeper connection timeout", rows: "R-CRD-34", shows: [/\[0, 1, 2\]/] },
  {
    page: "zookeeper",
    heading: "Two leaders, or no controller",
    rows: "R-CRD-34",
    shows: [/Mode: leader/, /^server\.98=/m],
  },
];
const NETWORK_OF_THREE = /^kafka-0 reaches kafka-2$[^]*^kafka-2 reaches kafka-0$/m;

export const RECIPES = {
  everywhere: EVERYWHERE,
  /** The cases that behave differently than on one broker, or that authenticate in their own way. */
  threeBrokers: [
    ...EVERYWHERE.filter(({ heading }) => ["Inspect a topic", TEST_RECORD].includes(heading)),
    ...EVERYWHERE.filter(({ rows }) => rows === "R-OPS-07").map((one) => ({
      ...one,
      shows: [...one.shows, NETWORK_OF_THREE],
    })),
    ...ON_THREE,
  ],
  withControllers: WITH_CONTROLLERS,
  overTls: [...EVERYWHERE.filter(({ heading }) => heading === TEST_RECORD), ...WITH_CONTROLLERS],
  onZooKeeper: ON_ZOOKEEPER,
} as const;

/** Declares one test for each section. */
export function itRunsRecipes(platform: () => PlatformUnderTest, cases: readonly Case[]): void {
  for (const { page, heading, rows, shows } of cases) {
    it(`${rows} the commands under "${heading}" in ${posix.join("docs/runbooks", page)}.md work as written`, async () => {
      const ran = await runRecipes(page, heading, platform().stack.namespace, { until: shows });
      assert.ok(ran.length > 0, "no commands");
      for (const { recipe, code, output } of ran) assert.equal(code, 0, `${recipe}\n${output}`);
      const all = ran.map(({ output }) => output).join("");
      for (const pattern of shows) assert.match(all, pattern);
    });
  }
}
