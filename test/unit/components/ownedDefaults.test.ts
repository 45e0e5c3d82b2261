/** Tests that objects state the defaults that matter. A refresh and the repair restore only the fields that are stated. */
import assert from "node:assert/strict";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { findManualChanges } from "../../../stacks/state/manualChanges.ts";
import { listDesiredObjects } from "../../../stacks/state/manualEdits/objects.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const ENABLED = { enabled: true };
const { settings } = loadTestSettings({
  security: { mode: "scram-tls" },
  ...{ ui: ENABLED, connect: ENABLED, schemaRegistry: ENABLED, monitoring: ENABLED, repair: ENABLED },
});
const objects = listDesiredObjects(settings);

describe("fields whose default matters", () => {
  const FIELDS = [
    ["CronJob", "suspend"],
    ["Service", "type"],
    ["Deployment", "replicas"],
    ["StatefulSet", "persistentVolumeClaimRetentionPolicy"],
  ] as const;
  for (const [kind, field] of FIELDS) {
    it(`include ${field} in each ${kind}`, () => {
      // Kubernetes cannot expose a headless Service.
      const alike = objects.filter(
        (object) => object.kind === kind && getAtPath(object.manifest, ["spec", "clusterIP"]) !== "None",
      );
      assert.ok(alike.length > 0);
      const lacking = alike.filter(({ manifest }) => getAtPath(manifest, ["spec", field]) === undefined);
      assert.deepEqual(
        lacking.map(({ name }) => name),
        [],
      );
    });
  }

  for (const manager of ["kubectl-patch", "k9s"]) {
    it(`let the plan announce that it resumes a CronJob that ${manager} suspended`, async () => {
      const { name, namespace = "" } = objects.find((object) => object.name === "kafka-renewals") ?? assert.fail();
      const managedFields = [{ manager, operation: "Update", fieldsV1: { "f:spec": { "f:suspend": {} } } }];
      const live = { kind: "CronJob", metadata: { name, namespace, managedFields }, spec: { suspend: true } };
      const previous = { applied: flattenAppliedSettings(settings) };
      const { changes, warnings } = await findManualChanges(previous, settings, () => Promise.resolve([live]));
      const { remedy } = warnings[0] ?? assert.fail();
      assert.match(remedy, /`up --refresh`, or any update of this object, resumes the CronJob$/);
      assert.equal(changes[0]?.path, "spec.suspend");
    });
  }
});
