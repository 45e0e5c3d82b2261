/** Simulates a large cluster whose brokers and replicas are spread over three zones. */
import { placeInZones } from "./simulatedKafka.ts";
import { changedSet, SimulatedNodes } from "./simulatedNodes.ts";

/** The same seed gives the same assignment. */
export function simulateZonedBrokers(brokers: number, topics: number, seed = 1): SimulatedNodes {
  let state = seed;
  const randomBelow = (limit: number): number => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };
  const nodes = new SimulatedNodes([changedSet("kafka", brokers)]);
  nodes.kafka.topics = placeInZones(brokers, topics, randomBelow);
  nodes.kafka.rackOf = (id) => `zone-${id % 3}`;
  nodes.kafka.minIsr = 2;
  return nodes;
}
