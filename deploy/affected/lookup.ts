/** The contract between find.ts and the lookups that ask the running cluster. */
import type { AppliedSettings } from "../../stacks/state/appliedSettings.ts";
import type { DeployedStack } from "../cluster/adminPod.ts";
import type { BrokerClientOptions } from "../cluster/direct/brokerClient.ts";
import type { RiskyChange } from "./changes.ts";
import type { OwnerLookup } from "./owners.ts";
import type { AffectedChange } from "./result.ts";

export interface LookupContext {
  readonly stack: DeployedStack;
  readonly running: AppliedSettings;
  readonly planned: AppliedSettings;
  readonly ownerOf: OwnerLookup;
  /** The time for the whole lookup. `signal` is aborted when it is over. */
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  /** Returns a command for this stack as the user can type it, for example for `connections`. */
  readonly command: (name: string, ...args: string[]) => string;
}

export type FoundClients = Pick<AffectedChange, "clients" | "isComplete">;

export interface LookupResult {
  readonly found: ReadonlyMap<RiskyChange, FoundClients>;
  readonly notes: readonly string[];
}

/** One broker gets only a part of the time, so that a broker that hangs does not hide what the others report. */
export const brokerTimeoutMs = (timeoutMs: number): number => Math.ceil(timeoutMs * 0.6);

export function brokerClientOptions({
  timeoutMs,
  signal,
}: Pick<LookupContext, "timeoutMs" | "signal">): BrokerClientOptions {
  const perBroker = brokerTimeoutMs(timeoutMs);
  return { timeoutMs, signal, connectTimeoutMs: perBroker, requestTimeoutMs: perBroker };
}

export const formatCount = (count: number, noun: string): string =>
  `${count.toLocaleString("en-US")} ${noun}${count === 1 ? "" : "s"}`;

/** Ends a message with one full stop. */
export const asSentence = (message: string): string => `${message.replace(/\.$/, "")}.`;
