/** Lists the node ports of a stack on the local cluster, where the stacks' ranges of ports lie close together. */
import { externalBrokerPort } from "../../components/externalAccess/listener.ts";
import type { Settings } from "../../components/settings.ts";
import { listBrokerIds } from "../../kafka/brokers/ids.ts";

export interface LocalBrokerPort {
  readonly id: number;
  readonly port: number;
}

/** The list is empty unless the stack has the localhost listener that `start` adds. */
export function listLocalBrokerPorts(settings: Settings): LocalBrokerPort[] {
  const { externalAccess: access } = settings;
  if (!access.enabled || access.type !== "nodePort" || access.hostTemplate !== "localhost") return [];
  return listBrokerIds(settings).map((id) => ({ id, port: externalBrokerPort(access, id) }));
}
