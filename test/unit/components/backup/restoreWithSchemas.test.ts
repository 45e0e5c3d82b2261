import assert from "node:assert/strict";
import { archiveTopics } from "../../../../components/backup/job/archive/archive.ts";
import { restoreRecords } from "../../../../components/backup/job/archive/restore.ts";
import type { SubjectBackupEntry } from "../../../../components/backup/job/metadata/format.ts";
import { type BackupStore, writeBackup } from "../../../../components/backup/job/metadata/store.ts";
import type { SchemaRegistryContents } from "../../../../components/backup/job/schemas/contents.ts";
import { runAgentCommand } from "../../../support/agent/runCommand.ts";
import { fakeLog, memoryBucket } from "../../../support/fakes/fakeLog.ts";

const TOPIC = "orders";
const schemas = (...texts: string[]): SubjectBackupEntry[] => [
  {
    subject: `${TOPIC}-value`,
    versions: texts.map((schema, index) => ({ version: index + 1, id: index + 1, type: "AVRO", schema })),
  },
];

describe("a restore of records with schema ids", () => {
  const store: BackupStore = { prefix: "dev/", bucket: memoryBucket(new Map()) };
  const log = fakeLog();
  const retry = () => ({ deadline: 0, say: () => undefined });
  const restore = (now: SubjectBackupEntry[]) => {
    const registry = {
      read: () => Promise.resolve(now),
      isBegun: () => Promise.resolve(false),
    } as unknown as SchemaRegistryContents;
    const options = { topic: TOPIC, zone: "UTC", to: "copy", yes: false, registry, retry };
    return runAgentCommand((out) => restoreRecords(log.cluster, store, options, out));
  };

  before(async () => {
    log.make(TOPIC, "first", 1);
    // The record refers to the schema with id 2.
    log.append(TOPIC, 0, [{ time: 0, value: "\0\0\0\0\u0002x" }]);
    await runAgentCommand((out) => archiveTopics(log.cluster, store, { topics: [TOPIC], size: 1, retry }, out));
    const topics = [{ name: TOPIC, id: "first", partitions: 1, replicationFactor: 1, config: {} }];
    const held = { topics, rights: [], limits: [], users: [], groups: [], schemas: schemas('"int"', '"string"') };
    const about = { id: "2027-01-01T00-00-00Z-0001", taken: "", reason: "hand", cluster: null } as const;
    await writeBackup(store, held, about);
  });

  it("is rejected if a record's id now refers to a different schema", async () => {
    const { code, lines } = await restore(schemas('"string"', '"long"'));
    assert.equal(code, 3);
    assert.match(
      lines.join("\n"),
      /^refused: .*schema id 2 was orders-value version 2, and is orders-value version 2 now/m,
    );
  });

  it("is accepted if only ids that no record uses have changed", async () => {
    const { code, lines } = await restore(schemas('"float"', '"string"'));
    assert.equal(code, 0, lines.join("\n"));
  });
});
