/** Tests the restart and drain Jobs of a deployment, and their place among the other objects. */
import assert from "node:assert/strict";
import type { RolloutState } from "../../../../components/context.ts";
import { preflightCommand, restartOutdatedCommand } from "../../../../components/rollout/job/index.ts";
import type { PodSetWork } from "../../../../components/rollout/job/restart/outdated.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { filterByKind } from "../../../../components/shared/objects.ts";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { platformComponentSpecs } from "../../../../stacks/contents.ts";
import { createPlatformContext } from "../../../../stacks/context.ts";
import { readCommandInput } from "../../../support/agent/commandInputs.ts";
import { TUESDAY_NIGHT } from "../../../support/maintenance/decisions.ts";
import { STUB_PROGRAMS } from "../../../support/mocks/stacks.ts";
import { BROKER_POOLS } from "../../../support/settings/brokerPools.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const DEDICATED = { controllers: { mode: "dedicated", replicas: 3 }, kafka: { replicas: 3 } } as const;
const UNCHANGED: PodSetWork = { existing: 3, restart: "none" };

function deployment(input: SettingsInput = DEDICATED, rollout: RolloutState = { number: 2 }) {
  const specs = platformComponentSpecs(createPlatformContext(loadTestSettings(input).settings, STUB_PROGRAMS, rollout));
  const component = (id: string) => specs.find((spec) => spec.id === id) ?? assert.fail(`no component ${id}`);
  const job = (id: string) => filterByKind([component(id)], "Job").at(-1) ?? assert.fail(`no Job in ${id}`);
  const inputOf = (role: string) => readCommandInput(restartOutdatedCommand, { inputs: job(role) });
  return { specs, component, job, inputOf };
}

describe("the restart Jobs", () => {
  it("are the only way in which the pods of a role restart, and each role waits for the role before it", () => {
    const coordination = { mode: "zookeeper", phase: "dual-write" } as const;
    const { specs, component, job } = deployment({ coordination, kafka: { version: "3.9.2" } });
    const sets = filterByKind(specs, "StatefulSet");
    assert.equal(sets.length, 3);
    for (const set of sets) {
      assert.deepEqual(getAtPath(set, ["body", "spec", "updateStrategy"]), { type: "OnDelete" });
      assert.equal(set.annotations?.["pulumi.com/skipAwait"], "true");
    }
    for (const [earlier, role] of [
      ["preflight", "zookeeper"],
      ["zookeeper", "controllers"],
      ["controllers", "brokers"],
    ] as const) {
      assert.ok(component(role).after?.includes(earlier), role);
      assert.match(job(role).name, new RegExp(`^kafka-restart-${role}-[0-9a-f]{8}$`));
      assert.deepEqual(job(role).after, ["nodes", "budget"]);
    }
  });

  it("are left as they are if their role has no work, unless the previous deployment did not finish", () => {
    const idleRoles = (kafka: PodSetWork, isResumed = false) => {
      const podWork = { isResumed, sets: { kafka, "kafka-controller": UNCHANGED } };
      const { job } = deployment(DEDICATED, { number: 2, podWork });
      return ["controllers", "brokers"].filter((role) => job(role).options?.ignoreChanges?.join() === "metadata,spec");
    };
    assert.deepEqual(idleRoles(UNCHANGED), ["controllers", "brokers"]);
    assert.deepEqual(idleRoles(UNCHANGED, true), []);
    for (const change of [{ restart: "changed" }, { restart: "reverted" }, { existing: 2 }, { existing: 4 }] as const)
      assert.deepEqual(idleRoles({ ...UNCHANGED, ...change }), ["controllers"]);
  });

  it("get the windows only if their restart needs one, with the existing pods that restart up to their role", () => {
    const changed = { existing: 2, restart: "changed" } as const;
    const windows = (controllers: PodSetWork, kafka: PodSetWork, needsWindow = true) => {
      const podWork = { isResumed: false, needsWindow, sets: { kafka, "kafka-controller": controllers } };
      const { inputOf } = deployment({ ...DEDICATED, ...TUESDAY_NIGHT }, { number: 2, podWork });
      return ["controllers", "brokers"].map((role) => inputOf(role).window);
    };
    const controllers = { role: "controllers", sets: [{ name: "kafka-controller", replicas: 2 }] };
    const brokers = { role: "brokers", sets: [{ name: "kafka", replicas: 2 }] };
    const windowOf = (...roles: object[]) => ({ ...TUESDAY_NIGHT, roles });
    assert.deepEqual(windows(changed, changed), [windowOf(controllers), windowOf(controllers, brokers)]);
    assert.deepEqual(windows(UNCHANGED, changed), [undefined, windowOf(brokers)]);
    assert.deepEqual(windows(changed, { existing: 2, restart: "none" }), [windowOf(controllers), undefined]);
    assert.deepEqual(windows(changed, changed, false), [undefined, undefined]);
  });

  it("run again for a second change of the template, unlike the preflight and settle Jobs", () => {
    const names = (number: number, maxRequests: string) => {
      const kafka = { replicas: 3, config: { "queued.max.requests": maxRequests } };
      const { job } = deployment({ ...DEDICATED, kafka }, { number });
      return ["preflight", "brokers", "settle"].map((id) => job(id).name);
    };
    const [first, second] = [names(2, "600"), names(3, "700")];
    assert.deepEqual(
      first.map((name, index) => name === second[index]),
      [true, false, true],
    );
  });

  it("run again if the template changes after a first deployment that failed, whose number is used again", () => {
    const name = (heap: string) =>
      deployment({ ...DEDICATED, kafka: { heap } }, { number: 1, isNew: true }).job("brokers").name;
    assert.notEqual(name("256m"), name("300m"));
  });

  it("get the pools in the order of kafka.restartFirst, with their node ids", () => {
    const { inputOf } = deployment({ ...BROKER_POOLS, kafka: { ...BROKER_POOLS.kafka, restartFirst: "fast" } });
    assert.deepEqual(
      inputOf("brokers").sets.map(({ name, firstId, replicas }) => [name, firstId, replicas]),
      [
        ["kafka-fast", 30, 1],
        ["kafka", 0, 2],
        ["kafka-a", 10, 2],
      ],
    );
  });

  it("get the size of the brokers' batches, which is at most half of the brokers", () => {
    const sizes = (replicas: number) => {
      const { inputOf } = deployment({ ...DEDICATED, kafka: { replicas, maxConcurrentRestarts: 4 } });
      return ["controllers", "brokers"].map((role) => inputOf(role).batchSize);
    };
    assert.deepEqual([12, 6, 3].map(sizes), [
      [undefined, 4],
      [undefined, 3],
      [undefined, undefined],
    ]);
  });

  it("may roll back only the StatefulSets that get a new template, and only if the plan has no obstacle", () => {
    const sets = { kafka: { existing: 3, restart: "changed" }, "kafka-controller": UNCHANGED } as const;
    const inputs = (rollbackObstacle?: string) => {
      const { inputOf } = deployment(DEDICATED, { number: 2, podWork: { isResumed: false, sets, rollbackObstacle } });
      return ["controllers", "brokers"].map((role) => JSON.stringify(inputOf(role).rollback)).join();
    };
    assert.match(inputs(), /^,\{"templates":\{"kafka":"\w{8}"\}\}$/);
    assert.equal(inputs("a reason"), ',{"obstacle":"a reason"}');
    assert.equal(deployment(DEDICATED, { number: 1, isRendered: true }).inputOf("brokers").rollback, undefined);
  });

  it("have the permissions for a rollback only with the repair's list", () => {
    const readsList = (enabled: boolean, rollout?: RolloutState) => {
      const roles = filterByKind([deployment({ repair: { enabled } }, rollout).component("preflight")], "Role");
      return JSON.stringify(roles).includes("kafka-restore-objects-list-0");
    };
    assert.deepEqual(
      [readsList(true), readsList(false), readsList(true, { number: 1, isRendered: true })],
      [true, false, false],
    );
  });

  it("skip their checks only if allowUnsafe lists the rule `preflight`", () => {
    const allowUnsafe = [{ rule: "preflight", reason: "broker 2 is lost", until: "2027-01-01" }];
    const checks = [{}, { allowUnsafe }].map((input) => deployment(input).inputOf("brokers").checks);
    assert.deepEqual(checks, [true, false]);
  });

  it("may stop only the pods of the nodes", () => {
    const role = filterByKind(deployment().specs, "Role").find(({ name }) => name === "kafka-rollout");
    const rules = role?.body.rules as readonly { resources: string[]; verbs: string[]; resourceNames?: string[] }[];
    const stopping = rules.filter(({ resources, verbs }) =>
      /^pods.* .*(create|delete)/.test(`${resources.join()} ${verbs.join()}`),
    );
    const pods = ["kafka-controller", "kafka"].flatMap((set) => [0, 1, 2].map((ordinal) => `${set}-${ordinal}`));
    assert.deepEqual(
      stopping.map(({ resourceNames }) => resourceNames),
      [pods, pods],
    );
  });
});

describe("the drain Job", () => {
  it("exists only for a scale-down, and runs after the controllers and right before the brokers", () => {
    assert.ok(!deployment().specs.some(({ id }) => id === "drain"));
    const { component, job } = deployment(DEDICATED, { number: 2, formerBrokers: 5 });
    assert.ok(component("drain").after?.includes("controllers"));
    assert.ok(component("brokers").after?.includes("drain"));
    const { former, hasRestartJobs, nodes } = readCommandInput(preflightCommand, { inputs: job("drain") });
    assert.deepEqual([former, hasRestartJobs, nodes], [5, true, undefined]);
  });
});
