/** A first deployment chooses the settings that suit new stacks only, and later deployments keep them. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { type DeploymentSettings, loadDeploymentSettings } from "../../../stacks/deploymentSettings.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import { type AppliedSettingsByPath, flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { applyAutomaticSettings, automaticSettingMarkers } from "../../../stacks/state/automaticSettings.ts";
import type { ClusterTraits } from "../../../stacks/state/clusterTraits.ts";
import type { ExistingVolumes } from "../../../stacks/state/existingVolumes.ts";
import type { RolloutRecord } from "../../../stacks/state/formats.ts";
import { createRolloutRecord } from "../../../stacks/state/interrupted.ts";
import { runWithMocks } from "../../support/mocks/world.ts";

const STACK: SettingsInput = { rackAwareness: { enabled: true }, kafka: { storage: { class: "gp3" } } };
const OPENSHIFT: ClusterTraits = { isOpenShift: true, zones: ["a", "b", "c"] };
const CLAIMS = ["data-kafka-0", "data-kafka-controller-0", "data-kafka-controller-1"];
const LATEST = { podDefaults: 2, podUser: "assigned", strict: true, controllersClass: "gp3" };
const UNSET = { podDefaults: null, podUser: null, strict: null, controllersClass: null };

interface Situation {
  readonly change?: SettingsInput;
  readonly traits?: ClusterTraits | Error;
  readonly applied?: AppliedSettingsByPath | undefined;
  readonly record?: RolloutRecord;
  readonly volumes?: ExistingVolumes;
}

async function loadDeployment(situation: Situation): Promise<DeploymentSettings> {
  const { change = {}, traits = OPENSHIFT, applied, record, volumes = { claims: [] } } = situation;
  let deployment: DeploymentSettings | undefined;
  await runWithMocks(async () => {
    deployment = await loadDeploymentSettings({ applied, record }, deepMergeSettings(STACK, change), {
      findVolumes: () => Promise.resolve(volumes),
      findTraits: () => (traits instanceof Error ? Promise.reject(traits) : Promise.resolve(traits)),
    });
  });
  assert.ok(deployment);
  return deployment;
}

const load = async (situation: Situation = {}): Promise<Settings> => (await loadDeployment(situation)).settings;

const volumesOf = (settings: Settings): ExistingVolumes => ({
  claims: CLAIMS,
  drawn: automaticSettingMarkers(settings),
});

const automaticValues = ({ podDefaults, namespace, rackAwareness, controllers }: Settings) => ({
  podDefaults,
  podUser: namespace.podUser,
  strict: rackAwareness.strict,
  controllersClass: controllers.storage.class,
});

/** Returns the applied settings as a release without the automatic settings stored them. */
async function appliedByEarlierRelease(): Promise<AppliedSettingsByPath> {
  const values = Object.entries(flattenAppliedSettings(await load()));
  const known = values.filter(([path]) => !/^podDefaults$|\.podUser$|\.strict$/.test(path));
  return { ...Object.fromEntries(known), "controllers.storage.class": "null" };
}

describe("automatic settings", () => {
  it("a new stack gets the latest defaults, and the user id that its cluster needs", async () => {
    assert.deepEqual(automaticValues(await load()), LATEST);
    assert.equal((await load({ traits: { isOpenShift: false } })).namespace.podUser, null);
  });

  it("the stack file takes precedence", async () => {
    const change = {
      podDefaults: 1,
      namespace: { podUser: 1000 },
      rackAwareness: { strict: false },
      controllers: { storage: { class: "io2" } },
    } as const;
    const expected = { podDefaults: 1, podUser: 1000, strict: false, controllersClass: "io2" };
    assert.deepEqual(automaticValues(await load({ change })), expected);
    assert.deepEqual(automaticValues(await load({ change, applied: flattenAppliedSettings(await load()) })), expected);
  });

  it("zones are strict unless a stack outside production sees fewer than three", async () => {
    const production = { environment: "prod", security: { mode: "scram-tls" } } as const;
    const isStrict = async (situation: Situation) => (await load(situation)).rackAwareness.strict;
    assert.equal(await isStrict({ traits: { zones: ["a", "b"] } }), false);
    assert.equal(await isStrict({ traits: { zones: ["a", "b"] }, change: production }), true);
    assert.equal(await isStrict({ traits: new Error("connection refused") }), true);
    assert.equal(await isStrict({ change: { rackAwareness: { enabled: false } } }), null);
  });

  it("later deployments keep the values, whatever the cluster and the brokers' class have become", async () => {
    const first = await load();
    const applied = flattenAppliedSettings(first);
    assert.deepEqual(await load({ applied, traits: { zones: [] } }), first);
    assert.deepEqual(
      automaticValues(await load({ applied, change: { kafka: { storage: { class: "io2" } } } })),
      LATEST,
    );
  });

  it("a stack of an earlier release gets none of them", async () => {
    assert.deepEqual(automaticValues(await load({ applied: await appliedByEarlierRelease() })), UNSET);
  });

  it("a component that is added to a running stack uses the brokers' StorageClass", async () => {
    const settings = await load({ applied: await appliedByEarlierRelease(), change: { ksqldb: { enabled: true } } });
    assert.equal(settings.ksqldb.storage.class, "gp3");
  });

  it("a component that an earlier release had begun to add keeps the cluster's default class", async () => {
    const applied = flattenAppliedSettings(await load({ change: { controllers: { mode: "combined" } } }));
    const change = { controllers: { mode: "dedicated", joining: true } } as const;
    const begun = applyAutomaticSettings(await load({ applied, change }), { "controllers.storage.class": null });
    const record = createRolloutRecord(begun, { applied });
    const settings = await load({ applied, record, change });
    assert.equal(settings.controllers.storage.class, null);
  });

  it("existing volumes get the values of the stack that created them", async () => {
    assert.deepEqual(automaticValues(await load({ volumes: volumesOf(await load()), traits: {} })), LATEST);
    const ofEarlierRelease = await load({ volumes: { claims: CLAIMS, drawn: {} } });
    assert.deepEqual(automaticValues(ofEarlierRelease), { ...UNSET, strict: false });
  });

  describe("a stack that has lost its state keeps its claim templates", () => {
    async function classesAfterLoss(change: SettingsInput, applied?: AppliedSettingsByPath): Promise<unknown[]> {
      const { controllers, ksqldb } = await load({ change, volumes: volumesOf(await load({ change, applied })) });
      return [controllers.storage.class, ksqldb.storage.class];
    }

    it("if an earlier release created it and it has moved to the latest pod defaults", async () => {
      assert.deepEqual(await classesAfterLoss({ podDefaults: 2 }, await appliedByEarlierRelease()), [null, null]);
    });

    it("if an earlier release created it and it has gained a component", async () => {
      const classes = await classesAfterLoss({ ksqldb: { enabled: true } }, await appliedByEarlierRelease());
      assert.deepEqual(classes, [null, "gp3"]);
    });

    it("if its brokers have moved to another StorageClass", async () => {
      const applied = flattenAppliedSettings(await load());
      assert.deepEqual(await classesAfterLoss({ kafka: { storage: { class: "io2" } } }, applied), ["gp3", null]);
    });

    it("if it was created with the first pod defaults", async () => {
      assert.deepEqual(await classesAfterLoss({ podDefaults: 1 }), ["gp3", null]);
    });
  });

  it("controllers follow a StorageClass that is corrected after a failed first deployment", async () => {
    const volumes = volumesOf(await load({ change: { kafka: { storage: { class: null } } } }));
    const { settings, chosen } = await loadDeployment({ volumes });
    assert.equal(settings.controllers.storage.class, "gp3");
    assert.equal(chosen["controllers.storage.class"], "gp3");
  });

  it("the cluster check does not ask again for a decision about zones that is recorded with the volumes", async () => {
    for (const volumes of [volumesOf(await load()), { claims: CLAIMS, drawn: {} }])
      assert.equal((await loadDeployment({ volumes })).chosen["rackAwareness.strict"], undefined);
  });
});
