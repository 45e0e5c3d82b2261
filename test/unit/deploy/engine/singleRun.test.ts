/** Tests which deployments `up --yes` runs without a preview. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { KubernetesObject } from "@kubernetes/client-node";
import { stringify } from "yaml";
import { type ObjectApi, passesDryRun } from "../../../../deploy/engine/singleRun/dryRun.ts";
import { confirmsRoutineChange } from "../../../../deploy/engine/singleRun/forecastPlan.ts";
import { findNotableResources } from "../../../../deploy/engine/singleRun/resources.ts";
import { findRoutineChange } from "../../../../deploy/engine/singleRun/routineChange.ts";
import { readPackageVersions } from "../../../../deploy/plan/fingerprint.ts";
import { loadStackSettings } from "../../../../deploy/stackSettings.ts";
import type { ExportedResource, ExportedState } from "../../../../deploy/status/pulumiState.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import type { DeploymentForecast } from "../../../../stacks/forecast/gate.ts";
import { outlineResources } from "../../../../stacks/forecast/outline.ts";
import { deepMergeSettings } from "../../../../stacks/settings/merge.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { formatLossNotices } from "../../../../stacks/state/noticeText.ts";
import { GOLDEN_STACKS } from "../../../support/mocks/stacks.ts";

const topics = (items: object) => ({ topics: { items } });
const app = (user: object) => ({ users: { items: { app: user } } });
const BASE = {
  preset: "none",
  security: { mode: "scram" },
  ...topics({ orders: { retention: "7d" } }),
  ...app({ roles: [{ role: "producer", topics: ["orders"] }] }),
};
const NEW_TOPIC = topics({ invoices: {} });

describe("deploy: a routine change", () => {
  let folder: string;
  let state: ExportedState;

  const writeStack = (change: object) => {
    const entries = Object.entries(deepMergeSettings(BASE, { ...change }));
    const file = join(folder, "Pulumi.shop.yaml");
    writeFileSync(file, stringify({ config: Object.fromEntries(entries.map(([k, v]) => [`kafka-platform:${k}`, v])) }));
    return { file };
  };
  const load = (change: object) => loadStackSettings("shop", writeStack(change)).settings;
  const outline = (change: object) =>
    outlineResources(componentSpecsForSettings(load(change)), load({}).namespace.name);
  const find = (change: object, stored = state) => findRoutineChange("shop", writeStack(change), stored);
  const resource = (path: string, fields: object): ExportedResource => ({
    urn: `urn:pulumi:shop::kafka-platform::${path}`,
    type: path.split("::")[0] ?? "",
    ...fields,
  });
  const withEdit = (urnEnd: string, fields: object): ExportedState => ({
    resources: (state.resources ?? []).map((one) => (one.urn.endsWith(urnEnd) ? { ...one, ...fields } : one)),
  });

  before(() => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-routine-"));
    const finished = { format: 2, number: 1, settings: flattenAppliedSettings(load({})) };
    state = {
      resources: [
        resource("pulumi:index:Stash::applied", { outputs: { input: finished } }),
        resource("pulumi:index:Stash::steps", { outputs: { input: { format: 2, number: 1, begun: [] } } }),
        ...["kubernetes", "random"].map((name) =>
          resource(`pulumi:providers:${name}::${name}`, {
            inputs: { version: readPackageVersions()[`@pulumi/${name}`] },
          }),
        ),
        ...outline({}).map(({ path, inputs }) => resource(path, { inputs })),
      ],
    };
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });

  for (const [what, change, isRoutine] of [
    ["a new topic", NEW_TOPIC, true],
    ["a longer retention", topics({ orders: { retention: "30d" } }), true],
    ["a quota", app({ quotas: { producerRate: "1Mi" } }), true],
    ["a dynamic config", { kafka: { ioThreads: 9 } }, true],
    ["no change", {}, false],
    ["a shorter retention", topics({ orders: { retention: "1d" } }), false],
    ["a deleted topic", topics({ orders: { state: "absent" } }), false],
    ["a permission that is revoked", app({ roles: [{ role: "consumer", topics: ["orders"], groups: ["g"] }] }), false],
    ["a config that restarts the brokers", { kafka: { config: { "queued.max.requests": 600 } } }, false],
    ["a dynamic config together with another setting", { kafka: { ioThreads: 9 }, verify: { enabled: false } }, false],
  ] as const)
    it(`is ${isRoutine ? "" : "not "}predicted for ${what}`, () => {
      // Invalid settings are never routine, so they would prove nothing.
      load(change);
      assert.equal(find(change) !== undefined, isRoutine);
    });

  it("is not predicted after an interruption, for a tainted resource or for another provider version", () => {
    for (const [urnEnd, fields] of [
      ["::steps", { outputs: { input: { format: 2, number: 2, begun: [] } } }],
      ["StatefulSet::brokers-nodes", { taint: true }],
      ["::random", { inputs: { version: "4.0.0" } }],
    ] as const)
      assert.equal(find(NEW_TOPIC, withEdit(urnEnd, fields)), undefined, urnEnd);
  });

  it("is predicted for a first deployment only if the stack creates its namespace", () => {
    assert.ok(find({}, {}));
    assert.equal(find({ namespace: { create: false } }, {}), undefined);
  });

  it("tolerates the canonical form of stored inputs and ignored fields, but no other difference", () => {
    const notable = (stored: object, spec: object): string[] => {
      const set = { path: "set", type: "StatefulSet", isFixed: true, ignoredPaths: ["spec.claims"] } as const;
      return findNotableResources([{ ...set, inputs: { spec: stored } }], [{ ...set, inputs: { spec } }]);
    };
    const wanted = { memory: "1024Mi", cpu: "0.5", env: [], readOnly: false, claims: ["2Gi"] };
    assert.deepEqual(notable({ memory: "1Gi", cpu: "500m", claims: ["1Gi"] }, wanted), []);
    for (const spec of [{ memory: "1Gi" }, { replicas: 0 }, { enableServiceLinks: false }, { emptyDir: {} }])
      assert.deepEqual(notable({}, spec), ["set"]);
  });

  /** Returns the requests of the dry run, and whether it passes if the API server refuses those that match. */
  async function dryRun(change: object, stored: ExportedState, refused = /^$/) {
    const requests: string[] = [];
    const send = (verb: string) => (object: KubernetesObject, _pretty?: string, mode?: string) => {
      const request = `${verb} ${object.kind} ${object.metadata?.name?.replace(/-[0-9a-f]{8}$/, "")}`;
      requests.push(verb === "read" || mode === "All" ? request : `real ${request}`);
      return refused.test(request) ? Promise.reject(new Error("refused")) : Promise.resolve(object);
    };
    const api = { create: send("create"), patch: send("apply"), read: send("read") } as ObjectApi;
    return { passes: await passesDryRun(api, stored, outline(change)), requests };
  }

  it("sends only the changed objects in its dry run, and fails if one is refused", async () => {
    const { passes, requests } = await dryRun(NEW_TOPIC, state);
    assert.ok(passes && requests.includes("apply Job kafka-topics-init"), requests.join());
    assert.deepEqual(
      requests.filter((request) => !request.startsWith("apply Job")),
      ["apply ConfigMap kafka-topics-init"],
    );
    assert.equal((await dryRun(NEW_TOPIC, state, /Job/)).passes, false);
  });

  it("tries only the namespace of a first deployment, because its objects cannot be tried yet", async () => {
    assert.deepEqual(await dryRun({}, {}, /Namespace/), { passes: false, requests: ["create Namespace kafka"] });
  });

  it("fails its dry run if a namespace that the stack only uses is gone", async () => {
    const used = { namespace: { create: false } };
    assert.equal((await dryRun(used, state)).passes, true);
    assert.equal((await dryRun(used, state, /^read Namespace/)).passes, false);
  });

  it("can outline every golden stack, without placeholders in the objects that must stay as they are", () => {
    for (const { title, settings } of GOLDEN_STACKS) {
      const resources = outlineResources(componentSpecsForSettings(settings()), "kafka");
      const unknown = resources.filter(({ isFixed, hasPlaceholders }) => isFixed && hasPlaceholders);
      assert.deepEqual(
        unknown.map(({ path }) => path),
        [],
        title,
      );
    }
  });

  it("is confirmed only by a forecast without losses, open work, other settings or notable resources", () => {
    const change = find(NEW_TOPIC) ?? assert.fail();
    const resources = outline(NEW_TOPIC);
    const forecast: DeploymentForecast = {
      applied: flattenAppliedSettings(load({})),
      settings: flattenAppliedSettings(load(NEW_TOPIC)),
      hasOpenWork: false,
      mayConflict: false,
      warnings: [],
      plans: {},
      resources,
    };
    assert.ok(confirmsRoutineChange(forecast, change));
    for (const doubt of [
      { warnings: formatLossNotices({ lostData: ["orders: deleted, with all its records"] }) },
      { hasOpenWork: true },
      { mayConflict: true },
      { settings: flattenAppliedSettings(load(topics({ refunds: {} }))) },
      { applied: undefined },
      { resources: resources.filter(({ type }) => !type.endsWith(":PodDisruptionBudget")) },
      { resources: resources.map((one) => (one.type.endsWith(":StatefulSet") ? { ...one, inputs: {} } : one)) },
    ])
      assert.ok(!confirmsRoutineChange({ ...forecast, ...doubt }, change), Object.keys(doubt).join());
  });
});
