/** Injects faults into the brokers, consumers, disks, backups and certificates of a running stack. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { BatchV1Api, CustomObjectsApi } from "@kubernetes/client-node";
import { Producer } from "@platformatic/kafka";
import { startGroupReader } from "../clients/groupReader.ts";
import { withAdmin } from "../clients/kafkaAdmin.ts";
import type { KafkaTestClient } from "../clients/topicReader.ts";
import { kafkaTool } from "../cluster/kafkaTool.ts";
import { pollUntil } from "../cluster/kube.ts";
import type { PlatformUnderTest } from "../cluster/platformUnderTest.ts";
import type { AlertCause } from "./alertTimes.ts";

/** A topic that rejects writes while one of its three replicas is down. */
const STRICT = "strict";
const [UNREAD, GROUP] = ["invoices", "billing"];

export async function alertCauses(platform: PlatformUnderTest): Promise<AlertCause[]> {
  const client = await platform.login("kafka-admin", platform.stack.namespace);
  return [
    await lostBroker(platform, client),
    await stoppedConsumer(client),
    await fullDisk(platform),
    stoppedBackups(platform),
    oldCertificate(platform),
  ];
}

/** The lag alerts cannot fire without the exporter, so this cause must not be combined with the other causes. */
export async function lockedOutExporter(platform: PlatformUnderTest): Promise<AlertCause> {
  const { pods, stack } = platform;
  const { data = {} } = await pods.core.readNamespacedSecret({
    name: "kafka-platform-exporter-login",
    namespace: stack.namespace,
  });
  const text = (key: string) => Buffer.from(data[key] ?? "", "base64").toString();
  const user = ["--entity-type", "users", "--entity-name", text("username")];
  const setPassword = (password: string) =>
    kafkaTool(platform, "kafka-configs.sh", "--alter", ...user, "--add-config", `SCRAM-SHA-512=[password=${password}]`);
  return {
    tells: { KafkaExporterCannotReachBrokers: "The brokers reject the exporter's password" },
    begin: async () => {
      await setPassword("changed-by-hand");
      // Brokers check a password only when a client connects, so the running exporter would not notice the change.
      for (const { metadata } of await pods.list("kafka-exporter")) await pods.remove(metadata?.name ?? "");
    },
    end: () => setPassword(text("password")),
  };
}

async function lostBroker({ pods }: PlatformUnderTest, client: KafkaTestClient): Promise<AlertCause> {
  const configs = [{ name: "min.insync.replicas", value: "3" }];
  await withAdmin(client, (admin) => admin.createTopics({ topics: [STRICT], partitions: 1, replicas: 3, configs }));
  return {
    tells: {
      KafkaBrokerDown: "A broker stops and stays down",
      KafkaUnderMinIsrPartitions: "A partition has fewer in-sync replicas than `min.insync.replicas`",
    },
    begin: async () => {
      await pods.scale("kafka", 2);
      await pods.kill("kafka-2");
    },
    end: () => pods.scale("kafka", 3),
  };
}

async function stoppedConsumer(client: KafkaTestClient): Promise<AlertCause> {
  let unread = 0;
  const write = async (records: number): Promise<void> => {
    const { brokers, ...access } = client;
    const producer = new Producer({ clientId: "alerts", bootstrapBrokers: [...brokers], ...access });
    const messages = Array.from({ length: records }, () => ({ topic: UNREAD, value: Buffer.from("1") }));
    await producer.send({ messages });
    await producer.close();
    unread += records;
  };
  const readAll = async (): Promise<void> => {
    const reader = startGroupReader(client, UNREAD, GROUP);
    await pollUntil("the group to read all records", 120, () => Promise.resolve(reader.delivered() >= unread));
    // The reader commits every half second.
    await sleep(3_000);
    await reader.stop();
    unread = 0;
  };
  await withAdmin(client, (admin) => admin.createTopics({ topics: [UNREAD], partitions: 1, replicas: 3 }));
  // A group that has never committed has no lag.
  await write(10);
  await readAll();
  return {
    tells: { KafkaConsumerLagHigh: "A consumer stops while records keep arriving" },
    begin: () => write(1000),
    end: readAll,
  };
}

async function fullDisk({ pods: { core }, stack: { namespace } }: PlatformUnderTest): Promise<AlertCause> {
  const claim = await core.readNamespacedPersistentVolumeClaim({ name: "data-kafka-0", namespace });
  assert.equal(claim.spec?.resources?.requests?.["storage"], "1Gi");
  const { spec } = await core.readPersistentVolume({ name: claim.spec.volumeName ?? "" });
  const filler = join(spec?.hostPath?.path ?? spec?.local?.path ?? "/nowhere", "filler");
  return {
    tells: { KafkaDiskUsageCritical: "A disk fills up" },
    begin: () => Promise.resolve(execFileSync("fallocate", ["-l", "950M", filler])),
    end: () => {
      rmSync(filler);
      return Promise.resolve();
    },
  };
}

function stoppedBackups({ stack: { kubeconfig, namespace } }: PlatformUnderTest): AlertCause {
  const batch = kubeconfig.makeApiClient(BatchV1Api);
  const suspend = async (suspended: boolean): Promise<void> => {
    const place = { name: "kafka-backup", namespace };
    const body = await batch.readNamespacedCronJob(place);
    body.spec.suspend = suspended;
    await batch.replaceNamespacedCronJob({ ...place, body });
  };
  return {
    tells: { KafkaBackupJobFailed: "Backups stop" },
    begin: () => suspend(true),
    end: () => suspend(false),
  };
}

function oldCertificate({ stack: { kubeconfig, namespace } }: PlatformUnderTest): AlertCause {
  const custom = kubeconfig.makeApiClient(CustomObjectsApi);
  const name = "near-its-end";
  const [group, version] = ["cert-manager.io", "v1"];
  const create = (plural: string, kind: string, spec: object) => {
    const body = { apiVersion: `${group}/${version}`, kind, metadata: { name }, spec };
    return custom.createNamespacedCustomObject({ group, version, namespace, plural, body });
  };
  return {
    tells: { KafkaCertificateExpiring: "A certificate is about to expire and is not renewed" },
    begin: async () => {
      await create("issuers", "Issuer", { selfSigned: {} });
      const times = { duration: "1h", renewBefore: "5m" };
      await create("certificates", "Certificate", {
        secretName: name,
        commonName: name,
        issuerRef: { name },
        ...times,
      });
    },
    end: () => custom.deleteNamespacedCustomObject({ group, version, namespace, plural: "certificates", name }),
  };
}
