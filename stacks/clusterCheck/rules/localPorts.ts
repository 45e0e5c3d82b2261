/** Checks that the new brokers of a local stack get ports that no other stack uses. */
import { findFreeFirstId } from "../../../components/brokers/rules/pools.ts";
import { externalBrokerPort } from "../../../components/externalAccess/listener.ts";
import { listPoolRanges, type PoolRange, poolBrokerIds } from "../../../kafka/brokers/ids.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import type { NodePortFacts } from "../facts.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

const MAX_NODE_PORT = 32_767;
/** `start` also gives stacks their ports in steps of ten. */
const PORT_STEP = 10;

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
  const ids = pools.flatMap((pool) => poolBrokerIds(pool));
  // The first port can change as long as no broker has its port yet.
  const freeFirstPort =
    needs.localPorts.length === ids.length ? findFreeFirstPort(firstPort, ids, otherNodePorts) : undefined;
  const canAddPool = [settings, before ?? settings].every(
    ({ coordination, controllers }) => coordination.mode === "kraft" && controllers.mode === "dedicated",
  );
  return pools.flatMap((pool): ClusterProblem[] => {
    const ports = needs.localPorts.filter(({ id }) => poolBrokerIds(pool).includes(id)).map(({ port }) => port);
    const taken = otherNodePorts.filter(({ port }) => ports.includes(port));
    if (taken.length === 0) return [];
    const namespaces = summarizeList([...new Set(taken.map(({ namespace }) => namespace))]);
    // The ids of a deployed pool cannot change, and those of the default pool always start at 0.
    const isMovable = pool.name !== undefined && before?.kafka.pools?.[pool.name] === undefined;
    const firstId = suggestFirstId(pool);
    const key = isMovable ? "firstId" : "replicas";
    const suggestRemedy = (): string => {
      if (isMovable && firstId !== undefined) return `set ${pool.path}.firstId=${firstId}`;
      if (freeFirstPort !== undefined) return `set externalAccess.nodePorts.first=${freeFirstPort}`;
      const release = describeRelease(taken);
      if (canAddPool && firstId !== undefined)
        return `put the new brokers into a new pool with firstId: ${firstId} (docs/broker-pools.md), or ${release}`;
      const deployed = before && listPoolRanges(before).find(({ name }) => name === pool.name);
      return deployed ? `set ${pool.path}.replicas=${deployed.replicas}, or ${release}` : release;
    };
    return [
      {
        rule: "local-port-taken",
        severity: "error",
        isFinal: true,
        path: `${pool.path}.${key}`,
        found: `${pool[key]}, which gives new brokers ports that namespace ${namespaces} uses (${summarizeList(taken.map(({ port }) => String(port)))})`,
        expected: `free ports, because a broker's port is ${firstPort} plus its id`,
        remedy: suggestRemedy(),
      },
    ];
  });
}

function findFreeFirstPort(from: number, ids: readonly number[], others: readonly NodePortFacts[]): number | undefined {
  for (let first = from; first + Math.max(...ids) <= MAX_NODE_PORT; first += PORT_STEP)
    if (!others.some(({ port }) => ids.includes(port - first))) return first;
  return undefined;
}

function describeRelease(taken: readonly NodePortFacts[]): string {
  const steps = taken.map(({ namespace, service, isOfPlatform }) =>
    isOfPlatform
      ? `destroy the stack in namespace ${namespace}`
      : `give Service ${namespace}/${service} another node port`,
  );
  return [...new Set(steps)].join(" and ");
}
