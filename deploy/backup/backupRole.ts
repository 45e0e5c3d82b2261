/** Runs a role around backups as a pod of the platform, with the login and the variables of the CronJob that it belongs to. */

import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { type PodRun, runOnce, sameRun, scheduledPodOf, watchRun } from "../cluster/cluster.ts";
import { commandOf } from "../cluster/roleCommand.ts";

/** For a cluster of thousands of groups; the pod ends by itself before. */
const SECONDS = 600;
/** For records, which may be many; what a pod waits for without an answer ends it long before. */
const LONGEST: Readonly<Record<string, number>> = {
  archive: 6 * 3600,
  drill: 3600,
  "restore-records": 7 * 24 * 3600,
};
const WHOLE_LOG = 1_000_000;
/** How long a server that gives no answer is asked again, while somebody waits; what changes the cluster takes its own time. */
const TIMEOUT = ["--timeout", "60s"];

/** Whose pod runs a role: one that knows what it needs. */
const HOSTS: Readonly<Record<string, string>> = {
  archive: "archive",
  drill: "drill",
  restore: "restore",
  "restore-records": "restore",
};

export interface RoleRun {
  readonly namespace: string;
  readonly role: string;
  readonly args: readonly string[];
  /** Whether it changes the cluster. */
  readonly changes: boolean;
  readonly say: (text: string) => void;
}

/** The topic that a command writes records into. */
const targetOf = (command: readonly string[]): string | undefined =>
  command.includes("--yes") ? command[command.indexOf("--to") + 1] : undefined;

export async function runBackupRole(access: ClusterAccess, asked: RoleRun): Promise<PodRun> {
  const { namespace, role, changes, say } = asked;
  const host = HOSTS[role] ?? "backup";
  const pod = await scheduledPodOf(access, namespace, host);
  const [container] = pod.containers;
  const command = container?.command ?? [];
  const args = [...asked.args, ...(changes ? [] : TIMEOUT)];
  // Arguments of another role's pod fit no other role.
  const own = role === host && role !== "backup" ? [...command, ...args] : commandOf(command, role, args);
  if (container) container.command = own;
  const name = `kafka-${role}`;
  const topic = role === "restore-records" ? targetOf(own) : undefined;
  const conflict = (other: readonly string[]) =>
    targetOf(other) === topic ? `restores other records into ${topic}` : undefined;
  const job = topic === undefined ? undefined : await sameRun(access, { namespace, name, command: own }, conflict);
  const run = { namespace, seconds: LONGEST[role] ?? SECONDS, tailLines: WHOLE_LOG, say };
  if (job === undefined) return await runOnce(access, { ...run, name, pod });
  say(`Job ${job} restores these records already; waiting for its end.`);
  return await watchRun(access, { ...run, job });
}
