/** Describes the brokers that remain after a deployment. Every other broker is being removed. */
import { type DeclaredBroker, declaredBrokerIds } from "../../../../kafka/brokers/declared.ts";

export interface RemainingBroker extends Pick<DeclaredBroker, "id" | "address"> {
  /** Where the stack file configures the broker's pool, such as `kafka` or `kafka.pools.a`. */
  readonly poolPath: string;
  /** The declared size of the data volume. A Job that moves no replicas does not get it. */
  readonly bytes?: number | undefined;
}

/** The brokers of a stack with pools, sorted by id, or the number of brokers of a stack without pools. */
export type RemainingBrokers = number | readonly RemainingBroker[];

export interface RemainingBrokerOptions {
  /** The desired number of brokers in all pools. */
  readonly replicas: number;
  /** The brokers, sorted by id. It is set only if the stack has pools. */
  readonly declaredBrokers?: readonly RemainingBroker[] | undefined;
}

export const toRemainingBrokers = ({ replicas, declaredBrokers }: RemainingBrokerOptions): RemainingBrokers =>
  declaredBrokers ?? replicas;

export const remainingBrokerIds = (remaining: RemainingBrokers): number[] =>
  declaredBrokerIds(
    typeof remaining === "number" ? { replicas: remaining } : { replicas: remaining.length, brokers: remaining },
  );

/** Returns the declared size of each data volume by broker id, or undefined if the Job does not know the sizes. */
export function declaredBytesById(remaining: RemainingBrokers): Map<number, number> | undefined {
  if (typeof remaining === "number") return undefined;
  const sizes = remaining.flatMap(({ id, bytes }) => (bytes === undefined ? [] : [[id, bytes] as const]));
  return sizes.length > 0 ? new Map(sizes) : undefined;
}

export const brokerPoolPath = (remaining: RemainingBrokers, id: number): string =>
  (typeof remaining === "number" ? undefined : remaining.find((broker) => broker.id === id)?.poolPath) ?? "kafka";

/** Lists the settings that determine the size of these brokers' data volumes, for a remedy. */
export const formatVolumeSizeSettings = (remaining: RemainingBrokers, ids: readonly number[]): string =>
  [...new Set(ids.map((id) => `${brokerPoolPath(remaining, id)}.storage.data`))].join(" and ");

export const formatBrokerIds = (ids: readonly number[]): string =>
  `${ids.length === 1 ? "broker" : "brokers"} ${ids.join(", ")}`;

/** Describes the brokers that are being removed, whose ids the Job may not know. */
export const describeLeavingBrokers = (remaining: RemainingBrokers): string =>
  typeof remaining === "number"
    ? `brokers ${remaining} and higher`
    : `brokers other than ${remainingBrokerIds(remaining).join(", ")}`;
