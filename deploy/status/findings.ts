/** Decides what makes a platform unhealthy, and what is only a warning. */
import { isConnectorRestartsName } from "../../components/connect/autoRestart.ts";
import { SHARED_SERVICES } from "../../components/shared/services.ts";
import { pluralize, summarizeList } from "../../kafka/values/messageText.ts";
import { formatBytes, HOUR_MS } from "../../kafka/values/units.ts";
import type { StatusContext } from "./context.ts";
import type { AffectedPartitions, PlatformStatus, StatusFinding } from "./report.ts";

export type StatusFacts = Omit<PlatformStatus, "health" | "problems" | "warnings" | "unseen">;
type Commands = Pick<StatusContext, "kubectl">;

export const BACKUP_TITLES = { metadata: "backup", records: "archive of records" } as const;

export function findProblems(
  facts: StatusFacts,
  { kubectl, command }: Pick<StatusContext, "kubectl" | "command">,
): StatusFinding[] {
  const { nodes, quorums, partitions, throttling, certificates, backups, components, checkedAt } = facts;
  const problems: StatusFinding[] = [];
  const report = (message: string, command?: string): void => {
    problems.push({ message, ...(command === undefined ? {} : { command }) });
  };
  const unready = nodes.filter(({ ready }) => !ready);
  for (const [reason, alike] of Map.groupBy(unready, (node) => node.reason?.message)) {
    const subject = `${summarizeList(alike.map(({ pod }) => pod))} ${alike.length === 1 ? "is" : "are"}`;
    problems.push({ ...alike[0]?.reason, message: `${subject} not ready: ${reason}.` });
  }
  for (const { kind, leader, behind } of quorums) {
    if (leader === null) report(`The ${kind === "kraft" ? "KRaft" : "ZooKeeper"} quorum has no leader.`);
    // A member that is not ready has been reported above.
    const silent = behind.filter((pod) => !unready.some((node) => node.pod === pod));
    if (leader !== null && silent.length > 0)
      report(`${summarizeList(silent)} ${silent.length === 1 ? "does" : "do"} not follow the quorum's leader.`);
  }
  const reportPartitions = (affected: AffectedPartitions | undefined, state: string): void => {
    if (!affected?.count) return;
    const subject = `${pluralize(affected.count, "partition")} ${affected.count === 1 ? "is" : "are"}`;
    report(`${subject} ${state} (${summarizeList(affected.topics)}).`);
  };
  reportPartitions(partitions?.offline, "offline");
  reportPartitions(partitions?.underMinIsr, "below min.insync.replicas, so writes with acks=all fail");
  if (partitions?.underReplicated.count !== partitions?.underMinIsr?.count)
    reportPartitions(partitions?.underReplicated, "under-replicated");
  const full = nodes.filter(({ disk }) => disk?.level === "full");
  for (const [pool, alike] of Map.groupBy(full, (node) => node.pool)) {
    const setting = `${pool === undefined ? "kafka" : `kafka.pools.${pool}`}.storage.data`;
    const pods = summarizeList(alike.map(({ pod }) => pod));
    report(`The disk of ${pods} is nearly full. Raise ${setting} or lower the retention.`);
  }
  if (throttling?.producerBytesPerSecond)
    report(
      `The disk guard limits producers to ${formatBytes(throttling.producerBytesPerSecond)}/s until space is free.`,
    );
  for (const { name, expiresAt, source } of certificates) {
    if (expiresAt === null || Date.parse(expiresAt) > Date.parse(checkedAt)) continue;
    if (source === "secret")
      report(`Brokers present an expired certificate from Secret ${name}. Put a renewed one in that Secret.`);
    else report(`Certificate ${name} has expired.`, kubectl(`describe certificate ${name}`));
  }
  for (const { kind, cronJob } of backups.filter(({ overdue }) => overdue))
    report(`The scheduled ${BACKUP_TITLES[kind]} is overdue.`, kubectl(`describe cronjob ${cronJob}`));
  const restoreReplicas = (name: string): string => {
    const up = command("up", "--refresh");
    if (facts.repair?.state !== "paused") return up;
    // The repair restores the replicas of a Deployment, but never those of a StatefulSet.
    return name === SHARED_SERVICES.ksqldb.app ? `${command("resume")} && ${up}` : command("resume");
  };
  for (const { name, replicas } of components.filter(({ ready }) => ready === 0)) {
    const effect = isConnectorRestartsName(name) ? ", so failed connectors are not restarted" : "";
    if (replicas === 0) report(`${name} has been scaled down to no pods${effect}.`, restoreReplicas(name));
    else report(`${name} has no ready pod${effect}.`, kubectl("get pods"));
  }
  return problems;
}

export function findWarnings(facts: StatusFacts, { kubectl }: Commands): StatusFinding[] {
  const { nodes, certificates, components, checkedAt } = facts;
  const now = Date.parse(checkedAt);
  const warnings: StatusFinding[] = [];
  // A server that crashes every few minutes is ready most of the time.
  const restarted = nodes.flatMap(({ pod, ready, lastExit }) =>
    ready && lastExit && Date.parse(lastExit.at) > now - HOUR_MS ? [{ pod, ...lastExit }] : [],
  );
  for (const [what, alike] of Map.groupBy(restarted, ({ container, reason }) => `container ${container} ${reason}`)) {
    warnings.push({
      message: `${summarizeList(alike.map(({ pod }) => pod))} restarted within the last hour: ${what}.`,
      command: kubectl(`logs ${alike[0]?.pod} -c ${alike[0]?.container} --previous`),
    });
  }
  const low = nodes.filter(({ disk }) => disk?.level === "low").map(({ pod }) => pod);
  if (low.length > 0) warnings.push({ message: `The disk of ${summarizeList(low)} is filling up.` });
  for (const { name, expiresAt, renewsAt } of certificates) {
    const command = kubectl(`describe certificate ${name}`);
    if (expiresAt === null) warnings.push({ message: `Certificate ${name} has not been issued.`, command });
    else if (Date.parse(expiresAt) > now && renewsAt !== null && Date.parse(renewsAt) < now - HOUR_MS)
      warnings.push({ message: `The renewal of certificate ${name} is overdue.`, command });
  }
  for (const { name, ready, replicas } of components) {
    if (ready > 0 && ready < replicas)
      warnings.push({ message: `${name} has ${ready} of ${replicas} pods ready.`, command: kubectl("get pods") });
  }
  return warnings;
}
