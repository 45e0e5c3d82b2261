/** Tests the step commands while a step waits for a maintenance window, or after its deployment has failed. */
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse, stringify } from "yaml";
import type { SettingsInput } from "../../../../components/schema.ts";
import { editStackFile } from "../../../../deploy/steps/edit.ts";
import type { ProcedureStep } from "../../../../deploy/steps/procedure.ts";
import {
  describeThisStep,
  describeWaitingStep,
  readProcedureStatuses,
  selectNextStep,
} from "../../../../deploy/steps/statuses.ts";
import { listMultiStepProcedures } from "../../../../deploy/steps/steps.ts";
import { formatAppliedValues } from "../../../../stacks/state/appliedSettings.ts";
import { unfinishedNodeSettings } from "../../../../stacks/state/interrupted.ts";
import type { PreviousUpdate } from "../../../../stacks/state/read.ts";
import { podTemplateDigests } from "../../../../stacks/state/restartPlan.ts";
import { enforceChangeRules } from "../../../../stacks/state/rules/check.ts";
import {
  after as afterDeployment,
  assertRefused,
  held,
  hold,
  merge,
  running,
  TUESDAY_NIGHT,
} from "../../../support/maintenance/decisions.ts";
import { stackWithClientCas } from "../../../support/settings/clientCaStacks.ts";
import { begun, finished, settings } from "../../../support/settings/deployments.ts";

const PREFIX = "kafka-platform:";
const PLAIN = merge(TUESDAY_NIGHT, { preset: "none" });
const LOGINS = merge(TUESDAY_NIGHT, stackWithClientCas({ orders: { certificate: true } }));
const OLD_KAFKA = merge(LOGINS, { kafka: { version: "4.2.1" } });
const ZOOKEEPER = merge(PLAIN, { coordination: { mode: "zookeeper" }, kafka: { version: "3.9.2" } });
const COMBINED = merge(PLAIN, { coordination: { quorum: "dynamic" }, controllers: { mode: "combined" } });

/** Each procedure, with the way back from each of its steps once a deployment has begun that step. */
const PROCEDURES: readonly (readonly [name: string, start: SettingsInput, hasWayBack: readonly boolean[]])[] = [
  ["security", PLAIN, [true, true, true]],
  ["ca", LOGINS, [true, true, false]],
  ["client-ca", LOGINS, [true, true, false]],
  ["passwords", LOGINS, [true, true, false]],
  ["user/app", LOGINS, [false, false]],
  ["kraft", ZOOKEEPER, [true, true, true, false, false]],
  ["quorum", PLAIN, [false, false]],
  ["controllers", COMBINED, [false, false]],
  ["upgrade", OLD_KAFKA, [true, true]],
];

describe("a step that is in the stack file but not deployed", () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "unapplied-"));
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });

  const file = (): string => join(folder, "Pulumi.test.yaml");

  function statuses(input: SettingsInput, previous: PreviousUpdate, output = previous.applied) {
    const config = Object.fromEntries(Object.entries(input).map(([key, value]) => [PREFIX + key, value]));
    writeFileSync(file(), stringify({ config }, { aliasDuplicateObjects: false }));
    return readProcedureStatuses("test", formatAppliedValues(output ?? {}), undefined, file(), previous);
  }

  /** Selects a step as a command does, and returns it with the stack file that it writes. */
  function take(
    input: SettingsInput,
    previous: PreviousUpdate,
    name: string,
    back = false,
  ): { readonly step: ProcedureStep; readonly written: SettingsInput } {
    const step = selectNextStep(statuses(input, previous), { name, back, stack: "test" });
    const text = editStackFile(readFileSync(file(), "utf8"), "kafka-platform", step.changes);
    return { step, written: (parse(text.replaceAll(PREFIX, "")) as { config: SettingsInput }).config };
  }

  for (const [name, start, hasWayBack] of PROCEDURES) {
    const forEachStep = (check: (applied: SettingsInput, written: SettingsInput, index: number) => void): void => {
      let applied = start;
      for (const index of hasWayBack.keys()) {
        const { written } = take(applied, running(applied), name);
        check(applied, written, index);
        applied = written;
      }
    };

    it(`is repeated without a preparation, and removed by --back, at every stage of ${name}`, () => {
      forEachStep((applied, written) => {
        const previous = running(applied);
        assert.equal(describeThisStep(take(written, previous, name).step), "This step deploys the current stack file.");
        const removal = take(written, previous, name, true);
        assert.match(describeThisStep(removal.step), /^This step removes the step that is not deployed[^\n]*"\.$/);
        for (const view of [listMultiStepProcedures, podTemplateDigests])
          assert.deepEqual(view(settings(removal.written)), view(settings(applied)));
        assert.match(describeWaitingStep(statuses(written, previous), { name }) ?? "", /not deployed.*must wait too/s);
        assert.equal(describeWaitingStep(statuses(written, running(written)), { name }), undefined);
      });
    });

    it(`is undone after a failed deployment only if ${name} has a way back`, () => {
      forEachStep((applied, written, index) => {
        const previous = begun(running(applied), written);
        const goBack = () => take(written, previous, name, true);
        if (hasWayBack[index]) {
          assert.doesNotMatch(describeThisStep(goBack().step), /not deployed|Before you confirm/);
          enforceChangeRules(previous.applied, settings(goBack().written), unfinishedNodeSettings(previous));
        } else assert.throws(goBack, /may have taken effect, and it has no step back\..* status test$/);
      });
    });
  }

  it("counts as begun if the deployment failed after Kafka had got its settings", () => {
    const prepared = take(PLAIN, running(PLAIN), "quorum").written;
    const all = statuses(prepared, finished(running(PLAIN), prepared), running(PLAIN).applied);
    assert.throws(() => selectNextStep(all, { name: "quorum", back: true }), /may have taken effect/);
  });

  it("does not count as begun if a deployment failed while it held the step", () => {
    const prepared = take(PLAIN, running(PLAIN), "quorum").written;
    const previous = begun(running(PLAIN), merge(PLAIN, { topics: { items: { refunds: {} } } }));
    assert.match(take(prepared, previous, "quorum", true).step.does, /^removes the step/);
  });

  it("says that a metadata version may stay raised", () => {
    const binaries = take(OLD_KAFKA, running(OLD_KAFKA), "upgrade").written;
    const raised = take(binaries, running(binaries), "upgrade").written;
    assert.match(take(raised, begun(running(binaries), raised), "upgrade", true).step.does, /it stays raised$/);
    assert.match(
      take(binaries, begun(running(OLD_KAFKA), binaries), "upgrade", true).step.does,
      /^returns to "Kafka 4\.2\.1/,
    );
  });

  it("is deployed by --back if it is itself a step back", () => {
    const trust = take(LOGINS, running(LOGINS), "ca").written;
    const { written } = take(trust, running(trust), "ca", true);
    for (const previous of [running(trust), begun(running(trust), written)])
      assert.deepEqual(take(written, previous, "ca", true).step.changes, []);
    assert.doesNotMatch(describeWaitingStep(statuses(written, running(trust)), { name: "ca" }) ?? "--back", /--back/);
  });

  it("lets a password be rotated while a heap or a Kafka version waits", async () => {
    const last = running(OLD_KAFKA);
    for (const waiting of [merge(OLD_KAFKA, { kafka: { heap: "300m" } }), take(OLD_KAFKA, last, "upgrade").written]) {
      const previous = afterDeployment(last, await held(last, waiting));
      const { users, kafka } = (await held(previous, take(waiting, previous, "user/app").written)).settings;
      assert.deepEqual(users.items["app"]?.credential, { generation: 2, keepPrevious: true });
      assert.deepEqual(kafka, settings(OLD_KAFKA).kafka);
    }
  });

  it("leaves it to the program to refuse a password rotation while a whole change waits", async () => {
    const last = running(LOGINS);
    const { written } = take(take(LOGINS, last, "ca").written, last, "user/app");
    await assertRefused(hold(last, written), "restart-outside-window", /--now/);
  });

  it("leaves it to the rules to refuse a step that needs the waiting step", () => {
    const prepared = merge(COMBINED, { coordination: { quorum: "prepared" } });
    const last = running(prepared);
    const { written } = take(take(prepared, last, "quorum").written, last, "controllers");
    assert.throws(() => enforceChangeRules(last.applied, settings(written)), /quorum/);
  });

  it("blocks other steps after its deployment has failed, and names both ways out", () => {
    const { written } = take(OLD_KAFKA, running(OLD_KAFKA), "upgrade");
    assert.throws(
      () => take(written, begun(running(OLD_KAFKA), written), "user/app"),
      /To finish it, run: .* upgrade test\nTo abandon it, run: .* upgrade test --back$/,
    );
  });

  it("has no next step if the stack file introduces a user in the middle of a rotation", () => {
    const credential = { generation: 2, keepPrevious: true };
    const written = merge(LOGINS, { users: { items: { billing: { credential } } } });
    assert.deepEqual(take(written, running(LOGINS), "user/billing").step.changes, []);
  });
});
