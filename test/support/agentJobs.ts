/** The agent's Jobs of a stack, run in this process with what their pods mount: it knows the names of pods on loopback. */
import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "../../agent/cli.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { platform } from "../../stacks/platform.ts";
import { providers } from "../../stacks/provider.ts";
import { CLUSTER_ID } from "./loopback.ts";
import { record } from "./record.ts";
import { load } from "./settings.ts";
import { PROGRAMS } from "./stacks.ts";
import { at, kindOf } from "./world.ts";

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
    readonly projected?: { readonly sources: readonly { readonly configMap: { readonly name: string } }[] };
  }[];
}

/**
 * Runs a Job to its end.
 * @param name its resource's, such as `topics-reconcile`
 * @returns what it said
 */
export async function runJob(input: SettingsInput, name: string): Promise<string> {
  const { settings } = load(input);
  const { resources } = await record(() => platform(settings, providers(settings), PROGRAMS), { stack: "dev" });
  const job = resources.find((one) => kindOf(one) === "Job" && one.name === name);
  assert.ok(job, name);
  const { containers, volumes } = at(job, "spec.template.spec") as Pod;
  const [{ command, env, volumeMounts }] = containers;
  const root = mkdtempSync(join(tmpdir(), "job-"));
  for (const { name: volume, projected } of volumes) {
    const folder = join(root, volumeMounts.find((mount) => mount.name === volume)?.mountPath ?? "");
    for (const { configMap } of projected?.sources ?? []) {
      const map = resources.find((one) => kindOf(one) === "ConfigMap" && at(one, "metadata.name") === configMap.name);
      mkdirSync(folder, { recursive: true });
      for (const [file, text] of Object.entries((map ? at(map, "data") : {}) as Record<string, string>))
        writeFileSync(join(folder, file), text);
    }
  }
  const environment: Readonly<Record<string, string>> = {
    ...Object.fromEntries(env.map((one) => [one.name, one.value])),
    CLUSTER_ID,
  };
  const args = command.slice(2).map((arg) => arg.replaceAll(/(?<=^|")\/etc\//g, `${root}/etc/`));
  let said = "";
  const stream = { write: (text: string) => (said += text) };
  try {
    const code = await run([...args, "--termination-log", join(root, "log")], environment, {
      out: stream,
      err: stream,
    });
    assert.equal(code, 0, said);
    return said;
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}
