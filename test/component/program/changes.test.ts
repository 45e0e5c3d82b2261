/**
 * Checks that every change that the rules allow is safe to apply, and that the restart plan matches the changes to the
 * pod templates.
 */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { generationSuffix, signingCaGeneration } from "../../../components/certificates/caRotation.ts";
import type { Settings } from "../../../components/settings.ts";
import { SettingsError } from "../../../components/shared/settings/problem.ts";
import { findSaslEndpoint } from "../../../kafka/clientEndpoints.ts";
import { migrationPhaseLayout } from "../../../kafka/coordination.ts";
import { usesTls } from "../../../kafka/security/modes.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { planPodChanges } from "../../../stacks/state/restartPlan.ts";
import { enforceChangeRules } from "../../../stacks/state/rules/check.ts";
import { IN_CI, propertyRunCount } from "../../support/generators/runCount.ts";
import { recordProgram } from "../../support/mocks/record.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, type RecordedResource, resourceKind } from "../../support/mocks/world.ts";
import { CHANGE_STARTING_POINTS, settingsChange } from "../../support/settings/arbitraryChanges.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

/** A fixed cluster id. It is removed from the pod templates, because the restart plan does not compare it. */
const CLUSTER_ID = "AAAAAAAAAAAAAAAAAAAAAA";

const isRefused = (before: Settings, after: Settings): boolean => {
  try {
    enforceChangeRules(flattenAppliedSettings(before), after);
    return false;
  } catch (error) {
    if (error instanceof SettingsError) return true;
    throw error;
  }
};

const recorded = async (settings: Settings): Promise<readonly RecordedResource[]> => {
  const run = () => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS);
  return (await recordProgram(run, { randomId: CLUSTER_ID })).resources;
};

const sets = (resources: readonly RecordedResource[]): ReadonlyMap<string, RecordedResource> =>
  new Map(resources.filter((resource) => resourceKind(resource) === "StatefulSet").map((set) => [set.name, set]));

const hasPods = (set: RecordedResource | undefined): set is RecordedResource =>
  set !== undefined && inputAt(set, "spec.replicas") !== 0;

/** Returns the pod template without the cluster id. */
const template = (set: RecordedResource): string =>
  JSON.stringify(inputAt(set, "spec.template")).replaceAll(CLUSTER_ID, "");

/**
 * The fields for which the Kubernetes provider replaces a StatefulSet. `fixedParts` adds the fields of the claim
 * templates that cannot change in place.
 */
const FORCE_NEW = [
  "metadata.name",
  "metadata.namespace",
  "spec.podManagementPolicy",
  "spec.selector",
  "spec.serviceName",
];
const fixedParts = (set: RecordedResource): unknown => ({
  forceNew: FORCE_NEW.map((path) => inputAt(set, path)),
  claims: (inputAt(set, "spec.volumeClaimTemplates") as Claim[]).map(({ metadata, spec }) => [
    metadata,
    spec.accessModes,
    spec.storageClassName,
  ]),
});
interface Claim {
  readonly metadata: unknown;
  readonly spec: { readonly accessModes: unknown; readonly storageClassName?: string };
}

/** Returns whether a resource must be created only once, because replacing or deleting it would do harm. */
const isHeld = (one: RecordedResource): boolean =>
  !one.read &&
  (["Namespace", "RandomId", "RandomPassword", "CertManager"].includes(resourceKind(one)) ||
    inputAt(one, "spec.isCA") === true);
/** Returns the inputs whose change replaces a resource. cert-manager reissues a certificate whose spec changes. */
function identity(one: RecordedResource): unknown {
  if (resourceKind(one) === "Namespace") return inputAt(one, "metadata.name");
  // Helm upgrades a release in place, so its version may change.
  if (resourceKind(one) === "CertManager")
    return ["name", "namespace"].map((key) => inputAt(one, `helmOptions.${key}`));
  return inputAt(one, "spec") ?? one.inputs;
}

/** Returns whether the current phase of the migration to KRaft no longer needs this StatefulSet. */
const expendable = (set: string, { coordination }: Settings): boolean =>
  ({ ensemble: "zookeeper-nodes", controllers: "controllers-nodes", nothing: "" })[
    migrationPhaseLayout(coordination).expendable
  ] === set;

/** Returns whether a resource may be deleted, because it was not in use or the new settings remove its purpose. */
function mayGo({ name, ...one }: RecordedResource, before: Settings, after: Settings): boolean {
  const { mode } = before.security;
  const unencrypted = mode !== "scram-tls" && !usesTls(after);
  switch (resourceKind(one)) {
    case "Namespace":
      return before.namespace.create !== after.namespace.create;
    case "Certificate":
      return (
        unencrypted || name !== `certificates-ca${generationSuffix(signingCaGeneration(before.certificates.authority))}`
      );
    case "RandomPassword": {
      if (name.startsWith("certificates-")) return unencrypted || name === "certificates-stores-password";
      if (mode === "plaintext" && findSaslEndpoint(after) === undefined) return true;
      const [, user = "", generation] = /^users-(.+)-(\d+)$/.exec(name) ?? [];
      const gone = after.users.items[user]?.state !== "present";
      return (
        generation !== undefined && (gone || Number(generation) !== before.users.items[user]?.credential.generation)
      );
    }
    default:
      return false;
  }
}

/** Returns CI's seed or a random one. Failures print the seed, so that the same changes can be generated again. */
const newSeed = (): number => fc.readConfigureGlobal().seed ?? Math.floor(Math.random() * 2 ** 31);

describe("changes of settings", function () {
  this.timeout(240_000);

  it("start from valid settings", () => {
    for (const { set } of CHANGE_STARTING_POINTS)
      assert.doesNotThrow(() => loadTestSettings({}, set), JSON.stringify(set));
  });

  it("R-PRG-04 are refused by a rule, or replace nothing that holds data, keys or passwords", async () => {
    const seed = newSeed();
    let applied = 0;
    let refused = 0;
    await fc.assert(
      fc.property(settingsChange, async ([before, after]) => {
        fc.pre(before !== undefined && after !== undefined);
        if (isRefused(before, after)) {
          refused += 1;
          return;
        }
        applied += 1;
        const [old, next] = [await recorded(before), await recorded(after)];
        const stays = sets(next);
        for (const [name, set] of sets(old)) {
          const now = stays.get(name);
          if (!now && expendable(name, before)) continue;
          assert.ok(now, `${name} would be deleted`);
          assert.deepEqual(fixedParts(now), fixedParts(set));
        }
        const now = new Map(next.map((one) => [one.urn, one]));
        for (const one of old.filter((held) => isHeld(held) && !mayGo(held, before, after))) {
          const kept = now.get(one.urn);
          assert.ok(kept, `${one.urn} would be deleted`);
          assert.deepEqual(identity(kept), identity(one), one.urn);
        }
      }),
      { numRuns: propertyRunCount(50), seed },
    );
    // A small sample may contain only applied or only refused changes, so the counts are checked only in CI.
    assert.ok(
      !IN_CI || (applied > 5 && refused > 5),
      `seed ${seed}: ${applied} applied, ${refused} refused: too few of one`,
    );
  });

  it("restart exactly the pods that the restart plan lists", async () => {
    const seed = newSeed();
    const seen = new Set<boolean>();
    await fc.assert(
      fc.property(settingsChange, async ([before, after]) => {
        fc.pre(before !== undefined && after !== undefined);
        fc.pre(!isRefused(before, after));
        const [old, next] = [sets(await recorded(before)), sets(await recorded(after))];
        for (const { role, restart, reasons: because, replicas } of planPodChanges(
          flattenAppliedSettings(before),
          after,
        )) {
          const [was, is] = [old.get(`${role}-nodes`), next.get(`${role}-nodes`)];
          // While a migration is rolled back, the controllers have a StatefulSet but no pods.
          const changes = hasPods(was) && hasPods(is) && template(was) !== template(is);
          assert.equal(restart, changes, `${role}: ${because.join(", ")}`);
          assert.equal(restart, because.length > 0);
          assert.deepEqual(
            replicas,
            [was, is].map((set) => (set ? inputAt(set, "spec.replicas") : 0)),
          );
          seen.add(restart);
        }
      }),
      { numRuns: propertyRunCount(25), seed },
    );
    assert.ok(!IN_CI || seen.size === 2, `seed ${seed}`);
  });
});
