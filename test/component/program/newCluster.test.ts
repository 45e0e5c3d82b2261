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
    assert.ok(awaitedBy(resources, "brokers-headless").has("preflight-agent-image"));
    assert.ok(!awaitedBy(resources, "topics-files").has("brokers-restart"));
    assert.ok(!awaitedBy(resources, "clients-shop-namespace").has("topics-reconcile"));
  });

  it("keep every dependency of the pods and of the clients' files if no pod is seen to exit", async () => {
    const cannotList: JobExitWait = () => Promise.reject(new Error("forbidden"));
    const stacks = [combined, dedicated, () => loadTestSettings(BROKER_POOLS).settings, ALL_COMPONENTS_STACK.settings];
    for (const settings of stacks) {
      const [ordinary, overlapped] = [await deploy(settings()), await deploy(settings(), cannotList)];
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

  it("continue when a Job's pod has exited, and not before", async () => {
    const events: string[] = [];
    const exitsLater: JobExitWait = async (job) => {
      await sleep(100);
      events.push(`${job.replace(/-[\da-f]{8}$/, "")} exits`);
      return true;
    };
    const watched = ["preflight-check", "brokers-nodes", "topics-reconcile", "clients-shop-user-app"];
    const { one, resources } = await runWithMocks(() => {
      // The mocks complete a Job at once, so each Job's URN is held back as if Kubernetes were still finishing it.
      const jobsComplete = sleep(1_500);
      pulumi.runtime.registerStackTransformation(({ resource, name, type }) => {
        queueMicrotask(() => {
          const { urn } = resource;
          if (watched.includes(name)) urn.apply(() => events.push(name));
          if (type.endsWith(":Job"))
            Object.assign(resource, { urn: urn.apply((value) => jobsComplete.then(() => value)) });
        });
        return undefined;
      });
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
          findVolumes: () => (volumes instanceof Error ? Promise.reject(volumes) : Promise.resolve(volumes)),
          findOwners: () => Promise.resolve([]),
          findOccupants: () => Promise.resolve(undefined),
          findTraits: () => Promise.resolve({}),
          waitForJobExit: () => Promise.resolve(true),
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
