/** Tests the rule that refuses an unattended deployment of a paused stack. */
import assert from "node:assert/strict";
import type { Settings } from "../../../../components/settings.ts";
import { findPauseProblems } from "../../../../stacks/maintenance/paused.ts";
import { WHILE_PAUSED_ENV } from "../../../../stacks/maintenance/switches.ts";
import { settings } from "../../../support/settings/deployments.ts";

describe("the rule paused", () => {
  const unattended = settings({ unattended: true, deletionProtection: true });
  const severities = async (of: Settings, isPreview: boolean, pause: Promise<string | undefined>) =>
    (await findPauseProblems(of, () => pause, { stack: "shop", isPreview })).map(({ severity }) => severity);
  const paused = Promise.resolve("controller recovery");
  afterEach(() => Reflect.deleteProperty(process.env, WHILE_PAUSED_ENV));

  it("refuses only the deployment of an unattended stack, and only without --while-paused", async () => {
    assert.deepEqual(await severities(unattended, false, Promise.resolve(undefined)), []);
    assert.deepEqual(await severities(unattended, false, paused), ["error"]);
    assert.deepEqual(await severities(unattended, true, paused), ["warning"]);
    assert.deepEqual(await severities(settings({}), false, paused), ["warning"]);
    process.env[WHILE_PAUSED_ENV] = "true";
    assert.deepEqual(await severities(unattended, false, paused), ["warning"]);
  });

  it("refuses an unattended deployment that cannot find out", async () => {
    assert.deepEqual(await severities(unattended, false, Promise.reject(new Error("forbidden"))), ["error"]);
    assert.deepEqual(await severities(settings({}), false, Promise.reject(new Error("forbidden"))), []);
  });
});
