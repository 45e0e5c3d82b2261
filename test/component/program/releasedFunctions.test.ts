/** Tests the adapters in compat/ with programs that were written for the released commits and that ran on them. */
import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import type * as Register from "../../../compat/adapters/register.ts";
import { componentSpec } from "../../../components/shared/objects.ts";
import { inputAt, type MockedRun, resolveOutput, runWithMocks } from "../../support/mocks/world.ts";
import { importReleased } from "../../support/releasedModules.ts";

type Results = Record<string, unknown>;
type Program = () => Results | Promise<Results>;

const CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qk";
const BUCKET = "kafka-backups-867c36148a469de4";

/** The resources that functions.ts creates on commit 12e4443. */
const CHILDREN = `
  alerts-dashboard-overview alerts-dashboard-teams alerts-receivers alerts-rules api-account api-binding api-role
  ca-anchor ca-ca ca-issuer ca-root clients-role clients-shop-account clients-till-binding controllers dr-back
  dr-status dr-switch drill-drill-binding drill-drill-role drill-proven empty login nodes-account nodes-budget
  nodes-config nodes-external-bootstrap nodes-external-broker-0 nodes-headless nodes-nodes nodes-zone-binding
  nodes-zone-role once pod run team web-account web-alias-console web-fence web-service
`;

async function runProgram(file: string, name: string): Promise<MockedRun<Results>> {
  const program = (await importReleased<Record<string, Program>>(`test/released/${file}`))[name];
  assert.ok(program);
  const run = await runWithMocks(program);
  return { ...run, result: await resolveOutput(pulumi.output(run.result), name) };
}

const namesOf = (urns: readonly string[]) => urns.map((urn) => urn.split("::").at(-1)).sort();

describe("the functions of 12e4443", () => {
  let run: MockedRun<Results>;
  const input = (kind: string, name: string, path: string) => inputAt(run.one(kind, name), path);
  const returns = (expected: Results) => {
    assert.deepEqual(Object.fromEntries(Object.keys(expected).map((key) => [key, run.result[key]])), expected);
  };

  before(async function () {
    this.timeout(60_000);
    run = await runProgram("functions.ts", "functions");
  });

  it("create their resources under the released names, as children of the caller's resource", () => {
    const children = run.resources.filter(({ options }) => options.parent.endsWith("::own"));
    assert.deepEqual(children.map(({ name }) => name).sort(), CHILDREN.trim().split(/\s+/));
  });

  it("create an account, a policy and Services for an HTTP component", () => {
    returns({ account: "web", policy: "kafka-ui-http" });
    assert.deepEqual(input("ServiceAccount", "web-account", "imagePullSecrets"), [{ name: "pulls" }]);
    assert.equal(input("NetworkPolicy", "web-fence", "spec.ingress.0.from.0.podSelector.matchLabels.app"), "gateway");
    assert.equal(input("Service", "web-alias-console", "metadata.name"), "console");
  });

  it("create Jobs with the caller's options", () => {
    returns({ once: "once-abc", moving: ["--throttle", "50Mi", "--timeout", "301000ms"] });
    const { options } = run.one("Job", "once");
    assert.deepEqual(namesOf(options.dependsOn), ["api-account", "api-binding", "api-role"]);
    assert.equal(options.deleteBeforeReplace, true);
    assert.equal(input("Job", "run", "spec.activeDeadlineSeconds"), 90);
  });

  it("derive the bucket from the caller's cluster id, and drill the caller's topics", () => {
    returns({ bucket: BUCKET, drill: ["--topic", "orders", "--sample", "64Mi", "--config-map", "kafka-drill"] });
    assert.ok(JSON.stringify(run.one("Job", "run").inputs).includes(BUCKET));
  });

  it("point the failover CronJobs at the caller's workers and ConfigMaps", () => {
    const cronJob = JSON.stringify(run.one("CronJob", "dr-switch").inputs);
    for (const text of ["http://mine:8083", "mine-connectors", "mine-back"]) assert.ok(cronJob.includes(text), text);
    assert.equal(input("ConfigMap", "dr-back", "metadata.name"), "mine-back");
  });

  it("put the caller's cluster id into the pods of nodes", () => {
    const variable = { name: "CLUSTER_ID", value: CLUSTER_ID };
    returns({ clusterId: CLUSTER_ID, sizes: { "kafka-platform/volumes": "data=10Gi" } });
    assert.deepEqual(input("Pod", "pod", "spec.containers.0.env.0"), variable);
    for (const name of ["nodes-nodes", "controllers"])
      assert.deepEqual(input("StatefulSet", name, "spec.template.spec.containers.0.env.0"), variable);
  });

  it("start nodes after the caller's resources and the nodes' own dependencies", () => {
    const dependencies = namesOf(run.one("StatefulSet", "nodes-nodes").options.dependsOn);
    for (const name of ["nodes-zone-binding", "nodes-external-broker-0", "nodes-config"])
      assert.ok(dependencies.includes(name), name);
  });

  it("create CAs through the caller's function", () => {
    returns({ issuer: { kind: "Issuer", name: "kafka-ca" }, anchors: [["kafka-ca-anchor", true]] });
    returns({ waitFor: "condition=Ready" });
    assert.equal(input("Certificate", "ca-ca", "metadata.annotations[pulumi.com/waitFor]"), "condition=Ready");
    assert.equal(run.one("Certificate", "ca-ca").options.protect, true);
    assert.deepEqual(namesOf(run.one("Certificate", "ca-anchor").options.dependsOn), ["ca-issuer"]);
  });

  it("fill Secrets from Outputs", () => {
    returns({ token: true });
    assert.match(input("Secret", "login", "stringData[client.properties]") as string, /password="secret"/);
    assert.match(input("Secret", "team", "stringData[cart.properties]") as string, /^bootstrap.*password="secret"/s);
    assert.equal(input("Secret", "team", "data[truststore.jks]"), "SktT");
    assert.deepEqual(run.one("Secret", "empty").options.ignoreChanges, ["data", "stringData"]);
  });

  it("group the alerts as that release did", () => {
    returns({ backupAlert: "critical", copies: true });
    assert.equal((run.result["alerts"] as string[]).length, 9);
  });
});

describe("the parts of 12e4443", () => {
  it("describe their workloads and create their components", async function () {
    this.timeout(60_000);
    const { result, resources } = await runProgram("functions.ts", "parts");
    const roots = resources.filter(
      ({ type, options }) => type.startsWith("kafka:") && !options.parent.includes("kafka:index"),
    );
    assert.deepEqual(roots.map(({ name }) => name).sort(), [
      "backup",
      "backup-ahead",
      "backup-bucket",
      "backup-role",
      "connect",
      "ksqldb",
      "mirror-maker",
      "monitoring",
      "schema-registry",
      "team-requests",
      "ui",
    ]);
    const outputs = result["outputs"] as Results;
    assert.deepEqual(Object.keys(outputs).sort(), [
      "backups",
      "connect",
      "exporter",
      "ksqldb",
      "mirrorMaker",
      "schemaRegistry",
      "ui",
    ]);
    assert.equal(outputs["backups"], `s3://${BUCKET}/dev/kafka/`);
    const workloads = result["workloads"] as { app: string; replicas: number; containers: { path: string }[] }[];
    assert.deepEqual(
      workloads.map(({ app, replicas, containers }) => `${replicas} ${app} ${containers[0]?.path ?? ""}`),
      [
        "1 kafka-exporter monitoring.exporter.resources",
        "2 schema-registry schemaRegistry.resources",
        "2 kafka-connect connect.resources",
        "2 kafka-mirror-maker mirrorMaker.resources",
        "2 ksqldb ksqldb.resources",
        "1 kafka-ui ui.resources",
        "2 kafka-backup agent.resources",
        "1 kafka-requests agent.resources",
      ],
    );
    assert.deepEqual([result["enabled"], result["ui"]], [8, [1, "kafka-ui-sessions"]]);
    assert.ok((result["users"] as string[]).includes("platform-drill"));
    assert.ok((result["topics"] as string[]).includes("kafka-connect-offsets"));
  });
});

describe("a program for 7152b08", () => {
  it("returns what it returned on that commit", async function () {
    this.timeout(60_000);
    const run = await runProgram("program7152b08.ts", "program");
    assert.deepEqual(run.result, {
      namespace: "kafka",
      url: ["http://kafka-ui.kafka.svc.cluster.local:8080/kafka", "http://kafka-ui.kafka.svc.cluster.local:8080/kafka"],
      objects: ["password", "secret", "zone-role", "zone-binding", "shop-account", "role", "till-binding"],
      bucket: "mine",
      ui: { type: "KafkaUi", id: "ui", key: "ui", isOn: true, logins: ["platform-ui"] },
      components: [
        "schema-registry",
        "connect",
        "mirror-maker",
        "ksqldb",
        "ui",
        "backup",
        "team-requests",
        "balance",
        "tiered-storage",
      ],
      parts: 10,
      pods: [
        "kafka-exporter",
        "schema-registry",
        "kafka-connect",
        "kafka-mirror-maker",
        "ksqldb",
        "kafka-ui",
        "kafka-backup",
        "kafka-requests",
        "greeter",
      ],
      monitoring: ["account", "exporter", "service", "scrape", "rules", "dashboard-overview", "dashboard-teams"],
      orders: [{ role: "greet", args: ['{"name":"\\u0024you"}', "--timeout", "1000ms"] }, "verify"],
    });
    assert.match(inputAt(run.one("Secret", "my-greeter-secret"), "stringData.greeting") as string, /^Hello \S+/);
  });

  it("registers a list of components, each after its declared dependencies", async () => {
    const { registerGroups } = await importReleased<{ registerGroups: typeof Register.registerComponentSpecs }>(
      "kafka-platform/components/shared/register",
    );
    const run = await runWithMocks(() => {
      const others = { first: new pulumi.ComponentResource("mine:index:First", "first") };
      const objects = [{ kind: "ConfigMap", id: "config", name: "config", labels: {}, body: {} }] as const;
      const specs = [
        componentSpec("Second", "second", objects),
        componentSpec("Third", "third", [], ["second/config"]),
      ];
      const registered = registerGroups(specs, { namespace: "kafka", prefix: "my-", options: {}, others });
      return registered.resource("first") === others.first;
    });
    assert.equal(run.result, true);
    assert.deepEqual(namesOf(run.one("Third").options.dependsOn), ["my-second-config"]);
  });
});
