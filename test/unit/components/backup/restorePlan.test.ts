import assert from "node:assert/strict";
import { diffSnapshots, formatEntryCounts } from "../../../../components/backup/job/metadata/diff.ts";
import {
  METADATA_KINDS,
  type MetadataKind,
  type MetadataSnapshot,
  type TopicBackupEntry,
} from "../../../../components/backup/job/metadata/format.ts";
import {
  formatMetadataRestorePlan,
  planMetadataRestore,
  type RestoreClusterState,
} from "../../../../components/backup/job/metadata/plan.ts";
import { buildRestoreTarget, type DeclaredTopicsAndUsers } from "../../../../components/backup/job/metadata/target.ts";
import type { ActualTopic } from "../../../../components/topics/job/plan.ts";
import { parseUserFile } from "../../../../kafka/access/userFile.ts";
import { parseTopicFile } from "../../../../kafka/topicFile.ts";

const READ = 'allow Read on topic "a" from "*"';
const WRITE = 'allow Write on topic "a" from "*"';
const EMPTY: MetadataSnapshot = { topics: [], rights: [], limits: [], users: [], groups: [] };
const NOTHING: DeclaredTopicsAndUsers = { topics: [], users: [] };

const topic = (name: string, others: Partial<TopicBackupEntry> = {}): TopicBackupEntry => ({
  name,
  id: "1",
  partitions: 2,
  replicationFactor: 3,
  config: {},
  ...others,
});
const group = (name: string, ...offsets: number[]) => ({
  name,
  offsets: { a: Object.fromEntries(offsets.map((offset, partition) => [String(partition), { offset }])) },
});

/** Returns the plan for restoring `backup` to a cluster that contains `now`. */
function planned(
  backup: Partial<MetadataSnapshot>,
  now: Partial<MetadataSnapshot> & { busy?: string[]; ends?: number[] } = {},
  {
    declared = NOTHING,
    only = METADATA_KINDS,
  }: { declared?: DeclaredTopicsAndUsers; only?: readonly MetadataKind[] } = {},
) {
  const { busy = [], ends = [], ...held } = now;
  const snapshot = { ...EMPTY, ...held, busy: new Set(busy) };
  const topics = snapshot.topics.map((one): ActualTopic => ({ ...one, topicId: one.id ?? undefined }));
  const found: RestoreClusterState = {
    snapshot,
    topics: new Map(topics.map((one) => [one.name, one])),
    ends: new Map([["a", new Map(ends.map((end, partition) => [String(partition), end]))]]),
  };
  const whole = { ...EMPTY, ...backup };
  const plan = planMetadataRestore(whole, buildRestoreTarget(whole, declared), found, new Set(only));
  return {
    does: formatMetadataRestorePlan(plan),
    left: plan.left,
    ...(backup.schemas ? { refused: plan.refused } : {}),
  };
}

describe("a restore", () => {
  it("creates missing topics, restores configs, and leaves newer topics alone", () => {
    const backup = { topics: [topic("a", { config: { "retention.ms": "5" } }), topic("b")] };
    const now = { topics: [topic("a", { config: { "retention.ms": "1" } }), topic("later")] };
    assert.deepEqual(planned(backup, now), {
      does: ["~ alter a  retention.ms 1 → 5", "+ create b  2 partitions × 3"],
      left: [],
    });
  });

  it("neither removes partitions nor shortens the retention", () => {
    const backup = { topics: [topic("a", { config: { "retention.ms": "1" } })] };
    const now = { topics: [topic("a", { partitions: 9, config: { "retention.ms": "5" } })] };
    assert.deepEqual(planned(backup, now), {
      does: [],
      left: ["topic a: retention.ms stays 5, because 1 could delete records"],
    });
  });

  it("neither deletes tombstones sooner nor switches tiered storage off", () => {
    const compact = { "cleanup.policy": "compact" };
    const backup = { topics: [topic("a", { config: compact }), topic("b")] };
    const topics = [
      topic("a", { config: { ...compact, "delete.retention.ms": "604800000" } }),
      topic("b", { config: { "remote.storage.enable": "true" } }),
    ];
    assert.deepEqual(planned(backup, { topics }), {
      does: [],
      left: [
        "topic a: delete.retention.ms stays 604800000, because default could delete records",
        "topic b: remote.storage.enable stays true, because default could delete records",
      ],
    });
  });

  it("restores ACLs and quotas, and keeps ACLs that were added after the backup", () => {
    const limit = (value: number) => ({ entity: { user: null }, quotas: { producer_byte_rate: value } });
    const backup = { rights: [{ principal: "User:x", acls: [READ] }], limits: [limit(1)] };
    const now = { rights: [{ principal: "User:x", acls: [WRITE] }], limits: [limit(2)] };
    assert.deepEqual(planned(backup, now).does, [
      `+ ACLs of User:x  ${READ}`,
      "~ quotas of any other user  producer_byte_rate 1",
    ]);
  });

  it("reports missing SCRAM users, because backups contain no passwords", () => {
    const users = [{ name: "x", mechanisms: ["SCRAM-SHA-512"] }];
    assert.match(planned({ users }).left[0] ?? "", /^SCRAM user x: backups contain no passwords/);
    assert.deepEqual(planned({ users }, { users }).left, []);
  });

  it("restores offsets up to the end of a partition, and reports offsets beyond the end", () => {
    const backup = { topics: [topic("a")], groups: [group("g", 5, 6, 7)] };
    const now = { topics: [topic("a")], groups: [group("g", 5, 1, 1)], ends: [9, 6, 6] };
    assert.deepEqual(planned(backup, now), {
      does: ["~ group g in a  1 at 6"],
      left: ["group g in a: offsets beyond the end of a partition are not restored: 7 in partition 2, which ends at 6"],
    });
  });

  it("restores only offset 0 in a topic that it creates", () => {
    const { does, left } = planned({ topics: [topic("a")], groups: [group("g", 0, 3)] });
    assert.deepEqual(does, ["+ create a  2 partitions × 3", "~ group g in a  0 at 0"]);
    assert.match(left[0] ?? "", /3 in partition 1, which ends at 0/);
  });

  it("warns about offsets in a topic that was recreated after the backup", () => {
    const backup = { topics: [topic("a")], groups: [group("g", 5)] };
    const { does, left } = planned(backup, { topics: [topic("a", { id: "2" })], ends: [9] });
    assert.deepEqual(does, ["~ group g in a  0 at 5"]);
    assert.match(left[0] ?? "", /recreated after the backup/);
  });

  it("skips and reports a group with active members", () => {
    const backup = { groups: [group("busy", 5), group("idle", 5)] };
    assert.deepEqual(planned(backup, { busy: ["busy"], ends: [9] }), {
      does: ["~ group idle in a  0 at 5"],
      left: ["group busy: the group has active members. Stop its consumers, and restore again"],
    });
  });

  it("prefers the stack file to the backup for declared topics and users", () => {
    const declared = {
      topics: [parseTopicFile("a", "partitions=2\nreplication.factor=3\nretention.ms=7\n")],
      users: [parseUserFile("x", `${WRITE}\nquota producer_byte_rate 9\nlogin x\n`), parseUserFile("gone", "absent\n")],
    };
    const backup = {
      topics: [topic("a", { config: { "retention.ms": "5" } })],
      rights: ["User:x", "User:gone"].map((principal) => ({ principal, acls: [READ] })),
      limits: [{ entity: { user: "x" }, quotas: { producer_byte_rate: 1 } }],
      users: [{ name: "x", mechanisms: ["SCRAM-SHA-512"] }],
    };
    assert.deepEqual(planned(backup, {}, { declared }), {
      does: [
        "+ create a  2 partitions × 3  retention.ms=7",
        `+ ACLs of User:x  ${WRITE}`,
        "~ quotas of user x  producer_byte_rate 9",
      ],
      left: [],
    });
  });

  it("gives the ServiceAccounts of declared users the ACLs from the stack file", () => {
    const pod = "system:serviceaccount:shop:orders";
    const deny = (host: string) => `deny All on topic "*" from "${host}"`;
    const rights = [{ principal: `User:${pod}`, acls: [READ, deny("kafka-platform:*"), deny("*")] }];
    const users = [parseUserFile("x", `${WRITE}\naccount ${pod}\n`)];
    assert.deepEqual(planned({ rights }, {}, { declared: { topics: [], users } }).does, [
      `+ ACLs of User:${pod}  ${WRITE}`,
    ]);
  });

  it("restores only the selected kinds of metadata", () => {
    const backup = { topics: [topic("b")], rights: [{ principal: "User:x", acls: [READ] }] };
    assert.deepEqual(planned(backup, {}, { only: ["rights"] }).does, [`+ ACLs of User:x  ${READ}`]);
  });
});

describe("a restore of schemas", () => {
  const orders = (id: number, schema: string) => ({
    subject: "orders-value",
    versions: [{ version: 1, id, type: "AVRO", schema }],
  });
  const backup = { schemas: [orders(3, '"string"')] };

  it("imports the schemas with their ids into an empty registry", () => {
    assert.deepEqual(planned(backup, { schemas: [] }), {
      does: ["+ schemas of orders-value  version 1 as id 3"],
      left: [],
      refused: [],
    });
    assert.deepEqual(planned(backup, backup), { does: [], left: [], refused: [] });
  });

  it("reports a conflict if an id now refers to a different schema", () => {
    assert.deepEqual(planned(backup, { schemas: [orders(3, '"bytes"')] }).refused, [
      "id 3 was orders-value version 1, and is orders-value version 1 now",
    ]);
  });
});

describe("differences from a backup", () => {
  it("are listed with one line for each removed, added or changed entry", () => {
    const backup = {
      ...EMPTY,
      topics: [topic("a", { config: { "retention.ms": "5" } }), topic("b")],
      rights: [{ principal: "User:x", acls: [READ] }],
      groups: [group("g", 5, 6)],
    };
    const now = {
      ...EMPTY,
      topics: [topic("a", { id: "2", partitions: 3 }), topic("c")],
      rights: [{ principal: "User:x", acls: [WRITE] }],
      groups: [group("g", 5, 7)],
    };
    assert.deepEqual(diffSnapshots(backup, backup), []);
    assert.deepEqual(diffSnapshots(backup, now), [
      "~ topic a  partitions 2 → 3, - retention.ms 5",
      "- topic b  is gone",
      `~ ACLs of User:x  - ${READ}, + ${WRITE}`,
      "~ group g in a  1 6 → 7",
      "+ topic c  was added",
    ]);
  });

  it("are summarized as counts of topics, ACLs, quotas, SCRAM users and groups", () => {
    const counts = { topics: 2, rights: 1, limits: 0, users: 3, groups: 1 };
    assert.equal(formatEntryCounts(counts), "2 topics, 1 principal with ACLs, 0 quotas, 3 SCRAM users, 1 group");
  });
});
