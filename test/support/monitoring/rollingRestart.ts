/**
 * The series of a rolling restart with a new pod template, minute by minute. Each broker stops, starts and catches up
 * before the next broker stops. Meanwhile the other brokers lead its partitions, which are under-replicated.
 */
import type { PromtoolSeries } from "./series.ts";

export interface RollingRestartTiming {
  readonly brokers: number;
  /** The number of partitions that each broker leads while all brokers are up. */
  readonly leads: number;
  /** The minute in which the first broker stops. */
  readonly begin: number;
  /**
   * The minutes that each broker takes to get a new pod (`stops`), to respond (`starts`) and to catch up (`copies`).
   */
  readonly stops: number;
  readonly starts: number;
  readonly copies: number;
  /** The length of the series in minutes. */
  readonly minutes: number;
  /** The id of a broker that never responds again, which blocks the restart. */
  readonly stuck?: number;
}

/** The minutes between two preferred leader elections (`leader.imbalance.check.interval.seconds`). */
const GIVEN_BACK = 5;

export const RESTART_JOB_SERIES_NAME = 'kube_job_status_active{job_name="kafka-restart-brokers-0a1b2c3d"}';

type State = "up" | "gone" | "starting" | "copying";

/** Returns the series for the brokers `kafka-0`, `kafka-1` and so on, keyed by name without the label `namespace`. */
export function rollingRestartSeries(roll: RollingRestartTiming): PromtoolSeries {
  const { brokers, leads, begin, stops, starts, copies, minutes, stuck } = roll;
  const each = stops + starts + copies;
  const ids = Array.from({ length: brokers }, (_, id) => id);
  // The broker with the highest id restarts first.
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
    tell(statefulSetSeriesName("status_replicas_ready"), minute, states.filter((state) => state === "up").length);
    tell(statefulSetSeriesName("status_update_revision", "old"), minute, rolls ? undefined : 1);
    tell(statefulSetSeriesName("status_update_revision", "new"), minute, rolls ? 1 : undefined);
    // With the strategy `OnDelete`, the current revision never advances.
    tell(statefulSetSeriesName("status_current_revision", "old"), minute, 1);
    tell(RESTART_JOB_SERIES_NAME, minute, Number(rolls && !done));
  }
  return Object.fromEntries([...told].map(([series, values]) => [series, notation(values, minutes)]));
}

export const statefulSetSeriesName = (metric: string, revision?: string): string =>
  `kube_statefulset_${metric}{statefulset="kafka"${revision === undefined ? "" : `,revision="${revision}"`}}`;

/** Marks missing values as stale, as Prometheus does. Otherwise promtool would keep using the last value. */
const notation = (values: readonly (number | undefined)[], minutes: number): string =>
  Array.from({ length: minutes }, (_, minute) => String(values[minute] ?? "stale")).join(" ");
