import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { gunzipSync } from "node:zlib";
import { renderStackManifests } from "../../../../cli/render/objects.ts";
import { LIST_KEY, type ObjectList } from "../../../../components/repair/job/objectList.ts";
import { listSecretName } from "../../../../components/repair/names.ts";
import type { Settings } from "../../../../components/settings.ts";
import { FIELD_MANAGER_ANNOTATION } from "../../../../components/shared/api/fieldManager.ts";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { createFieldManagerLookup } from "../../../../stacks/fieldManagers.ts";
import { registerPlatform } from "../../../../stacks/platform.ts";
import { createProviders } from "../../../../stacks/provider.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import {
  chooseAutomaticSettings,
  keepAutomaticSettings,
  restoreAutomaticSettings,
} from "../../../../stacks/state/automaticSettings.ts";
import { createRolloutRecord } from "../../../../stacks/state/interrupted.ts";
import { platformLocation } from "../../../../stacks/state/read.ts";
import { recordProgram } from "../../../support/mocks/record.ts";
import { STUB_PROGRAMS } from "../../../support/mocks/stacks.ts";
import { ALL_COMPONENTS_ENABLED } from "../../../support/settings/allComponents.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const withRepair = (enabled: boolean | null): Settings =>
  loadTestSettings(ALL_COMPONENTS_ENABLED, { "repair.enabled": enabled }).settings;

async function deploy(settings: Settings, programs = STUB_PROGRAMS, resumed = 0) {
  const { resources } = await recordProgram(() =>
    registerPlatform(
      settings,
      createProviders(settings),
      programs,
      { ...createRolloutRecord(settings), resumed },
      undefined,
      {
        fieldManagerOf: () => "pulumi-kubernetes-test",
      },
    ),
  );
  const objects = resources.filter(({ type }) => type.startsWith("kubernetes:")).map(({ inputs }) => inputs);
  const named = (kind: string, name: string) =>
    objects.find((object) => object["kind"] === kind && getAtPath(object, ["metadata", "name"]) === name);
  const parts = [0, 1, 2, 3, 4]
    .flatMap((part) => named("Secret", listSecretName(part)) ?? [])
    .map((secret) => Buffer.from(String(getAtPath(secret, ["data", LIST_KEY])), "base64"));
  const readList = () => (JSON.parse(gunzipSync(Buffer.concat(parts)).toString()) as ObjectList).objects;
  return { objects, named, parts, readList };
}

describe("the repair's list of objects", function () {
  this.timeout(60_000);

  it("contains each object as it was sent to the engine, with its field manager", async () => {
    const { objects, readList } = await deploy(withRepair(true), STUB_PROGRAMS, 1);
    const applied = readList().filter(({ ifMissing }) => ifMissing === "create");
    assert.ok(applied.length > 40);
    for (const { kind, namespace, name, manifest } of applied) {
      const isSame = (object: unknown) =>
        [["kind"], ["metadata", "namespace"], ["metadata", "name"]].map((path) => getAtPath(object, path)).join() ===
        [kind, namespace, name].join();
      assert.deepEqual(manifest, objects.find(isSame), `${kind} ${name}`);
    }
    assert.deepEqual(applied.find(({ kind }) => kind === "NetworkPolicy")?.manifest?.metadata.annotations, {
      [FIELD_MANAGER_ANNOTATION]: "pulumi-kubernetes-test",
      "kafka-platform/resumed": "1",
    });
  });

  it("is split over several Secrets if one is too small", async () => {
    const noise = (seed: string) => createHash("shake256", { outputLength: 700_000 }).update(seed).digest("base64");
    const { parts, readList } = await deploy(withRepair(true), {
      ...STUB_PROGRAMS,
      sidecar: { code: noise("a") },
      reporter: noise("b"),
      fetcher: { code: noise("c") },
    });
    assert.ok(
      parts.length > 1 && parts.every(({ length }) => length < 2 ** 20),
      String(parts.map(({ length }) => length)),
    );
    assert.ok(JSON.stringify(readList()).includes(noise("a")));
  });

  it("comes with a Role that names every object that it writes, and writes neither claims, Jobs nor permissions", async () => {
    const { objects } = await deploy(withRepair(true));
    const roles = objects.filter(
      (object) =>
        object["kind"] === "Role" && /restore(-objects|r)$/.test(String(getAtPath(object, ["metadata", "name"]))),
    );
    const rules = roles.flatMap(
      (role) => role["rules"] as { resources: string[]; verbs: string[]; resourceNames?: string[] }[],
    );
    assert.ok(roles.length > 1);
    for (const { resources, verbs, resourceNames = [] } of rules) {
      assert.equal(
        resourceNames.length === 0,
        ["create events", "list pods"].includes([...verbs, ...resources].join(" ")),
      );
      if (/claims|jobs$|roles|bindings/.test(resources.join()) && resources.join() !== "cronjobs")
        assert.deepEqual(verbs, ["get"]);
    }
  });

  it("is omitted from a stack without the repair, and from rendered manifests", async () => {
    const [never, disabled] = [await deploy(withRepair(null)), await deploy(withRepair(false))];
    assert.deepEqual([never.parts, disabled.parts], [[], []]);
    assert.deepEqual(
      [never, disabled].map(({ named }) => named("ConfigMap", "kafka-deployment") !== undefined),
      [false, true],
    );
    const files = async (enabled: boolean | null) =>
      (await renderStackManifests(withRepair(enabled))).map(({ kind }) => kind);
    assert.deepEqual(await files(true), await files(null));
  });
});

describe("the default of repair.enabled", () => {
  const unset = () => withRepair(null);

  it("is true for a new stack, and stays as it was for a running stack and for existing volumes", () => {
    assert.equal(chooseAutomaticSettings(unset(), {})["repair.enabled"], true);
    assert.equal(chooseAutomaticSettings(unset(), { isRendered: true })["repair.enabled"], undefined);
    assert.equal(restoreAutomaticSettings(unset(), {})["repair.enabled"], undefined);
    assert.equal(restoreAutomaticSettings(unset(), { "repair.enabled": "true" })["repair.enabled"], true);
    for (const enabled of [true, false, null])
      assert.equal(keepAutomaticSettings(unset(), flattenAppliedSettings(withRepair(enabled))).repair.enabled, enabled);
  });
});

describe("the field manager of an object", () => {
  const service = (name: string) => ({ kind: "Service", namespace: "kafka", name });

  async function chooseManagers(overwrite: boolean) {
    const { result } = await recordProgram(() => {
      const location = platformLocation();
      const outputs = { kind: "Service", metadata: service("stored"), __fieldManager: "pulumi-kubernetes-stored" };
      const managedFields = [
        { manager: "kubectl", operation: "Apply" },
        { manager: "pulumi-kubernetes-live", operation: "Apply" },
      ];
      const live = ["stored", "live"].map((name) => ({
        kind: "Service",
        metadata: { namespace: "kafka", name, managedFields },
      }));
      const lookUp = createFieldManagerLookup(
        { [`${location.urnStart}kafka:index:A$b::c`]: { outputs } },
        location,
        live,
        overwrite,
      );
      return { managers: ["stored", "live", "new", "other"].map((name) => lookUp(service(name)) ?? "none") };
    });
    return result.managers;
  }

  it("is kept if the state or the cluster has one, and is the same for all new objects", async () => {
    const [stored, live, first = "", second] = await chooseManagers(true);
    assert.deepEqual([stored, live, second], ["pulumi-kubernetes-stored", "pulumi-kubernetes-live", first]);
    assert.match(first, /^pulumi-kubernetes-[0-9a-f]{8}$/);
  });

  it("is left to the provider if only a field conflict can protect another platform's objects", async () => {
    assert.deepEqual(await chooseManagers(false), ["none", "none", "none", "none"]);
  });
});
