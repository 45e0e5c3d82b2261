/** Creates the objects that restore drills need as children of a caller's resource. */
import type * as pulumi from "@pulumi/pulumi";
import { type BackupArgs, backupAgentInvocation } from "../../components/backup/agentRun.ts";
import { restoreDrillObjects } from "../../components/backup/drillObjects.ts";
import { backupObjectNames } from "../../components/backup/location.ts";
import { BACKUP_APP } from "../../components/backup/names.ts";
import type { AgentInvocation } from "../../components/shared/jobs/agentPod.ts";
import { registerObjects } from "../../components/shared/register.ts";

/** Returns the agent invocation that drills the given topics. */
export function restoreDrillInvocation(
  name: string,
  args: BackupArgs,
  topics: readonly string[],
  parent: pulumi.Resource,
): AgentInvocation {
  const { stack, namespace, labels } = args.context;
  const names = backupObjectNames(stack.names.brokers);
  registerObjects(parent, name, namespace, restoreDrillObjects(names, labels(BACKUP_APP)));
  const topicFlags = topics.flatMap((topic) => ["--topic", topic]);
  const flags = [...topicFlags, "--sample", stack.backup.drill.sample, "--config-map", names.drill];
  return { ...backupAgentInvocation(args, "drill", flags), apiToken: true };
}
