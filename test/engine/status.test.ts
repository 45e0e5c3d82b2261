/**
 * Tests what `status` concludes from a real API server and a real Pulumi state. A small program deploys the brokers' Services
 * and writes the platform's records. No pod is scheduled, so the test reports the results of pods in place of the kubelet.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import * as k8s from "@pulumi/kubernetes";
import { LocalWorkspace, PulumiCommand, type Stack } from "@pulumi/pulumi/automation/index.js";
import { parse, stringify } from "yaml";
import { SKIP_AWAIT_ANNOTATION } from "../../components/shared/commonObjects.ts";
import { oneShotJobObject, oneShotJobSpec } from "../../components/shared/jobs/contentJob.ts";
import { cronJobSpec, NEVER_SCHEDULE } from "../../components/shared/jobs/cronJob.ts";
import { filterByKind, type PlatformObject } from "../../components/shared/objects.ts";
import { PlatformComponent } from "../../components/shared/register.ts";
import { ROOT_RESOURCE_SCOPE } from "../../components/shared/scope.ts";
import { findRunningDeploymentWarnings } from "../../deploy/status/deploymentProgress.ts";
import { formatStatus } from "../../deploy/status/format.ts";
import { type StatusOptions, status } from "../../deploy/status/status.ts";
import { cacheFolder } from "../../local/cache.ts";
import { findKubectl } from "../../local/embedded.ts";
import { ensureEmbeddedCluster, ensurePulumiEngine } from "../../local/index.ts";
import { componentSpecsForSettings } from "../../stacks/contents.ts";
import { createRolloutRecord } from "../../stacks/state/interrupted.ts";
import { writeFinishedUpdateRecord, writeRolloutRecord } from "../../stacks/state/write.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { labelsOf } from "../support/fakes/fakePortForwards.ts";
import { loadTestSettings } from "../support/settings/load.ts";

const namespace = "test-status";
const INPUT = {
  preset: "none",
  environment: "dev",
  namespace: { name: namespace },
  security: { mode: "plaintext" },
} as const;
const { settings } = loadTestSettings(INPUT);
const [labels, jobLabels] = [labelsOf("kafka"), labelsOf("kafka-agent")];
const POD = { schedulerName: "none", containers: [{ name: "main", image: "none" }] };
const JOB = oneShotJobSpec(jobLabels, { ...POD, restartPolicy: "Never" }, 300);
const RECONCILE_JOB = "kafka-topics-init-0123abcd";
const DRIFT_CHECK = "kafka-topics-init-drift";

function program() {
  const volumes = [
    { name: "config", configMap: { name: "kafka-config" } },
    { name: "provided", secret: { secretName: "provided" } },
    { name: "optional", secret: { secretName: "optional", optional: true } },
  ];
  const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
  const containers = POD.containers.map((container) => ({ ...container, volumeMounts }));
  const set = {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { ...POD, containers, volumes } },
    volumeClaimTemplates: [
      {
        metadata: { name: "data" },
        spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Mi" } } },
      },
    ],
  };
  const brokers = componentSpecsForSettings(settings).find(({ type }) => type === "KafkaBrokers");
  assert.ok(brokers);
  const annotations = SKIP_AWAIT_ANNOTATION;
  const objects: PlatformObject[] = [
    ...filterByKind([brokers], "Service").map((service) => ({ ...service, annotations })),
    { kind: "ConfigMap", id: "config", name: "kafka-config", labels, body: {} },
    { kind: "StatefulSet", id: "set", name: "kafka", labels, annotations, body: { spec: set } },
    { kind: "CronJob", id: "drift", name: DRIFT_CHECK, labels, body: { spec: cronJobSpec(NEVER_SCHEDULE, JOB) } },
  ];
  const record = createRolloutRecord(settings);
  const begun = writeRolloutRecord(record, settings, ROOT_RESOURCE_SCOPE);
  const providers = [new k8s.Provider("cluster")];
  const kafka = new PlatformComponent(brokers.type, brokers.id, { namespace }, objects, { providers });
  writeFinishedUpdateRecord(record, settings, begun, [kafka], ROOT_RESOURCE_SCOPE);
  // The finished record does not wait for this Job, just as it does not wait for the health checks.
  const job = oneShotJobObject({
    id: "job",
    labels: jobLabels,
    name: "kafka-topics-init",
    digest: "0123abcd",
    spec: JOB,
  });
  const { urn } = new PlatformComponent("Job", "last", { namespace }, [job], { providers, dependsOn: kafka });
  return Promise.resolve({ urn });
}

describe("status on a real API server and Pulumi engine", function () {
  this.timeout(300_000);
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-status-"));
  const configFile = join(folder, "settings.yaml");
  const path = process.env["PATH"];
  let env: Record<string, string>;
  let stack: Stack;

  const options = (change = {}): StatusOptions => ({
    workDir: folder,
    configFile,
    env: { ...env, ...change },
    timeoutMs: 15_000,
  });
  const readText = async (change = {}) => formatStatus(await status("shop", options(change)));
  const withoutState = { PULUMI_BACKEND_URL: `file://${join(folder, "missing")}` };
  const shell = (command: string) =>
    execFileSync("sh", ["-c", command], { env: { ...process.env, ...env }, encoding: "utf8" }).trim();
  const kubectl = (words: string) => shell(`kubectl -n ${namespace} ${words}`);
  const waitForPod = (job: string) =>
    pollUntil(`Job ${job} has a pod`, 120, () =>
      Promise.resolve(kubectl(`get pods -l job-name=${job} --field-selector status.phase=Pending -o name`) || false),
    );
  async function finishJob(job: string, error?: string): Promise<void> {
    const state = { terminated: { exitCode: error ? 3 : 0, message: error } };
    const patch = { status: { phase: error ? "Failed" : "Succeeded", containerStatuses: [{ name: "main", state }] } };
    kubectl(`patch ${await waitForPod(job)} --subresource status --patch '${JSON.stringify(patch)}'`);
    kubectl(`wait job/${job} --for condition=${error ? "Failed" : "Complete"}`);
  }
  async function failDriftCheck(job: string): Promise<void> {
    kubectl(`create job --from=cronjob/${DRIFT_CHECK} ${job}`);
    await finishJob(job, "payments has 4 partitions\nrefused: 1 change\n");
  }

  before(async () => {
    const { kubeconfig } = await ensureEmbeddedCluster();
    const engine = await ensurePulumiEngine({ progress: () => undefined });
    process.env["PATH"] = `${dirname(findKubectl(cacheFolder()))}:${engine.env["PATH"] ?? path}`;
    env = {
      ...engine.env,
      PATH: process.env["PATH"],
      KUBECONFIG: kubeconfig,
      PULUMI_BACKEND_URL: `file://${folder}`,
      PULUMI_CONFIG_PASSPHRASE: "test",
    };
    const config = Object.fromEntries(Object.entries(INPUT).map(([key, value]) => [`kafka-platform:${key}`, value]));
    writeFileSync(configFile, stringify({ config }));
    const workspace = { envVars: env, workDir: folder, pulumiCommand: await PulumiCommand.get() };
    stack = await LocalWorkspace.createStack({ projectName: "kafka-platform", stackName: "shop", program }, workspace);
    kubectl(`create namespace ${namespace}`);
    kubectl("create secret generic provided");
  });
  after(() => {
    shell(`kubectl delete namespace ${namespace} --wait=false`);
    process.env["PATH"] = path;
    rmSync(folder, { recursive: true });
  });

  it("distinguishes a stack that was never deployed from a state that cannot be read", async () => {
    assert.match(await readText(), /has never been deployed.*\n.* up shop$/);
    assert.match(await readText(withoutState), /unknown whether the stack has been deployed.*\n.* status shop /);
  });

  it("reports a running deployment, and then its failure with the Job's message", async () => {
    const deployment = assert.rejects(stack.up());
    await waitForPod(RECONCILE_JOB);
    const [running, warnings] = [await readText(), await findRunningDeploymentWarnings("shop", options())];
    await finishJob(RECONCILE_JOB, "no broker responds");
    await deployment;
    assert.match(running, /^ {2}A deployment is running/m);
    assert.match(warnings[0]?.text ?? "", /^Another deployment of stack "shop" is running/);
    const failed = await readText();
    assert.match(
      failed,
      /Job kafka-topics-init-0123abcd failed .*\n +> no broker responds\n.*\n.* up shop --refresh$/m,
    );
    assert.match(failed, /The last deployment did not finish/);
    assert.deepEqual(await findRunningDeploymentWarnings("shop", options()), []);
  });

  it("clears a failed drift check and a missing object once a deployment has done their work", async () => {
    await failDriftCheck("first");
    kubectl("delete configmap/kafka-config");
    assert.match(await readText(), /ConfigMap kafka-config is missing[^]*CronJob kafka-topics-init-drift failed/);
    await Promise.all([stack.up({ refresh: true }), finishJob(RECONCILE_JOB)]);
    const { deployment, problems } = await status("shop", options());
    assert.deepEqual(
      [deployment, problems.filter(({ message }) => !message.startsWith("kafka-0 is not ready"))],
      ["finished", []],
    );
  });

  it("reports a manual run of a CronJob until the suggested command succeeds", async () => {
    await failDriftCheck("second");
    const { output, command = "" } = (await status("shop", options())).problems.at(-1) ?? {};
    assert.deepEqual(output, ["payments has 4 partitions", "refused: 1 change"]);
    const [retry = ""] = /retry-\d+/.exec(shell(command)) ?? [];
    assert.match(await readText(), /\(Job second\)/);
    await finishJob(retry);
    assert.doesNotMatch(await readText(), /CronJob/);
  });

  it("reports missing objects, also without the state and after a refresh has dropped them", async () => {
    kubectl("delete service/kafka configmap/kafka-config secret/provided");
    const texts = [await readText(), await readText(withoutState)];
    await stack.refresh();
    for (const text of [...texts, await readText()]) {
      assert.match(text, /^ {2}ConfigMap kafka-config, Service kafka are missing.*\n.*\n.* up shop --refresh$/m);
      assert.match(text, /^ {2}Secret provided is missing, so new pods of kafka cannot start/m);
    }
  });

  it("does not report an object as missing if the account may not list it", async () => {
    kubectl("create rolebinding viewer --clusterrole view --user viewer");
    const kubeconfig = parse(readFileSync(env["KUBECONFIG"] ?? "", "utf8")) as { users: { user: { as?: string } }[] };
    for (const { user } of kubeconfig.users) user.as = "viewer";
    writeFileSync(join(folder, "viewer"), stringify(kubeconfig));
    const text = await readText({ KUBECONFIG: join(folder, "viewer") });
    assert.match(text, /Secrets in test-status\n.* permission to list secrets[^]*Service kafka are missing/);
    assert.doesNotMatch(text, /Secret provided/);
  });

  it("lists the claims that remain after the brokers were deleted", async () => {
    kubectl("delete statefulset/kafka --cascade=foreground");
    assert.match(await readText(), /has no brokers .* 1 volume claim .*\(data-kafka-0\)[^]* --refresh$/);
  });
});
