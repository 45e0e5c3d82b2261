/** Tests which changes the restart Job may roll back, and that an unattended stack does not repeat a failed change. */
import assert from "node:assert/strict";
import { describePodSets } from "../../../../components/podTemplates.ts";
import { ROLLBACK_ANNOTATION } from "../../../../components/rollout/job/rollback/record.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { Settings } from "../../../../components/settings.ts";
import { planChanges } from "../../../../stacks/plan/changes.ts";
import { formatRestarts } from "../../../../stacks/plan/text.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { planPodWork } from "../../../../stacks/state/podWork.ts";
import type { PreviousUpdate } from "../../../../stacks/state/read.ts";
import { planPodChanges, podTemplateDigests } from "../../../../stacks/state/restartPlan.ts";
import { planRollback } from "../../../../stacks/state/rollback/obstacles.ts";
import { findRepeatedChange } from "../../../../stacks/state/rollback/repeatedChange.ts";
import { applyEdit, FULL, HEAP, load } from "../../../support/generators/everyChange.ts";
import { listSettingEdits } from "../../../support/generators/everySetting.ts";
import { IN_CI } from "../../../support/generators/runCount.ts";
import { merge } from "../../../support/maintenance/decisions.ts";
import { begun, deployed, settings } from "../../../support/settings/deployments.ts";

const REPAIR: SettingsInput = { repair: { enabled: true } };
const BASE = merge(REPAIR, { kafka: { heap: "700m" } });
const ROLLED_BACK = "If the restart fails, it is rolled back.";

/** Returns the plan's last line, after checking that the Job is told the same. */
function plan(previous: PreviousUpdate, input: SettingsInput): string | undefined {
  const { restarts } = planChanges(previous, settings(input));
  assert.equal(planPodWork(previous, settings(input))?.rollbackObstacle, restarts.rollback?.obstacle);
  return formatRestarts(restarts).find((line) => line.startsWith("If the restart fails"));
}

describe("the plan of a rollback", () => {
  for (const change of [
    { kafka: { jvmOptions: ["-Dflag=1"] } },
    { kafka: { config: { "group.max.session.timeout.ms": 60_000 } } },
    { kafka: { version: "4.3.1" } },
    { monitoring: { enabled: true } },
    merge(HEAP, { kafka: { retention: "30d" }, topics: { items: { orders: {} } } }),
  ] satisfies SettingsInput[])
    it(`allows it for ${JSON.stringify(change)}`, () => {
      assert.equal(plan(deployed(BASE), merge(BASE, change)), ROLLED_BACK);
    });

  it("allows it for the template of a new release", () => {
    const previous = deployed(BASE);
    assert.equal(
      plan({ ...previous, podTemplates: { ...previous.podTemplates, kafka: "0123abcd" } }, BASE),
      ROLLED_BACK,
    );
  });

  it("says nothing if no pod restarts, or if the deployment returns to the last finished template", () => {
    assert.equal(plan(deployed(BASE), merge(BASE, { kafka: { retention: "30d" } })), undefined);
    assert.equal(plan(begun(deployed(BASE), merge(BASE, HEAP)), BASE), undefined);
  });

  const zooKeeper = (version: string): SettingsInput =>
    merge(BASE, { coordination: { mode: "zookeeper" }, kafka: { config: { "log.message.format.version": version } } });
  const oldMetadata = merge(BASE, { kafka: { metadataVersion: "4.2-IV1" } });
  const override = { rule: "preflight", reason: "a broker is lost", until: "2099-01-01" };
  const CASES: readonly (readonly [() => PreviousUpdate, SettingsInput, RegExp])[] = [
    [() => deployed(oldMetadata), merge(BASE, HEAP), /because kafka.metadataVersion changes/],
    [
      () => begun(deployed(oldMetadata), BASE),
      merge(oldMetadata, HEAP),
      /an unfinished deployment has changed kafka.meta/,
    ],
    [() => deployed(zooKeeper("2.8")), zooKeeper("3.0"), /log.message.format.version/],
    [() => deployed(BASE), merge(BASE, HEAP, { kafka: { replicas: 4 } }), /the number of nodes changes/],
    [() => deployed(BASE), merge(BASE, HEAP, { kafka: { storage: { logs: "1Gi" } } }), /because kafka.storage.logs/],
    [() => deployed(BASE), merge(BASE, HEAP, { allowUnsafe: [override] }), /overrides the rule preflight/],
    [() => deployed({ kafka: { heap: "700m" } }), merge(BASE, HEAP), /needs repair.enabled=true/],
    [() => deployed(BASE), merge(BASE, HEAP, { repair: { enabled: false } }), /needs repair.enabled=true/],
  ];
  for (const [previous, input, reason] of CASES)
    it(`refuses it with ${reason.source}`, () => {
      const line = plan(previous(), input) ?? "";
      assert.match(line, /^If the restart fails, it is not rolled back, because /);
      assert.match(line, reason);
    });
});

describe("a rollback of any setting that changes together with the heap", function () {
  this.timeout(600_000);
  /** The sections of security steps, CA rotations and migrations, and the metadata version. */
  const NEVER =
    /^(?:security|certificates|coordination|listeners\.(?:client|replication|controller))\.|^(?:kafka\.metadataVersion|controllers\.(?:mode|joining))$/;
  /** All settings that may differ between a pod template and the template that replaces it in a rollback. */
  const ALLOWED =
    /^(?:(?:kafka(?:\.pools\.\w+)?|controllers|zookeeper)\.(?:heap|resources|jvmOptions|nodeSelector|tolerations)|kafka\.(?:version|image|distribution|config|terminationGrace|startupBudget|networkThreads|ioThreads)|scheduling|logging\.format|monitoring\.(?:enabled|nodes)|additions\.kafka|agent\.(?:image|sidecarResources))(?:\.|$)/;
  const stack = merge(FULL, REPAIR);
  const templatesOf = (values: Settings): string => JSON.stringify(podTemplateDigests(values));

  it("never concerns security steps, CA rotations, migrations, the metadata version or an unlisted setting", () => {
    const applied = flattenAppliedSettings(load(stack).settings);
    const withHeap = templatesOf(load(merge(stack, HEAP)).settings);
    const [refused, allowed]: [string[], string[]] = [[], []];
    const edits = listSettingEdits(stack).filter(
      ({ path }, index) => IN_CI || index % 5 === 0 || NEVER.test(path.join(".")),
    );
    for (const edit of edits) {
      const [input, name] = [applyEdit(merge(stack, HEAP), edit), edit.path.join(".")];
      if (input === undefined || name === "kafka.heap") continue;
      const next = load(input).settings;
      const isRolledBack = planRollback({ applied }, next, planPodChanges(applied, next))?.obstacle === undefined;
      if (NEVER.test(name)) assert.ok(!isRolledBack, `${name} is rolled back`);
      if (isRolledBack && templatesOf(next) !== withHeap) assert.match(name, ALLOWED);
      (isRolledBack ? allowed : refused).push(name);
    }
    for (const name of ["security.mode", "certificates.authority.generation", "coordination.phase"])
      assert.ok(refused.includes(name), `${name} was not tried: ${refused.join(" ")}`);
    assert.ok(allowed.length > 20, `only ${allowed.length} settings are rolled back`);
  });
});

describe("a change that was rolled back", () => {
  const failed = merge(BASE, HEAP);
  function findProblems(input: SettingsInput, record: object = {}) {
    const failedTemplate = describePodSets(settings(failed)).find(({ name }) => name === "kafka")?.digest;
    const annotations = {
      [ROLLBACK_ANNOTATION]: JSON.stringify({ cause: "kafka-2 keeps crashing", failedTemplate, ...record }),
    };
    const live: unknown = [{ kind: "StatefulSet", metadata: { name: "kafka", annotations } }];
    return findRepeatedChange(settings(input), live as never);
  }
  const UNATTENDED: SettingsInput = { unattended: true, deletionProtection: true };

  it("is refused for an unattended stack, until the suggested override is added", () => {
    const [problem] = findProblems(merge(failed, UNATTENDED));
    assert.partialDeepStrictEqual(problem, { rule: "change-rolled-back", severity: "error" });
    assert.match(problem?.message ?? "", /kafka-2 keeps crashing/);
    const allowUnsafe = problem?.override?.entries as SettingsInput["allowUnsafe"];
    assert.equal(findProblems(merge(failed, UNATTENDED, { allowUnsafe }))[0]?.severity, "warning");
  });

  it("is only a warning for a stack that people deploy", () => {
    assert.equal(findProblems(failed)[0]?.severity, "warning");
  });

  it("does not stand in the way of another template, or of a restart that was only blocked", () => {
    assert.deepEqual(findProblems(merge(BASE, UNATTENDED)), []);
    assert.deepEqual(findProblems(merge(failed, UNATTENDED), { failedTemplate: undefined }), []);
  });
});
