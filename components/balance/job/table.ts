/** Formats a rebalance plan as a table and a summary. */

import {
  addedReplicaIds,
  type BalancePlan,
  type BrokerLoad,
  incomingBytesByBroker,
  type RackRepair,
} from "../../../kafka/admin/placement.ts";
import { formatElapsed } from "../../../kafka/values/elapsedTime.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../kafka/values/units.ts";

const COLUMNS: readonly (readonly [title: string, text: (load: BrokerLoad) => string])[] = [
  ["broker", ({ id }) => String(id)],
  ["disk", ({ disk }) => `${(100 * disk).toFixed(1)} %`],
  ["written", ({ write }) => `${formatBytes(Math.round(write))}/s`],
  ["sent", ({ sent }) => `${formatBytes(Math.round(sent))}/s`],
  ["leaders", ({ leaders }) => String(leaders)],
];

/** @param throttle the replication throttle in bytes per second per broker, or null for no limit */
export function formatBalancePlan(plan: BalancePlan, within: number, throttle: number | null): string[] {
  const columns = COLUMNS.map(([title, text]) => {
    const cells = plan.before.map((load, at) => [...new Set([load, plan.after[at] ?? load].map(text))].join(" → "));
    const width = Math.max(title.length, ...cells.map(({ length }) => length));
    return [title, ...cells].map((cell) => cell.padEnd(width));
  });
  const rows = Array.from({ length: plan.before.length + 1 }, (_, row) => columns.map((cells) => cells[row]));
  return [...rows.map((cells) => cells.join("   ").trimEnd()), ...summaryLines(plan, within, throttle)];
}

function summaryLines(
  { moves, bytes, leastBytes, unbalanced, rackRepair }: BalancePlan,
  within: number,
  throttle: number | null,
): string[] {
  const copies = moves.filter((move) => addedReplicaIds(move).length > 0);
  const busiest = Math.max(0, ...incomingBytesByBroker(copies).values());
  const leaders = moves.length - copies.length;
  const time =
    throttle === null
      ? ""
      : `, at least ${formatElapsed(Math.ceil(busiest / throttle))} at ${formatBytes(throttle)}/s per broker`;
  const least =
    unbalanced.length === 0 && leastBytes <= bytes ? ` No plan copies less than ${formatBytes(leastBytes)}.` : "";
  const lines = [
    copies.length > 0 && `${pluralize(copies.length, "partition")} to move: ${formatBytes(bytes)}${time}.${least}`,
    ...(rackRepair ? rackRepairLines(rackRepair) : []),
    leaders > 0 && `${pluralize(leaders, "partition")} to get a new leader, which copies no data.`,
    unbalanced.length > 0 &&
      `No reassignment can balance broker ${unbalanced.join(", ")}, because of racks, the replication factor or large partitions. Add partitions or brokers.`,
  ].filter((line) => line !== false);
  return lines.length > 0 ? lines : [`Nothing to move: no busy broker is more than ${within} % over the average.`];
}

const rackRepairLines = ({ partitions, bytes, blocked }: RackRepair): string[] =>
  [
    partitions > 0 &&
      `The moves spread ${pluralize(partitions, "partition")} with too many replicas in one zone, which takes ${formatBytes(bytes)}.`,
    blocked > 0 &&
      `${pluralize(blocked, "partition")} will still have too many replicas in one zone, because the disks in the other zones would become too full or a replica is on a cordoned broker. ` +
        "Add disk space or brokers to those zones, or remove the cordon.",
  ].filter((line) => line !== false);
