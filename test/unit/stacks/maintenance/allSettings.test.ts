/** Checks, for every setting of the schema, what a deployment outside the maintenance windows may do. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { isRestartOnlyBrokerKey } from "../../../../components/brokers/config/restartOnlyKeys.ts";
import { describePodSets } from "../../../../components/podTemplates.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { Settings } from "../../../../components/settings.ts";
import { SettingsError } from "../../../../components/shared/settings/problem.ts";
import { listChangedSettings } from "../../../../stacks/maintenance/changedSettings.ts";
import { holdRestarts } from "../../../../stacks/maintenance/hold.ts";
import { isRestartOnly } from "../../../../stacks/settings/schemaKeys.ts";
import { flattenAppliedSettings, settingsDigest } from "../../../../stacks/state/appliedSettings.ts";
import { createRolloutRecord } from "../../../../stacks/state/interrupted.ts";
import type { PreviousUpdate } from "../../../../stacks/state/read.ts";
import { findRemovals } from "../../../../stacks/state/removals.ts";
import { applyEdit, FULL, HEAP, load } from "../../../support/generators/everyChange.ts";
import { listSettingEdits, type SettingEdit } from "../../../support/generators/everySetting.ts";
import { IN_CI, propertyRunCount } from "../../../support/generators/runCount.ts";
import { after, CLOSED, liveNodes, merge } from "../../../support/maintenance/decisions.ts";
import { projectPath } from "../../../support/paths.ts";

/** The windows decide whether anything waits, and the cluster is not stored. */
const EDITS = listSettingEdits(FULL).filter(({ path }) => !["maintenance", "kubernetes"].includes(path[0] ?? ""));

const APPLIED = load(FULL).settings;
const LAST = after({}, { settings: APPLIED, previous: {} });

/** @param ofPods the settings that the pods run */
async function checkDeployment(previous: PreviousUpdate, input: SettingsInput, ofPods: Settings): Promise<string> {
  const loaded = load(input);
  const wanted = loaded.settings;
  const context = { now: CLOSED, used: undefined, listLiveObjects: () => Promise.resolve(liveNodes(ofPods)) };
  const decision = await holdRestarts(previous, loaded, context).catch((error: unknown) => {
    if (!(error instanceof SettingsError)) throw error;
    return error.problems[0]?.rule === "restart-outside-window" ? "refused" : "invalid";
  });
  if (typeof decision === "string") return decision;
  const deployed = decision.settings;

  for (const { name, digest, replicas } of describePodSets(deployed)) {
    const before = describePodSets(ofPods).find((set) => set.name === name);
    if (replicas > 0 && before?.replicas) assert.equal(digest, before.digest, `${name} restarts`);
  }
  const [removals, wantedRemovals] = [findRemovals(previous, deployed), findRemovals(previous, wanted)];
  const wantedLosses = wantedRemovals.losses.map(({ line }) => line);
  for (const { line } of removals.losses) assert.ok(wantedLosses.includes(line), line);
  // Whatever the stack file revokes is revoked at once, so nobody has more access than the stack file grants.
  assert.deepEqual(findRemovals({ applied: flattenAppliedSettings(deployed) }, wanted).revocations, []);
  assert.equal(deployed.externalAccess.closed, wanted.externalAccess.closed);

  const omitted = listChangedSettings(deployed, wanted);
  assert.equal(decision.waiting === undefined, omitted.length === 0);
  if (omitted.every((path) => isRestartOnly(path))) return "deployed";
  const isUnchanged = (other: Settings) => listChangedSettings(deployed, other).length === 0;
  assert.ok(isUnchanged(ofPods) || isUnchanged(APPLIED), `only these settings wait: ${omitted.join(" ")}`);
  return "waits";
}

describe("a deployment of any setting outside the maintenance windows", function () {
  this.timeout(600_000);

  it("holds only the restart-only settings or everything, if the setting changes together with the heap", async () => {
    const edits = EDITS.filter((_, index) => IN_CI || index % 5 === 0);
    const untried: string[] = [];
    for (const edit of edits) {
      const [input, name] = [applyEdit(merge(FULL, HEAP), edit), edit.path.join(".")];
      const outcome = await (input && checkDeployment(LAST, input, APPLIED))?.catch((cause: unknown) => {
        throw new Error(name, { cause });
      });
      if (outcome === undefined) untried.push(name);
      if (isRestartOnly(edit.path)) assert.ok(outcome !== "refused" && outcome !== "waits", name);
    }
    assert.ok(untried.length < edits.length / 8, `No sample is valid for these settings: ${untried.join(" ")}`);
  });

  it("does the same after an unfinished deployment, whether or not that restarted the pods", async () => {
    const edits = fc.array(fc.constantFrom(...EDITS), { minLength: 1, maxLength: 3 });
    const applyAll = (stack: SettingsInput, list: SettingEdit[]) =>
      list.reduce((input, edit) => applyEdit(input, edit) ?? input, stack);
    const urgent: SettingsInput = { kafka: { retention: "30d" }, users: { items: { partner: { state: "locked" } } } };
    const outcomes = new Set<string>();
    await fc.assert(
      fc.property(edits, edits, fc.boolean(), fc.boolean(), async (first, second, isUrgent, hasRestarted) => {
        const failed = applyAll(merge(FULL, isUrgent ? urgent : {}, { kafka: { heap: "850m" } }), first);
        const input = applyAll(merge(failed, HEAP), second);
        const { settings } = load(failed);
        const record = { ...createRolloutRecord(settings, LAST), settings: settingsDigest(settings) };
        outcomes.add(await checkDeployment({ ...LAST, record }, input, hasRestarted ? settings : APPLIED));
      }),
      { numRuns: propertyRunCount(40) },
    );
    assert.ok(outcomes.has("deployed"));
  });
});

describe("the restart-only settings", () => {
  it("are those that the manual lists", () => {
    const page = readFileSync(projectPath("docs/restarts.md"), "utf8");
    const table = page
      .slice(page.indexOf("### Restart-only settings"))
      .split("\n\n")
      .find((block) => block.startsWith("<!-- restart-only -->"));
    const listed = [...(table ?? "").matchAll(/^\| (.*?) \| (.*?) \|$/gm)]
      .slice(1)
      .flatMap(([, section = "", keys = ""]) =>
        [...keys.matchAll(/`([^`]+)`/g)].map(
          ([, key]) => `${section.replaceAll("`", "").replace("<name>", "fast")}.${key}`,
        ),
      );
    const isListed = (path: string) => listed.some((entry) => `${path}.`.startsWith(`${entry}.`));
    const wrong = EDITS.filter(({ path }) => isRestartOnly(path) !== isListed(path.join(".")));
    assert.deepEqual(
      wrong.map(({ path }) => path.join(".")),
      [],
    );
  });

  it("include static broker properties that only tune a broker", () => {
    const tuning = ["queued.max.requests", "replica.lag.time.max.ms", "group.initial.rebalance.delay.ms"];
    const others = [
      ...["num.replica.fetchers", "offsets.retention.minutes", "transactional.id.expiration.ms", "log.roll.hours"],
      ...["group.max.session.timeout.ms", "socket.request.max.bytes", "inter.broker.protocol.version"],
      ...["log.message.format.version", "create.topic.policy.class.name", "rsm.config.chunk.size", "future.ms"],
    ];
    assert.deepEqual([...tuning, ...others].filter(isRestartOnlyBrokerKey), tuning);
  });
});
