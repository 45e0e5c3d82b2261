/** A new topic is of use once every broker knows it and every partition has a leader. */
import type { Cluster } from "../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { count } from "../../../kafka/values/words.ts";
import type { Observation } from "./observe.ts";
import type { Plan } from "./plan.ts";

/** Polling is cheap and the wait is mostly short. */
const PACE = { first: 50, longest: 1_000 };

/**
 * Waits until a broker shows a new topic. A controller creates thousands in seconds, and a broker then takes minutes for their logs, in
 * which it learns of no new leader or ACL. It shows a topic when it begins with its logs: so the next request may go while it makes them.
 * @throws TransientError when the deadline passes first
 */
export function awaitTopic(cluster: Cluster, topic: string, retry: RetryOptions): Promise<void> {
  const isShown = async () => {
    const { topics } = await cluster.call("any", "Metadata", [topic], false, false);
    if (!topics[0]?.partitions.length) throw new TransientError(`brokers don't show the new topic ${topic} yet`);
  };
  // A broker that is busy with the request before is no news; the line of progress stays the last one.
  return retryUntil(`topic ${topic}`, { ...retry, say: () => undefined }, isShown, { ...PACE, longest: 200 });
}

/**
 * Waits until each broker shows every partition that the plan made with a leader.
 * @throws TransientError when the deadline passes first
 */
export async function awaitLeaders(
  cluster: Cluster,
  plan: Plan,
  brokers: Observation["brokers"],
  retry: RetryOptions,
): Promise<void> {
  const wanted = new Map<string, number>();
  for (const action of plan.actions) {
    if (action.kind === "create" || action.kind === "recreate") wanted.set(action.topic, action.spec.partitions);
    if (action.kind === "grow") wanted.set(action.topic, action.to);
  }
  if (wanted.size === 0) return;
  await Promise.all(
    brokers.map(async (broker) => {
      const open = new Map(wanted);
      const where = `broker ${broker.id} at ${broker.host}:${broker.port}`;
      await retryUntil(
        `leaders on ${where}`,
        retry,
        async () => {
          const { topics } = await cluster.call(broker, "Metadata", [...open.keys()], false, false);
          for (const { name, errorCode, partitions } of topics) {
            const led = partitions.filter((partition) => partition.leaderId >= 0).length;
            if (name && errorCode === 0 && led >= (open.get(name) ?? 0)) open.delete(name);
          }
          const [missing] = open.keys();
          if (missing !== undefined) {
            const what = `${count(open.size, "topic")} of ${wanted.size} without a leader for every partition`;
            throw new TransientError(`${where}: ${what}, such as ${missing}`);
          }
        },
        PACE,
      );
    }),
  );
}
