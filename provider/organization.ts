/**
 * Sets the organization if the engine did not. The platform reads the previous deployment by the stack's full name, but
 * older engines do not pass the organization to plugins.
 */
import * as pulumi from "@pulumi/pulumi";
import sdkSettings from "@pulumi/pulumi/runtime/settings.js";
import { readStackState } from "../stacks/state/read.ts";

const MIN_CLI_VERSION = "3.233.0";
/** The organization name of every stack in a self-managed backend, such as local files or S3. */
const SELF_MANAGED_ORGANIZATION = "organization";

/**
 * Falls back to the organization of self-managed backends.
 * @throws RunError if the engine passed no organization and the backend uses real organizations
 */
export async function ensurePulumiOrganization(): Promise<void> {
  if (hasOrganization()) return;
  // The SDK has no public setter. The value applies only to the current `construct` call.
  (sdkSettings as unknown as { _setOrganization(name: string): void })._setOrganization(SELF_MANAGED_ORGANIZATION);
  await readStackState(true).catch((error: unknown) => {
    throw new pulumi.RunError(
      `The stack's state cannot be read (${String(error)}). Pulumi Cloud requires Pulumi CLI ${MIN_CLI_VERSION} or later, which passes the organization to components. Upgrade the CLI and run the same command again.`,
    );
  });
}

function hasOrganization(): boolean {
  try {
    return pulumi.getOrganization() !== "";
  } catch {
    return false;
  }
}
