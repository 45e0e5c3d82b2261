/**
 * Runs a stack's agent Jobs with the ConfigMaps that their pods mount. The Jobs run in the test's process, because this
 * process can resolve the host names of the pods on loopback.
 */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runAgentCli } from "../../../agent/cli.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { recordProgram } from "../mocks/record.ts";
import { STUB_PROGRAMS } from "../mocks/stacks.ts";
import { inputAt, resourceKind } from "../mocks/world.ts";
import { LOOPBACK_CLUSTER_ID } from "../processes/loopback.ts";
import { loadTestSettings } from "../settings/load.ts";

interface Pod {
  readonly containers: readonly [
    {
      readonly command: readonly string[];
      readonly env: readonly { readonly name: string; readonly value: string }[];
      readonly volumeMounts: readonly { readonly name: string; readonly mountPath: string }[];
    },
  ];
  readonly volumes: readonly {
    readonly name: string;
    readonly projected?: { readonly sources: readonly { readonly configMap?: { readonly name: string } }[] };
  }[];
}

/**
 * Runs a Job to completion.
 * @param name the name of the Job's Pulumi resource, such as `topics-reconcile`
 * @returns the Job's output
 */
export async function runAgentJob(input: SettingsInput, name: string): Promise<string> {
  const { settings } = loadTestSettings(input);
  const { resources } = await recordProgram(
    () => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS),
    { stack: "dev" },
  );
  const job = resources.find((one) => resourceKind(one) === "Job" && one.name === name);
  assert.ok(job, name);
  const { containers, volumes } = inputAt(job, "spec.template.spec") as Pod;
  const [{ command, env, volumeMounts }] = containers;
  const root = mkdtempSync(join(tmpdir(), "job-"));
  for (const { name: volume, projected } of volumes) {
    const folder = join(root, volumeMounts.find((mount) => mount.name === volume)?.mountPath ?? "");
    for (const { configMap } of projected?.sources ?? []) {
      // The token of the ServiceAccount is left out, because this test has no API server.
      if (configMap === undefined) continue;
      const map = resources.find(
        (one) => resourceKind(one) === "ConfigMap" && inputAt(one, "metadata.name") === configMap.name,
      );
      mkdirSync(folder, { recursive: true });
      for (const [file, text] of Object.entries((map ? inputAt(map, "data") : {}) as Record<string, string>))
        writeFileSync(join(folder, file), text);
    }
  }
  const environment: Readonly<Record<string, string>> = {
    ...Object.fromEntries(env.map((one) => [one.name, one.value])),
    CLUSTER_ID: LOOPBACK_CLUSTER_ID,
  };
  const args = command.slice(2).map((arg) => arg.replaceAll(/(?<=^|")\/etc\//g, `${root}/etc/`));
  let said = "";
  const stream = { write: (text: string) => (said += text) };
  try {
    const code = await runAgentCli([...args, "--termination-log", join(root, "log")], environment, {
      out: stream,
      err: stream,
    });
    assert.equal(code, 0, said);
    return said;
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}
