/** Builds the list of brokers for the input of the preflight and settle Jobs. */
import { listBrokers, listDeclaredBrokers } from "../../kafka/brokers/brokers.ts";
import type { RemainingBroker } from "./job/reassign/remaining.ts";

/** Returns undefined if the stack has no pools. */
export function listRemainingBrokers(
  settings: Parameters<typeof listDeclaredBrokers>[0],
): RemainingBroker[] | undefined {
  const poolPaths = new Map(listBrokers(settings).map(({ id, pool }) => [id, pool.path]));
  return listDeclaredBrokers(settings)?.map(({ id, address, bytes }) => ({
    id,
    address,
    poolPath: poolPaths.get(id) ?? "kafka",
    bytes,
  }));
}
