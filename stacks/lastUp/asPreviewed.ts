/**
 * Between a preview and the `up` after it somebody else may change the stack: the engine locks it for the `up` alone. The preview
 * notes in a file what it found, and the `up` refuses another state, or other settings, before anything is registered.
 */
import { readFileSync, writeFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { shortDigest } from "../../components/shared/digest.ts";
import type { AppliedValues } from "./appliedSettings.ts";
import type { LastUp } from "./read.ts";

/** Path of that file; a platform with a name has its own beside it. Set by the deploy library for an `up` that somebody has approved. */
export const KEEPS_TO_PREVIEW = "KAFKA_PLATFORM_KEEPS_TO_PREVIEW";
/** Rule that refuses it. */
export const CHANGED_MEANWHILE = "changed-meanwhile";

/** @throws RunError in an `up` that goes on from something else than its preview */
export function asPreviewed(last: LastUp, settings: AppliedValues): void {
  const path = process.env[KEEPS_TO_PREVIEW];
  if (!path) return;
  const file = last.name === undefined ? path : `${path}-${shortDigest(last.name)}`;
  // What providers have found out may be newer in an `up` that refreshes first.
  const now = shortDigest([{ ...last, drawn: undefined }, settings]);
  if (pulumi.runtime.isDryRun()) writeFileSync(file, now);
  else if (readFileSync(file, "utf8") !== now)
    throw new pulumi.RunError(
      `[${CHANGED_MEANWHILE}] stack: found a change since its preview, expected none — look at a new preview`,
    );
}
