/**
 * What Prometheus sees minute by minute while brokers restart one after another with a new template: each is away, starts, copies what it
 * missed, and the next one goes. Meanwhile the others lead its partitions, and lack its copies.
 */
import type { PromtoolSeries } from "./series.ts";

export interface RollingRestartTiming {
  readonly brokers: number;
  /** Partitions that each leads while all are up. */
  readonly leads: number;
  /** Minute in which the first one stops. */
  readonly begin: number;
  /** Minutes that each takes: until its pod is there again, until it answers, until it has copied everything. */
  readonly stops: number;
  readonly starts: number;
  readonly copies: number;
  /** Minutes of the whole record. */
  readonly minutes: number;
  /** Broker that never answers again, and with which the restart stands still. */
  readonly stuck?: number;
}

/** Minutes between two elections that give brokers their own partitions back (leader.imbalance.check.interval.seconds). */
const GIVEN_BACK = 5;

type State = "up" | "gone" | "starting" | "copying";

/** Series by their names without `namespace`, for brokers `kafka-0` and so on. */
export function rollingRestartSeries(roll: RollingRestartTiming): PromtoolSeries {
  const { brokers, leads, begin, stops, starts, copies, minutes, stuck } = roll;
  const each = stops + starts + copies;
  const ids = Array.from({ length: brokers }, (_, id) => id);
  // The highest number goes first.
  const stateOf = (id: number, minute: number): State => {
    const since = minute - begin - (brokers - 1 - id) * each;
    if (stuck !== undefined && id < stuck) return "up";
    if (since < 0) return "up";
    if (since < stops) return "gone";
    if (since < stops + starts || id === stuck) return "starting";
    return since < each ? "copying" : "up";
  };
  const told = new Map<string, (number | undefined)[]>();
  const tell = (series: string, minute: number, value: number | undefined): void => {
    const values = told.get(series) ?? [];
    values[minute] = value;
    told.set(series, values);
  };
  const own = (metric: string, id: number) => `kafka_server_replicamanager_${metric}{job="kafka",pod="kafka-${id}"}`;
  let led = ids.map(() => leads);
  for (let minute = 0; minute < minutes; minute++) {
    const states = ids.map((id) => stateOf(id, minute));
    const serving = ids.filter((id) => ["up", "copying"].includes(states[id] ?? ""));
    const inSync = states.every((state) => state === "up");
    if (minute % GIVEN_BACK === 0 && inSync) led = ids.map(() => leads);
    const homeless = ids.filter((id) => !serving.includes(id)).reduce((sum, id) => sum + (led[id] ?? 0), 0);
    led = ids.map((id) => (serving.includes(id) ? (led[id] ?? 0) + homeless / serving.length : 0));
    for (const id of ids) {
      const state = states[id] ?? "up";
      const answers = serving.includes(id);
      tell(`up{job="kafka",pod="kafka-${id}"}`, minute, state === "gone" ? undefined : Number(answers));
      tell(own("leadercount", id), minute, answers ? Math.round(led[id] ?? 0) : undefined);
      tell(own("underreplicatedpartitions", id), minute, answers ? (inSync ? 0 : Math.round(led[id] ?? 0)) : undefined);
      tell(own("isrshrinkspersec_total", id), minute, answers ? 0 : undefined);
    }
    tell("kafka_brokers{}", minute, serving.length);
    const renewed = ids.filter(
      (id) => minute >= begin + (brokers - 1 - id) * each + stops && !(stuck !== undefined && id < stuck),
    );
    const [rolls, done] = [minute >= begin, renewed.length === brokers && inSync];
    tell(statefulSetSeriesName("status_replicas_updated"), minute, rolls ? renewed.length : brokers);
    for (const revision of ["old", "new"]) {
      const is = (holds: boolean) => (holds ? 1 : undefined);
      tell(statefulSetSeriesName("status_update_revision", revision), minute, is((revision === "new") === rolls));
      tell(
        statefulSetSeriesName("status_current_revision", revision),
        minute,
        is((revision === "new") === (rolls && done)),
      );
    }
  }
  return Object.fromEntries([...told].map(([series, values]) => [series, notation(values, minutes)]));
}

export const statefulSetSeriesName = (metric: string, revision?: string): string =>
  `kube_statefulset_${metric}{statefulset="kafka"${revision === undefined ? "" : `,revision="${revision}"`}}`;

/** Prometheus notes the end of a series; without that promtool goes on with its last value. */
const notation = (values: readonly (number | undefined)[], minutes: number): string =>
  Array.from({ length: minutes }, (_, minute) => String(values[minute] ?? "stale")).join(" ");
