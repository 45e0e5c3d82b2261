/** Sets up what the produce-and-consume check needs, which is a topic and a consumer group coordinator. */
import { FindCoordinatorKeyTypes } from "@platformatic/kafka";
import { VERIFY_CONSUMER_GROUP } from "../../../kafka/access/platformUsers.ts";
import { ADMIN_OPERATION_TIMEOUT_MS, type KafkaClusterClient } from "../../../kafka/client/connection.ts";
import {
  describeErrorCode,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../kafka/client/retry.ts";

const ALREADY_EXISTS = 36;
/** The records are read back immediately, so one hour of retention is enough. */
const TOPIC_CONFIG = { "retention.ms": "3600000", "segment.ms": "3600000", "cleanup.policy": "delete" };

/**
 * Creates the topic with one partition and up to three replicas, unless it already exists.
 * @param usableBrokers the number of brokers that can get a replica. Defaults to the number of brokers that are up.
 */
export async function ensureRoundTripTopic(
  cluster: KafkaClusterClient,
  name: string,
  retry: RetryOptions,
  usableBrokers?: number,
): Promise<void> {
  await retryUntilDeadline(`topic ${name}`, retry, async () => {
    const { brokers, topics } = await cluster.call("any", "Metadata", [name], false, false);
    if (topics.some((topic) => topic.errorCode === 0)) return;
    const topic = {
      name,
      numPartitions: 1,
      replicationFactor: Math.min(3, usableBrokers ?? brokers.length),
      assignments: [],
      configs: Object.entries(TOPIC_CONFIG).map(([key, value]) => ({ name: key, value })),
    };
    const answer = await cluster.call("controller", "CreateTopics", [topic], ADMIN_OPERATION_TIMEOUT_MS, false);
    for (const { errorCode, errorMessage } of answer.topics) {
      if (errorCode === 0 || errorCode === ALREADY_EXISTS) continue;
      throw new TransientError(`${name}: ${describeErrorCode(errorCode, errorMessage)}`);
    }
  });
}

/**
 * Returns the id of the broker that coordinates this agent's group. The first such request creates
 * `__consumer_offsets`.
 */
export async function findVerifyGroupCoordinator(cluster: KafkaClusterClient, retry: RetryOptions): Promise<number> {
  return retryUntilDeadline("a coordinator of consumer groups", retry, async () => {
    const answer = await cluster.call("any", "FindCoordinator", FindCoordinatorKeyTypes.GROUP, [VERIFY_CONSUMER_GROUP]);
    const [coordinator] = answer.coordinators;
    if (!coordinator || coordinator.errorCode !== 0) {
      const reason = describeErrorCode(coordinator?.errorCode ?? -1, coordinator?.errorMessage);
      throw new TransientError(`no coordinator of consumer groups: ${reason}`);
    }
    return coordinator.nodeId;
  });
}
