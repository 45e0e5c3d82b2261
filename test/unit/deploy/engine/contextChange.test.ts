/** Tests which cluster a refresh reads after a change of the context. test/clouds/newCluster.test.ts runs the real engine. */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import { parse, stringify } from "yaml";
import { platformLabels } from "../../../../components/shared/labels.ts";
import { RefusedByRuleError } from "../../../../deploy/engine/errors.ts";
import { connectToCluster } from "../../../../deploy/engine/killed/pendingOperations.ts";
import { destroy, preview, refresh, type UpOptions, up } from "../../../../deploy/engine/operations.ts";
import { loadKubeconfig } from "../../../../stacks/apiServer/kubeconfig.ts";
import { writeKubeconfig } from "../../../support/clouds/contexts.ts";
import { type FakeJobs, startFakeJobs } from "../../../support/fakes/fakeJobs.ts";
import { planWith } from "../../../support/plans.ts";
import { type LibraryProject, openLibraryProject } from "../../../support/releasedForms/library.ts";

const ROOT = "urn:pulumi:shop::kafka-platform::";
const PROVIDER_URN = `${ROOT}pulumi:providers:kubernetes::kubernetes`;

const statefulSet = (clusterId: string, readyReplicas: number, app = "kafka") => ({
  metadata: {
    namespace: "kafka",
    name: app,
    uid: `${app}-of-${clusterId}`,
    labels: platformLabels(app, { system: "none", environment: "dev" }),
  },
  spec: { template: { spec: { containers: [{ name: "kafka", env: [{ name: "CLUSTER_ID", value: clusterId }] }] } } },
  status: { readyReplicas },
});

const STORED = [
  { urn: `${ROOT}kafka:index:KafkaBrokers$kubernetes:apps/v1:StatefulSet::nodes`, outputs: statefulSet("own", 1) },
  { urn: `${ROOT}kafka:index:KafkaClusterId$random:index/randomId:RandomId::cluster-id`, outputs: { b64Url: "own" } },
];

describe("a refresh after the stack file has named a new context", () => {
  let project: LibraryProject;
  let oldApi: FakeJobs;
  let newApi: FakeJobs;
  let kubeconfig: string;
  let options: UpOptions;

  const selectCluster = (kubernetes: object): void => {
    project.write("Pulumi.shop.yaml", stringify({ config: { "kafka-platform:kubernetes": kubernetes } }));
  };
  beforeEach(async () => {
    [project, oldApi, newApi] = await Promise.all([openLibraryProject(), startFakeJobs(), startFakeJobs()]);
    kubeconfig = join(project.options.workDir ?? "", "kubeconfig");
    writeKubeconfig(kubeconfig, { old: oldApi.kubeconfig, new: newApi.kubeconfig });
    oldApi.objects.set("statefulsets", [statefulSet("own", 0), statefulSet("own", 3, "kafka-controller")]);
    project.useEngine({ storedContext: "old", storedResources: STORED });
    selectCluster({ context: "new" });
    options = { ...project.options, refresh: true };
  });
  afterEach(() => {
    for (const resource of [project, oldApi, newApi]) resource.close();
  });

  /** Returns the cluster that the stored provider has reached in each run of the engine that refreshed. */
  const refreshed = (stored: { context?: string } = { context: "old" }): string[] =>
    project.runs
      .filter(({ verb, refreshFlags }) => verb === "refresh" || refreshFlags.includes("--refresh"))
      .map(
        ({ env }) => loadKubeconfig({ kubeconfig: env["KUBECONFIG"] ?? "", ...stored }).getCurrentCluster()?.name ?? "",
      );

  async function assertRefused(rule: string, text: RegExp): Promise<void> {
    for (const operation of [preview, up]) {
      await assert.rejects(operation("shop", { ...options, dataLoss: "allow" }), (error) => {
        assert.ok(error instanceof RefusedByRuleError, String(error));
        assert.equal(error.problems[0]?.rule, rule);
        assert.match(error.message, text);
        return true;
      });
    }
    assert.deepEqual(project.runs, []);
  }

  it("reads the new cluster if only controllers run in the old cluster", async () => {
    await up("shop", options);
    assert.deepEqual(refreshed(), ["new", "new"]);
  });

  it("reads the new cluster if the old API server does not answer", async () => {
    oldApi.disturb = () => "reset";
    await up("shop", { ...options, dataLoss: "allow" });
    assert.deepEqual(refreshed(), ["new"]);
  });

  it("reads the new cluster if the stack followed the current context before", async () => {
    project.useEngine({ storedContext: null, storedResources: STORED });
    await up("shop", options);
    assert.deepEqual(refreshed({}), ["new", "new"]);
  });

  it("is refused while a broker is ready in the old cluster, until its context is renamed", async () => {
    oldApi.objects.set("statefulsets", [statefulSet("own", 1)]);
    await assertRefused("stack-not-in-cluster", /brokers still run.*rename-context old old-lost/s);
    writeKubeconfig(kubeconfig, { "old-lost": oldApi.kubeconfig, new: newApi.kubeconfig });
    await up("shop", options);
    assert.deepEqual(refreshed(), ["new", "new"]);
  });

  it("is refused if the new cluster has only a stopped copy of the running brokers", async () => {
    oldApi.objects.set("statefulsets", [statefulSet("own", 1)]);
    newApi.objects.set("statefulsets", [statefulSet("own", 0)]);
    await assertRefused("stack-not-in-cluster", /brokers still run/);
  });

  it("accepts another name for the same cluster", async () => {
    oldApi.objects.set("statefulsets", [statefulSet("own", 1)]);
    writeKubeconfig(kubeconfig, { old: oldApi.kubeconfig, new: oldApi.kubeconfig });
    await up("shop", options);
    assert.deepEqual(refreshed(), ["new", "new"]);
  });

  it("is refused if the old cluster rejects the login", async () => {
    oldApi.disturb = () => 401;
    await assertRefused("stack-not-in-cluster", /may still run the brokers.*401/s);
  });

  it("is refused if the login plugin for the old cluster fails", async () => {
    const config = parse(readFileSync(kubeconfig, "utf8")) as { users: object[] };
    config.users[0] = { name: "old", user: { exec: { command: "false" } } };
    writeFileSync(kubeconfig, stringify(config));
    await assertRefused("stack-not-in-cluster", /may still run the brokers/);
  });

  it("is refused if the new context does not exist, even if the provider may forget an unreachable cluster", async () => {
    selectCluster({ context: "nwe" });
    options = { ...options, env: { ...options.env, PULUMI_K8S_DELETE_UNREACHABLE: "true" } };
    await assertRefused("cluster-not-identified", /No context nwe/);
  });

  it("is refused if another Kafka runs in the new cluster", async () => {
    newApi.objects.set("statefulsets", [statefulSet("other", 1)]);
    await assertRefused("wrong-cluster", /cluster id other/);
  });

  it("is refused if a fixed kubeconfig would lead it to the old objects, until the remedy is applied", async () => {
    const provider = { urn: PROVIDER_URN, inputs: { kubeconfig, context: "old" } };
    project.useEngine({ storedResources: [provider, ...STORED] });
    selectCluster({ kubeconfig, context: "new" });
    await assertRefused("stack-not-in-cluster", /fixed kubeconfig.*PULUMI_K8S_DELETE_UNREACHABLE=true/s);
    writeKubeconfig(kubeconfig, { "old-lost": oldApi.kubeconfig, new: newApi.kubeconfig });
    const env = { ...options.env, PULUMI_K8S_DELETE_UNREACHABLE: "true" };
    await up("shop", { ...options, env, dataLoss: "allow" });
    assert.deepEqual(
      project.runs.map((run) => run.env["KUBECONFIG"]),
      [kubeconfig],
    );
  });

  it("still reads the old cluster unless the user asks a preview or a deployment for it", async () => {
    await up("shop", { ...project.options, env: { ...options.env, PULUMI_OPTION_REFRESH: "true" } });
    await refresh("shop", options);
    await destroy("shop", options);
    const plans = () => [planWith({ missingObjects: [{ kind: "Service", name: "kafka", namespace: "kafka" }] })];
    project.useEngine({ storedContext: "old", storedResources: STORED, plans });
    await up("shop", project.options);
    assert.deepEqual(refreshed(), ["old", "old", "old", "old", "old", "old"]);
  });

  it("does not look for a killed deployment's objects in the old cluster", async () => {
    const resources = [{ urn: PROVIDER_URN, inputs: { context: "old" } }, ...STORED];
    const stack = { name: "shop", exportStack: () => Promise.resolve({ deployment: { resources } }) };
    const client = await connectToCluster(stack as unknown as Stack, options);
    const asked = new Set<FakeJobs>();
    for (const api of [oldApi, newApi]) {
      api.disturb = () => {
        asked.add(api);
        return 403;
      };
    }
    const resource = { urn: "job", type: "kubernetes:batch/v1:Job", provider: `${PROVIDER_URN}::id` };
    const job = { apiVersion: "batch/v1", kind: "Job", metadata: { namespace: "kafka", name: "check" }, resource };
    await assert.rejects(client.expireJob(job), /403/);
    assert.deepEqual([asked.has(oldApi), asked.has(newApi)], [false, true]);
  });
});
