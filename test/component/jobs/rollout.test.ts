/** Tests the Jobs that run before and after a change to the Kafka nodes, and the changes that trigger them. */

import assert from "node:assert/strict";
import {
  KafkaPreflight,
  type KafkaPreflightArgs,
  KafkaSettle,
  type KafkaSettleArgs,
  KafkaVolumes,
  type KafkaVolumesArgs,
} from "../../../compat/classes/rollout.ts";
import { expandVolumesCommand, postRolloutCommand, preflightCommand } from "../../../components/rollout/job/index.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { platformLabels } from "../../../components/shared/labels.ts";
import { reconcileCommand } from "../../../components/topics/job/index.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import type { RolloutRecord } from "../../../stacks/state/formats.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { testAgentRuntime, testCluster, testIdentity } from "../../support/mocks/fixtures.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, type RecordedResource, runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const rebalance = { throttle: "50Mi", timeout: 3_600_000, onScaleUp: "spread" } as const;
const common = { namespace: "kafka", labels: platformLabels("kafka-agent", testIdentity), rebalance } as const;
const preflight = (change: Partial<KafkaPreflightArgs> = {}) =>
  runWithMocks(
    () =>
      new KafkaPreflight("preflight", {
        ...common,
        name: "kafka-preflight",
        cluster: testCluster(),
        clusterId: "MkU3OEVBNTcwNTJENDM2Qg",
        roll: "0123abcd",
        checks: true,
        agent: testAgentRuntime,
        ...change,
      }),
  );
const settle = (change: Partial<KafkaSettleArgs> = {}) =>
  runWithMocks(
    () =>
      new KafkaSettle("settle", {
        ...common,
        name: "kafka-settle",
        replicas: 3,
        roll: "0123abcd",
        brokers: "kafka-0:9092",
        agent: testAgentRuntime,
        ...change,
      }),
  );
const commandOf = (job: RecordedResource): string[] => {
  const [container] = inputAt(job, "spec.template.spec.containers") as [{ command: string[] }];
  return container.command.slice(2);
};
const nameOf = (job: RecordedResource) => String(inputAt(job, "metadata.name"));

describe("KafkaPreflight", () => {
  it("creates one Job whose input describes the brokers, the voters and the checks before a roll", async () => {
    const { inventory, one } = await preflight();
    assert.deepEqual(inventory(), ["Job preflight-check", "KafkaPreflight preflight"]);
    const job = one("Job");
    assert.match(nameOf(job), /^kafka-preflight-[0-9a-f]{8}$/);
    assert.deepEqual(readCommandInput(preflightCommand, job), {
      replicas: 3,
      discovery: "kafka-headless.kafka.svc.cluster.local",
      leaving: "kafka-3.kafka-headless.kafka.svc.cluster.local",
      former: null,
      throttle: 50 * 2 ** 20,
      checks: true,
      wait: 300_000,
      grace: 20_000,
      phase: null,
      members: [],
      voters: [0, 1, 2],
      dynamicQuorum: false,
      leavingVoter: null,
      reads: "4.3-IV0",
    });
    assert.deepEqual(commandOf(job).slice(2), ["--timeout", "3900000ms"]);
    const [container] = inputAt(job, "spec.template.spec.containers") as [{ env: { value: string }[] }];
    assert.equal(container.env[0]?.value.split(",").length, 3);
  });

  it("has a Job deadline that is later than the agent's timeout and earlier than Pulumi's", async () => {
    const job = (await preflight()).one("Job");
    assert.equal(inputAt(job, "spec.activeDeadlineSeconds"), 4200);
    assert.equal(job.options.customTimeouts.create, "4260s");
    assert.equal(inputAt(job, "spec.backoffLimit"), 0);
    assert.equal(inputAt(job, "spec.ttlSecondsAfterFinished"), undefined);
    assert.equal(inputAt(job, "metadata.annotations[pulumi.com/replaceUnready]"), "true");
    assert.equal(job.options.deleteBeforeReplace, true);
  });

  it("runs again only if the nodes are about to change", async () => {
    const name = async (change?: Partial<KafkaPreflightArgs>) => nameOf((await preflight(change)).one("Job"));
    const before = await name();
    assert.equal(await name(), before);
    assert.notEqual(await name({ roll: "ffffffff" }), before);
    assert.notEqual(await name({ cluster: testCluster({ kafka: { replicas: 2 } }) }), before);
  });

  it("passes the previous number of brokers to the Job on a scale-down", async () => {
    assert.equal(readCommandInput(preflightCommand, (await preflight({ formerBrokers: 5 })).one("Job")).former, 5);
  });

  it("has a shorter deadline for a new stack, where it only shows that a pod can start", async () => {
    const longest = async (isNew?: true) =>
      inputAt((await preflight({ isNew })).one("Job"), "spec.activeDeadlineSeconds");
    assert.equal(await longest(true), 900);
    assert.ok(Number(await longest()) > 900);
  });

  it("passes `checks: false` to the Job if the checks are disabled", async () => {
    assert.equal(readCommandInput(preflightCommand, (await preflight({ checks: false })).one("Job")).checks, false);
  });
});

describe("KafkaSettle", () => {
  it("creates one Job that spreads partitions, and runs again for each change of the nodes", async () => {
    const { inventory, one } = await settle();
    assert.deepEqual(inventory(), ["Job settle-run", "KafkaSettle settle"]);
    assert.match(nameOf(one("Job")), /^kafka-settle-[0-9a-f]{8}$/);
    const order = { replicas: 3, throttle: 50 * 2 ** 20, spread: true, prepareQuorum: false };
    assert.deepEqual(readCommandInput(postRolloutCommand, one("Job")), order);
    assert.notEqual(nameOf((await settle({ roll: "ffffffff" })).one("Job")), nameOf(one("Job")));
  });

  it("does not spread partitions if onScaleUp is `leave`", async () => {
    const leave = { ...rebalance, onScaleUp: "leave" } as const;
    assert.equal(readCommandInput(postRolloutCommand, (await settle({ rebalance: leave })).one("Job")).spread, false);
  });

  it("passes every listener of each voter to the Job", async () => {
    const job = (await settle({ voters: "7=A://c-0:1,7=B://c-0:2,8=A://c-1:1" })).one("Job");
    const listener = (name: string, host: string, port: number) => ({ name, host, port });
    assert.deepEqual(readCommandInput(postRolloutCommand, job).voters, [
      [7, [listener("A", "c-0", 1), listener("B", "c-0", 2)]],
      [8, [listener("A", "c-1", 1)]],
    ]);
  });
});

describe("KafkaVolumes", () => {
  const volumes = (change: Partial<KafkaVolumesArgs> = {}) =>
    runWithMocks(
      () =>
        new KafkaVolumes("volumes", {
          namespace: "kafka",
          labels: platformLabels("kafka-agent", testIdentity),
          name: "kafka-volumes",
          sets: [
            { name: "kafka", replicas: 2, storage: { class: null, data: "10Gi", logs: "1Gi" } },
            { name: "kafka-controller", replicas: 1, storage: { class: null, data: "2Gi" } },
          ],
          brokers: "kafka-0:9092",
          agent: testAgentRuntime,
          ...change,
        }),
    );
  const CLAIMS = ["data-kafka-0", "logs-kafka-0", "data-kafka-1", "logs-kafka-1", "data-kafka-controller-0"];

  it("passes every claim and its size to the Job", async () => {
    const { inventory, one } = await volumes();
    assert.deepEqual(inventory(), [
      "Job volumes-grow",
      "KafkaVolumes volumes",
      "Role volumes-role",
      "RoleBinding volumes-binding",
      "ServiceAccount volumes-account",
    ]);
    const sizes = ["10Gi", "1Gi", "10Gi", "1Gi", "2Gi"];
    const claims = CLAIMS.map((name, index) => ({
      name,
      size: sizes[index],
      template: [name.slice(5, -2), name.slice(0, 4)],
    }));
    assert.deepEqual(readCommandInput(expandVolumesCommand, one("Job")), { claims, isNew: false });
  });

  it("may only read the nodes' StatefulSets and patch their claims, mounts its API token explicitly, and has no Kafka credentials", async () => {
    const { one } = await volumes({ agent: { ...testAgentRuntime, login: "kafka-admin" } });
    assert.deepEqual(inputAt(one("Role"), "rules"), [
      { apiGroups: [""], resources: ["persistentvolumeclaims"], resourceNames: CLAIMS, verbs: ["get", "patch"] },
      {
        apiGroups: ["apps"],
        resources: ["statefulsets"],
        resourceNames: ["kafka", "kafka-controller"],
        verbs: ["get"],
      },
    ]);
    assert.deepEqual(inputAt(one("RoleBinding"), "subjects"), [
      { kind: "ServiceAccount", name: "kafka-volumes", namespace: "kafka" },
    ]);
    assert.equal(inputAt(one("ServiceAccount"), "automountServiceAccountToken"), false);
    const volumesOf = (job: RecordedResource) => JSON.stringify(inputAt(job, "spec.template.spec.volumes"));
    assert.match(volumesOf(one("Job")), /"serviceAccountToken":/);
    assert.doesNotMatch(JSON.stringify(one("Job").inputs), /kafka-admin/);
    assert.equal(inputAt(one("Job"), "spec.template.spec.serviceAccountName"), "kafka-volumes");
    assert.doesNotMatch(volumesOf((await settle()).one("Job")), /serviceAccountToken/);
  });

  it("runs again only if a size or the number of nodes changes", async () => {
    const name = async (change?: Partial<KafkaVolumesArgs>) => nameOf((await volumes(change)).one("Job"));
    const set = { name: "kafka", replicas: 2, storage: { class: null, data: "10Gi" } };
    const before = await name({ sets: [set] });
    assert.equal(await name({ sets: [set] }), before);
    assert.notEqual(await name({ sets: [{ ...set, replicas: 3 }] }), before);
    assert.notEqual(await name({ sets: [{ ...set, storage: { class: null, data: "20Gi" } }] }), before);
  });
});

describe("the rollout of a change", () => {
  const made = (change: SettingsInput = {}, steps?: RolloutRecord) => {
    const { settings } = loadTestSettings({ preset: "none", ...change });
    return runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS, steps));
  };

  it("R-OPS-02 runs preflight, nodes, settle, topics and verify in order, but a new stack's topics do not wait for settle", async () => {
    const { resources } = await made();
    const find = (name: string) => {
      const found = resources.find((resource) => resource.name === name);
      assert.ok(found, name);
      return found;
    };
    const waits = (later: string, earlier: string) => find(later).options.dependsOn.includes(find(earlier).urn);
    assert.ok(waits("controllers", "preflight-check"));
    assert.ok(waits("brokers", "preflight-check"));
    assert.ok(waits("brokers", "controllers-restart"));
    assert.ok(waits("settle", "brokers-restart"));
    assert.ok(waits("verify", "settle-run"));
    assert.ok(waits("topics", "brokers-restart"));
    assert.ok(!waits("topics", "settle-run"));
    assert.ok(!waits("preflight", "brokers-nodes"));
    assert.ok(waits("verify", "volumes-grow"));
    assert.ok(!waits("volumes", "brokers-nodes"), "a full disk may keep brokers from being ready");
    assert.ok(!waits("brokers", "volumes-grow"));
    const later = await made({}, { format: 2, number: 2, begun: [] });
    assert.ok(later.one("KafkaTopics").options.dependsOn.includes(later.one("Job", "settle-run").urn));
  });

  it("R-TLS-06 keeps the external hosts of removed brokers in the certificate, because they serve clients until drained", async () => {
    const change: SettingsInput = {
      kafka: { replicas: 3 },
      security: { mode: "scram-tls" },
      externalAccess: { enabled: true, hostTemplate: "b{id}.corp.test" },
    };
    const outside = async (steps?: RolloutRecord) => {
      const names = inputAt(
        (await made(change, steps)).one("Certificate", "certificates-kafka"),
        "spec.dnsNames",
      ) as string[];
      return names.filter((name) => name.endsWith(".corp.test"));
    };
    const three = ["b0.corp.test", "b1.corp.test", "b2.corp.test"];
    assert.deepEqual(await outside(), three);
    const fewer = { format: 2, number: 2, begun: [], formerBrokers: 5 } as const;
    assert.deepEqual(await outside(fewer), [...three, "b3.corp.test", "b4.corp.test"]);
  });

  it("R-OPS-02 changes replication factors only if allowed, after settle, with a longer timeout, and never in the drift check", async () => {
    const rule = "replication-factor-changed";
    const kafka = { replicas: 5, replicationFactor: 3, rebalance: { throttle: "20Mi", timeout: "2h" } } as const;
    const moving = await made({ kafka, allowUnsafe: [{ rule, reason: "more copies", until: "2027-01-01" }] });
    const job = moving.one("Job", "topics-reconcile");
    assert.deepEqual(readCommandInput(reconcileCommand, job).replication, {
      internal: 3,
      throttle: 20 * 2 ** 20,
      room: true,
      keepFree: 0.1,
    });
    assert.deepEqual(commandOf(job).slice(2, 4), ["--timeout", "7500000ms"]);
    assert.equal(inputAt(job, "spec.activeDeadlineSeconds"), 7800);
    assert.ok(moving.one("KafkaTopics").options.dependsOn.includes(moving.one("Job", "settle-run").urn));
    const still = await made({ kafka });
    for (const scheduled of [moving, still].map(({ one }) => one("CronJob", "topics-drift")))
      assert.equal(readCommandInput(reconcileCommand, scheduled).replication, undefined);
    assert.equal(readCommandInput(reconcileCommand, still.one("Job", "topics-reconcile")).replication, undefined);
  });

  it("passes the free space that the disk guard needs to the Jobs that move replicas", async () => {
    const allowUnsafe = [{ rule: "replication-factor-changed", reason: "more copies", until: "2027-01-01" }];
    const { one } = await made({ kafka: { diskGuard: { free: 15 } }, allowUnsafe });
    assert.equal(readCommandInput(postRolloutCommand, one("Job", "settle-run")).keepFree, 0.225);
    assert.equal(readCommandInput(reconcileCommand, one("Job", "topics-reconcile")).replication?.keepFree, 0.225);
  });

  it("turns off the compaction of topics only in a deployment that allows it, and never in the drift check", async () => {
    const allowed = await made({
      allowUnsafe: [{ rule: "compaction-ended", reason: "events now", until: "2027-01-01" }],
    });
    assert.equal(readCommandInput(reconcileCommand, allowed.one("Job", "topics-reconcile")).endOfCompaction, true);
    const others = [allowed.one("CronJob", "topics-drift"), (await made()).one("Job", "topics-reconcile")];
    for (const other of others) assert.ok(!readCommandInput(reconcileCommand, other).endOfCompaction);
  });

  it("skips the preflight checks only if allowUnsafe lists the rule `preflight`", async () => {
    const allowed = { allowUnsafe: [{ rule: "preflight", reason: "broker 2 is lost for good", until: "2027-01-01" }] };
    assert.equal(readCommandInput(preflightCommand, (await made(allowed)).one("Job", "preflight-check")).checks, false);
    const moves = { rule: "replication-factor-changed", reason: "more copies", until: "2027-01-01" };
    const both = await made({ allowUnsafe: [...allowed.allowUnsafe, moves] });
    assert.equal(readCommandInput(reconcileCommand, both.one("Job", "topics-reconcile")).replication?.room, false);
    assert.equal(readCommandInput(preflightCommand, (await made()).one("Job", "preflight-check")).checks, true);
  });
});
