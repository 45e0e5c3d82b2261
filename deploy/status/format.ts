/** Formats the status for the terminal. The verdict comes last, so that it stays visible below a long table. */

import { describeRepair } from "../../components/repair/job/report.ts";
import { wrap } from "../../components/shared/settings/problem.ts";
import { formatAge } from "../../kafka/values/elapsedTime.ts";
import { sum } from "../../kafka/values/lists.ts";
import { alignTableRows, pluralize, printable, summarizeList } from "../../kafka/values/messageText.ts";
import { DAY_MS, formatBytes } from "../../kafka/values/units.ts";
import { type Colors, NO_COLORS } from "../colors.ts";
import type {
  BackupStatus,
  CertificateStatus,
  DeploymentProgress,
  DiskStatus,
  LagStatus,
  NodeStatus,
  PartitionsStatus,
  PlatformStatus,
  QuorumStatus,
  StatusFinding,
  ThrottlingStatus,
} from "./report.ts";

type Style = Colors["danger"];

/** With more nodes than this, the output would no longer fit on one screen. */
const MAX_SINGLE_NODES = 12;

const MAX_SHOWN_REPAIRS = 5;
const RECENT_REPAIR_MS = 7 * DAY_MS;

const DEPLOYMENT_TEXTS: Readonly<Record<DeploymentProgress, string>> = {
  finished: "finished",
  unfinished: "unfinished",
  running: "running, or killed",
  none: "none in the Pulumi state",
  unknown: "unknown",
};

/** @param width the terminal's width, at which messages are wrapped */
export function formatStatus(status: PlatformStatus, colors: Colors = NO_COLORS, width?: number): string {
  const { changes, unseen, warnings } = status;
  const section = (title: string, findings: readonly StatusFinding[], style: Style = colors.heading): string[] =>
    findings.length === 0 ? [] : [style(title), ...formatFindings(findings, colors, width)];
  const notSeen = [...Map.groupBy(unseen, ({ reason }) => reason)].map(([reason, parts]) => ({
    message: capitalize(parts.map(({ what }) => what).join("; ")),
    detail: reason,
  }));
  return [
    formatNodes(status, colors),
    formatSummary(status, colors),
    section("Under way", changes),
    formatPending(status, colors),
    section("Recent repairs", listRecentRepairs(status)),
    section("Not seen", notSeen, colors.warning),
    section("Warnings", warnings, colors.warning),
    [formatVerdict(status, colors), ...formatFindings(status.problems, colors, width)],
  ]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n"))
    .join("\n\n");
}

/** The lines are not wrapped, because their indentation shows which setting restarts which pods. */
const formatPending = ({ pending }: PlatformStatus, { heading }: Colors): string[] =>
  pending ? [heading("Pending"), ...pending.lines.map((line) => `  ${printable(line)}`)] : [];

const listRecentRepairs = ({ repair, checkedAt }: PlatformStatus): StatusFinding[] =>
  (repair?.recent ?? [])
    .filter(({ time }) => Date.parse(checkedAt) - Date.parse(time) < RECENT_REPAIR_MS)
    .slice(-MAX_SHOWN_REPAIRS)
    .map((entry) => ({ message: `${formatInterval(entry.time, checkedAt)} ago: ${describeRepair(entry)}` }));

/** A finding can quote a log or an error from the cluster. */
const oneLine = (text: string): string => printable(text.replace(/[\t\n]+/g, " "));

/** A command is never wrapped, so that it can be pasted. */
const formatFindings = (findings: readonly StatusFinding[], { faint }: Colors, width: number | undefined): string[] =>
  findings.flatMap(({ message, output = [], detail, command, remedy }) => [
    wrap("  ", oneLine(message), 4, width),
    ...output.map((line) => wrap("    > ", oneLine(line), 6, width)),
    ...(detail ? [wrap("    ", oneLine(detail), 6, width)] : []),
    ...(command ? [`    ${faint(command)}`] : []),
    ...(remedy ? [wrap("    ", oneLine(remedy), 6, width)] : []),
  ]);

function formatVerdict(
  { stack, health, partitions, unseen }: PlatformStatus,
  { success, danger, warning }: Colors,
): string {
  const reservation = unseen.length > 0 ? ' The items under "Not seen" were not checked.' : "";
  if (health === "healthy") return success(`Stack ${stack} is healthy.`) + reservation;
  if (health === "unhealthy") return danger(`Stack ${stack} is unhealthy:`);
  if (partitions) return warning(`Kafka responds, but stack ${stack} may lack objects that its clients need.`);
  return warning(`The pods of stack ${stack} are ready, but Kafka could not be queried.`);
}

function formatNodes({ nodes, checkedAt }: PlatformStatus, colors: Colors): string[] {
  if (nodes.length === 0) return [];
  const roleOf = ({ role, combined }: NodeStatus): string => (combined ? "broker, controller" : role);
  const isFine = ({ ready, disk }: NodeStatus): boolean => ready && (disk?.level ?? "ok") === "ok";
  const groups = [
    ...Map.groupBy(nodes, (node) =>
      nodes.length > MAX_SINGLE_NODES && isFine(node) ? `${roleOf(node)}/${node.pool}/${node.zone}` : node.pod,
    ).values(),
  ];
  const allColumns: readonly (readonly [
    title: string,
    cell: (group: readonly NodeStatus[]) => string | number | undefined,
  ])[] = [
    ["NODE", (group) => (group.length === 1 ? group[0]?.pod : `${group.length} pods`)],
    ["ROLE", ([node]) => node && roleOf(node)],
    ["POOL", ([node]) => node?.pool],
    ["ID", formatIds],
    ["ZONE", ([node]) => node?.zone],
    ["STATUS", ([node]) => node?.state],
    ["RESTARTS", (group) => sumOf(group, "restarts")],
    ["AGE", (group) => formatYoungestAge(group, checkedAt)],
    ["LEADERS", (group) => sumOf(group, "leaders")],
    ["REPLICAS", (group) => sumOf(group, "replicas")],
    ["DISK USED", formatFullestDisk],
  ];
  const columns = allColumns.filter(([, cell]) => groups.some((group) => cell(group) !== undefined));
  const [header = "", ...rows] = alignTableRows([
    columns.map(([title]) => title),
    ...groups.map((group) => columns.map(([, cell]) => String(cell(group) ?? ""))),
  ]);
  return [
    colors.heading(header),
    ...rows.map((row, index) => {
      const { ready, disk } = groups[index]?.[0] ?? {};
      if (!ready || disk?.level === "full") return colors.danger(row);
      return disk?.level === "low" ? colors.warning(row) : row;
    }),
  ];
}

/** Abbreviates consecutive ids, as in `10-12,14`. */
function formatIds(nodes: readonly NodeStatus[]): string | undefined {
  const ids = nodes.flatMap(({ id }) => id ?? []);
  const lasts = ids.filter((id) => !ids.includes(id + 1));
  const ranges = ids
    .filter((id) => !ids.includes(id - 1))
    .map((first, index) => (first === lasts[index] ? String(first) : `${first}-${lasts[index]}`));
  return ranges.join() || undefined;
}

function sumOf(nodes: readonly NodeStatus[], key: "restarts" | "leaders" | "replicas"): number | undefined {
  const counts = nodes.flatMap((node) => node[key] ?? []);
  return counts.length === 0 ? undefined : sum(counts);
}

function formatYoungestAge(nodes: readonly NodeStatus[], now: string): string | undefined {
  const times = nodes.flatMap(({ createdAt }) => createdAt ?? []);
  const youngest = times.sort().at(-1);
  return youngest && formatInterval(youngest, now);
}

function formatFullestDisk(nodes: readonly NodeStatus[]): string | undefined {
  const used = ({ freeBytes, totalBytes }: DiskStatus): number => 1 - freeBytes / totalBytes;
  const [fullest] = nodes.flatMap(({ disk }) => disk ?? []).sort((a, b) => used(b) - used(a));
  const limit = nodes.length > 1 ? "up to " : "";
  return fullest && `${limit}${Math.round(100 * used(fullest))}% of ${formatBytes(fullest.totalBytes)}`;
}

function formatSummary(status: PlatformStatus, colors: Colors): string[] {
  const { version, security, quorums, partitions, throttling, lag, certificates, backups, components, checkedAt } =
    status;
  const { nodes, changes, unseen, deployment } = status;
  if (nodes.length === 0) return [];
  const hasSeen = (parts: RegExp): boolean => !unseen.some(({ what }) => parts.test(what));
  const hasSeenChanges =
    partitions !== undefined &&
    deployment !== "running" &&
    deployment !== "unfinished" &&
    hasSeen(/restarts|Jobs|reassignments|changes/);
  const rows: readonly (readonly [label: string, text: string | undefined])[] = [
    ["Kafka", version && `${version}, ${security}`],
    ...quorums.map(
      (quorum) => [quorum.kind === "kraft" ? "Quorum" : "ZooKeeper", formatQuorum(quorum, colors)] as const,
    ),
    ["Partitions", partitions && formatPartitions(partitions, colors)],
    ["Throttling", throttling && formatThrottling(throttling, colors)],
    ["Largest lag", lag && `${formatLag(lag)}${hasSeen(/\blag\b|consumer groups/) ? "" : "; incomplete"}`],
    ["Certificates", formatCertificates(certificates, checkedAt)],
    ["Client certificates", formatCertificateCopies(status)],
    ...backups.map(
      (backup) =>
        [backup.kind === "metadata" ? "Last backup" : "Last archive", formatBackup(backup, checkedAt)] as const,
    ),
    ["Last backup", backups.length === 0 && hasSeen(/backups/) ? "none, backups are not enabled" : undefined],
    ["Components", components.map(({ name, ready, replicas }) => `${name} ${ready}/${replicas}`).join(", ")],
    ["Deployment", DEPLOYMENT_TEXTS[deployment]],
    ["Repair", formatRepair(status)],
    ["Under way", changes.length === 0 && hasSeenChanges ? "no changes" : undefined],
  ];
  return alignTableRows(rows.flatMap(([label, text]) => (text ? [[label, text]] : [])));
}

function formatRepair({ repair, checkedAt }: PlatformStatus): string | undefined {
  if (repair?.state !== "waiting") return repair?.state;
  const age = repair.waitingSince === undefined ? "" : ` for ${formatInterval(repair.waitingSince, checkedAt)}`;
  return `waiting${age}, until a deployment finishes`;
}

function formatQuorum({ kind, leader, members, behind }: QuorumStatus, { danger }: Colors): string {
  if (leader === null) return danger("no leader");
  const total = pluralize(members.length, kind === "kraft" ? "voter" : "member");
  const text = `${members.length - behind.length} of ${total} in sync, led by ${leader}`;
  return behind.length > 0 ? danger(text) : text;
}

function formatPartitions(partitions: PartitionsStatus, { danger }: Colors): string {
  const { total, topics, underReplicated, underMinIsr, offline } = partitions;
  const size = `${formatCount(total)} in ${pluralize(topics, "topic")}`;
  if (total === 0) return "none";
  if (underReplicated.count + offline.count === 0) return `${size}, none under-replicated`;
  const counts = [
    `${formatCount(underReplicated.count)} under-replicated`,
    ...(underMinIsr ? [`${formatCount(underMinIsr.count)} under min ISR`] : []),
    `${formatCount(offline.count)} offline`,
  ];
  return `${size}, ${danger(counts.join(", "))}`;
}

function formatThrottling({ producerBytesPerSecond, replication }: ThrottlingStatus, colors: Colors): string {
  const producers =
    producerBytesPerSecond === null
      ? []
      : [colors.danger(`producers at ${formatBytes(producerBytesPerSecond)}/s (disk guard)`)];
  const replicas = [...Map.groupBy(replication, ({ bytesPerSecond }) => bytesPerSecond)].map(([rate, brokers]) =>
    colors.warning(`replication at ${formatBytes(rate)}/s on ${summarizeList(brokers.map(({ pod }) => pod))}`),
  );
  return [...producers, ...replicas].join("; ") || "none";
}

function formatLag({ groups, largest: [first] }: LagStatus): string {
  if (groups === 0) return "none, no group has committed offsets";
  if (!first) return `none in ${pluralize(groups, "group")}`;
  const { group, records, topic, members } = first;
  const count = `${formatCount(records)} record${records === 1 ? "" : "s"}`;
  return `${count}, group ${printable(group)} on ${topic}${members === 0 ? " (no members)" : ""}`;
}

function formatCertificateCopies({ certificateCopies: copies }: PlatformStatus): string | undefined {
  if (!copies) return undefined;
  return `${copies.filter(({ state }) => state === "current").length} of ${pluralize(copies.length, "Secret")} up to date`;
}

/** Shows the certificate that expires first. */
function formatCertificates(certificates: readonly CertificateStatus[], now: string): string | undefined {
  const [first] = certificates
    .flatMap(({ expiresAt, ...others }) => (expiresAt === null ? [] : [{ expiresAt, ...others }]))
    .sort((a, b) => Date.parse(a.expiresAt) - Date.parse(b.expiresAt));
  if (!first) return undefined;
  const { name, expiresAt, renewsAt } = first;
  const isFuture = (time: string): boolean => Date.parse(time) > Date.parse(now);
  if (!isFuture(expiresAt)) return `${name} expired ${formatInterval(expiresAt, now)} ago`;
  const renewal = renewsAt !== null && isFuture(renewsAt) ? `, renewal in ${formatInterval(now, renewsAt)}` : "";
  return `next expiry in ${formatInterval(now, expiresAt)} (${name})${renewal}`;
}

const formatBackup = ({ lastSuccessAt }: BackupStatus, now: string): string =>
  lastSuccessAt === null ? "no scheduled run has succeeded yet" : `${formatInterval(lastSuccessAt, now)} ago`;

/** Formats the time between two dates in one unit, such as `45s` or `12d`. */
export const formatInterval = (from: string, to: string): string => formatAge(Date.parse(to) - Date.parse(from));

const formatCount = (count: number): string => count.toLocaleString("en-US");

/** Leaves a config key such as `min.insync.replicas` as it is. */
const capitalize = (text: string): string =>
  text.replace(/^[a-z](?=[\w-]*(?:[ ,]|$))/, (letter) => letter.toUpperCase());
