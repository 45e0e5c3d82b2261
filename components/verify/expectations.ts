/** Derives the expectations of the verify Job from the same settings as the rest of the platform. */

import { VERIFY_TOPIC } from "../../kafka/access/platformUsers.ts";
import { listBrokers } from "../../kafka/brokers/brokers.ts";
import { countBrokers, hasPools, listBrokerIds } from "../../kafka/brokers/ids.ts";
import { listBrokerSets } from "../../kafka/brokers/pools.ts";
import { migrationPhaseLayout } from "../../kafka/coordination.ts";
import { serviceHostname } from "../../kafka/listeners.ts";
import { listQuorumVoters } from "../../kafka/quorum.ts";
import type { Settings } from "../settings.ts";
import { SHARED_SERVICES, serviceUrl } from "../shared/services.ts";
import type { HealthCheckExpectations } from "./health.ts";
import type { KafkaVerifyArgs } from "./objects.ts";

export function verifyJobExpectations(settings: Settings): Pick<KafkaVerifyArgs, "spec" | "health" | "subject"> {
  const { connect, coordination, kafka, controllers, zookeeper, names, listeners } = settings;
  const { namespace, schemaRegistry, topics } = settings;
  // Brokers can describe the quorum only once they run in KRaft mode themselves.
  const facts = migrationPhaseLayout(coordination);
  const usesKraft = facts.brokers === "kraft";
  const addresses = [names.bootstrap, ...names.aliases];
  return {
    spec: {
      mode: usesKraft ? "kraft" : "zookeeper",
      brokers: countBrokers(settings),
      ...(hasPools(settings) && { brokerIds: listBrokerIds(settings) }),
      controllers: usesKraft ? listQuorumVoters(settings).map(({ id }) => id) : [],
      services: [
        ...addresses.map((name) => [name, listeners.client.port] as const),
        ...(connect.enabled ? [[SHARED_SERVICES.connect.app, SHARED_SERVICES.connect.port] as const] : []),
      ].map(([name, port]) => ({ name, host: serviceHostname(name, namespace), port })),
      criticalTopics: topics.items
        .filter(({ critical, state }) => critical && state === "present")
        .map(({ name, replicationFactor, minInSyncReplicas }) => ({ name, replicationFactor, minInSyncReplicas })),
      ...(schemaRegistry.enabled
        ? {
            schemaRegistry: {
              url: serviceUrl("schemaRegistry", namespace),
              compatibility: schemaRegistry.compatibility,
              subjects: Object.keys(schemaRegistry.schemas),
            },
          }
        : {}),
      roundTripTopic: VERIFY_TOPIC,
    },
    health: healthExpectations(settings),
    subject: {
      ...(facts.ensemble ? { coordination, zookeeper: withoutPodTuning(zookeeper) } : {}),
      kafka: {
        ...withoutPodTuning(kafka),
        pools: Object.entries(kafka.pools ?? {}).map(([name, pool]) => [name, withoutPodTuning(pool)]),
      },
      controllers: withoutPodTuning(controllers),
      names,
      listeners,
      ...(settings.externalAccess.enabled && { hasExternalListener: true }),
      topics,
    },
  };
}

/**
 * These settings affect only how a node's process runs. The restart Job already waits until each restarted node is Ready
 * and in sync, so the verify Job need not run again for them.
 */
const POD_TUNING_KEYS: ReadonlySet<string> = new Set([
  "heap",
  "jvmOptions",
  "logLevels",
  "resources",
  "restartFirst",
  "restartTogether",
  "startupBudget",
  "terminationGrace",
]);

const withoutPodTuning = (section: object): Record<string, unknown> =>
  Object.fromEntries(Object.entries(section).filter(([key]) => !POD_TUNING_KEYS.has(key)));

/** A disk counts as nearly full at 10 % free space, before the default disk guard throttles producers at 5 %. */
const NEARLY_FULL_PERCENT = 10;
/** Kafka creates the index of tiered storage with this many replicas, even if other topics have more. */
const REMOTE_METADATA_REPLICAS = 3;

function healthExpectations(settings: Settings): HealthCheckExpectations {
  const { kafka, names } = settings;
  const brokers = listBrokers(settings);
  const [defaultPool] = listBrokerSets(settings);
  // A stack may give an internal topic fewer replicas on purpose, with a broker property that ends in this name.
  const factor = (property: string, defaultFactor: number = kafka.replicationFactor): number => {
    const configured = Object.entries(kafka.config).find(([key]) => key.endsWith(property));
    return Math.min(kafka.replicationFactor, Number(configured?.[1]) || defaultFactor);
  };
  return {
    minFreePercent: Math.max(NEARLY_FULL_PERCENT, kafka.diskGuard?.free ?? 0),
    internalTopics: {
      __consumer_offsets: factor("offsets.topic.replication.factor"),
      __transaction_state: factor("transaction.state.log.replication.factor"),
      __share_group_state: factor("share.coordinator.state.topic.replication.factor"),
      __remote_log_metadata: factor("remote.log.metadata.topic.replication.factor", REMOTE_METADATA_REPLICAS),
    },
    services: [names.headless, ...brokers.map(({ pod }) => pod)],
    dataClaims: brokers.map(({ dataClaim }) => dataClaim),
    dataSize: defaultPool?.storage.data ?? "0",
    ...(hasPools(settings) && {
      volumes: brokers.map(({ id, dataClaim, pool }) => ({
        id,
        claim: dataClaim,
        size: pool.storage.data,
        path: pool.path,
      })),
    }),
  };
}
