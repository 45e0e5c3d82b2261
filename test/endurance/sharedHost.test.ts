/**
 * Tests failover by name with the commands of docs/failover-by-name.md. Each of the two stacks is behind a gateway, and
 * external applications follow one DNS record. The records are ExternalName Services, which the cluster's DNS serves to
 * both pods and applications. Both stacks are unattended, have the repair, and are outside their maintenance windows.
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { Resolver } from "node:dns/promises";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { V1Secret, V1Service } from "@kubernetes/client-node";
import { Producer } from "@platformatic/kafka";
import { PAUSE_CONFIG_MAP_NAME } from "../../components/repair/names.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { cacheFolder } from "../../local/cache.ts";
import { EMBEDDED_NETWORK, embeddedClusterPaths } from "../../local/layout.ts";
import { type FailoverApp, startFailoverApps } from "../support/clients/failoverApps.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { passthroughListener, type RunningGateway, startGateway } from "../support/cluster/gateway.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { GUARDED_SETTINGS } from "../support/maintenance/guarded.ts";

type Site = "main" | "standby";
const TOPIC = "orders";
/**
 * The brokers restart before clients move, so the leader epochs of the two clusters differ. A single broker would also
 * leave its partitions without a leader, after which librdkafka cannot move (see the page).
 */
const BROKER_IDS = [0, 1, 2];
const [PORT, MIRROR_PORT] = [19_443, 19_095];
/** The standby's pods connect to the main cluster's gateway, so that gateway cannot be on loopback. */
const ADDRESS = { main: EMBEDDED_NETWORK.node, standby: "127.0.0.47" } as const;
const edgeOf = (site: Site) => `test-name-${site}-edge`;
const hostOf = (name: string, site: Site) => `${name}.${edgeOf(site)}.svc.cluster.local`;
const SHARED = hostOf("shared", "standby");

/** The most records that can be in flight from both applications, which each write five records per second. */
const IN_FLIGHT = 50;
/** The most records that MirrorMaker can replicate twice when the standby's brokers restart, with a margin. */
const REPEATED = 200;

/** The number of records in each partition that the main cluster has deleted before the standby replicates it. */
const DELETED = 1_000n;

const SHOP = {
  roles: [
    { role: "producer", topics: [TOPIC] },
    { role: "consumer", topics: [TOPIC], groups: ["java", "librdkafka"] },
  ],
} satisfies NonNullable<NonNullable<SettingsInput["users"]>["items"]>[string];

const common = (site: Site): SettingsInput => ({
  ...GUARDED_SETTINGS,
  preset: "none",
  controllers: { mode: "combined" },
  kafka: { replicas: BROKER_IDS.length },
  verify: { enabled: false },
  security: { mode: "scram-tls" },
  topics: { items: { [TOPIC]: { partitions: 2 } } },
  externalAccess: {
    enabled: true,
    type: "gateway",
    gateway: { name: "edge", namespace: edgeOf(site) },
    advertisedPort: PORT,
    hostTemplate: hostOf("b{id}", site),
    bootstrapHost: hostOf("kafka", site),
    sharedHost: SHARED,
    mirrorPort: site === "main" ? MIRROR_PORT : null,
  },
});

/** Returns the commands in the code blocks under a heading of the page, each with its comment. */
function commandsOf(heading: string): { readonly words: string[]; readonly comment: string }[] {
  const page = readFileSync(join(import.meta.dirname, "../../docs/failover-by-name.md"), "utf8");
  const section = page.split(/^#+ /m).find((text) => text.startsWith(`${heading}\n`)) ?? "";
  const commands = [...section.matchAll(/^ *npx kafka-platform (\w+) ([^#\n]+)#?(.*)/gm)];
  assert.ok(commands.length > 0, `no commands under "${heading}"`);
  return commands.map(([, script = "", args = "", comment = ""]) => ({
    words: [script, ...args.trim().split(" ")],
    comment,
  }));
}

function log(line: string): void {
  console.log(`      ${new Date().toISOString().slice(11, 19)} ${line}`);
}

describe("external clients that fail over by name", function () {
  this.timeout(1_200_000);
  this.bail(true);
  const folder = mkdtempSync(join(tmpdir(), "shared-host-"));
  const stacks = {} as Record<Site, PlatformUnderTest>;
  const gateways = {} as Record<Site, RunningGateway>;
  let apps: FailoverApp[] = [];
  /** How many records each application had written by the time both applications were reading. */
  let unread: number[] = [];

  async function setRecord(site: Site, name: string, target: string): Promise<void> {
    const [{ core }, namespace] = [stacks.main.pods, edgeOf(site)];
    await core.deleteNamespacedService({ namespace, name }).catch(() => undefined);
    const body: unknown = { metadata: { name }, spec: { type: "ExternalName", externalName: target } };
    await core.createNamespacedService({ namespace, body: body as V1Service });
  }
  const pointSharedHostTo = (target: string) => setRecord("standby", "shared", target);

  async function secretOf(site: Site, name: string): Promise<Record<string, string>> {
    const { pods, clientNamespace: namespace } = stacks[site];
    const { data = {} } = await pods.core.readNamespacedSecret({ name, namespace });
    return Object.fromEntries(Object.entries(data).map(([key, text]) => [key, Buffer.from(text, "base64").toString()]));
  }
  const admin = (site: Site) => stacks[site].login("kafka-admin", stacks[site].stack.namespace);
  const recordsAt = async (site: Site) =>
    readTopic(await admin(site), TOPIC, "read_uncommitted", 60, site === "main" ? DELETED : 0n);

  /** Runs a `dr` command. It selects the standby by its namespace, because the test's stack file is in a temporary folder. */
  async function dr(...words: readonly string[]) {
    const args = words.filter((word) => word !== "standby");
    const place = [
      "--namespace",
      stacks.standby.stack.namespace,
      "--kubeconfig",
      embeddedClusterPaths(cacheFolder()).kubeconfig,
    ];
    const child = spawn(process.execPath, ["deploy/command.mjs", "dr", ...args, ...place]);
    const lines: string[] = [];
    for (const input of [child.stdout, child.stderr])
      createInterface({ input }).on("line", (line) => {
        log(`  ${line}`);
        lines.push(line);
      });
    await once(child, "close");
    return { code: child.exitCode, text: lines.join("\n") };
  }

  /**
   * Waits until each application has written further records, and has read the records of both applications. If the
   * librdkafka consumer stops reconnecting, it is restarted, as the page advises. The Java consumer never is.
   */
  async function untilBothWork(): Promise<void> {
    const goals = apps.map(({ acked }) => acked.length + 10);
    const untilRead = (readers: readonly FailoverApp[], seconds: number) =>
      pollUntil(`new records are read by ${readers.map(({ name }) => name).join(" and ")}`, seconds, () => {
        const last = apps.map(({ acked }, index) => acked[goals[index] ?? 0]);
        const hasRead = readers.every(({ read }) => last.every((value) => value !== undefined && read.includes(value)));
        return Promise.resolve(hasRead || apps.some(({ failed }) => failed.length > 0));
      });
    await untilRead(apps.slice(0, 1), 150);
    await untilRead(apps, 60).catch(() => {
      log("the librdkafka consumer has not followed, and is restarted");
      apps[1]?.restart("consumer");
      return untilRead(apps, 90);
    });
    assert.deepEqual(apps.flatMap(({ failed }) => failed).slice(0, 5), []);
    log("both applications write and read");
  }

  /** Runs a command that reads the stack file. For `up`, the page's comment has the value of `externalAccess.closed`. */
  async function runOnStack(script: string, [site, ...flags]: readonly string[], comment: string): Promise<void> {
    const platform = stacks[site as Site];
    if (script === "up") platform.configure({ externalAccess: { closed: comment.includes("closed: true") } });
    const { code, output } = await platform.stack.run(script, ...flags, ...(script === "up" ? ["--yes"] : []));
    assert.equal(code, 0, output);
  }

  async function assertNothingIsPaused(): Promise<void> {
    for (const { pods, stack } of Object.values(stacks)) {
      const pause = pods.core.readNamespacedConfigMap({ namespace: stack.namespace, name: PAUSE_CONFIG_MAP_NAME });
      await assert.rejects(pause, { code: 404 });
    }
  }

  /**
   * Follows the steps under a heading of the page.
   * @returns the output of the last `dr` command
   */
  async function follow(heading: string): Promise<string> {
    let text = "";
    for (const { words, comment } of commandsOf(heading)) {
      log(words.join(" "));
      const [script = "", ...args] = words;
      if (script !== "dr") {
        await runOnStack(script, args, comment);
        continue;
      }
      const result = await dr(...args);
      text = result.text;
      assert.equal(result.code, comment.includes("exits with 4") ? 4 : 0);
      if (!comment.includes("DNS record")) continue;
      const [, name, target = ""] = /set the DNS record: (\S+) CNAME (.+)$/.exec(text) ?? [];
      assert.equal(name, SHARED);
      await pointSharedHostTo(target.replace("<externalAccess.bootstrapHost of main>", hostOf("kafka", "main")));
      await untilBothWork();
    }
    return text;
  }

  /**
   * Asserts that no write failed, and that the groups missed no record.
   * @returns the acknowledged values that are missing from the cluster
   */
  async function lostAt(site: Site, maxDuplicates: number): Promise<string[]> {
    const acked = apps.flatMap((app, index) => app.acked.slice(unread[index]));
    const values = (await recordsAt(site)).map(({ value }) => value);
    const present = new Set(values);
    const missed = () =>
      apps.flatMap(({ read }) => acked.filter((value) => present.has(value) && !read.includes(value)));
    await pollUntil("the groups have read all records", 60, () => Promise.resolve(missed().length === 0)).catch(
      () => undefined,
    );
    const twice = (list: readonly string[]) => list.length - new Set(list).size;
    const lost = acked.filter((value) => !present.has(value));
    log(`${acked.length} acknowledged, ${lost.length} lost, ${twice(values)} written twice`);
    for (const { name, read } of apps) log(`${name} has read ${twice(read)} records twice`);
    assert.deepEqual([...apps.flatMap(({ failed }) => failed), ...missed()], []);
    assert.ok(twice(values) <= maxDuplicates, "more records were written twice than the page allows");
    return lost;
  }

  before(async () => {
    const everything = (resource: "topic" | "group") => ({ resource, name: "*" });
    stacks.main = await PlatformUnderTest.open("name-main", {
      ...common("main"),
      users: {
        items: {
          shop: SHOP,
          mirror: {
            acls: [
              { ...everything("topic"), operations: ["Create", "Read", "Write", "Alter", "AlterConfigs"] },
              { ...everything("group"), operations: ["Read"] },
              { resource: "cluster", operations: ["Create", "Describe", "Alter", "DescribeConfigs"] },
            ],
          },
        },
      },
    });
    const brokers = `${hostOf("kafka", "main")}:${MIRROR_PORT}`;
    stacks.standby = await PlatformUnderTest.open("name-standby", {
      ...common("standby"),
      namespace: { create: false },
      users: { items: { shop: { ...SHOP, passwordFrom: "main-passwords" } } },
      mirrorMaker: {
        enabled: true,
        alias: "standby",
        replicas: 1,
        heap: "256m",
        tasks: 1,
        resources: { requests: { cpu: "100m", memory: "640Mi" }, limits: { memory: "1Gi" } },
        clusters: { main: { brokers, secret: "main-login", direction: "from", names: "same" } },
      },
    });
    for (const site of ["main", "standby"] as const) {
      const { namespace } = stacks[site].stack;
      const ports = site === "main" ? [PORT, MIRROR_PORT] : [PORT];
      gateways[site] = await startGateway({
        name: "edge",
        namespace: edgeOf(site),
        address: ADDRESS[site],
        listeners: ports.map((port) => passthroughListener(`kafka-${port}`, port, namespace)),
        watches: [namespace],
      });
      // The cluster's DNS resolves such a name to the address in it.
      const gateway = `${ADDRESS[site].replaceAll(".", "-")}.default.pod.cluster.local`;
      for (const name of ["kafka", ...BROKER_IDS.map((id) => `b${id}`)]) await setRecord(site, name, gateway);
    }
    await pointSharedHostTo(hostOf("kafka", "main"));
    const resolver = new Resolver();
    resolver.setServers([EMBEDDED_NETWORK.node]);
    await pollUntil("the shared host resolves", 30, () => resolver.resolve4(SHARED));
    log("up main");
    await stacks.main.up();

    const [shop, mirror] = [await secretOf("main", "kafka-client-shop"), await secretOf("main", "kafka-client-mirror")];
    const { stack, pods } = stacks.standby;
    await stack.makeNamespace();
    for (const [name, stringData] of Object.entries({
      "main-login": mirror,
      "main-passwords": { shop: shop["password"] ?? "" },
    })) {
      const body: unknown = { metadata: { name }, stringData };
      await pods.core.createNamespacedSecret({ namespace: stack.namespace, body: body as V1Secret });
    }
    await deleteEarlyRecords();
    log("up standby");
    await stacks.standby.up();
    const standbyShop = await secretOf("standby", "kafka-client-shop");
    assert.equal(standbyShop["password"], shop["password"]);

    apps = await startFailoverApps(folder, TOPIC, shop, `${shop["ca.crt"]}${standbyShop["ca.crt"]}`);
    await pollUntil("both applications read", 120, () => Promise.resolve(apps.every(({ read }) => read.length > 20)));
    unread = apps.map(({ acked }) => acked.length);
  });

  /** Deletes records as retention does, so that a record has a different offset in each cluster. */
  async function deleteEarlyRecords(): Promise<void> {
    const { brokers, ...access } = await admin("main");
    const producer = new Producer({ clientId: "early", bootstrapBrokers: [...brokers], ...access });
    const messages = Array.from({ length: 2_000 }, (_, at) => ({
      topic: TOPIC,
      partition: at % 2,
      value: Buffer.from("-"),
    }));
    await producer.send({ messages }).finally(() => producer.close());
    const partitions = [0, 1].map((partition) => ({ partition, offset: DELETED }));
    await withAdmin(await admin("main"), (client) => client.deleteRecords({ topics: [{ name: TOPIC, partitions }] }));
  }

  after(async () => {
    for (const app of apps) app.stop();
    await Promise.all(
      [...Object.values(gateways), ...Object.values(stacks).reverse()].map((resource) => resource.close()),
    );
    rmSync(folder, { recursive: true, force: true });
  });

  it("R-DR-02 a switchover fails no write and loses no record", async () => {
    await assert.rejects(stacks.main.preview({ externalAccess: { closed: true } }), /restart-outside-window/);
    await follow("Switchover by name");
    await assertNothingIsPaused();
    assert.deepEqual(await lostAt("standby", IN_FLIGHT), []);
  });

  it("R-DR-02 a failback fails no write and loses no record", async () => {
    apps[1]?.restart("producer");
    // The consumers could not leave their groups on the closed cluster, and the switchover is shorter than their sessions.
    await pollUntil("the sessions at main have expired", 90, async () => {
      const groups = await withAdmin(await admin("main"), (client) => client.listGroups());
      return apps.every(({ name }) => /^empty$/i.test(groups.get(name)?.state ?? ""));
    });
    await follow("Failback by name");
    await assertNothingIsPaused();
    assert.deepEqual(await lostAt("main", IN_FLIGHT + REPEATED), []);
  });

  it("R-DR-05 if the main cluster stops responding, only records from the printed offsets on are lost", async () => {
    apps[1]?.restart("producer");
    await pollUntil("the standby is ready", 120, async () => {
      const { code, text } = await dr("status");
      return code === 0 && text.includes(`client port ${PORT}`) && text.includes("same password for 1 login");
    });
    await pollUntil("the standby has the offsets of both groups", 150, async () => {
      const groups = await withAdmin(await admin("standby"), (client) => client.listGroups());
      return apps.every(({ name }) => groups.has(name));
    });
    gateways.main.process.kill("SIGSTOP");
    const text = await follow("Failover after a loss");
    const from = (/first missing offset of each partition: (.*)/.exec(text)?.[1] ?? "").split(", ").map(Number);
    const reportedMissing = (await recordsAt("main")).filter(
      ({ partition, offset }) => offset >= (from[partition] ?? Infinity),
    );
    const lost = await lostAt("standby", IN_FLIGHT + REPEATED);
    assert.deepEqual(
      lost.filter((value) => !reportedMissing.some((record) => record.value === value)),
      [],
    );
  });

  it("closes the main cluster when it returns", async () => {
    for (const app of apps.splice(0)) app.stop();
    gateways.main.process.kill("SIGCONT");
    const isReportedAsOpen = async () => (await dr("status")).text.includes("main still accepts external clients");
    await pollUntil("`dr status` reports the open cluster", 120, isReportedAsOpen);
    await follow("When the main cluster returns");
    assert.partialDeepStrictEqual(await dr("status"), { code: 0 });
    await assertNothingIsPaused();
  });
});
