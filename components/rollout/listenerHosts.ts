/** Lists the hosts that brokers advertise on the listeners with an existing Secret, for the restart Job. */
import { podHostname } from "../../kafka/listeners.ts";
import { listListenersWithCertificate } from "../../kafka/security/listenerCertificates.ts";
import { externalBrokerHost } from "../externalAccess/listener.ts";
import type { Settings } from "../settings.ts";
import type { ListenerHosts } from "./job/restart/listenerSecrets.ts";
import type { NodeSetRef } from "./job/restart/target.ts";

export function listNextHosts(stack: Settings, sets: readonly NodeSetRef[]): ListenerHosts {
  const brokers = sets.flatMap(({ name, replicas, firstId = 0 }) =>
    Array.from({ length: replicas }, (_, ordinal) => ({ pod: `${name}-${ordinal}`, id: firstId + ordinal })),
  );
  const hostOf = (listener: string | undefined, pod: string, id: number): string => {
    if (listener === undefined) return externalBrokerHost(stack.externalAccess, id);
    const hostTemplate = stack.listeners.additional?.[listener]?.hostTemplate;
    return hostTemplate === undefined
      ? podHostname(pod, stack.names.headless, stack.namespace)
      : externalBrokerHost({ ...stack.externalAccess, hostTemplate }, id);
  };
  return Object.fromEntries(
    listListenersWithCertificate(stack)
      .filter(({ source }) => source === "secret")
      .map(({ name, kafkaName }) => [
        kafkaName,
        Object.fromEntries(brokers.map(({ pod, id }) => [pod, hostOf(name, pod, id)])),
      ]),
  );
}
