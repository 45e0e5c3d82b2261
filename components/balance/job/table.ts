/** A plan as people read it. */
import { humanBytes } from "../../../kafka/values/units.ts";
import { count } from "../../../kafka/values/words.ts";
import { added, type BrokerLoad, incoming, type Plan } from "../../rollout/planner/model.ts";

const COLUMNS: readonly (readonly [title: string, text: (load: BrokerLoad) => string])[] = [
  ["broker", ({ id }) => String(id)],
  ["disk", ({ disk }) => `${(100 * disk).toFixed(1)} %`],
  ["written", ({ write }) => `${humanBytes(Math.round(write))}/s`],
  ["sent", ({ sent }) => `${humanBytes(Math.round(sent))}/s`],
  ["leaders", ({ leaders }) => String(leaders)],
];

/** @param throttle bytes a second and broker; null for no limit */
export function planLines(plan: Plan, within: number, throttle: number | null): string[] {
  const columns = COLUMNS.map(([title, text]) => {
    const cells = plan.before.map((load, at) => [...new Set([load, plan.after[at] ?? load].map(text))].join(" → "));
    const width = Math.max(title.length, ...cells.map(({ length }) => length));
    return [title, ...cells].map((cell) => cell.padEnd(width));
  });
  const rows = Array.from({ length: plan.before.length + 1 }, (_, row) => columns.map((cells) => cells[row]));
  return [...rows.map((cells) => cells.join("   ").trimEnd()), ...summary(plan, within, throttle)];
}

function summary({ moves, bytes, leastBytes, unbalanced }: Plan, within: number, throttle: number | null): string[] {
  const copies = moves.filter((move) => added(move).length > 0);
  const busiest = Math.max(0, ...incoming(copies).values());
  const leaders = moves.length - copies.length;
  const time =
    throttle === null ? "" : `, at least ${duration(busiest / throttle)} at ${humanBytes(throttle)}/s a broker`;
  const least =
    unbalanced.length === 0 && leastBytes <= bytes ? ` No plan copies less than ${humanBytes(leastBytes)}.` : "";
  const lines = [
    copies.length > 0 && `${count(copies.length, "partition")} to move: ${humanBytes(bytes)}${time}.${least}`,
    leaders > 0 && `${count(leaders, "partition")} to get another leader, which copies nothing.`,
    unbalanced.length > 0 &&
      `No move evens out broker ${unbalanced.join(", ")}: racks, the replication factor or large partitions prevent it. More partitions or brokers would help.`,
  ].filter((line) => line !== false);
  return lines.length > 0 ? lines : [`Nothing to move: no busy broker is more than ${within} % over the average.`];
}

const duration = (seconds: number): string =>
  seconds < 120 ? `${Math.ceil(seconds)} s` : `${Math.round(seconds / 60)} min`;
