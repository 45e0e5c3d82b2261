/**
 * Between a preview and the `up` after it somebody else may change the stack: the engine locks it for the `up` alone. A process that
 * serves both remembers what the preview had before it, and refuses another state, or other settings, before anything is registered.
 */
import * as pulumi from "@pulumi/pulumi";
import { shortDigest } from "../../components/shared/digest.ts";
import type { AppliedValues } from "./appliedSettings.ts";
import type { LastUp } from "./read.ts";

/** Set by the deploy library for an `up` that somebody has approved. */
export const KEEPS_TO_PREVIEW = "KAFKA_PLATFORM_KEEPS_TO_PREVIEW";
/** Rule that refuses it. */
export const CHANGED_MEANWHILE = "changed-meanwhile";

let previewed: string | undefined;

/** @throws RunError in an `up` that goes on from something else than the preview in this process */
export function asPreviewed(last: LastUp, settings: AppliedValues): void {
  // What providers have found out may be newer in an `up` that refreshes first.
  const now = shortDigest([{ ...last, drawn: undefined }, settings]);
  if (pulumi.runtime.isDryRun()) previewed = now;
  else if (process.env[KEEPS_TO_PREVIEW] && previewed !== undefined && previewed !== now)
    throw new pulumi.RunError(
      `[${CHANGED_MEANWHILE}] stack: found a change since its preview, expected none — look at a new preview`,
    );
}
