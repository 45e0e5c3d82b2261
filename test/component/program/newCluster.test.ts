/** Tests the order in which a new cluster's resources are registered while its steps overlap. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import * as pulumi from "@pulumi/pulumi";
import type { SettingsInput } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { kafkaPlatform } from "../../../index.ts";
import { checkDeployment } from "../../../stacks/checkDeployment.ts";
import { resolvePlatformOptions } from "../../../stacks/embedding/options.ts";
import type { JobExitWait } from "../../../stacks/newCluster/overlap.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import type { ExistingVolumes } from "../../../stacks/state/existingVolumes.ts";
import { dependenciesOf } from "../../support/mocks/invariants.ts";
import type { RecordOptions } from "../../support/mocks/record.ts";
import { ALL_COMPONENTS_STACK, STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { type RecordedResource, runWithMocks } from "../../support/mocks/world.ts";
import { BROKER_POOLS } from "../../support/settings/brokerPools.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const STACK = {
  preset: "none",
  controllers: { mode: "combined" },
  security: { mode: "scram-tls" },
  clients: { namespaces: { shop: { create: true } } },
  topics: { items: { orders: { partitions: 3 } } },
  users: { items: { app: { namespaces: ["shop"], roles: [{ role: "consumer", topics: ["orders"] }] } } },
} satisfies SettingsInput;
const combined = (): Settings => loadTestSettings(STACK).settings;
const dedicated = (): Settings => loadTestSettings({ ...STACK, controllers: { mode: "dedicated" } }).settings;

const register = (settings: Settings, waitForJobExit?: JobExitWait) =>
  registerPlatform(settings, createProviders(settings), STUB_PROGRAMS, undefined, undefined, { waitForJobExit });
const deploy = async (settings: Settings, waitForJobExit?: JobExitWait) =>
  (await runWithMocks(() => register(settings, waitForJobExit))).resources;

const neverExits: JobExitWait = () => new Promise(() => undefined);
const cannotList: JobExitWait = () => Promise.reject(new Error("forbidden"));

/** Replaces outputs of each Job, which the mocks would complete at once. */
const changeJobs = (change: (job: pulumi.Resource) => object): void => {
  pulumi.runtime.registerStackTransformation(({ resource, type }) => {
    if (type.endsWith(":Job")) queueMicrotask(() => void Object.assign(resource, change(resource)));
    return undefined;
  });
};

/** Returns the names of all resources that a resource waits for, directly or indirectly. */
function awaitedBy(resources: readonly RecordedResource[], name: string): Set<string> {
  const start = resources.find((resource) => resource.name === name);
  assert.ok(start, name);
  const urns = new Set(dependenciesOf(resources, start.urn));
  for (const urn of urns) for (const next of dependenciesOf(resources, urn)) urns.add(next);
  return new Set(resources.filter(({ urn, custom }) => custom && urns.has(urn)).map((resource) => resource.name));
}

describe("the steps of a new cluster", function () {
  // The whole program bundles the agent.
  this.timeout(120_000);

  it("create Services, ConfigMaps and client namespaces while the previous Job runs", async () => {
    const resources = await deploy(combined(), neverExits);
    assert.ok(!awaitedBy(resources, "brokers-headless").has("preflight-check"));
    assert.ok(!awaitedBy(resources, "topics-files").has("brokers-restart"));
    assert.ok(!awaitedBy(resources, "clients-shop-namespace").has("topics-reconcile"));
  });

  it("store dependencies with which `destroy` removes the clients first, then the nodes, and then what the nodes need", async () => {
    const resources = await deploy(dedicated(), () => Promise.resolve(true));
    const order = ["clients-shop-user-app", "topics-files", "brokers-nodes", "controllers-nodes", "logins-admin"];
    for (const [index, name] of order.slice(1).entries())
      assert.ok(awaitedBy(resources, order[index] ?? "").has(name), name);
    assert.ok(awaitedBy(resources, "topics-drift").has("brokers-nodes"));
  });

  it("keep every dependency of the pods and of the clients' files if the Jobs fail or are skipped", async () => {
    const FAILED = { conditions: [{ type: "Failed", status: "True" }] };
    const stacks = [combined, dedicated, () => loadTestSettings(BROKER_POOLS).settings, ALL_COMPONENTS_STACK.settings];
    for (const settings of stacks) {
      const ordinary = await deploy(settings());
      const { resources: overlapped } = await runWithMocks(() => {
        let count = 0;
        changeJobs(() => ({ status: pulumi.output(count++ % 2 === 0 ? FAILED : undefined) }));
        return register(settings(), cannotList);
      });
      const objects = (resources: readonly RecordedResource[]) =>
        Object.fromEntries(resources.map(({ urn, inputs, options }) => [urn, [inputs, { ...options, dependsOn: [] }]]));
      assert.deepEqual(objects(overlapped), objects(ordinary));
      const effective = ordinary.filter(({ type, name }) =>
        (name.startsWith("clients-") ? /:(Secret|ConfigMap)$/ : /:(Job|CronJob|StatefulSet|Deployment)$/).test(type),
      );
      for (const { name } of effective) {
        const kept = awaitedBy(overlapped, name);
        // Only the drift check is created after the reconcile Job, and the clients do not need it.
        const lost = [...awaitedBy(ordinary, name)].filter((other) => !kept.has(other) && other !== "topics-drift");
        assert.deepEqual(lost, [], name);
      }
    }
  });

  it("have the dependencies of the preview if a Job completes unseen, because `pulumi up --plan` rejects any others", async () => {
    const dependencies = async (waitForJobExit: JobExitWait, preview: boolean) => {
      const { resources } = await runWithMocks(() => register(dedicated(), waitForJobExit), { preview });
      return Object.fromEntries(resources.map(({ urn }) => [urn, [...dependenciesOf(resources, urn)].sort()]));
    };
    const planned = await dependencies(neverExits, true);
    for (const wait of [neverExits, cannotList, () => Promise.resolve(false)])
      assert.deepEqual(await dependencies(wait, false), planned);
  });

  it("watch the nodes instead of the pod of their restart Job", async () => {
    const watched: (readonly string[])[] = [];
    await deploy(dedicated(), ({ statefulSets }) => {
      watched.push(statefulSets);
      return Promise.resolve(true);
    });
    assert.deepEqual(watched, [[], [], [dedicated().names.controllers], ["kafka"], []]);
  });

  it("continue when a Job's pod has exited, and not before", async () => {
    const events: string[] = [];
    const exitsLater: JobExitWait = async ({ name }) => {
      await sleep(100);
      events.push(`${name.replace(/-[\da-f]{8}$/, "")} exits`);
      return true;
    };
    const watched = ["preflight-check", "brokers-nodes", "topics-reconcile", "clients-shop-user-app"];
    const { one, resources } = await runWithMocks(() => {
      pulumi.runtime.registerStackTransformation(({ resource, name }) => {
        if (watched.includes(name)) queueMicrotask(() => void resource.urn.apply(() => events.push(name)));
        return undefined;
      });
      // Each Job's outputs are held back as if Kubernetes were still finishing it.
      const jobsComplete = sleep(1_500);
      changeJobs(({ urn }) => ({
        urn: urn.apply((value) => jobsComplete.then(() => value)),
        status: pulumi.output(jobsComplete),
      }));
      return register(combined(), exitsLater);
    });
    const comesAfter = (later: string, earlier: string) =>
      events.includes(earlier) && events.indexOf(later) > events.indexOf(earlier);
    assert.ok(comesAfter("preflight-check", "kafka-agent-image exits"), events.join());
    assert.ok(comesAfter("brokers-nodes", "kafka-preflight exits"), events.join());
    assert.ok(comesAfter("topics-reconcile", "kafka-restart-brokers exits"), events.join());
    assert.ok(comesAfter("clients-shop-user-app", "kafka-topics-init exits"), events.join());
    assert.ok(!awaitedBy(resources, "clients-shop-user-app").has("topics-reconcile"));
    assert.ok(one("Job", "brokers-restart").options.dependsOn.includes(one("Job", "preflight-check").urn));
  });

  it("overlap only if no deployment has finished, and the namespace has neither volumes nor the identity Secret", async () => {
    const overlaps = async (volumes: ExistingVolumes | Error, options: RecordOptions = {}) => {
      let hasWait: boolean | undefined;
      await runWithMocks(async () => {
        const checked = await checkDeployment(STACK, await resolvePlatformOptions({}), {
          skipClusterChecks: true,
          lookups: {
            findVolumes: () => (volumes instanceof Error ? Promise.reject(volumes) : Promise.resolve(volumes)),
            findOwners: () => Promise.resolve([]),
            findOccupants: () => Promise.resolve(undefined),
            findTraits: () => Promise.resolve({}),
            listLiveObjects: () => Promise.resolve([]),
            waitForJobExit: () => Promise.resolve(true),
          },
        });
        hasWait = checked.waitForJobExit !== undefined;
      }, options);
      return hasWait;
    };
    assert.equal(await overlaps({ claims: [] }), true);
    assert.equal(await overlaps({ claims: ["data-kafka-0"] }), false);
    assert.equal(await overlaps({ claims: [], drawn: {} }), false);
    assert.equal(await overlaps(new Error("no answer")), false);
    const { outputs } = await runWithMocks(() => kafkaPlatform(STACK, () => Promise.resolve({ claims: [] })));
    assert.equal(await overlaps({ claims: [] }, { lastOutputs: outputs }), false);
  });
});
