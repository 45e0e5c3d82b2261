/** Formats the status for the terminal. The verdict comes last, so that it stays visible below a long table. */
import { groupBy } from "../../kafka/values/lists.ts";
import { alignTableRows, pluralize, summarizeList } from "../../kafka/values/messageText.ts";
import { DAY_MS, formatBytes, HOUR_MS, MINUTE_MS, SECOND_MS } from "../../kafka/values/units.ts";
import { type Colors, NO_COLORS } from "../cli/colors.ts";
import type {
  BackupStatus,
  CertificateStatus,
  LagStatus,
  NodeStatus,
  PartitionsStatus,
  PlatformStatus,
  QuorumStatus,
  StatusFinding,
  ThrottlingStatus,
} from "./report.ts";

type Style = Colors["danger"];

export function formatStatus(status: PlatformStatus, colors: Colors = NO_COLORS): string {
  const { changes, unseen, warnings } = status;
  const section = (title: string, findings: readonly StatusFinding[], style: Style = colors.heading): string[] =>
    findings.length === 0 ? [] : [style(title), ...formatFindings(findings, colors)];
  const notSeen = [...groupBy(unseen, ({ reason }) => reason)].map(([reason, parts]) => ({
    message: `${capitalize(parts.map(({ what }) => what).join(", "))}: ${reason}`,
  }));
  return [
    formatNodes(status, colors),
    formatSummary(status, colors),
    section("Under way", changes),
    section("Not seen", notSeen, colors.warning),
    section("Warnings", warnings, colors.warning),
    [formatVerdict(status, colors), ...formatFindings(status.problems, colors)],
  ]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join("\n"))
    .join("\n\n");
}

const formatFindings = (findings: readonly StatusFinding[], { faint }: Colors): string[] =>
  findings.flatMap(({ message, command }) => [`  ${message}`, ...(command ? [`    ${faint(command)}`] : [])]);

function formatVerdict({ stack, health }: PlatformStatus, { success, danger, warning }: Colors): string {
  if (health === "healthy") return success(`Stack ${stack} is healthy.`);
  if (health === "unhealthy") return danger(`Stack ${stack} is unhealthy:`);
  return warning(`The pods of stack ${stack} are ready, but Kafka could not be asked.`);
}

function formatNodes({ nodes, quorums, checkedAt }: PlatformStatus, colors: Colors): string[] {
  if (nodes.length === 0) return [];
  const voters = quorums.flatMap(({ members }) => members);
  const allColumns: readonly (readonly [title: string, cell: (node: NodeStatus) => string | number | undefined])[] = [
    ["NODE", ({ pod }) => pod],
    ["ROLE", ({ pod, role }) => (role === "broker" && voters.includes(pod) ? "broker, controller" : role)],
    ["ZONE", ({ zone }) => zone],
    ["STATUS", ({ state }) => state],
    ["RESTARTS", ({ restarts }) => restarts],
    ["AGE", ({ createdAt }) => createdAt && formatInterval(createdAt, checkedAt)],
    ["LEADERS", ({ leaders }) => leaders],
    ["REPLICAS", ({ replicas }) => replicas],
    [
      "DISK USED",
      ({ disk }) =>
        disk && `${Math.round(100 * (1 - disk.freeBytes / disk.totalBytes))}% of ${formatBytes(disk.totalBytes)}`,
    ],
  ];
  const columns = allColumns.filter(([, cell]) => nodes.some((node) => cell(node) !== undefined));
  const [header = "", ...rows] = alignTableRows([
    columns.map(([title]) => title),
    ...nodes.map((node) => columns.map(([, cell]) => String(cell(node) ?? ""))),
  ]);
  return [
    colors.heading(header),
    ...rows.map((row, index) => {
      const { ready, disk } = nodes[index] ?? {};
      if (!ready || disk?.level === "full") return colors.danger(row);
      return disk?.level === "low" ? colors.warning(row) : row;
    }),
  ];
}

function formatSummary(status: PlatformStatus, colors: Colors): string[] {
  const { version, security, quorums, partitions, throttling, lag, certificates, backups, components, checkedAt } =
    status;
  const rows: readonly (readonly [label: string, text: string | undefined])[] = [
    ["Kafka", version && `${version}, ${security}`],
    ...quorums.map(
      (quorum) => [quorum.kind === "kraft" ? "Quorum" : "ZooKeeper", formatQuorum(quorum, colors)] as const,
    ),
    ["Partitions", partitions && formatPartitions(partitions, colors)],
    ["Throttling", throttling && formatThrottling(throttling, colors)],
    ["Largest lag", lag && formatLag(lag)],
    ["Certificates", formatCertificates(certificates, checkedAt)],
    ...backups.map(
      (backup) =>
        [backup.kind === "metadata" ? "Last backup" : "Last archive", formatBackup(backup, checkedAt)] as const,
    ),
    ["Components", components.map(({ name, ready, replicas }) => `${name} ${ready}/${replicas}`).join(", ")],
  ];
  return alignTableRows(rows.flatMap(([label, text]) => (text ? [[label, text]] : [])));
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
  if (underReplicated.count + offline.count === 0) return `${size}, all in sync`;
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
  const replicas = [...groupBy(replication, ({ bytesPerSecond }) => bytesPerSecond)].map(([rate, brokers]) =>
    colors.warning(`replication at ${formatBytes(rate)}/s on ${summarizeList(brokers.map(({ pod }) => pod))}`),
  );
  return [...producers, ...replicas].join("; ") || "none";
}

function formatLag({ groups, largest: [first] }: LagStatus): string | undefined {
  if (groups === 0) return undefined;
  if (!first) return `none in ${pluralize(groups, "group")}`;
  const { group, records, topic, members } = first;
  const count = `${formatCount(records)} record${records === 1 ? "" : "s"}`;
  return `${count}, group ${group} on ${topic}${members === 0 ? " (no members)" : ""}`;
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
function formatInterval(from: string, to: string): string {
  const ms = Math.max(0, Date.parse(to) - Date.parse(from));
  const units = [
    [DAY_MS, "d"],
    [HOUR_MS, "h"],
    [MINUTE_MS, "m"],
  ] as const;
  const [size, unit] = units.find(([length]) => ms >= 2 * length) ?? [SECOND_MS, "s"];
  return `${Math.floor(ms / size)}${unit}`;
}

const formatCount = (count: number): string => count.toLocaleString("en-US");

/** Leaves a config key such as `min.insync.replicas` as it is. */
const capitalize = (text: string): string =>
  text.replace(/^[a-z](?=[\w-]*(?:[ ,]|$))/, (letter) => letter.toUpperCase());
