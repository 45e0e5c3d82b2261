/** The plugin by which programs in other languages get the component. Pulumi starts one process of it for each preview or `up`. */
import * as pulumi from "@pulumi/pulumi";
import { main } from "@pulumi/pulumi/provider/server.js";
import { SettingsError } from "../components/shared/settings/problem.ts";
import { KafkaPlatform } from "../index.ts";
import { PLATFORM_TYPE } from "../stacks/lastUp/read.ts";
import { settingsOf } from "./inputs.ts";
import { ensureOrganization } from "./organization.ts";
import { OUTPUTS, packageSchema, VERSION } from "./schema.ts";

/** Errors that the engine has got as the answer to a `construct`. */
const answered = new Set<unknown>();

export async function construct(
  name: string,
  type: string,
  inputs: pulumi.Inputs,
  options: pulumi.ComponentResourceOptions,
): Promise<pulumi.provider.ConstructResult> {
  if (type !== PLATFORM_TYPE) throw new Error(`Found the type ${type}, expected ${PLATFORM_TYPE}, the only one here.`);
  try {
    const settings = await settingsOf(inputs);
    await ensureOrganization();
    // So that what a setting comes from, such as a bucket, is deleted after the platform.
    const dependsOn = pulumi.output(inputs).apply(() => (options.dependsOn ?? []) as pulumi.Resource[]);
    const platform = new KafkaPlatform(name, () => settings, { ...options, dependsOn });
    const outputs = Object.entries(await platform.outputs).filter(([key]) => key in OUTPUTS);
    return { urn: platform.urn, state: Object.fromEntries(outputs) };
  } catch (error) {
    answered.add(error);
    throw error instanceof SettingsError
      ? new pulumi.RunError(`Platform "${name}" is refused:\n${error.message}`)
      : error;
  }
}

/** @param args what the engine passes to a plugin */
export async function serve(args: string[]): Promise<void> {
  const getSchema = () => Promise.resolve().then(() => JSON.stringify(packageSchema()));
  await main({ version: VERSION, getSchema, construct }, args);
  // `main` has each stack trace mapped to other sources, which is slow: see deploy/program.mjs.
  Reflect.set(Error, "prepareStackTrace", undefined);
  // A refusal also rejects each Output of the component, and the SDK would report it once more, with a stack trace.
  const listeners = process.listeners("unhandledRejection");
  process.removeAllListeners("unhandledRejection").on("unhandledRejection", (error, promise) => {
    if (!answered.has(error)) for (const listener of listeners) listener(error, promise);
  });
}
