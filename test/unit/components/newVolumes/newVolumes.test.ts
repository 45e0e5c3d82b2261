/**
 * Tests the agent command that deletes the brokers' claims, and the CLI command that runs it. Neither may ever delete a
 * volume that Kafka still needs.
 */
import assert from "node:assert/strict";
import type { V1StatefulSet } from "@kubernetes/client-node";
import type { VolumeReplacementReport } from "../../../../components/newVolumes/job/input.ts";
import { createBrokerVolumeClient } from "../../../../components/newVolumes/job/kubernetes.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { createInClusterApiClient } from "../../../../components/shared/runtime/apiServer.ts";
import { LeaseHeldError, NO_LEASE } from "../../../../components/shared/runtime/lease.ts";
import { volumeClaimTemplates } from "../../../../components/shared/statefulSets.ts";
import { volumeReplacementRbacRules } from "../../../../deploy/cluster/newVolumes.ts";
import { createPlanFingerprint } from "../../../../deploy/plan/fingerprint.ts";
import { replaceBrokerVolumes, type VolumeReplacementContext } from "../../../../deploy/steps/volumes.ts";
import type { ChangedSetting } from "../../../../stacks/plan/types.ts";
import { deepMergeSettings } from "../../../../stacks/settings/merge.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { startTlsApi, type TlsApiRequest } from "../../../support/fakes/tlsApiServer.ts";
import { NEW_VOLUMES_INPUT, VolumeReplacementCluster } from "../../../support/fakes/volumeReplacement.ts";
import { planAfter, previewOf } from "../../../support/plans.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const DONE = { outcome: "done" };
const reasonsOf = (report: VolumeReplacementReport) =>
  report.outcome === "refused" ? report.reasons.join("\n") : report.outcome;
const deleted = ({ nodes }: VolumeReplacementCluster) =>
  nodes.filter(({ claim }) => claim.isDeleted).map(({ id }) => id);
const change = (cluster: VolumeReplacementCluster, id: number, to: object) =>
  Object.assign(cluster.nodes[id] ?? {}, to);

describe("the Job that replaces the brokers' volumes", () => {
  it("handles one broker at a time, highest id first, and finishes when all are voters again", async () => {
    const cluster = new VolumeReplacementCluster();
    assert.deepEqual(await cluster.run(), DONE);
    assert.deepEqual([cluster.lost, cluster.harms], [[2, 1, 0], []]);
    assert.ok(cluster.nodes.every((node) => node.claim.class === "gp3" && cluster.votes(node)));
  });

  it("replaces each volume only once, even if it runs again or concurrently with a second Job", async () => {
    const cluster = new VolumeReplacementCluster();
    assert.deepEqual(await Promise.all([cluster.run(), cluster.run()]), [DONE, DONE]);
    assert.deepEqual(await cluster.run(), DONE);
    assert.deepEqual([cluster.lost, cluster.harms], [[2, 1, 0], []]);
  });

  it("resumes after an interruption before or after any change, at once or much later", async () => {
    for (const pause of [0, 3, 100])
      for (let cut = 0; cut < 18; cut++) {
        const cluster = new VolumeReplacementCluster();
        let changes = 0;
        cluster.onRequest = (request) => {
          if (!request.includes("GET") && changes++ === cut) throw new Error("killed");
        };
        await assert.rejects(cluster.run(), /killed/);
        for (let second = 0; second < pause; second++) cluster.tick();
        assert.deepEqual(await cluster.run(), DONE);
        assert.deepEqual([cluster.lost, cluster.harms], [[2, 1, 0], []], `cut ${cut}, pause ${pause}`);
      }
  });

  it("leaves the pod of a deleted claim running while another broker is out of sync", async () => {
    const cluster = new VolumeReplacementCluster();
    cluster.onRequest = (request) => {
      if (request === "after DELETE data-kafka-2") throw new Error("killed");
    };
    await assert.rejects(cluster.run(), /killed/);
    change(cluster, 0, { lags: true });
    assert.match(reasonsOf(await cluster.run()), /under-replicated: orders-0/);
    assert.deepEqual([cluster.lost, deleted(cluster)], [[], [2]]);
  });

  it("starts with a broker whose claim has already been deleted", async () => {
    const cluster = new VolumeReplacementCluster();
    Object.assign(cluster.nodes[0]?.claim ?? {}, { isDeleted: true });
    assert.deepEqual(await cluster.run(), DONE);
    assert.deepEqual([cluster.lost, cluster.harms], [[0, 2, 1], []]);
  });

  it("does not replace a new claim that has been expanded in the meantime", async () => {
    const cluster = new VolumeReplacementCluster();
    cluster.onRequest = () => {
      if (cluster.lost.length === 1) Object.assign(cluster.nodes[2]?.claim ?? {}, { size: "1536Mi" });
    };
    assert.deepEqual([await cluster.run(), cluster.lost], [DONE, [2, 1, 0]]);
  });

  it("replaces a claim of the right StorageClass only if it is larger than declared", async () => {
    const cluster = new VolumeReplacementCluster();
    for (const [id, size] of ["512Mi", "2Gi", "1024Mi"].entries())
      Object.assign(cluster.nodes[id]?.claim ?? {}, { class: "gp3", size });
    assert.deepEqual([await cluster.run(), cluster.lost], [DONE, [1]]);
  });

  const topic = (replicas: number[], minIsr: number, bytes = 1) => ({
    topics: [{ name: "own", replicas, minIsr, bytes }],
  });
  const HINDRANCES: Readonly<Record<string, readonly [(cluster: VolumeReplacementCluster) => object, RegExp]>> = {
    "another broker is out of sync": [(one) => change(one, 1, { lags: true }), /under-replicated/],
    "a replica is out of sync, although one broker's stale metadata shows it in sync": [
      (one) => [change(one, 1, { lags: true }), Object.assign(one, { staleBroker: 0 })],
      /under-replicated/,
    ],
    "another pod is not Ready": [(one) => change(one, 0, { startedAt: 1e9 }), /pod kafka-0 is not Ready/],
    "replicas are being reassigned": [(one) => Object.assign(one, { isMoving: true }), /being reassigned/],
    "the last broker has a topic with one replica": [(one) => Object.assign(one, topic([0], 1)), /factor 1 .*: own/],
    "a topic needs all its replicas for writes": [(one) => Object.assign(one, topic([0, 1], 2)), /acks=all.*: own/],
    "a broker's data would not fit on the new volume": [
      (one) => Object.assign(one, topic([0, 1], 1, 0.9 * 2 ** 30)),
      /broker 1 holds .* 1Gi/,
    ],
    "the disruption budget forbids evicting the pod": [(one) => Object.assign(one, { budgetAllows: false }), /budget/],
    "the StatefulSet still has the old claim templates": [
      (one) => Object.assign(one.template, { size: "2Gi" }),
      /templates/,
    ],
    "the last broker would lose a listener's certificate": [
      (one) => one.refusals.set("kafka-0", "kafka-0 must keep running"),
      /kafka-0 must keep running/,
    ],
    "another Job holds the Lease": [
      (one) =>
        Object.assign(one, { lease: { ...NO_LEASE, confirm: () => Promise.reject(new LeaseHeldError("held")) } }),
      /held/,
    ],
  };
  for (const [what, [arrange, reason]] of Object.entries(HINDRANCES))
    it(`deletes nothing if ${what}`, async () => {
      const cluster = new VolumeReplacementCluster();
      arrange(cluster);
      assert.match(reasonsOf(await cluster.run({}, 60)), reason);
      assert.deepEqual([cluster.lost, deleted(cluster)], [[], []]);
    });

  it("refuses a volume on which the disk guard would throttle producers from the start", async () => {
    const cluster = Object.assign(new VolumeReplacementCluster(), topic([0, 1], 1, 0.65 * 2 ** 30));
    assert.equal(reasonsOf(await cluster.run({ action: "check", guardFree: 5 })), "planned");
    assert.match(reasonsOf(await cluster.run({ action: "check", guardFree: 40 })), /more than 15 % of 1Gi/);
  });

  it("refuses in a check, and before the next broker, once a listener's Secret has become unusable", async () => {
    const cluster = new VolumeReplacementCluster();
    cluster.onRequest = (request) => {
      if (request === "after POST kafka-2") cluster.refusals.set("kafka-1", "kafka-1 must keep running");
    };
    assert.match(reasonsOf(await cluster.run()), /must keep running/);
    assert.deepEqual([cluster.lost, deleted(cluster)], [[2], []]);
    assert.match(reasonsOf(await cluster.run({ action: "check" })), /must keep running/);
  });

  it("deletes nothing if the cluster id does not match", async () => {
    const cluster = new VolumeReplacementCluster();
    assert.match(reasonsOf(await cluster.run({}, 60, "other")), /found cluster own, expected other/);
    assert.deepEqual(deleted(cluster), []);
  });

  it("stops before the next broker if a topic with one replica has been created in the meantime", async () => {
    const cluster = new VolumeReplacementCluster();
    cluster.onRequest = (request) => {
      if (request === "after POST kafka-2") cluster.topics.push(...topic([1], 1).topics);
    };
    assert.match(reasonsOf(await cluster.run()), /replication factor 1/);
    assert.deepEqual([cluster.lost, deleted(cluster)], [[2], []]);
  });

  it("only reads during a check, and is granted only read permissions", async () => {
    const cluster = new VolumeReplacementCluster();
    cluster.onRequest = (request) => {
      assert.match(request, /GET/);
    };
    const planned = [2, 1, 0].map((id) => ({ name: `data-kafka-${id}`, class: "standard", size: "2Gi" }));
    const expected = { outcome: "planned", claims: planned, bytes: 3 * 2 ** 20, fewestReplicas: 3 };
    assert.deepEqual(await cluster.run({ action: "check" }), expected);
    assert.deepEqual(
      [...new Set(volumeReplacementRbacRules({ ...NEW_VOLUMES_INPUT, action: "check" }).flatMap(({ verbs }) => verbs))],
      ["get"],
    );
  });

  it("deletes a claim with a uid precondition, and marks a trial eviction as a dry run", async () => {
    const asked: TlsApiRequest[] = [];
    const api = await startTlsApi((one) => ({ status: 200, body: { requests: asked.push(one) } }));
    try {
      const brokers = createBrokerVolumeClient(createInClusterApiClient(api.env, api.access), NEW_VOLUMES_INPUT);
      const claim = { name: "data-kafka-2", uid: "u1", volume: "data", class: null, size: "2Gi" };
      await brokers.deleteClaim({ ...claim, isOutdated: true, isDeleted: false });
      await brokers.evict("kafka-2", "u2", true);
    } finally {
      await api.stop();
    }
    assert.match(asked[0]?.body ?? "", /"preconditions":\{"uid":"u1"\}/);
    assert.deepEqual(
      asked.map(({ method, url }) => `${method} ${url}`),
      [
        "DELETE /api/v1/namespaces/kafka/persistentvolumeclaims/data-kafka-2",
        "POST /api/v1/namespaces/kafka/pods/kafka-2/eviction?dryRun=All",
      ],
    );
  });
});

describe("`next volumes`", () => {
  const OLD = { kafka: { storage: { class: "standard", data: "20Gi" } } };
  const NEW = { kafka: { storage: { class: "gp3", data: "10Gi" } } };

  /** Creates a stack whose file contains `next`. `steps` records the confirmation prompt and every change. */
  function stack(base: SettingsInput = {}, next: SettingsInput = NEW) {
    const settingsOf = (input: SettingsInput) => loadTestSettings(deepMergeSettings(base, input)).settings;
    const [settings, brokers] = [settingsOf(next), new VolumeReplacementCluster()];
    const setOf = ({ kafka }: typeof settings) => ({
      spec: { volumeClaimTemplates: volumeClaimTemplates(kafka.storage, {}) },
    });
    const state = { applied: settingsOf(OLD), failsAt: "", isRunning: false, otherChanges: [] as ChangedSetting[] };
    let set: object | undefined = setOf(state.applied);
    const steps: string[] = [];
    const pause = { isOn: false, covered: [] as string[] };
    const step = (name: string) => {
      if (pause.isOn) pause.covered.push(name);
      return state.failsAt === name ? Promise.reject(new Error(name)) : Promise.resolve(void steps.push(name));
    };
    brokers.template = { class: "gp3", size: "10Gi" };
    const own = (): VolumeReplacementContext => ({
      applied: state.applied,
      settings,
      say: () => undefined,
      confirm: () => step("confirm"),
      pause: {
        during: async (work) => {
          pause.isOn = true;
          await work();
          pause.isOn = false;
        },
        isLeftOver: () => Promise.resolve(pause.isOn),
        end: () => Promise.resolve(void Object.assign(pause, { isOn: false })),
      },
      preview: () => {
        const plan = planAfter({ applied: flattenAppliedSettings(state.applied) }, settings);
        const override = { path: "allowUnsafe", before: "[]", after: '[{"rule":"volume-shrunk"}]' };
        const changed = [override, ...plan.settings, ...state.otherChanges];
        const fingerprint = createPlanFingerprint({
          target: "",
          versions: "",
          settings: changed,
          state: "",
          steps: "",
        });
        return Promise.resolve(previewOf({ ...plan, settings: changed }, { fingerprint }));
      },
      up: async () => {
        await step("up");
        [state.applied, set] = [settings, set ?? setOf(settings)];
      },
      cluster: {
        isRunning: () => Promise.resolve(state.isRunning),
        hasClass: (name) => Promise.resolve(name === "gp3"),
        readSet: () => Promise.resolve(set as V1StatefulSet | undefined),
        orphanPods: async () => {
          await step("orphan");
          set = undefined;
        },
        run: async (order) => {
          if (order.action === "replace") await step("replace");
          return brokers.run({ ...order, votes: true }, order.action === "check" ? 30 : 600);
        },
      },
    });
    /** Adds a pod annotation as `kubectl rollout restart` does. */
    const annotate = (manager: string, more: object = {}, operation = "Update") => {
      const template = { metadata: { annotations: { restartedAt: "today" } } };
      const owned = { "f:metadata": { "f:annotations": { "f:restartedAt": {} } }, ...more };
      const managedFields = [{ manager, operation, fieldsV1: { "f:spec": { "f:template": owned } } }];
      set = { metadata: { managedFields }, spec: { ...setOf(state.applied).spec, template } };
    };
    const scale = () => {
      const managedFields = [{ manager: "kubectl-edit", fieldsV1: { "f:spec": { "f:replicas": {} } } }];
      set = { metadata: { managedFields }, spec: { ...setOf(state.applied).spec, replicas: 4 } };
    };
    return { state, steps, pause, brokers, annotate, scale, run: () => replaceBrokerVolumes(own()) };
  }

  it("asks for confirmation, recreates the StatefulSet, replaces the claims, and then has nothing to do", async () => {
    const { run, steps, brokers } = stack();
    assert.deepEqual(await run(), ["data-kafka-2", "data-kafka-1", "data-kafka-0"]);
    assert.deepEqual(await run(), []);
    assert.deepEqual(
      [steps, brokers.lost],
      [
        ["confirm", "orphan", "up", "replace"],
        [2, 1, 0],
      ],
    );
  });

  it("refuses to recreate a StatefulSet whose pod template was edited, because its pods would restart", async () => {
    const [restarted, copied, byTool] = [stack(), stack(), stack()];
    restarted.annotate("kubectl-rollout");
    copied.annotate("pulumi-kubernetes", { "f:spec": { "f:serviceAccount": {} } }, "Apply");
    byTool.annotate("reloader");
    const cases = [
      [restarted, /annotations\.restartedAt.*additions\.kafka\.annotations/s],
      [copied, /annotations\.restartedAt.*additions\.kafka\.annotations/s],
      [byTool, /annotations\.restartedAt.*`kubectl -n kafka edit statefulset kafka`/s],
    ] as const;
    for (const [{ run, steps }, reason] of cases) {
      await assert.rejects(run(), reason);
      assert.deepEqual(steps, []);
    }
  });

  it("accepts an edit outside the pod template, and any edit if the StatefulSet is not recreated", async () => {
    const { run, annotate, scale } = stack();
    scale();
    assert.equal((await run()).length, 3);
    annotate("kubectl-rollout");
    assert.deepEqual(await run(), []);
  });

  it("resumes after a failure of any step", async () => {
    const rest = { confirm: ["orphan", "up"], orphan: ["orphan", "up"], up: ["orphan", "up"], replace: [] };
    for (const [failsAt, again] of Object.entries(rest)) {
      const { run, steps, state, brokers } = stack();
      state.failsAt = failsAt;
      await assert.rejects(run(), new RegExp(failsAt));
      assert.deepEqual(brokers.lost, []);
      [state.failsAt, steps.length] = ["", 0];
      await run();
      assert.deepEqual(steps, ["confirm", ...again, "replace"], failsAt);
    }
  });

  it("makes every change while the stack is paused", async () => {
    const { run, pause } = stack();
    await run();
    assert.deepEqual(pause, { isOn: false, covered: ["orphan", "up", "replace"] });
  });

  it("ends the pause of an interrupted run whose Job has continued, but only after a confirmation", async () => {
    for (const isRunning of [true, false]) {
      const { run, state, pause } = stack();
      await run();
      [pause.isOn, state.isRunning, state.failsAt] = [true, isRunning, "confirm"];
      await assert.rejects(run(), /confirm/);
      assert.equal(pause.isOn, true);
      state.failsAt = "";
      await run();
      assert.equal(pause.isOn, false);
    }
  });

  it("follows the running Job of an earlier command, and skips the other steps", async () => {
    const { run, steps, state } = stack();
    state.isRunning = true;
    await run();
    assert.deepEqual(steps, ["replace"]);
  });

  it("refuses an unsupported or unhealthy stack before it changes anything", async () => {
    const combined = (replicas: number, quorum: "static" | "dynamic") =>
      ({ kafka: { replicas }, controllers: { mode: "combined" }, coordination: { quorum } }) as const;
    const storage = (own: object) => ({ kafka: { storage: { ...NEW.kafka.storage, ...own } } });
    const [pending, behind] = [stack(), stack()];
    const recovered = stack(combined(3, "dynamic"));
    const { applied } = recovered.state;
    const emptyVoters = ["kafka-0", "kafka-1", "kafka-2"];
    recovered.state.applied = { ...applied, coordination: { ...applied.coordination, emptyVoters } };
    pending.state.otherChanges = [{ path: "controllers.storage.data", before: '"10Gi"', after: '"5Gi"' }];
    change(behind.brokers, 0, { lags: true });
    const cases = [
      [stack(combined(1, "dynamic")), /only one broker/],
      [stack(combined(3, "static")), /static quorum/],
      [stack({ coordination: { mode: "zookeeper" } }), /ZooKeeper/],
      [recovered, /coordination\.emptyVoters lists kafka-0, kafka-1, kafka-2/],
      [stack({}, storage({ data: "30Gi" })), /larger than the deployed size/],
      [stack({}, storage({ class: null })), /the name of the default StorageClass/],
      [stack({}, storage({ class: "gp4" })), /"gp4", expected a StorageClass/],
      [pending, /also changes controllers\.storage\.data/],
      [behind, /under-replicated/],
    ] as const;
    for (const [{ run, steps }, reason] of cases) {
      await assert.rejects(run(), reason);
      assert.deepEqual(steps, []);
    }
    await stack(combined(3, "dynamic")).run();
  });
});
