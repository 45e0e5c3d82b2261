/** The platform reads the last `up` by the full name of its stack, but older engines tell a plugin no organization. */
import * as pulumi from "@pulumi/pulumi";
import sdkSettings from "@pulumi/pulumi/runtime/settings.js";
import { readState } from "../stacks/lastUp/read.ts";

const TOLD_SINCE = "3.233.0";
/** The organization of every stack in a backend of one's own: files, S3 and the like. */
const OF_OWN_BACKEND = "organization";

/** @throws RunError where the engine tells none and the backend has organizations */
export async function ensureOrganization(): Promise<void> {
  if (isTold()) return;
  // The SDK has no public way to set it. It holds for this `construct` alone.
  (sdkSettings as unknown as { _setOrganization(name: string): void })._setOrganization(OF_OWN_BACKEND);
  await readState(true).catch((error: unknown) => {
    throw new pulumi.RunError(
      `The stack's state can't be read (${String(error)}). With Pulumi Cloud, expected the Pulumi CLI ${TOLD_SINCE} or later, which tells components the organization. Upgrade it and run the same again.`,
    );
  });
}

function isTold(): boolean {
  try {
    return pulumi.getOrganization() !== "";
  } catch {
    return false;
  }
}
