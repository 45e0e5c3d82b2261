import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { type AddressInfo, createServer, type Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { V1Pod } from "@kubernetes/client-node";
import { UnsupportedApiError } from "@platformatic/kafka";
import { restartOutdatedCommand } from "../../../../components/rollout/job/index.ts";
import { ROLLBACK_ANNOTATION } from "../../../../components/rollout/job/rollback/record.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { BrokerUnreachableError } from "../../../../deploy/cluster/direct/errors.ts";
import { NO_COLORS } from "../../../../deploy/colors.ts";
import { StackNotFoundError } from "../../../../deploy/engine/errors.ts";
import { createStatusContext, type StatusContext } from "../../../../deploy/status/context.ts";
import { type Deployment, describeProcedure } from "../../../../deploy/status/deployed.ts";
import { formatStatus } from "../../../../deploy/status/format.ts";
import type { PlatformStatus } from "../../../../deploy/status/report.ts";
import { collectStatus } from "../../../../deploy/status/status.ts";
import { listMultiStepProcedures } from "../../../../deploy/steps/steps.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { DAY_MS, HOUR_MS } from "../../../../kafka/values/units.ts";
import { declaredServices, finishedDeployment } from "../../../support/fakes/deployedStack.ts";
import { type FakeBrokers, fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";
import {
  type FakePortForwards,
  kafkaPod,
  labelsOf,
  startFakePortForwards,
} from "../../../support/fakes/fakePortForwards.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const settingsWith = (input: SettingsInput = {}) =>
  loadTestSettings({
    preset: "none",
    environment: "dev",
    namespace: { name: "kafka" },
    kafka: { replicas: 3 },
    security: { mode: "scram-tls" },
    ...input,
  }).settings;
const inMs = (ms: number): string => new Date(Date.now() + ms).toISOString();
const messages = (findings: PlatformStatus["problems"]): string[] => findings.map(({ message }) => message);
const named = (name: string, fields: object, app = name) => ({ metadata: { name, labels: labelsOf(app) }, ...fields });

describe("status", () => {
  const settings = settingsWith();
  let api: FakePortForwards;
  let kafka: FakeBrokers;
  let pods: V1Pod[];
  let servers: Server[];
  let folder: string;
  /** Replaces the responses of the fake brokers. */
  let responses: Record<string, (broker: number | undefined) => unknown>;

  const contextOf = (): StatusContext =>
    createStatusContext({ stack: "shop", access: api.access, settings, flags: "--local", timeoutMs: 5_000 });
  const call = async (target: string | { port: number }, name: string, ...args: unknown[]): Promise<unknown> =>
    (await responses[name]?.(typeof target === "string" ? undefined : target.port - 9092)) ??
    (kafka.cluster.call as (...all: unknown[]) => Promise<unknown>)(target, name, ...args);
  const read = (
    deployment: Promise<Deployment | undefined> = finishedDeployment(settings),
  ): Promise<PlatformStatus> => {
    const client = { call, close: () => Promise.resolve() } as KafkaClusterClient;
    return collectStatus({ ...contextOf(), withBrokers: (work) => work(client) }, deployment);
  };
  const readThroughPortForwards = (): Promise<PlatformStatus> => collectStatus(contextOf(), Promise.resolve(undefined));
  const respond = async (target: string, text: string): Promise<void> => {
    const server = createServer((socket) => socket.once("data", () => socket.end(text)));
    servers.push(server);
    await once(server.listen(0, "127.0.0.1"), "listening");
    api.ports.set(target, (server.address() as AddressInfo).port);
  };

  beforeEach(async () => {
    api = await startFakePortForwards();
    servers = [];
    folder = mkdtempSync(join(tmpdir(), "status-"));
    pods = ["kafka", "kafka-controller"].flatMap((set) => [0, 1, 2].map((id) => kafkaPod(`${set}-${id}`)));
    api.objects["pods"] = pods;
    api.objects["services"] = declaredServices(settings);
    kafka = fakeBrokers(3, { "orders-0": [0, 1, 2], "orders-1": [1, 2, 0], "logs-0": [2] });
    Object.assign(kafka, { volume: 100 * 2 ** 30, minIsr: 2 });
    responses = {
      DescribeClientQuotas: () => ({ errorCode: 0, entries: [] }),
      ListGroups: () => ({ errorCode: 0, groups: [] }),
    };
  });
  afterEach(() => {
    api.close();
    rmSync(folder, { recursive: true });
    for (const server of servers) server.close();
  });

  it("shows a healthy stack without empty columns", async () => {
    assert.deepEqual(formatStatus(await read()).split("\n"), [
      "NODE                ROLE        STATUS  RESTARTS  LEADERS  REPLICAS  DISK USED",
      "kafka-0             broker      ready   0         1        2         2% of 100 GiB",
      "kafka-1             broker      ready   0         1        2         2% of 100 GiB",
      "kafka-2             broker      ready   0         1        3         3% of 100 GiB",
      "kafka-controller-0  controller  ready   0",
      "kafka-controller-1  controller  ready   0",
      "kafka-controller-2  controller  ready   0",
      "",
      `Kafka        ${settings.kafka.version}, scram-tls`,
      "Quorum       3 of 3 voters in sync, led by kafka-controller-0",
      "Partitions   3 in 2 topics, none under-replicated",
      "Throttling   none",
      "Largest lag  none, no group has committed offsets",
      "Last backup  none, backups are not enabled",
      "Deployment   finished",
      "Under way    no changes",
      "",
      "Stack shop is healthy.",
    ]);
  });

  describe("with the repair", () => {
    const configMap = (name: string, data: object) => ({
      metadata: { name, creationTimestamp: inMs(-5 * HOUR_MS) },
      data,
    });
    const paused = configMap("kafka-paused", { reason: "controller recovery" });
    const schedule = (suspend: boolean): void => {
      api.objects["cronjobs"] = [named("kafka-restore-objects", { spec: { suspend, jobTemplate: {} } })];
    };

    it("shows a pause, the recent repairs and the repair's warnings, and stays healthy", async () => {
      const repairs = [-30 * DAY_MS, -3 * HOUR_MS].map((ms) => ({
        time: inMs(ms),
        object: "Service kafka/kafka",
        action: "created",
      }));
      const report = JSON.stringify({ repairs, warnings: ["A budget was edited."] });
      api.objects["configmaps"] = [paused, configMap("kafka-restore-objects", { "report.json": report })];
      schedule(false);
      const result = await read();
      assert.deepEqual([result.health, result.repair], ["healthy", { state: "paused", recent: repairs }]);
      assert.deepEqual(messages(result.warnings), [
        "The stack has been paused for 5h (controller recovery).",
        "A budget was edited.",
      ]);
      assert.match(formatStatus(result), /^Recent repairs\n {2}3h ago: Service kafka\/kafka was missing.*\n\n/m);
    });

    it("advises `resume` for a component that was scaled down during a pause, and also `up` for a StatefulSet", async () => {
      const scaledDown = (name: string) => ({
        metadata: { name, labels: labelsOf(name), managedFields: [{ manager: "pulumi-kubernetes-1a2b3c4d" }] },
        spec: { template: {}, replicas: 0 },
      });
      api.objects["configmaps"] = [paused];
      api.objects["deployments"] = [scaledDown("kafka-ui")];
      api.objects["statefulsets"] = [...(api.objects["statefulsets"] ?? []), scaledDown("ksqldb")];
      schedule(false);
      const resume = "npx kafka-platform resume shop --local";
      assert.deepEqual(
        (await read()).problems.map(({ command }) => command),
        [resume, `${resume} && npx kafka-platform up shop --refresh --local`],
      );
    });

    it("shows since when the repair waits, which is a problem if no deployment is unfinished", async () => {
      const managedFields = [{ time: inMs(-2 * HOUR_MS) }];
      const marker = { metadata: { name: "kafka-deployment", managedFields }, data: { revision: "2" } };
      api.objects["configmaps"] = [marker];
      schedule(false);
      const readWithList = (revision: string) => {
        const annotations = { "kafka-platform/revision": revision };
        const list = { metadata: { name: "kafka-restore-objects-list-0", annotations } };
        api.objects["secrets"] = [list, ...(api.objects["secrets"] ?? [])];
        return read();
      };
      const waiting = await readWithList("1");
      assert.match(formatStatus(waiting), /^Repair +waiting for 2h, until a deployment finishes$/m);
      assert.deepEqual(
        waiting.problems.map(({ command }) => command),
        [contextOf().command("up", "--refresh")],
      );
      const { health, repair } = await readWithList("2");
      assert.deepEqual([health, repair?.state], ["healthy", "on"]);
    });

    it("warns about a suspended CronJob", async () => {
      schedule(true);
      assert.match(messages((await read()).warnings).join(), /kafka-restore-objects is suspended/);
    });

    it("stays healthy for an account that may not read ConfigMaps", async () => {
      schedule(false);
      api.forbidden.add("configmaps");
      const { health, repair, unseen } = await read();
      assert.deepEqual([health, repair?.state], ["healthy", "unknown"]);
      assert.ok(unseen.some(({ what }) => what === "a pause and repairs"));
    });

    it("advises to wait for the repair of a missing object, or to resume", async () => {
      schedule(false);
      api.objects["services"] = [];
      const deployment = finishedDeployment(settings, {
        objects: [{ kind: "Service", namespace: "kafka", name: "kafka" }],
      });
      assert.match(
        (await read(deployment)).problems[0]?.detail ?? "",
        /repair recreates most objects within two minutes/,
      );
      api.objects["configmaps"] = [paused];
      assert.match((await read(deployment)).problems[0]?.command ?? "", /resume shop --local$/);
    });
  });

  it("lists the changes that wait for a window, and asks for a deployment once they are due", async () => {
    const heldChanges = {
      lines: ["waiting for the window", "brokers: kafka-0 restarts"],
      nodeSets: ["kafka"],
      heldAt: inMs(-HOUR_MS),
    };
    const result = await read(finishedDeployment(settings, { heldChanges }));
    assert.match(formatStatus(result), /^Pending\n {2}waiting for the window\n {2}brokers: kafka-0 restarts$/m);
    assert.deepEqual([result.health, result.warnings[0]?.command], ["healthy", "npx kafka-platform up shop --local"]);
  });

  it("gives the sidecar's reason for a broker that is down, and counts its partitions", async () => {
    pods[2] = kafkaPod("kafka-2", { ready: false });
    await respond("kafka-2:9080", "HTTP/1.1 503 Service Unavailable\r\n\r\nbroker 2 is not registered, or fenced\n");
    kafka.up.delete(2);
    kafka.partitions.set("orders-0", { replicas: [0, 1, 2], isr: [0, 1], leader: 0 });
    kafka.partitions.set("orders-1", { replicas: [1, 2, 0], isr: [1], leader: 1 });
    kafka.partitions.set("logs-0", { replicas: [2], isr: [2], leader: -1 });
    const { health, problems } = await read();
    assert.equal(health, "unhealthy");
    assert.deepEqual(messages(problems), [
      "kafka-2 is not ready: broker 2 is not registered, or fenced.",
      "1 partition is offline (logs).",
      "1 partition is below min.insync.replicas, so writes with acks=all fail (orders).",
      "2 partitions are under-replicated (orders).",
    ]);
    assert.equal(problems[0]?.command, "kubectl -n kafka logs kafka-2 -c sidecar");
  });

  it("reports a broker that hangs before Kubernetes does, and still shows the lag on the other brokers", async () => {
    responses["DescribeConfigs"] = (broker) => {
      if (broker === 1) throw new BrokerUnreachableError("Broker kafka-1 is unreachable: no response within 4s.");
    };
    responses["ListGroups"] = (broker) => {
      assert.notEqual(broker, 1);
      const groups = ["billing", "audit", "kafka-platform.verify"].map((groupId) => ({ groupId }));
      return { errorCode: 0, groups: broker === 0 ? groups : [] };
    };
    responses["DescribeGroups"] = () => ({ groups: [{ errorCode: 0, groupId: "billing", members: [] }] });
    const behind = (groupId: string, records: number) => {
      const committedOffset = BigInt(2 ** 50 - records);
      const partitions = [0, 1].map((partitionIndex) => ({ partitionIndex, errorCode: 0, committedOffset }));
      return { groupId, errorCode: 0, topics: [{ name: "orders", partitions }] };
    };
    responses["OffsetFetch"] = () => ({
      groups: [behind("audit", 5), behind("billing", 1200), behind("kafka-platform.verify", 9000)],
    });
    const status = await read();
    assert.deepEqual(messages(status.problems), ["kafka-1 is not ready: Kafka does not respond."]);
    assert.match(
      formatStatus(status),
      /^Largest lag {2}1,200 records, group billing on orders \(no members\); incomplete$/m,
    );
    assert.deepEqual(
      status.unseen.map(({ what }) => what),
      ["the lag in 1 partition", "the disk and consumer groups of kafka-1"],
    );
  });

  it("does not claim that there is no lag if a coordinator cannot return the offsets", async () => {
    responses["ListGroups"] = (broker) => ({ errorCode: 0, groups: broker === 0 ? [{ groupId: "billing" }] : [] });
    responses["DescribeGroups"] = () => ({ groups: [] });
    responses["OffsetFetch"] = () => ({ groups: [{ groupId: "billing", errorCode: 14, topics: [] }] });
    assert.match(formatStatus(await read()), /^Largest lag .*; incomplete$/m);
  });

  it("prints no control characters from a group's name or a log", async () => {
    const lag = { groups: 1, largest: [{ group: "a\u001b[2J\nb", records: 1, topic: "orders", members: 1 }] };
    const problems = [{ message: "kafka-0 is not ready: \u009b2J.", detail: "Log: c\b\u0007d" }];
    const text = formatStatus({ ...(await read()), lag, problems });
    assert.match(text, /group a\?\[2J\?b on orders$/m);
    assert.ok(text.endsWith("  kafka-0 is not ready: ?2J.\n    Log: c??d"), text);
  });

  it("explains each pod when all brokers are down", async () => {
    const message = "0/3 nodes are available: 3 Insufficient cpu. preemption: not helpful.";
    const unscheduled = { phase: "Pending", conditions: [{ type: "PodScheduled", status: "False", message }] };
    for (const pod of pods.slice(0, 2)) Object.assign(pod, { status: unscheduled });
    pods[2] = kafkaPod("kafka-2", { ready: false });
    const crashed = {
      started: false,
      restartCount: 4,
      state: { terminated: { exitCode: 1, message: "refused: no zone" } },
    };
    Object.assign(pods[2].status?.containerStatuses?.[0] ?? {}, crashed);
    const text = formatStatus(await readThroughPortForwards());
    const remedy = /^ {4}(?:No node has room|If a setting, such as kafka.jvmOptions, is the cause).*/;
    assert.equal(text.split("\n").filter((line) => remedy.test(line)).length, 2, text);
    assert.deepEqual(
      text
        .split("\n")
        .filter((line) => !remedy.test(line))
        .slice(-10),
      [
        "Not seen",
        "  The quorum, partitions, disks, throttling and lag",
        "    No broker responds.",
        "",
        "Stack shop is unhealthy:",
        "  kafka-0, kafka-1 are not ready: the pod cannot be scheduled (0/3 nodes are available: 3 Insufficient cpu).",
        "    kubectl -n kafka describe pod kafka-0",
        "  kafka-2 is not ready: container kafka keeps crashing.",
        "    Log: no zone",
        "    kubectl -n kafka logs kafka-2 -c kafka",
      ],
    );
  });

  it("distinguishes a single kill from a crash loop, and still warns about it once the broker is ready again", async () => {
    const terminated = { exitCode: 137, startedAt: inMs(-DAY_MS), finishedAt: inMs(-5_000) };
    pods[2] = kafkaPod("kafka-2", { ready: false });
    for (const id of [1, 2]) {
      const killed = { started: id === 1, restartCount: 5, lastState: { terminated } };
      Object.assign(pods[id]?.status?.containerStatuses?.[0] ?? {}, killed);
    }
    const { problems, warnings } = await read();
    assert.deepEqual(problems, [
      {
        message: "kafka-2 is not ready: container kafka was killed and is restarting.",
        command: "kubectl -n kafka logs kafka-2 -c kafka --previous",
      },
    ]);
    assert.deepEqual(messages(warnings), ["kafka-1 restarted within the last hour: container kafka was killed."]);
  });

  it("fits many nodes on one screen, and still lists each node that needs attention", async () => {
    kafka = Object.assign(fakeBrokers(30, { "orders-0": [0, 1, 2] }), { volume: 100 * 2 ** 30 });
    for (let id = 3; id < 30; id += 1) pods.push(kafkaPod(`kafka-${id}`, { ready: id !== 17 }));
    assert.deepEqual(
      formatStatus(await read())
        .split("\n\n")[0]
        ?.split("\n"),
      [
        "NODE      ROLE        STATUS     RESTARTS  LEADERS  REPLICAS  DISK USED",
        "29 pods   broker      ready      0         1        3         up to 1% of 100 GiB",
        "kafka-17  broker      not ready  0         0        0         0% of 100 GiB",
        "3 pods    controller  ready      0",
      ],
    );
  });

  it("distinguishes a missing namespace from an empty namespace, and suggests a deployment only for a new stack", async () => {
    pods.length = 0;
    const { nodes, problems } = await read();
    assert.deepEqual([nodes, messages(problems)], [[], ["Namespace kafka does not exist in context fake."]]);
    assert.match(problems[0]?.command ?? "", / preview shop --refresh --local$/);
    api.objects["namespaces"] = [named("kafka", {})];
    const [problem] = (await read(finishedDeployment(settings, { progress: "none" }))).problems;
    assert.equal(problem?.message, "Namespace kafka has no brokers in context fake.");
    assert.match(problem.command ?? "", / up shop --local$/);
  });

  it("is unhealthy until the last deployment has finished", async () => {
    for (const progress of ["unfinished", "running"] as const) {
      const status = await read(finishedDeployment(settings, { progress }));
      assert.equal(status.health, "unhealthy");
      assert.doesNotMatch(formatStatus(status), /no changes/);
    }
  });

  it("warns if the brokers belong to another environment", async () => {
    for (const { metadata } of pods) Object.assign(metadata?.labels ?? {}, { "kafka-platform/environment": "prod" });
    assert.deepEqual(messages((await read()).warnings), [
      "These brokers belong to environment prod, but stack shop is for dev.",
    ]);
  });

  it("does not claim that there are no backups or changes if the account may not list them", async () => {
    api.forbidden.add("cronjobs").add("jobs").add("nodes");
    for (const { spec } of pods) Object.assign(spec ?? {}, { nodeName: "worker" });
    const text = formatStatus(await read());
    assert.doesNotMatch(text, /Last backup|Under way/);
    assert.match(
      text,
      /^ {2}Backups and other scheduled runs\n {4}Your Kubernetes account needs the permission to list cronjobs/m,
    );
    assert.match(text, /^ {2}Zones\n {4}Your Kubernetes account needs the permission to get nodes\.$/m);
  });

  it("is unhealthy if ready pods do not respond, but unknown if the account may not ask them", async () => {
    const { problems } = await readThroughPortForwards();
    assert.deepEqual(messages(problems), ["kafka-0, kafka-1, kafka-2 are not ready: Kafka does not respond."]);
    api.forbidden.add("portforward");
    const status = await readThroughPortForwards();
    assert.equal(status.health, "unknown");
    assert.match(formatStatus(status), /needs the permission to get and create pods\/portforward in namespace kafka/);
  });

  it("runs a slow credential plugin once, and does not count its time against the brokers", async () => {
    const runs = join(folder, "runs");
    const credential = JSON.stringify({ status: { token: "token", expirationTimestamp: inMs(HOUR_MS) } });
    const exec = { command: "sh", args: ["-c", `echo run >> ${runs}; sleep 1; echo '${credential}'`] };
    const kubeconfig = api.access.kubeconfig.replace('"user":{}', () => `"user":${JSON.stringify({ exec })}`);
    api.forbidden.add("portforward");
    const context = createStatusContext({ stack: "shop", access: { kubeconfig }, settings, timeoutMs: 800 });
    const { unseen } = await collectStatus(context, Promise.resolve(undefined));
    assert.match(unseen[0]?.reason ?? "", /pods\/portforward/);
    assert.equal(readFileSync(runs, "utf8"), "run\n");
  });

  it("keeps the brokers' answers if the controllers do not respond", async () => {
    responses["DescribeQuorum"] = () => Promise.reject(new Error("Request timed out"));
    Object.assign(pods[0]?.spec?.containers[0]?.ports?.[1] ?? {}, { name: "tcp-controller" });
    const status = await read();
    const { problems, partitions } = status;
    assert.deepEqual(messages(problems), ["The controllers do not respond, so the quorum may have no leader."]);
    assert.equal(partitions?.total, 3);
    const text = formatStatus(status, NO_COLORS, 50);
    assert.match(text, /^kafka-0 +broker, controller /m);
    assert.ok(text.endsWith("  The controllers do not respond, so the quorum\n    may have no leader."), text);
  });

  it("reports a broker that somebody scaled away, but not a broker that is not deployed yet", async () => {
    pods.splice(2, 1);
    api.objects["statefulsets"] = [named("kafka", { spec: { template: {}, replicas: 2 } })];
    const [problem] = (await read()).problems;
    assert.equal(problem?.message, "kafka-2 is not ready: StatefulSet kafka is scaled to 2 pods.");
    assert.match(problem.command ?? "", /kafka-platform up shop --refresh --local$/);
    const applied = { ...settings, kafka: { ...settings.kafka, replicas: 2 } };
    assert.deepEqual((await read(finishedDeployment(applied))).problems, []);
  });

  it("lists changes that are under way, and does not count a replica that is being copied as missing", async () => {
    for (const [id, pod] of pods.slice(0, 3).entries())
      Object.assign(pod.metadata?.labels ?? {}, { "controller-revision-hash": id === 2 ? "new" : "old" });
    const revisions = { currentRevision: "old", updateRevision: "new" };
    api.objects["statefulsets"] = [named("kafka", { spec: { template: {}, replicas: 3 }, status: revisions })];
    api.objects["jobs"] = [named("kafka-settle-1", { status: { active: 1 } }), named("kafka-verify-1", { status: {} })];
    kafka.partitions.set("logs-0", { replicas: [0, 2], isr: [2], leader: 2, target: { replicas: [0], looks: 9 } });
    kafka.configs.set("broker:2", new Map([["leader.replication.throttled.rate", String(50 * 2 ** 20)]]));
    const status = await read();
    assert.equal(status.health, "healthy");
    assert.deepEqual(messages(status.changes), [
      "Rolling restart of kafka: 1 of 3 pods done.",
      "Job kafka-settle-1 is running.",
      "Reassignment of 1 partition.",
    ]);
    assert.match(formatStatus(status), /^Throttling +replication at 50 MiB\/s on kafka-2$/m);
  });

  describe("with outdated pods that only a Job restarts", () => {
    const restartJob = (restart: "changed" | "none") => {
      const sets = [{ name: "kafka", replicas: 3, existing: 3, restart }];
      const { role, args } = restartOutdatedCommand.withInput({ role: "brokers", sets, startTimeout: 1, checks: true });
      const spec = {
        template: { spec: { containers: [{ name: role, command: ["node", "agent.mjs", role, ...args] }] } },
      };
      return named("kafka-restart-brokers-1", { spec, status: { active: 1 } });
    };
    beforeEach(() => {
      for (const [id, pod] of pods.slice(0, 3).entries())
        Object.assign(pod.metadata?.labels ?? {}, { "controller-revision-hash": id === 2 ? "new" : "old" });
      const spec = { template: {}, replicas: 3, updateStrategy: { type: "OnDelete" } };
      api.objects["statefulsets"] = [
        named("kafka", { spec, status: { currentRevision: "old", updateRevision: "new" } }),
      ];
    });

    it("lists them with the restart command, unless a deployment is unfinished", async () => {
      const { health, changes, warnings } = await read();
      assert.deepEqual([health, changes], ["healthy", []]);
      assert.deepEqual(messages(warnings), ["kafka-0, kafka-1 have another pod template than their StatefulSet."]);
      assert.match(warnings[0]?.command ?? "", / restart shop --outdated --local$/);
      const unfinished = await read(finishedDeployment(settings, { progress: "unfinished" }));
      assert.deepEqual(unfinished.warnings, []);
      assert.match(
        messages(unfinished.problems).join(),
        /is lost returns with a pod template with which no restart has/,
      );
    });

    it("reports as a problem that lost pods return with the template of a crashing pod", async () => {
      const crash = { name: "kafka", restartCount: 3, lastState: { terminated: { exitCode: 1 } } };
      Object.assign(pods[2] ?? assert.fail(), { status: { containerStatuses: [crash] } });
      const { problems, warnings } = await read();
      const expected =
        "Every pod of StatefulSet kafka that is lost returns with the pod template with which kafka-2 fails.";
      assert.ok(messages(problems).includes(expected), messages(problems).join("\n"));
      assert.doesNotMatch(warnings.map(({ command }) => command).join(), /--outdated/);
    });

    it("reports a rollback with its cause, instead of a risk", async () => {
      const [set] = api.objects["statefulsets"] as { metadata: object }[];
      const annotations = { [ROLLBACK_ANNOTATION]: JSON.stringify({ cause: "kafka-2 keeps crashing" }) };
      Object.assign(set?.metadata ?? {}, { annotations });
      const { problems } = await read(finishedDeployment(settings, { progress: "unfinished" }));
      assert.match(problems[0]?.message ?? "", /^The restart of StatefulSet kafka failed, and was rolled back/);
      assert.deepEqual(problems[0]?.output, ["kafka-2 keeps crashing"]);
      assert.doesNotMatch(messages(problems).join(), /is lost returns/);
    });

    it("does not advise a restart while their new template waits for a window", async () => {
      const advice = async (nodeSets: readonly string[]) => {
        const heldChanges = { lines: ["waiting"], nodeSets, heldAt: undefined };
        const { warnings } = await read(finishedDeployment(settings, { heldChanges }));
        const { detail, command } = warnings.find(({ message }) => message.includes("pod template")) ?? {};
        return command ?? detail ?? "";
      };
      assert.equal(await advice(["kafka"]), "The deployment of the pending changes restarts them.");
      assert.match(await advice(["kafka-controller"]), /--outdated/);
    });

    it("shows a rolling restart only while a Job restarts them", async () => {
      api.objects["jobs"] = [restartJob("changed")];
      const { changes, warnings } = await read();
      assert.deepEqual([changes[0]?.message, warnings], ["Rolling restart of kafka: 1 of 3 pods done.", []]);
      api.objects["jobs"] = [restartJob("none")];
      assert.deepEqual(messages((await read()).changes), ["Job kafka-restart-brokers-1 is running."]);
    });
  });

  it("shows the holder of the Lease until the Lease expires", async () => {
    const renewedAt = async (renewTime: string): Promise<string> => {
      const spec = { holderIdentity: "kafka-balance-1", renewTime, leaseDurationSeconds: 60 };
      api.objects["leases"] = [named("kafka-operations", { spec })];
      return messages((await read()).changes).join();
    };
    assert.match(await renewedAt(inMs(0)), /^Job kafka-balance-1 holds Lease kafka-operations/);
    assert.equal(await renewedAt(inMs(-61_000)), "");
  });

  it("suggests the command for the next step of each multi-step change", () => {
    const commands = listMultiStepProcedures(settingsWith({ kafka: { version: "4.1.1" } }), "scram").flatMap(
      (procedure) => describeProcedure(procedure, contextOf()).command?.replace(/^.*kafka-platform /, "") ?? [],
    );
    for (const command of ["migrate shop security --local", "rotate shop ca --local", "upgrade shop --local"])
      assert.ok(commands.includes(command), commands.join("\n"));
  });

  it("suggests kubectl commands for the cluster that the flags select", () => {
    const { kubectl } = createStatusContext({ ...contextOf(), flags: "--context prod" });
    assert.equal(kubectl("get pods"), "kubectl --context prod -n kafka get pods");
  });

  it("reports full disks, the disk guard, certificates, backups and components", async () => {
    kafka.volumes.set(0, 2.125 * 2 ** 30).set(1, 2.375 * 2 ** 30);
    const quota = { entity: [{ entityType: "user" }], values: [{ key: "producer_byte_rate", value: 16_381 }] };
    responses["DescribeClientQuotas"] = () => ({ errorCode: 0, entries: [quota] });
    api.objects["certificates"] = [
      named("late", { status: { notAfter: inMs(9 * DAY_MS), renewalTime: inMs(-DAY_MS) } }),
      named("old", { status: { notAfter: inMs(-3 * DAY_MS) } }),
    ];
    const failedRun = { lastSuccessfulTime: inMs(-HOUR_MS / 2), lastScheduleTime: inMs(-HOUR_MS / 4) };
    api.objects["cronjobs"] = [
      named("kafka-backup", {
        spec: { jobTemplate: {}, schedule: "0 2 * * *" },
        status: { lastSuccessfulTime: inMs(-30 * HOUR_MS) },
      }),
      named("kafka-archive", { spec: { jobTemplate: {}, schedule: "*/15 * * * *" }, status: failedRun }),
    ];
    api.objects["deployments"] = [
      named("kafka-ui", { spec: { template: {}, replicas: 1 } }),
      named("kafka-connect-restarts", { spec: { template: {}, replicas: 1 } }),
      named("kafka-mirror-maker-restarts", { spec: { template: {}, replicas: 0 } }),
      named("schema-registry", { spec: { template: {}, replicas: 2 }, status: { readyReplicas: 1 } }),
    ];
    const status = await read();
    assert.deepEqual(messages(status.problems), [
      "The disk of kafka-0 is nearly full. Raise kafka.storage.data or lower the retention.",
      "The disk guard limits producers to 16 KiB/s until space is free.",
      "Certificate old has expired.",
      "The scheduled backup is overdue.",
      "kafka-ui has no ready pod.",
      "kafka-connect-restarts has no ready pod, so failed connectors are not restarted.",
      "The last run of CronJob kafka-archive, which started 15m ago, did not succeed.",
    ]);
    assert.deepEqual(messages(status.warnings), [
      "The disk of kafka-1 is filling up.",
      "The renewal of certificate late is overdue.",
      "schema-registry has 1 of 2 pods ready.",
    ]);
    assert.match(
      formatStatus(status),
      /^Certificates +old expired 3d ago\nLast backup +30h ago\nLast archive +30m ago$/m,
    );
  });

  it("asks the members of ZooKeeper for their leader", async () => {
    pods.splice(3, 3, ...[0, 1, 2].map((id) => kafkaPod(`zookeeper-${id}`)));
    responses["DescribeQuorum"] = () => Promise.reject(new UnsupportedApiError("Unsupported API DescribeQuorum."));
    await respond("zookeeper-0:2181", "Mode: follower\n");
    await respond("zookeeper-1:2181", "Mode: leader\n");
    await respond("zookeeper-2:2181", "This ZooKeeper instance is not currently serving requests\n");
    const status = await read(Promise.resolve(undefined));
    assert.match(formatStatus(status), /^ZooKeeper +2 of 3 members in sync, led by zookeeper-1$/m);
    assert.deepEqual(messages(status.problems), ["zookeeper-2 does not follow the quorum's leader."]);
    // Nothing listens on this member's port any more, which must not hide the other members.
    api.ports.delete("zookeeper-2:2181");
    assert.deepEqual((await read(Promise.resolve(undefined))).quorums, status.quorums);
  });

  it("shows the disks and an ensemble without a leader if ZooKeeper is gone", async () => {
    pods.length = 3;
    api.objects["statefulsets"] = [named("zookeeper", { spec: { template: {}, replicas: 1 } })];
    responses["DescribeQuorum"] = () => Promise.reject(new UnsupportedApiError("Unsupported API DescribeQuorum."));
    // The broker reads quotas from ZooKeeper, so the request times out and takes the connection with it.
    responses["DescribeClientQuotas"] = () => {
      responses["DescribeLogDirs"] = () => Promise.reject(new Error("Connection closed"));
      throw new Error("Request timed out");
    };
    const { problems, unseen } = await read(Promise.resolve(undefined));
    assert.deepEqual(
      unseen.map(({ what }) => what),
      ["throttling"],
    );
    assert.deepEqual(messages(problems), [
      "zookeeper-0 is not ready: the pod does not exist.",
      "The ZooKeeper quorum has no leader.",
    ]);
  });

  it("works without the Pulumi state, and fails only if the cluster does not have the stack either", async () => {
    const noStack = (): Promise<never> => {
      const rejected = Promise.reject(new StackNotFoundError("shop", undefined));
      rejected.catch(() => undefined);
      return rejected;
    };
    const { health, unseen } = await read(noStack());
    assert.deepEqual([health, unseen[0]?.what], ["healthy", "the last deployment and multi-step changes"]);
    assert.match(formatStatus(await read(noStack())), /^Deployment +unknown$[^]*"Not seen" were not checked\.$/m);
    // The stack file may declare a broker that has not been deployed yet, but every stack has a bootstrap Service.
    for (const [service, expected] of [
      ["kafka-2", "unknown"],
      ["kafka", "unhealthy"],
    ]) {
      api.objects["services"] = declaredServices(settings).filter(({ metadata }) => metadata.name !== service);
      assert.equal((await read(noStack())).health, expected);
    }
    pods.length = 0;
    await assert.rejects(read(noStack()), StackNotFoundError);
  });
});
