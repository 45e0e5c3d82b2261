/** Tests that the restart Jobs get exactly the restarts that the plan announces, and what the plan says about live pods. */
import assert from "node:assert/strict";
import { describePodSets } from "../../../../components/podTemplates.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { formatProblemBlock } from "../../../../components/shared/settings/problem.ts";
import { planChanges } from "../../../../stacks/plan/changes.ts";
import { parseRolloutRecord } from "../../../../stacks/state/formats.ts";
import { createRolloutRecord } from "../../../../stacks/state/interrupted.ts";
import { planPodChangesIfKnown } from "../../../../stacks/state/interruptedPods.ts";
import { readOversizedOrphans } from "../../../../stacks/state/livePods/orphans.ts";
import { readRolledOutTemplates } from "../../../../stacks/state/livePods/sets.ts";
import { findOutdatedPodWarnings, formatDownPodWarnings } from "../../../../stacks/state/livePods/warnings.ts";
import { findManualChanges, type LiveKubernetesObject } from "../../../../stacks/state/manualChanges.ts";
import { listStoppedNodeSets, planPodWork } from "../../../../stacks/state/podWork.ts";
import type { PreviousUpdate } from "../../../../stacks/state/read.ts";
import { formatRestartPlan, podTemplateDigests } from "../../../../stacks/state/restartPlan.ts";
import { begun, deployed, finished, settings } from "../../../support/settings/deployments.ts";
import { poolA } from "../../../support/settings/poolChanges.ts";

const heap = (size: string, replicas = 3): SettingsInput => ({ kafka: { heap: size, replicas } });
const [OLD, NEW] = [heap("700m"), heap("800m")];
const READY = { conditions: [{ type: "Ready", status: "True" }] };

/** Returns the brokers' StatefulSet with the template of `applied`, and one pod for each item of `pods`. */
function brokers(applied: SettingsInput, pods: readonly SettingsInput[], lastStatus: object = READY) {
  const setOf = (input: SettingsInput) => {
    const { digest, template } = describePodSets(settings(input)).find(({ name }) => name === "kafka") ?? assert.fail();
    return { digest, template: JSON.parse(JSON.stringify(template)) as { metadata: object; spec: object } };
  };
  const status = {
    observedGeneration: 2,
    updateRevision: setOf(applied).digest,
    replicas: pods.length,
    updatedReplicas: pods.filter((input) => input === applied).length,
    readyReplicas: pods.length - (lastStatus === READY ? 0 : 1),
  };
  const spec = { replicas: 3, template: setOf(applied).template };
  const objects: unknown[] = [
    { kind: "StatefulSet", metadata: { name: "kafka", generation: 2 }, spec, status },
    ...pods.map(setOf).map(({ digest, template }, ordinal) => ({
      kind: "Pod",
      metadata: { ...template.metadata, name: `kafka-${ordinal}`, labels: { "controller-revision-hash": digest } },
      spec: template.spec,
      status: ordinal === pods.length - 1 ? lastStatus : READY,
    })),
  ];
  return objects as LiveKubernetesObject[];
}

describe("a StatefulSet that was deleted by hand", () => {
  const combined: SettingsInput = { controllers: { mode: "combined" } };
  const service = JSON.parse('{"kind":"Service","metadata":{"name":"kafka"}}') as LiveKubernetesObject;
  const isNoticed = (live: LiveKubernetesObject[]) =>
    listStoppedNodeSets(deployed(combined), settings(combined), live).length > 0;
  const all = brokers(combined, [combined, combined, combined]);

  it("makes the Jobs run again if its pods are gone too", () => {
    assert.equal(isNoticed([service]), true);
  });

  it("is noticed while its pods are still stopping", () => {
    const stopping = all.map((object) => ({
      ...object,
      metadata: { name: object.metadata?.name ?? "", deletionTimestamp: new Date() },
    }));
    assert.equal(isNoticed([service, ...stopping]), true);
  });

  it("has only new pods for the restart Job, which must wait for all of them", () => {
    assert.equal(
      planPodWork(deployed(combined), settings(combined), {
        stoppedSets: listStoppedNodeSets(deployed(combined), settings(combined), [service]),
      })?.sets["kafka"]?.existing,
      0,
    );
  });

  it("has a restart in the plan only for the pods that still run", () => {
    const headings = (live: LiveKubernetesObject[]): string[] =>
      formatRestartPlan(planChanges(deployed(OLD), settings(NEW), { live }).restarts.nodeSets).filter((line) =>
        line.startsWith("brokers: "),
      );
    const [set = assert.fail(), ...pods] = brokers(OLD, [OLD, OLD, OLD]);
    assert.deepEqual(headings([service]), ["brokers: kafka-0 to kafka-2 start again after a manual deletion"]);
    assert.deepEqual(headings([service, ...pods.toSpliced(1, 1)]), [
      "brokers: kafka-1 starts again after a manual deletion",
      "brokers: kafka-0, kafka-2 restart, one at a time, because of",
    ]);
    assert.equal(headings([service, ...pods.slice(2)]).at(-1), "brokers: kafka-2 restarts, because of");
    for (const live of [[service, ...pods], [service, set], [], Object.assign([service], { lacksPods: true })])
      assert.deepEqual(headings(live), ["brokers: kafka-0 to kafka-2 restart, one at a time, because of"]);
  });

  it("rules out a rollback, in the plan and for the Job, if none of its pods is left", () => {
    const stack = (size: string): SettingsInput => ({ ...combined, ...heap(size), repair: { enabled: true } });
    const [previous, next] = [deployed(stack("700m")), settings(stack("800m"))];
    const obstacles = (live: LiveKubernetesObject[]) => [
      planChanges(previous, next, { live }).restarts.rollback?.obstacle,
      planPodWork(previous, next, { live })?.rollbackObstacle,
    ];
    assert.deepEqual(obstacles([service]), Array(2).fill("StatefulSet kafka was deleted together with its pods"));
    assert.deepEqual(obstacles([service, ...all.slice(2)]), [undefined, undefined]);
  });

  it("is not reported if its pods still run, or if nothing could be listed", () => {
    assert.equal(isNoticed([service, ...all]), false);
    assert.equal(isNoticed([service, ...all.filter(({ kind }) => kind === "Pod")]), false);
    assert.equal(isNoticed([]), false);
  });
});

describe("a StatefulSet that was scaled up by hand, and then deleted without its pods", () => {
  const orphans = (count: number) => brokers(OLD, Array<SettingsInput>(count).fill(OLD)).slice(1);
  async function plan(live: LiveKubernetesObject[], next = OLD) {
    const [previous, wanted] = [deployed(OLD), settings(next)];
    const rolledOut = readOversizedOrphans(previous, wanted, live);
    const lines = formatRestartPlan(planPodChangesIfKnown(previous, wanted, rolledOut) ?? []);
    const { hasExtraNodes } = await findManualChanges(previous, wanted, () => Promise.resolve(live), { rolledOut });
    return { lines: lines.filter((line) => line.startsWith("brokers: ")), hasExtraNodes };
  }

  it("has its additional brokers drained and listed, even if one of them is gone", async () => {
    assert.deepEqual(await plan(orphans(5).toSpliced(3, 1)), {
      lines: ["brokers: kafka-3 to kafka-4 are removed, but their volumes stay"],
      hasExtraNodes: true,
    });
  });

  it("keeps the brokers that the stack file now has", async () => {
    assert.equal((await plan(orphans(4), heap("700m", 4))).hasExtraNodes, false);
  });

  it("needs no Job if only the deployed brokers are left", async () => {
    assert.deepEqual(await plan(orphans(3)), { lines: [], hasExtraNodes: false });
  });
});

describe("a StatefulSet that was scaled down by hand", () => {
  function scaledTo(replicas: number, ownedSpec: object = { "f:template": {} }): LiveKubernetesObject[] {
    const [set = assert.fail(), ...pods] = brokers(OLD, [OLD, OLD, OLD].slice(0, replicas));
    const managedFields = [{ manager: "pulumi-kubernetes-1a", fieldsV1: { "f:spec": ownedSpec } }];
    const status = { observedGeneration: 2, replicas, ...(replicas > 0 && { updatedReplicas: replicas }) };
    const spec = { replicas, template: {} };
    const scaled = { ...set, metadata: { name: "kafka", generation: 2, managedFields }, spec, status };
    return [scaled, ...pods];
  }
  function existingPods(live: LiveKubernetesObject[], next = OLD): number | undefined {
    const stoppedSets = listStoppedNodeSets(deployed(OLD), settings(next), live);
    return planPodWork(deployed(OLD), settings(next), { stoppedSets })?.sets["kafka"]?.existing;
  }

  it("makes the restart Job wait for the pods that return", () => {
    assert.deepEqual([existingPods(scaledTo(0)), existingPods(scaledTo(2), NEW)], [0, 2]);
  });

  it("has a restart in the plan only for the pods that are left", () => {
    const headings = (live: LiveKubernetesObject[]): string[] =>
      formatRestartPlan(planPodChangesIfKnown(deployed(OLD), settings(NEW), readRolledOutTemplates(live)) ?? []).filter(
        (line) => line.startsWith("brokers: "),
      );
    assert.deepEqual(headings(scaledTo(0)), ["brokers: kafka-0 to kafka-2 start again after a manual scale-down"]);
    assert.deepEqual(headings(scaledTo(2)), [
      "brokers: kafka-2 starts again after a manual scale-down",
      "brokers: kafka-0 to kafka-1 restart, one at a time, because of",
    ]);
    assert.deepEqual(headings(scaledTo(4)), [
      "brokers: kafka-3 is removed, but its volume stays",
      "brokers: kafka-0 to kafka-2 restart, one at a time, because of",
    ]);
  });

  it("has a restart, and no addition, in the plan for a pod that somebody has added before the stack file did", () => {
    const changes = planPodChangesIfKnown(
      deployed(OLD),
      settings(heap("800m", 5)),
      readRolledOutTemplates(scaledTo(4)),
    );
    assert.deepEqual(
      formatRestartPlan(changes ?? []).filter((line) => line.startsWith("brokers: ")),
      ["brokers: kafka-4 is added", "brokers: kafka-0 to kafka-3 restart, one at a time, because of"],
    );
  });

  it("has its stopped pods in the warning about pods that are down, but not the pods that the deployment adds", () => {
    const [warning = ""] = formatDownPodWarnings(deployed(OLD), settings(heap("700m", 4)), scaledTo(1));
    assert.match(
      warning,
      /^2 pods are down.*\n {2}kafka-1 was stopped by a manual scale-down.*\n {2}kafka-2 was stopped/,
    );
  });

  it("is not reported if the provider has set the size, or if the stack file has followed", () => {
    assert.deepEqual(listStoppedNodeSets(deployed(OLD), settings(OLD), scaledTo(2, { "f:replicas": {} })), []);
    assert.deepEqual(listStoppedNodeSets(deployed(heap("700m", 4)), settings(OLD), scaledTo(3)), []);
  });
});

describe("the work of the restart Jobs", () => {
  const interrupted = (): PreviousUpdate => begun(deployed(OLD), NEW);
  /** Returns the work for one StatefulSet, and the lines of the plan about it. */
  function plan(previous: PreviousUpdate, next: SettingsInput, live: LiveKubernetesObject[] = [], name = "kafka") {
    const rolledOut = readRolledOutTemplates(live);
    const changes = planPodChangesIfKnown(previous, settings(next), rolledOut) ?? [];
    const text = formatRestartPlan(changes.filter((change) => change.name === name)).join("\n");
    const { restart } = planPodWork(previous, settings(next), { rolledOut })?.sets[name] ?? assert.fail();
    assert.equal(restart !== "none", /-\d restart/.test(text), text);
    return { restart, text };
  }

  it("is unknown before the first deployment has finished", () => {
    assert.equal(planPodWork(begun({}, OLD), settings(OLD)), undefined);
  });

  it("restarts pods for a new template, but not for a new size or because they are outdated", () => {
    assert.equal(plan(deployed(OLD), NEW).restart, "changed");
    assert.equal(plan(deployed(OLD), heap("700m", 4)).restart, "none");
    assert.equal(plan(deployed(OLD), OLD, brokers(OLD, [NEW, NEW, NEW])).restart, "none");
  });

  it("restarts no pod when a refresh undoes a manual edit of the template", () => {
    assert.equal(plan(deployed(OLD), OLD, brokers(NEW, [OLD, OLD, OLD])).restart, "none");
    assert.equal(plan(deployed(OLD), OLD, brokers(NEW, [OLD, OLD, NEW])).restart, "none");
  });

  it("does not promise to restart the pods to which somebody has already given the change by hand", () => {
    const firstLine = (...pods: SettingsInput[]) => plan(deployed(OLD), NEW, brokers(NEW, pods)).text.split("\n")[0];
    assert.equal(
      firstLine(NEW, OLD, OLD),
      "brokers: kafka-0 to kafka-2 restart, one at a time, unless a manual change has done so, because of",
    );
    assert.equal(firstLine(OLD, OLD, OLD), "brokers: kafka-0 to kafka-2 restart, one at a time, because of");
  });

  it("compares a change with the manual fix that an interrupted deployment has found, and does not blame the release", () => {
    const fix = heap("750m");
    const previous = { ...begun(deployed(OLD), fix), podTemplates: podTemplateDigests(settings(fix)) };
    assert.deepEqual(plan(previous, NEW, brokers(NEW, [NEW, OLD, OLD])).text.split("\n"), [
      "brokers: kafka-0 to kafka-2 restart, one at a time, unless a manual change has done so, because of",
      '  kafka.heap: "750m" → "800m"',
    ]);
    assert.equal(plan(previous, OLD).text.split("\n")[1], '  kafka.heap: "750m" → "700m"');
  });

  it("continues an interrupted restart until all pods have the template and are Ready", () => {
    assert.equal(plan(interrupted(), NEW).restart, "changed");
    for (const live of [
      brokers(OLD, [OLD, OLD, OLD]),
      brokers(NEW, [OLD, NEW, NEW]),
      brokers(NEW, [NEW, NEW, NEW], {}),
    ])
      assert.match(plan(interrupted(), NEW, live).text, /restart, one at a time, unless the interrupted deployment/);
    const { text } = plan(interrupted(), NEW, brokers(NEW, [NEW, NEW, NEW]));
    assert.match(text, /^brokers: no restart; the interrupted deployment has already applied/);
  });

  it("reverts an interrupted restart only if a pod may have its template", () => {
    const job = { kind: "Pod", metadata: { labels: { "job-name": "kafka-restart-brokers-0123abcd" } } };
    const untouched = brokers(NEW, [OLD, OLD, OLD]);
    const possible = [[], brokers(NEW, [OLD, OLD, NEW]), brokers(NEW, [NEW, NEW, NEW]), brokers(NEW, [OLD, OLD])];
    for (const live of [...possible, [...untouched, job]])
      assert.equal(plan(interrupted(), OLD, live).restart, "reverted");
    for (const live of [untouched, brokers(OLD, [OLD, OLD, OLD], {})])
      assert.deepEqual(plan(interrupted(), OLD, live), { restart: "none", text: "" });
  });

  it("recognises the image that the pods run although a policy has rewritten it", () => {
    const image = (name: string): SettingsInput => ({ kafka: { image: name } });
    const [first, pinned] = [image("a.test/kafka:1"), image(`mirror.test/kafka:1@sha256:${"0".repeat(64)}`)];
    const goBack = (attempt: string, running: SettingsInput) =>
      plan(begun(deployed(first), image(attempt)), first, brokers(running, [running, running, running])).restart;
    assert.equal(goBack("a.test/kafka:2", pinned), "none");
    assert.equal(goBack("a.test/kafka:2", image("mirror.test/kafka:2")), "reverted");
    assert.equal(goBack("b.test/kafka:1", pinned), "reverted");
  });

  it("compares the whole template if the record has only the digest of the interrupted deployment", () => {
    const last = interrupted();
    const former = { ...last, record: { ...(last.record ?? assert.fail()), edits: [] } };
    assert.equal(plan(former, OLD, brokers(OLD, [OLD, OLD, OLD])).restart, "none");
    assert.equal(plan(former, OLD, brokers(NEW, [NEW, NEW, NEW])).restart, "reverted");
  });

  it("announces the restart of pods that an interrupted deployment has added with another template", () => {
    const adding = begun(deployed(poolA(0)), poolA(2));
    assert.deepEqual(plan(adding, poolA(2), [], "kafka-a"), {
      restart: "none",
      text: "pool a: kafka-a-0 to kafka-a-1 are added, unless the interrupted deployment has done so",
    });
    assert.match(plan(adding, poolA(2, { heap: "900m" }), [], "kafka-a").text, /kafka-a-0 to kafka-a-1 restart/);
    assert.match(plan(begun(deployed(OLD), heap("700m", 4)), heap("800m", 4)).text, /kafka-0 to kafka-3 restart/);
  });

  it("runs for nodes that were added by hand, without repeating the restart of an earlier interruption", () => {
    const work = planPodWork(finished(interrupted(), OLD), settings(OLD), { mustRunJobs: true });
    assert.deepEqual([work?.isResumed, work?.sets["kafka"]], [true, { existing: 3, restart: "none" }]);
  });

  it("is empty after a deployment whose record has the field manualEdits, which is stored again as it is", () => {
    const last = deployed(OLD);
    const stored = { ...(last.record ?? assert.fail()), manualEdits: { number: 1, kept: ["kafka"], reverted: [] } };
    const previous = { ...last, record: parseRolloutRecord(stored) };
    assert.deepEqual(createRolloutRecord(settings(OLD), previous), stored);
    assert.deepEqual(plan(previous, OLD), { restart: "none", text: "" });
    assert.equal("manualEdits" in createRolloutRecord(settings(NEW), previous), false);
  });
});

describe("the templates that pods run", () => {
  it("are read from the state only for ksqlDB", () => {
    const [set = assert.fail()] = brokers(OLD, [OLD, OLD, OLD]);
    const sets = [set, { ...set, metadata: { name: "ksqldb", generation: 2 } }];
    assert.deepEqual(Object.keys(readRolledOutTemplates(sets)), ["kafka"]);
    assert.deepEqual(Object.keys(readRolledOutTemplates([], sets)), ["ksqldb"]);
  });
});

describe("the plan's warnings about pods", () => {
  const outdated = (previous: PreviousUpdate, next: SettingsInput, live: LiveKubernetesObject[]): string =>
    findOutdatedPodWarnings(previous, settings(next), live).map(formatProblemBlock).join("\n");

  it("list outdated pods with the command that restarts them", () => {
    assert.match(
      outdated(deployed(OLD), OLD, brokers(OLD, [NEW, OLD, NEW])),
      /^kafka-0, kafka-2 have another pod template .*\n {2}\[pods-outdated\] .*\n.* restart <stack> --outdated`/,
    );
  });

  it("omit pods that the deployment restarts, or whose template it restores", () => {
    assert.equal(outdated(deployed(OLD), NEW, brokers(OLD, [NEW, OLD, NEW])), "");
    assert.equal(outdated(begun(deployed(OLD), NEW), OLD, brokers(NEW, [OLD, OLD, OLD])), "");
  });

  it("name a pod that is unschedulable, missing or not Ready for long, but not a pod that is starting", () => {
    const down = (live: LiveKubernetesObject[]): string =>
      formatDownPodWarnings(deployed(OLD), settings(OLD), live).join();
    const withCondition = (condition: object): string =>
      down(brokers(OLD, [OLD, OLD, OLD], { conditions: [{ status: "False", ...condition }] }));
    assert.match(
      withCondition({ type: "PodScheduled", message: "no volume." }),
      /^A pod is down.*\n {2}kafka-2 cannot be scheduled: no volume\.\n {2}See docs\/runbooks/,
    );
    assert.match(withCondition({ type: "Ready", lastTransitionTime: new Date(0) }), /kafka-2 is starting/);
    assert.equal(withCondition({ type: "Ready", lastTransitionTime: new Date() }), "");
    assert.match(down(brokers(OLD, [OLD, OLD])), /kafka-2 does not exist/);
    assert.equal(down(brokers(OLD, [OLD, OLD]).slice(0, 1)), "");
  });
});
