/**
 * Detects a deployment that gives the id of a running broker to a pod of another pool. The id would count as remaining,
 * so the broker would be removed without a drain, and its successor would start with an empty volume. The rules do not
 * know brokers that were added by hand, or by an interrupted deployment without pools.
 */
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import type { RemainingBrokerOptions } from "../reassign/remaining.ts";

/** Splits an address such as `kafka-a-0.kafka-headless.kafka.svc.cluster.local:9092`. */
function parsePodAddress(address: string): { pod: string; ordinal: string } | undefined {
  const [, pod, ordinal] = /^([^.]+-(\d+))\./.exec(address) ?? [];
  return pod === undefined || ordinal === undefined ? undefined : { pod, ordinal };
}

/** Returns the reason to refuse the deployment, or undefined if each running broker keeps its pod or is drained. */
export async function findReusedBrokerId(
  cluster: KafkaClusterClient,
  { declaredBrokers }: RemainingBrokerOptions,
): Promise<string | undefined> {
  if (declaredBrokers === undefined) return undefined;
  const { brokers } = await cluster.call("any", "Metadata", [], false, false);
  for (const { id, address, poolPath } of declaredBrokers) {
    const running = parsePodAddress(brokers.find(({ nodeId }) => nodeId === id)?.host ?? "");
    const declared = parsePodAddress(address);
    if (running === undefined || declared === undefined || running.pod === declared.pod) continue;
    return (
      `broker ${id} runs in pod ${running.pod}, but the deployment gives its id to ${declared.pod}, which does not have its data; ` +
      `set ${poolPath}.replicas=${declared.ordinal} and deploy, which drains ${running.pod}, and then raise it again`
    );
  }
  return undefined;
}
