/** What the figures of a run say about the target of the stack: met, missed, or that this run could not tell, with the reason. */
import { humanBytes } from "../../../kafka/values/units.ts";
import { type VolumeLoad, volumeNeed, volumeSum } from "../volumeLoad.ts";
import type { Latencies } from "./latencies.ts";

export interface Target {
  /** Records a second; default: the rate of the run. */
  readonly rate?: number | undefined;
  /** Milliseconds within which 99 of 100 records are written; default: any time will do. */
  readonly p99?: number | undefined;
}

export interface Figures {
  /** Records a second that were asked for, and those that were written. */
  readonly asked: number;
  readonly rate: number;
  readonly failed: number;
  /** What the brokers, or the way to them, said to the first that was not written or read. */
  readonly problem?: string | undefined;
  /** Records that were not read back. */
  readonly unread: number;
  readonly writing: Latencies;
  /** 99th percentile of the time for which records waited for the client alone, in milliseconds. */
  readonly ownDelay: number;
  /** Share of its time that the busiest thread had work. */
  readonly busy: number;
}

/** What the volumes have to take. */
export interface Volumes extends Omit<VolumeLoad, "rate"> {
  /** Bytes a second that each takes; default unknown. */
  readonly throughput?: number | undefined;
}

export type Answer = "met" | "missed" | "inconclusive";
export interface Verdict {
  readonly answer: Answer;
  readonly why: string;
}

/** Timers and garbage collection cost a little; what is short by less was written on time. */
const ENOUGH = 0.98;
const BUSY = 0.9;

const count = (value: number): string => value.toLocaleString("en-US", { maximumFractionDigits: 1 });

export function judge(target: Target, figures: Figures, volumes: Volumes): Verdict {
  const { asked, rate, failed, problem, unread, writing, ownDelay, busy } = figures;
  const { rate: wanted = asked, p99 } = target;
  const slow = p99 !== undefined && writing.p99 > p99;
  const short = rate < asked * ENOUGH;
  const said = [
    `${count(rate)} records/s`,
    `99 of 100 written within ${count(writing.p99)} ms`,
    ...(failed > 0 ? [`${count(failed)} not written`] : []),
    ...(unread > 0 ? [`${count(unread)} not read back`] : []),
    ...((failed > 0 || unread > 0) && problem !== undefined ? [`first of all: ${problem}`] : []),
  ].join(", ");
  const goal = [`${count(wanted)} records/s`, ...(p99 === undefined ? [] : [`within ${count(p99)} ms`])].join(" ");
  if (!slow && !short && failed === 0 && unread === 0) {
    if (asked >= wanted * ENOUGH) return { answer: "met", why: `${said}; the target is ${goal}` };
    return { answer: "inconclusive", why: `${said}, but the target is ${goal}: run it with --rate ${wanted}` };
  }
  const load = { ...volumes, rate: asked };
  if (volumes.throughput !== undefined && volumeNeed(load) > volumes.throughput) {
    const sum = `${volumeSum(load)}, which take ${humanBytes(volumes.throughput)}/s`;
    return { answer: "inconclusive", why: `${said}; the volumes were the limit: ${sum}` };
  }
  if (busy > BUSY || ownDelay > (p99 ?? 1_000) / 2) {
    const why = `its busiest thread had work for ${Math.round(busy * 100)} % of the time, and records waited up to ${count(ownDelay)} ms for it`;
    return {
      answer: "inconclusive",
      why: `${said}; the client was the limit: ${why}. Give it more --threads, or processors`,
    };
  }
  return { answer: "missed", why: `${said}; the target is ${goal}` };
}
