/** Checks that the new brokers of a local stack get ports that no other stack uses. */
import { findFreeFirstId } from "../../../components/brokers/rules/pools.ts";
import { externalBrokerPort } from "../../../components/externalAccess/listener.ts";
import { listPoolRanges, type PoolRange, poolBrokerIds } from "../../../kafka/brokers/ids.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

export function localPortProblems({ settings, before, needs, facts }: ClusterRuleInput): ClusterProblem[] {
  const { otherNodePorts = [] } = facts;
  if (otherNodePorts.length === 0) return [];
  const pools = listPoolRanges(settings);
  const firstPort = externalBrokerPort(settings.externalAccess, 0);
  // A port that is taken rules out the broker id that would get it. So do the ids that another remedy has suggested.
  const unavailable = otherNodePorts.map(({ port }) => ({ firstId: port - firstPort, replicas: 1 }));
  const suggestFirstId = (pool: PoolRange): number | undefined => {
    const firstId = findFreeFirstId(pool.replicas, [...pools.filter((other) => other !== pool), ...unavailable]);
    if (firstId !== undefined) unavailable.push({ firstId, replicas: pool.replicas });
    return firstId;
  };
  return pools.flatMap((pool): ClusterProblem[] => {
    const ports = needs.localPorts.filter(({ id }) => poolBrokerIds(pool).includes(id)).map(({ port }) => port);
    const taken = otherNodePorts.filter(({ port }) => ports.includes(port));
    if (taken.length === 0) return [];
    const namespaces = summarizeList([...new Set(taken.map(({ namespace }) => namespace))]);
    // The ids of a deployed pool cannot change, and those of the default pool always start at 0.
    const isMovable = pool.name !== undefined && before?.kafka.pools?.[pool.name] === undefined;
    const firstId = suggestFirstId(pool);
    const key = isMovable ? "firstId" : "replicas";
    const remove = `destroy the stack in namespace ${namespaces}`;
    const move = isMovable
      ? `set ${pool.path}.firstId=${firstId}`
      : `put the new brokers into a new pool with firstId: ${firstId} (docs/broker-pools.md), or ${remove}`;
    return [
      {
        rule: "local-port-taken",
        severity: "error",
        isFinal: true,
        path: `${pool.path}.${key}`,
        found: `${pool[key]}, which gives new brokers ports that namespace ${namespaces} uses (${summarizeList(taken.map(({ port }) => String(port)))})`,
        expected: `free ports, because a broker's port is ${firstPort} plus its id`,
        remedy: firstId === undefined ? remove : move,
      },
    ];
  });
}
