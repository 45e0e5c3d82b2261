/**
 * The Pulumi plugin that provides the component to programs in other languages. Pulumi starts one plugin process for
 * each preview or deployment.
 */
import * as pulumi from "@pulumi/pulumi";
import { main } from "@pulumi/pulumi/provider/server.js";
import { SettingsError } from "../components/shared/settings/problem.ts";
import { KafkaPlatform } from "../index.ts";
import { refusePlatform } from "../stacks/plan/refusal.ts";
import { PLATFORM_RESOURCE_TYPE } from "../stacks/state/formats.ts";
import { parseProviderInputs } from "./inputs.ts";
import { ensurePulumiOrganization } from "./organization.ts";
import { buildPulumiPackageSchema, PLATFORM_OUTPUT_SCHEMA, PLUGIN_VERSION } from "./schema.ts";

/** The errors that were already returned to the engine from a `construct` call. */
const reportedErrors = new Set<unknown>();

export async function constructPlatform(
  name: string,
  type: string,
  inputs: pulumi.Inputs,
  options: pulumi.ComponentResourceOptions,
): Promise<pulumi.provider.ConstructResult> {
  if (type !== PLATFORM_RESOURCE_TYPE)
    throw new Error(
      `Found the type ${type}, expected ${PLATFORM_RESOURCE_TYPE}, which is the only type that this provider supports.`,
    );
  try {
    const settings = await parseProviderInputs(inputs);
    await ensurePulumiOrganization();
    // Depending on the inputs ensures that a resource that a setting comes from, such as a bucket, is deleted after the
    // platform.
    const dependsOn = pulumi.output(inputs).apply(() => (options.dependsOn ?? []) as pulumi.Resource[]);
    const platform = new KafkaPlatform(name, () => settings, { ...options, dependsOn });
    const outputs = Object.entries(await platform.outputs).filter(([key]) => key in PLATFORM_OUTPUT_SCHEMA);
    return { urn: platform.urn, state: Object.fromEntries(outputs) };
  } catch (error) {
    reportedErrors.add(error);
    throw error instanceof SettingsError ? refusePlatform(error, name) : error;
  }
}

/**
 * Starts the plugin's server.
 * @param args the arguments that the engine passes to the plugin
 */
export async function startProviderServer(args: string[]): Promise<void> {
  const getSchema = () => Promise.resolve().then(() => JSON.stringify(buildPulumiPackageSchema()));
  await main({ version: PLUGIN_VERSION, getSchema, construct: constructPlatform }, args);
  // `main` enables source maps for stack traces, which is slow (see deploy/program.mjs).
  Reflect.set(Error, "prepareStackTrace", undefined);
  // A refusal also rejects every Output of the component, so the SDK would report it again with a stack trace.
  const listeners = process.listeners("unhandledRejection");
  process.removeAllListeners("unhandledRejection").on("unhandledRejection", (error, promise) => {
    if (!reportedErrors.has(error)) for (const listener of listeners) listener(error, promise);
  });
}
