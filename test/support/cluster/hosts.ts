/** Adds, breaks and removes the hosts of the local cluster, with the commands that a user types. */
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { CoreV1Api } from "@kubernetes/client-node";
import { HOST_LABEL } from "../../../local/layout.ts";
import { projectPath } from "../paths.ts";
import { pollUntil } from "./kube.ts";

/** The fields of a pod, or of a stack's `scheduling`, that place pods on the hosts. */
export const ON_HOSTS = {
  nodeSelector: { [HOST_LABEL]: "true" },
  tolerations: [{ key: HOST_LABEL, operator: "Exists" as const, effect: "NoSchedule" as const }],
};

/** Runs `npm run local -- <command>` and returns its output. Rejects if the exit code is not 0. */
export async function runLocal(command: string, env: NodeJS.ProcessEnv = {}): Promise<string> {
  const args = [projectPath("deploy/command.mjs"), "local", ...command.split(" ")];
  const { stdout } = await promisify(execFile)(process.execPath, args, { env: { ...process.env, ...env } });
  return stdout;
}

/** Waits until Kubernetes has noticed that a host no longer reports, which takes 40 to 55 s. */
export async function untilHostNotReady(core: CoreV1Api, name: string): Promise<void> {
  await pollUntil(`host ${name} is NotReady`, 120, async () => {
    const { status } = await core.readNode({ name });
    return status?.conditions?.some((condition) => condition.type === "Ready" && condition.status !== "True");
  });
}
