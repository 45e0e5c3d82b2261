/**
 * Builds the settle Job, which runs after the Kafka nodes have changed. It waits until all replicas are in sync,
 * spreads partitions onto new brokers, elects the preferred leaders and unregisters removed brokers. Topic changes wait
 * for this Job only if they move replicas.
 */

import type * as pulumi from "@pulumi/pulumi";
import type { VoterEndpoint } from "../../kafka/client/apis.ts";
import type { AgentRuntime } from "../shared/jobs/agentPod.ts";
import { serviceAccountWithRoleObjects } from "../shared/jobs/apiAccount.ts";
import { agentJobObject } from "../shared/jobs/contentJob.ts";
import {
  JOB_OVERHEAD_MS,
  type RebalanceSettings,
  reassignmentTimeoutMs,
  throttleBytesPerSecond,
} from "../shared/jobs/rebalance.ts";
import { objectIds, type PlatformObject } from "../shared/objects.ts";
import type { PolicyRule } from "./accountObjects.ts";
import { postRolloutCommand } from "./job/index.ts";
import type { PostRolloutInput } from "./job/inputs.ts";
import { ROLLOUT_ACCOUNT } from "./names.ts";

export interface KafkaSettleArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Readonly<Record<string, string>>;
  /** The name prefix of the Job. A hash is appended to it. */
  readonly name: string;
  /** The desired number of brokers in all pools. */
  readonly replicas: number;
  /** The brokers, sorted by id. A cluster with pools must set this, because all other brokers are drained. */
  readonly declaredBrokers?: PostRolloutInput["brokers"];
  /** A digest of everything that defines the Kafka and ZooKeeper pods. The Job runs again when the digest changes. */
  readonly roll: string;
  readonly rebalance: RebalanceSettings;
  /** The addresses of all brokers, as a comma-separated list of `host:port`. */
  readonly brokers: string;
  readonly agent: AgentRuntime;
  /** Whether to record the voters in the metadata log, which a dynamic quorum requires. Defaults to false. */
  readonly prepareQuorum?: boolean;
  /**
   * The endpoints of the voters of a dynamic quorum (see components/brokers/config/voterEndpoints.ts). Omit it for a
   * static quorum.
   */
  readonly voters?: string | undefined;
  /**
   * The lowest id of the brokers that this deployment adds. Any cordon that Kafka remembers for their ids is removed.
   * Omit it if no broker is added.
   */
  readonly joinedFrom?: number | undefined;
  /** The ids of those brokers. A cluster with pools has this instead of `joinedFrom`. */
  readonly joining?: readonly number[] | undefined;
  /** The load balancers that new brokers need before they get partitions. With them, the Job gets a ServiceAccount. */
  readonly loadBalancers?: PostRolloutInput["loadBalancers"];
  /** The same for each additional listener that has load balancers. */
  readonly additionalLoadBalancers?: PostRolloutInput["additionalLoadBalancers"];
  /** Secrets with which that ServiceAccount pulls images. The default is none. */
  readonly imagePullSecrets?: readonly string[] | undefined;
}

/** Returns the permissions with which the Job reads the addresses of load balancers, if it has to. */
export function loadBalancerRules({
  loadBalancers,
  additionalLoadBalancers,
}: Pick<KafkaSettleArgs, "loadBalancers" | "additionalLoadBalancers">): PolicyRule[] {
  const services = [loadBalancers ?? [], additionalLoadBalancers ?? []].flat().flatMap((listener) => listener.services);
  return services.length > 0
    ? [{ apiGroups: [""], resources: ["services"], resourceNames: services, verbs: ["get"] }]
    : [];
}

/** @param usesRolloutAccount whether the Job runs under the account `kafka-rollout`, and takes part in the Lease */
export function postRolloutJobObjects(
  args: Omit<KafkaSettleArgs, "namespace">,
  usesRolloutAccount = false,
): PlatformObject[] {
  const { loadBalancers, additionalLoadBalancers } = args;
  const rules = usesRolloutAccount ? [] : loadBalancerRules(args);
  const account = rules.length > 0 ? serviceAccountWithRoleObjects(args, rules) : [];
  const serviceAccount = usesRolloutAccount ? ROLLOUT_ACCOUNT : account.length > 0 ? args.name : undefined;
  return [
    ...account,
    agentJobObject({
      id: "run",
      labels: args.labels,
      name: args.name,
      agent: serviceAccount === undefined ? args.agent : { ...args.agent, serviceAccount },
      run: {
        ...postRolloutCommand.withInput(
          {
            replicas: args.replicas,
            brokers: args.declaredBrokers,
            throttle: throttleBytesPerSecond(args.rebalance),
            keepFree: args.rebalance.keepFree,
            joinedFrom: args.joinedFrom,
            joining: args.joining,
            loadBalancers,
            additionalLoadBalancers,
            spread: args.rebalance.onScaleUp === "spread",
            prepareQuorum: args.prepareQuorum ?? false,
            voters: args.voters === undefined ? undefined : parseVoters(args.voters),
          },
          reassignmentTimeoutMs(args.rebalance),
        ),
        brokers: args.brokers,
        inputs: {},
        apiToken: serviceAccount !== undefined,
        usesLease: usesRolloutAccount,
      },
      subject: args.roll,
      deadline: args.rebalance.timeout + JOB_OVERHEAD_MS,
      ...(account.length > 0 && { after: objectIds(account) }),
    }),
  ];
}

function parseVoters(text: string): [number, VoterEndpoint[]][] {
  const voters = new Map<number, VoterEndpoint[]>();
  for (const entry of text.split(",")) {
    const [, id, name = "", host = "", port] = /^(\d+)=(\w+):\/\/([^:]+):(\d+)$/.exec(entry) ?? [];
    if (id === undefined)
      throw new Error(`voters: found "${entry}", expected one such as 100=CONTROLLER://kafka-controller-0:9093`);
    voters.set(Number(id), [...(voters.get(Number(id)) ?? []), { name, host, port: Number(port) }]);
  }
  return [...voters];
}
