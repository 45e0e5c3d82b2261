/** Tests the check that the nodes' images can be pulled, and the output of `up` about containers that fail. */
import assert from "node:assert/strict";
import type { PreflightInput } from "../../../../../components/rollout/job/inputs.ts";
import { findImagePullProblems, type ImageCheckSpec } from "../../../../../components/rollout/job/preflight/images.ts";
import { listWorkloads } from "../../../../../components/shared/objects.ts";
import { getAtPath } from "../../../../../components/shared/settings/path.ts";
import { diagnoseContainers } from "../../../../../deploy/cluster/diagnosis/failingContainers.ts";
import { findRemediesForError } from "../../../../../deploy/engine/remedies.ts";
import { parseJobActivity } from "../../../../../deploy/progress/activity.ts";
import { componentSpecsForSettings } from "../../../../../stacks/contents.ts";
import { usePreflightRunner } from "../../../../support/agent/preflight.ts";
import { runAgentCommand } from "../../../../support/agent/runCommand.ts";
import { fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";
import { type FakeImageCheck, fakeImageCheck, podWithContainer } from "../../../../support/fakes/fakeImageCheck.ts";
import { loadTestSettings } from "../../../../support/settings/load.ts";

const TIMES = { period: 2, failure: 30, firstDeployment: 20, unschedulable: 20, download: 5, longest: 150 };
const checkOf = (image: string): ImageCheckSpec => ({
  digest: "0123abcd",
  images: [{ container: "image-0", image, setting: "kafka.image" }],
  apps: ["kafka"],
  nodeSelector: { pool: "kafka" },
});
const BROKER = podWithContainer({ image: "kafka:1" }, true, { pool: "kafka" });
const waiting = (reason: string, message?: string) => ({
  containerStatuses: [{ name: "image-0", state: { waiting: { reason, message } } }],
});

describe("the image check", () => {
  const flight = usePreflightRunner();

  /** The running brokers use the image kafka:1. */
  async function check(change: Partial<FakeImageCheck>, image = "kafka:2", pods = [BROKER]) {
    const fake = Object.assign(fakeImageCheck(pods), change);
    const { report, lines } = await runAgentCommand(async (out) => {
      out.document({ problems: await findImagePullProblems(fake.api, checkOf(image), out, TIMES) });
      return 0;
    });
    return { problems: (report["problems"] as string[]).join("\n"), lines: lines.join("\n"), scaled: fake.scaled };
  }

  it("reports the setting, the image, the registry's answer and the remedy, and removes its pod", async () => {
    for (const reason of ["ErrImagePull", "ImagePullBackOff", "InvalidImageName", "ErrImageNeverPull"]) {
      const { problems, scaled } = await check({ checkStatus: () => waiting(reason, "not found") });
      assert.match(problems, /^kafka\.image: found "kafka:2", .*\(not found\)\. Correct kafka\.image and deploy again/);
      assert.deepEqual(scaled, [1, 0]);
    }
  });

  it("accepts an image in which no command can start", async () => {
    const { problems, scaled } = await check({ checkStatus: () => waiting("RunContainerError") });
    assert.deepEqual([problems, scaled], ["", [1, 0]]);
  });

  it("tolerates a registry that fails once", async () => {
    const states = ["ContainerCreating", "ErrImagePull"];
    assert.equal((await check({ checkStatus: () => waiting(states.shift() ?? "CrashLoopBackOff") })).problems, "");
  });

  it("starts no pod for an image that the nodes already use", async () => {
    const { problems, scaled } = await check({ checkStatus: () => waiting("ErrImagePull") }, "kafka:1");
    assert.deepEqual([problems, scaled], ["", [0]]);
  });

  it("recognises a running image that a policy has pinned to a digest, but not one from another registry", async () => {
    const isPulled = async (image: string) =>
      (await check({}, "kafka:1", [podWithContainer({ image }, true, { pool: "kafka" })])).scaled.includes(1);
    assert.deepEqual([await isPulled("kafka:1@sha256:0123"), await isPulled("mirror.test/kafka:1")], [false, true]);
  });

  it("trusts the image of a pool with its own node selector only if another pod has the selector of the check", async () => {
    const pooled = podWithContainer({ image: "tool:1" }, true, { disk: "fast" });
    const checkStatus = () => waiting("RunContainerError");
    assert.deepEqual((await check({ checkStatus }, "tool:1", [BROKER, pooled])).scaled, [0]);
    assert.deepEqual((await check({ checkStatus }, "tool:1", [pooled])).scaled, [1, 0]);
  });

  it("does not let running nodes stop for an unfinished download, but lets a first deployment continue", async () => {
    const slow = { checkStatus: () => waiting("ContainerCreating") };
    assert.match((await check(slow)).problems, /the download of "kafka:2" has not finished/);
    assert.equal((await check(slow, "kafka:2", [])).problems, "");
    assert.match((await check({ checkStatus: () => waiting("ErrImagePull") }, "kafka:2", [])).problems, /found/);
  });

  it("waits for a download in a first deployment too, and shows the image in the progress", async () => {
    const end = Date.now() + 3 * TIMES.firstDeployment;
    const checkStatus = () => waiting(Date.now() < end ? "ContainerCreating" : "RunContainerError");
    const { problems, lines } = await check({ checkStatus }, "kafka:2", []);
    assert.equal(problems, "");
    assert.doesNotMatch(lines, /Continuing without/);
    const shown = lines.split("\n").map((line) => JSON.stringify(parseJobActivity(line)));
    assert.match(shown.join("\n"), /downloading kafka:2/i);
  });

  it("reports a node selector that no Kubernetes node matches", async () => {
    const conditions = [{ type: "PodScheduled", status: "False", message: "1 node(s) didn't match the selector." }];
    assert.match((await check({ checkStatus: () => ({ conditions }) })).problems, /scheduling\.nodeSelector/);
  });

  it("continues if the Kubernetes nodes are cordoned or full", async () => {
    for (const message of ["3 node(s) were unschedulable.", "3 Too many pods.", "3 Insufficient memory."]) {
      const conditions = [{ type: "PodScheduled", status: "False", message }];
      const { problems, lines, scaled } = await check({ checkStatus: () => ({ conditions }) });
      assert.deepEqual([problems, scaled], ["", [1, 0]]);
      assert.match(lines, /Continuing without the result of the image check/);
    }
  });

  it("allows ten minutes for the agent's image, whose pod `deploy up` recognises", () => {
    const job = listWorkloads(componentSpecsForSettings(loadTestSettings({}).settings), "Job").find(({ name }) =>
      name.startsWith("kafka-agent-image"),
    );
    assert.equal(getAtPath(job?.template, ["spec", "activeDeadlineSeconds"]), 600);
    assert.equal(getAtPath(job?.template, ["metadata", "labels", "app"]), "kafka-agent");
  });

  it("fails if an admission policy rejects a new image", async () => {
    assert.match((await check({ rejection: "docker.io/kafka:2 is not signed" })).problems, /kafka:2 is not signed/);
  });

  it("continues if a quota or a policy rejects its pod for another reason", async () => {
    for (const rejection of ["exceeded quota: pods", "every container needs a readiness probe"]) {
      const { problems, lines } = await check({ rejection });
      assert.equal(problems, "");
      assert.match(lines, new RegExp(`Continuing without the result of the image check.*${rejection}`));
    }
  });

  it("starts its pod again if the check of an interrupted deployment has removed it", async () => {
    const scaled: number[] = [];
    const checkStatus = () => {
      if (scaled.length > 1) return waiting("RunContainerError");
      scaled.push(0);
      return undefined;
    };
    assert.equal((await check({ scaled, checkStatus })).problems, "");
    assert.deepEqual(scaled, [1, 0, 1, 0]);
  });

  it("gives up if a later deployment has changed the images", async () => {
    assert.match((await check({ checkDigest: "ffffffff" })).problems, /^Another deployment has changed the images/);
  });

  it("makes the preflight refuse before it asks or changes anything in Kafka", async () => {
    const kafka = fakeBrokers(3, { "a-0": [0, 1, 2] });
    const findImageProblems = () => Promise.resolve(["wrong"]);
    const { code, report } = await flight(kafka, { replicas: 2, findImageProblems });
    assert.deepEqual([code, report["problems"], kafka.calls], [3, ["wrong"], []]);
  });

  it("covers every container of the nodes, with their node selector and without resource requests", () => {
    const resources = { requests: { cpu: "10m", memory: "32Mi" }, limits: {} };
    const { settings } = loadTestSettings({
      coordination: { mode: "zookeeper" },
      kafka: { version: "3.9.2" },
      scheduling: { nodeSelector: { pool: "kafka" } },
      monitoring: { enabled: true, nodes: { exporter: "jmx", jmx: { image: "example.com/jmx:1.0" } } },
      additions: { kafka: { containers: [{ name: "shipper", image: "example.com/shipper:1.0", resources }] } },
    });
    const workloads = listWorkloads(componentSpecsForSettings(settings), "Deployment", "Job");
    const specOf = (prefix: string) => workloads.find(({ name }) => name.startsWith(prefix))?.template.spec;
    const [, , , json = ""] = getAtPath(specOf("kafka-preflight")?.containers[0], ["command"]) as string[];
    const images = (JSON.parse(json) as PreflightInput).nodes?.imageCheck.images ?? [];
    assert.deepEqual(Object.fromEntries(images.map(({ setting, image }) => [setting, image])), {
      "zookeeper.image": settings.zookeeper.image,
      "kafka.image": settings.kafka.image,
      "agent.image": settings.agent.image,
      "monitoring.nodes.jmx.image": "example.com/jmx:1.0",
      'the image of "shipper" in additions.kafka': "example.com/shipper:1.0",
    });
    const pod = specOf("kafka-image-check");
    assert.deepEqual(getAtPath(pod, ["nodeSelector"]), { pool: "kafka" });
    assert.deepEqual(
      pod?.containers.map(({ image, resources: { requests } }) => [image, requests]),
      images.map(({ image }) => [image, { cpu: "0", memory: "0", "ephemeral-storage": "0" }]),
    );
  });
});

describe("deploy: containers that fail", () => {
  const failures = (app: string, name: string, status: object) =>
    diagnoseContainers({
      metadata: { namespace: "kafka", name: "node-0", labels: { app } },
      spec: { containers: [{ name, image: "kafak:1", resources: { limits: { memory: "160Mi" } } }] },
      status: { containerStatuses: [{ name, ...status }] },
    });
  const crashed = (reason: string, restartCount: number) => ({
    restartCount,
    lastState: { terminated: { reason, exitCode: 1 } },
  });

  it("get the same line for a failed pull and for its back-off, so that it is printed once", () => {
    const pulling = (reason: string) => failures("kafka-agent", "preflight", { state: { waiting: { reason } } });
    const [first] = pulling("ErrImagePull");
    assert.match(first?.text ?? "", /cannot pull "kafak:1"\. Correct agent\.image/);
    assert.deepEqual(pulling("ImagePullBackOff"), [{ text: first?.text, isUrgent: true }]);
  });

  it("get the memory settings of their own role at the first OOMKilled", () => {
    const killed = (app: string, name: string) => failures(app, name, crashed("OOMKilled", 0))[0];
    assert.match(
      killed("kafka-controller", "kafka")?.text ?? "",
      /160Mi.*Raise controllers\.resources\.limits\.memory/,
    );
    assert.match(killed("kafka", "sidecar")?.text ?? "", /agent\.sidecarResources/);
    assert.match(killed("kafka-connect-restarts", "agent")?.text ?? "", /agent\.sidecarResources/);
    assert.equal(killed("zookeeper", "zookeeper")?.isUrgent, true);
    assert.deepEqual(failures("kafka", "kafka", { ...crashed("OOMKilled", 1), started: true }), []);
  });

  it("are reported for other crashes only if a node crashes repeatedly", () => {
    assert.match(failures("kafka", "kafka", crashed("Error", 2))[0]?.text ?? "", /--previous.*kafka\.jvmOptions/);
    assert.deepEqual(failures("kafka", "kafka", crashed("Error", 1)), []);
    assert.deepEqual(failures("kafka-connect", "connect", crashed("Error", 2)), []);
  });

  it("are not blamed on the API server if a registry refuses the connection", () => {
    const refused = "dial tcp 127.0.0.1:1: connect: connection refused";
    assert.match(findRemediesForError(refused).join(), /API server/);
    assert.doesNotMatch(findRemediesForError(`[ErrImagePull] failed to pull image: ${refused}`).join(), /API server/);
  });
});
