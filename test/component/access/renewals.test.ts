/**
 * Tests the CronJob that restarts Kafka nodes after a certificate renewal: its permissions, and which stacks have it.
 */

import assert from "node:assert/strict";
import { runAgentCli } from "../../../agent/cli.ts";
import { KafkaRenewals, type KafkaRenewalsArgs } from "../../../compat/classes/rollout.ts";
import { certificateRestartCommand } from "../../../components/rollout/job/index.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { platformLabels } from "../../../components/shared/labels.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { testAgentRuntime, testIdentity } from "../../support/mocks/fixtures.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, type RecordedResource, runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const HOUR = 3_600_000;
const times = { terminationGrace: 120_000, startupBudget: 300_000 };
const make = (change: Partial<KafkaRenewalsArgs> = {}) =>
  runWithMocks(
    () =>
      new KafkaRenewals("renewals", {
        namespace: "kafka",
        labels: platformLabels("kafka-agent", testIdentity),
        name: "kafka-renewals",
        sets: [
          {
            name: "kafka-controller",
            replicas: 1,
            kind: "ensemble",
            ...times,
            certificate: { secret: "kafka-controller-certificate" },
          },
          { name: "kafka", replicas: 2, kind: "broker", ...times, certificate: { secret: "kafka-certificate" } },
        ],
        renewBefore: 30 * 24 * HOUR,
        brokers: "kafka-0:9092",
        agent: { ...testAgentRuntime, login: "kafka-admin" },
        ...change,
      }),
  );
const TEMPLATE = "spec.jobTemplate.spec";
interface Container {
  readonly command: readonly string[];
  readonly volumeMounts: readonly { readonly name: string }[];
}
const containerOf = (cronJob: RecordedResource) => {
  const [container] = inputAt(cronJob, `${TEMPLATE}.template.spec.containers`) as [Container];
  return container;
};

describe("KafkaRenewals", () => {
  it("R-TLS-03 runs nightly, or hourly if renewBefore is short, without concurrent runs or retries", async () => {
    const { inventory, one } = await make();
    assert.deepEqual(inventory(), [
      "CronJob renewals-look",
      "KafkaRenewals renewals",
      "Role renewals-role",
      "RoleBinding renewals-binding",
      "ServiceAccount renewals-account",
    ]);
    const cronJob = one("CronJob");
    assert.equal(inputAt(cronJob, "metadata.name"), "kafka-renewals");
    assert.equal(inputAt(cronJob, "spec.schedule"), "43 3 * * *");
    assert.equal(inputAt(cronJob, "spec.concurrencyPolicy"), "Forbid");
    assert.equal(inputAt(cronJob, "spec.startingDeadlineSeconds"), 3600);
    assert.ok((inputAt(cronJob, "spec.successfulJobsHistoryLimit") as number) <= 3);
    assert.ok((inputAt(cronJob, "spec.failedJobsHistoryLimit") as number) <= 3);
    assert.equal(inputAt(cronJob, `${TEMPLATE}.backoffLimit`), 0);
    const often = (await make({ renewBefore: 8 * HOUR })).one("CronJob");
    assert.equal(inputAt(often, "spec.schedule"), "43 * * * *");
  });

  it("R-TLS-03 passes each StatefulSet's Certificate, a tenth of renewBefore, and a timeout below the Job's deadline", async () => {
    const cronJob = (await make()).one("CronJob");
    assert.deepEqual(readCommandInput(certificateRestartCommand, cronJob), {
      sets: [
        { name: "kafka-controller", replicas: 1, certificate: "kafka-controller-certificate" },
        { name: "kafka", replicas: 2, certificate: "kafka-certificate" },
      ],
      grace: 259_200_000,
      settle: 4_500_000,
    });
    // The timeout is the sum of the time that each StatefulSet's rolling restart may take, including image downloads.
    assert.deepEqual(containerOf(cronJob).command.slice(4), ["--timeout", `${3 * (420 + 600) * 1000}ms`]);
    assert.equal(inputAt(cronJob, `${TEMPLATE}.activeDeadlineSeconds`), 3 * (420 + 600) + 60);
    const large = ["kafka", "more"].map(
      (name) => ({ name, replicas: 100, kind: "broker", ...times, certificate: { secret: name } }) as const,
    );
    assert.equal(inputAt((await make({ sets: large })).one("CronJob"), `${TEMPLATE}.activeDeadlineSeconds`), 14_460);
  });

  it("runs with arguments that the agent accepts", async () => {
    const { command } = containerOf((await make()).one("CronJob"));
    let said = "";
    const out = { write: (text: string) => (said += text) };
    // The command runs until it reads the ServiceAccount's files, which do not exist outside a pod.
    assert.equal(await runAgentCli(command.slice(2), { KAFKA_BROKERS: "kafka-0:9092" }, { out, err: out }), 1, said);
    assert.match(said, /^failed: ENOENT: .*\/api\/namespace/);
  });

  it("R-TLS-03 may only read the nodes' Certificates and StatefulSets, read events, and read and stop their pods, and has no Kafka credentials", async () => {
    const { one } = await make();
    const pods = ["kafka-controller-0", "kafka-0", "kafka-1"];
    assert.deepEqual(inputAt(one("Role"), "rules"), [
      {
        apiGroups: ["cert-manager.io"],
        resources: ["certificates"],
        resourceNames: ["kafka-controller-certificate", "kafka-certificate"],
        verbs: ["get"],
      },
      { apiGroups: [""], resources: ["pods"], resourceNames: pods, verbs: ["get", "delete"] },
      { apiGroups: [""], resources: ["pods/eviction"], resourceNames: pods, verbs: ["create"] },
      { apiGroups: [""], resources: ["events"], verbs: ["list"] },
      {
        apiGroups: ["apps"],
        resources: ["statefulsets"],
        resourceNames: ["kafka-controller", "kafka"],
        verbs: ["get"],
      },
    ]);
    assert.deepEqual(inputAt(one("RoleBinding"), "roleRef"), {
      apiGroup: "rbac.authorization.k8s.io",
      kind: "Role",
      name: "kafka-renewals",
    });
    assert.deepEqual(inputAt(one("RoleBinding"), "subjects"), [
      { kind: "ServiceAccount", name: "kafka-renewals", namespace: "kafka" },
    ]);
    assert.equal(inputAt(one("ServiceAccount"), "automountServiceAccountToken"), false);
    const cronJob = one("CronJob");
    assert.equal(inputAt(cronJob, `${TEMPLATE}.template.spec.serviceAccountName`), "kafka-renewals");
    assert.equal(inputAt(cronJob, `${TEMPLATE}.template.spec.automountServiceAccountToken`), false);
    assert.equal(inputAt(cronJob, `${TEMPLATE}.template.metadata.labels.app`), "kafka-agent");
    const mounted = containerOf(cronJob).volumeMounts.map(({ name }) => name);
    assert.deepEqual(mounted, ["program", "api", "tmp"]);
    assert.doesNotMatch(JSON.stringify(cronJob.inputs), /kafka-admin/);
    assert.match(cronJob.options.dependsOn.join(), /renewals-role.*renewals-binding|renewals-binding.*renewals-role/);
  });
});

describe("a stack's restarts after certificate renewals", () => {
  const made = async (change: SettingsInput = {}) => {
    const input = { preset: "none", security: { mode: "scram-tls" }, ...change } as const;
    const { settings } = loadTestSettings(input);
    return runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
  };
  const dedicated = { controllers: { mode: "dedicated" } } as const;
  const combined = { controllers: { mode: "combined" } } as const;
  const setsOf = async (change?: SettingsInput) =>
    (await made(change))
      .all("CronJob")
      .filter(({ name }) => name === "renewals-look")
      .flatMap((cronJob) => readCommandInput(certificateRestartCommand, cronJob).sets)
      .map(({ name, replicas, certificate }) => `${name}:${replicas}=${certificate}`);

  it("R-TLS-03 cover nodes that authenticate each other with certificates, controllers first", async () => {
    assert.deepEqual(await setsOf(dedicated), [
      "kafka-controller:3=kafka-controller-certificate",
      "kafka:3=kafka-certificate",
    ]);
    assert.deepEqual(await setsOf(combined), ["kafka:3=kafka-certificate"]);
  });

  it("R-TLS-03 watch the Certificates of the new CA once it signs", async () => {
    const certificates = { authority: { generation: 2, rotation: "sign" } } as const;
    assert.deepEqual(await setsOf({ ...combined, certificates }), ["kafka:3=kafka-certificate-2"]);
  });

  it("R-TLS-03 cover ZooKeeper first during a migration to KRaft, then the nodes that connect to controllers", async () => {
    const phase = (name: string) =>
      setsOf({
        ...dedicated,
        kafka: { version: "3.9.2" },
        coordination: { mode: "zookeeper", phase: name },
      } as SettingsInput);
    const [members, controllers, brokers] = ["zookeeper", "kafka-controller", "kafka"].map(
      (name) => `${name}:3=${name}-certificate`,
    );
    assert.deepEqual(await phase("zookeeper"), [members]);
    assert.deepEqual(await phase("controllers"), [members, controllers]);
    assert.deepEqual(await phase("dual-write"), [members, controllers, brokers]);
    assert.deepEqual(await phase("rollback"), [members]);
    const alone = { kafka: { version: "3.9.2", replicas: 1 }, zookeeper: { replicas: 1 } } as const;
    const coordination = { mode: "zookeeper" } as const;
    assert.deepEqual(await setsOf({ ...alone, coordination }), ["zookeeper:1=zookeeper-certificate"]);
    const plain = { security: { mode: "scram" } } as const;
    assert.deepEqual(await setsOf({ ...alone, ...plain, coordination }), []);
  });

  it("are not scheduled with SCRAM between nodes, without TLS, or for a single node", async () => {
    for (const security of [
      { mode: "scram-tls", betweenNodes: "scram" },
      { mode: "scram" },
      { mode: "plaintext" },
    ] as const) {
      assert.deepEqual(await setsOf({ ...dedicated, security }), [], JSON.stringify(security));
    }
    assert.deepEqual(await setsOf({ ...combined, kafka: { replicas: 1 } }), []);
  });

  it("are set up after the brokers and the agent's bundle", async () => {
    const { one, resources } = await made();
    const urn = (name: string) => resources.find((resource) => resource.name.startsWith(name))?.urn ?? name;
    for (const earlier of ["brokers-nodes", "agent-bundle"]) {
      assert.ok(one("KafkaRenewals").options.dependsOn.includes(urn(earlier)), earlier);
    }
  });
});
