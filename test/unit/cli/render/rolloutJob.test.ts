/** Tests the Job that runs all steps of a rollout for rendered manifests. */
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import type { V1Container, V1Job, V1PodSpec } from "@kubernetes/client-node";
import type { RenderedManifest } from "../../../../cli/render/manifests.ts";
import { renderStackManifests } from "../../../../cli/render/objects.ts";
import { endOlderJobs } from "../../../../components/rollout/job/olderJobs.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { ApiServerClient } from "../../../../components/shared/runtime/apiServer.ts";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { sum } from "../../../../kafka/values/lists.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { deepMergeSettings } from "../../../../stacks/settings/merge.ts";
import { BROKER_POOLS } from "../../../support/settings/brokerPools.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";
import { allowUntilTomorrow } from "../../../support/settings/overrides.ts";

const settings = (change: SettingsInput) => uncheckedSettings(deepMergeSettings(BROKER_POOLS, change));
const render = (change: SettingsInput = {}) => renderStackManifests(settings(change));
const jobsOf = (rendered: readonly RenderedManifest[]): V1Job[] =>
  rendered.filter(({ kind }) => kind === "Job").map(({ object }) => object as V1Job);
const nameOf = (job: V1Job): string => job.metadata?.name ?? "";
const podOf = (job: V1Job): V1PodSpec => job.spec?.template.spec ?? assert.fail("the Job has no pod");
const stepsOf = (job: V1Job): V1Container[] => [...(podOf(job).initContainers ?? []), ...podOf(job).containers];
const stepNames = (job: V1Job): string[] => stepsOf(job).map(({ name }) => name);
const findJob = (rendered: readonly RenderedManifest[], prefix = "kafka-rollout-"): V1Job =>
  jobsOf(rendered).find((job) => nameOf(job).startsWith(prefix)) ?? assert.fail(`no Job ${prefix}`);
const CHANGES_REPLICATION = allowUntilTomorrow("more replicas", "replication-factor-changed");
const withPartitions = (partitions: number): SettingsInput => ({ topics: { items: { orders: { partitions } } } });

describe("the rollout Job of rendered manifests", () => {
  it("runs the steps in order under the shared account, and no other Job runs one of them", async () => {
    const rendered = await render({ ui: { enabled: true } });
    const job = findJob(rendered);
    assert.deepEqual(stepNames(job), ["images", "preflight", "restart-controllers", "restart-brokers", "settle"]);
    assert.equal(podOf(job).containers.length, 1);
    assert.equal(podOf(job).serviceAccountName, "kafka-rollout");
    const others = jobsOf(rendered).filter((other) => other !== job);
    assert.doesNotMatch(JSON.stringify(others), /JOB_UID|"images"|agent-image/);
    assert.equal(new Set(rendered.map(({ file }) => file)).size, rendered.length);
  });

  it("has the time limits of all its steps", async () => {
    const limits = componentSpecsForSettings(settings({}))
      .flatMap(({ objects }) => objects)
      .filter((object) => object.kind === "Job" && /^kafka-(application|preflight|restart|settle)-/.test(object.name))
      .map((job) => Number(getAtPath(job, ["body", "spec", "activeDeadlineSeconds"])));
    const { spec } = findJob(await render());
    // A first deployment allows its pods less time than a restart needs.
    assert.ok((spec?.activeDeadlineSeconds ?? 0) >= sum(limits), `${spec?.activeDeadlineSeconds} < ${sum(limits)}`);
  });

  it("restarts the brokers of all pools by their ids, once their StatefulSets have the rendered templates", async () => {
    const rendered = await render();
    const step = stepsOf(findJob(rendered)).find(({ name }) => name === "restart-brokers");
    const input = step?.command?.find((word) => word.startsWith("{")) ?? "";
    const { sets } = JSON.parse(input) as { sets: { name: string; firstId: number; template: string }[] };
    assert.deepEqual(
      sets.map(({ name, firstId }) => `${name}=${firstId}`),
      ["kafka=0", "kafka-a=10", "kafka-fast=30"],
    );
    const read = (file: string, ...path: string[]) =>
      getAtPath(
        rendered.find((manifest) => manifest.file.endsWith(`-${file}.yaml`) && manifest.kind === path[0])?.object,
        path.slice(1),
      );
    for (const { name, template } of sets) {
      assert.equal(read(name, "StatefulSet", "metadata", "annotations", "kafka-platform/template"), template);
      assert.deepEqual(read(name, "StatefulSet", "spec", "updateStrategy"), { type: "OnDelete" });
    }
    assert.equal(read("kafka", "PodDisruptionBudget", "spec", "minAvailable"), 4);
  });

  for (const [phase, order] of [
    ["rollback", ["return", "restart-brokers"]],
    ["dual-write", ["restart-brokers", "copied"]],
  ] as const) {
    it(`includes the migration's step in the phase ${phase}`, async () => {
      const input = { environment: "staging", coordination: { mode: "zookeeper", phase } } as const;
      const names = stepNames(findJob(await renderStackManifests(uncheckedSettings(input))));
      assert.deepEqual(names.slice(-5), ["restart-zookeeper", "restart-controllers", ...order, "settle"]);
    });
  }

  it("runs the init containers of additions once, before the steps", async () => {
    const initContainers = [{ name: "fetch", image: "fetcher:1" }];
    const names = stepNames(findJob(await render({ additions: { "kafka-agent": { initContainers } } })));
    assert.deepEqual([names.indexOf("fetch"), names.lastIndexOf("fetch")], [0, 0]);
  });

  it("ends with the reconcile step if that may move replicas, and gives the step its own volumes", async () => {
    const mounted = (job: V1Job, step: string) =>
      stepsOf(job)
        .find(({ name }) => name === step)
        ?.volumeMounts?.map(({ name, mountPath }) => ({
          mountPath,
          volumes: podOf(job).volumes?.flatMap((volume) =>
            volume.name === name ? [{ ...(volume as object), name: "" }] : [],
          ),
        })) ?? [];
    const [separate, merged] = [await render(), await render(CHANGES_REPLICATION)];
    const job = findJob(merged);
    assert.deepEqual(stepNames(job).slice(-2), ["settle", "reconcile"]);
    assert.throws(() => findJob(merged, "kafka-topics-init-"), /no Job/);
    assert.deepEqual(mounted(job, "settle"), mounted(findJob(separate), "settle"));
    const needed = mounted(findJob(separate, "kafka-topics-init-"), "reconcile");
    assert.ok(needed.some(({ mountPath }) => mountPath.endsWith("/passwords")));
    assert.deepEqual(
      needed.filter((mount) => !mounted(job, "reconcile").some((other) => isDeepStrictEqual(mount, other))),
      [],
    );
  });

  it("gets a new name if one pool changes, but not if only a topic changes", async () => {
    const name = async (change: SettingsInput) => nameOf(findJob(await render(change)));
    assert.equal(await name(withPartitions(3)), await name(withPartitions(6)));
    assert.notEqual(await name({}), await name({ kafka: { pools: { a: { firstId: 10, replicas: 2, zone: "b" } } } }));
  });

  it("deletes the finished Job of the previous manifests, and is not ended by the other Jobs of its own", async () => {
    const created = (job: V1Job, second: number, conditions: object[] = []) => ({
      ...(job as object),
      metadata: { ...(job.metadata as object), uid: nameOf(job), creationTimestamp: `2026-11-21T00:00:0${second}Z` },
      status: { conditions },
    });
    const previous = findJob(await render({ kafka: { heap: "300m" } }));
    const rendered = await render(CHANGES_REPLICATION);
    const own = findJob(rendered);
    for (const second of [1, 3]) {
      const items = [
        created(previous, 0, [{ type: "Complete", status: "True" }]),
        ...jobsOf(rendered).map((job) => created(job, job === own ? 2 : second)),
      ];
      const deleted: unknown[] = [];
      const send = (method: string, { name }: { name?: string }) => {
        if (method === "DELETE") deleted.push(name);
        return Promise.resolve({ code: 200, body: { items } });
      };
      const api = { namespace: "kafka", send } as unknown as ApiServerClient;
      await endOlderJobs(api, { name: nameOf(own), uid: nameOf(own) }, { deadline: Date.now(), say: () => undefined });
      assert.deepEqual(deleted, [nameOf(previous)]);
    }
  });

  it("alone sets the replicas of the image check, unless the stack skips the check", async () => {
    const replicas = async (change: SettingsInput) =>
      (await render({ ui: { enabled: true }, ...change }))
        .filter(({ kind, file }) => kind === "Deployment" && file.includes("kafka-image-check"))
        .map(({ object }) => getAtPath(object, ["spec", "replicas"]));
    assert.deepEqual(await replicas({}), [undefined, undefined]);
    assert.deepEqual(await replicas(allowUntilTomorrow("a broker is down", "preflight")), [0]);
  });
});

describe("the reconcile Job of rendered manifests", () => {
  it("gets a new name if a topic changes, so that it runs again", async () => {
    const name = async (partitions: number) =>
      nameOf(findJob(await render(withPartitions(partitions)), "kafka-topics-init-"));
    assert.notEqual(await name(3), await name(6));
  });
});

describe("the verify Job of rendered manifests", () => {
  it("does not run again during a rolling restart", async () => {
    const name = async (heap: string) => nameOf(findJob(await render({ kafka: { heap } }), "kafka-verify-"));
    assert.equal(await name("300m"), await name("310m"));
  });
});
