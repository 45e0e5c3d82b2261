/** Runs the commands of the Pulumi CLI that the Automation API lacks, or offers only with decrypted secrets. */
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import type { PulumiCliRunner } from "../engine.ts";

/** @returns the command's standard output */
export async function runStackCommand({ name, workspace }: Stack, args: readonly string[]): Promise<string> {
  const cli = workspace.pulumiCommand as unknown as PulumiCliRunner;
  return (await cli.run([...args, "--stack", name], workspace.workDir, workspace.envVars)).stdout;
}
