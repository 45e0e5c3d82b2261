/**
 * Refuses a deployment if the state or the settings have changed since its preview. Such a change is possible because
 * Pulumi does not lock the stack between the two. The preview writes a digest of the state and the settings to a file,
 * and the deployment compares that digest before it registers any resource.
 */
import { readFileSync, writeFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { shortDigest } from "../../components/shared/digest.ts";
import { SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import type { AppliedSettingsByPath } from "./appliedSettings.ts";
import type { PreviousUpdate } from "./read.ts";

/**
 * The environment variable with the path of the digest file. The deploy library sets it for an approved deployment. A
 * named platform adds a suffix to the path.
 */
export const PREVIEW_DIGEST_FILE_ENV = "KAFKA_PLATFORM_KEEPS_TO_PREVIEW";
/** The id of the rule that refuses a deployment whose stack has changed since the preview. */
export const CHANGED_SINCE_PREVIEW_RULE_ID = "changed-meanwhile";

/**
 * Writes the digest during a preview, and compares it during a deployment.
 * @throws RunError if the state or the settings differ from those of the preview
 */
export function assertUnchangedSincePreview(previous: PreviousUpdate, settings: AppliedSettingsByPath): void {
  const path = process.env[PREVIEW_DIGEST_FILE_ENV];
  if (!path) return;
  const file = previous.name === undefined ? path : `${path}-${shortDigest(previous.name)}`;
  // Leave `drawn`, the state of the generated values, out of the digest. It comes from providers, so a deployment that
  // refreshes first may see a newer version than the preview did.
  const digest = shortDigest([{ ...previous, drawn: undefined }, settings]);
  if (pulumi.runtime.isDryRun()) writeFileSync(file, digest);
  else if (readFileSync(file, "utf8") !== digest)
    throw new pulumi.RunError(new SettingsError([CHANGED_SINCE_PREVIEW], "with the change").message);
}

const CHANGED_SINCE_PREVIEW: SettingsProblem = {
  rule: CHANGED_SINCE_PREVIEW_RULE_ID,
  severity: "error",
  message: "The stack's state or its settings have changed since the preview.",
  path: "stack",
  found: "a change since the preview",
  expected: "the state and the settings that were previewed",
  remedy: "run the same command again, and review the new plan",
};
