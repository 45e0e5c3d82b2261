/**
 * Builds the preflight Job, which runs before any Kafka or ZooKeeper pod changes. The Job checks that the cluster can
 * accept the change (or does not exist yet), and drains the brokers that will be removed. ZooKeeper, the
 * controllers and the brokers all depend on the Job, so if it fails, the deployment has not touched any pod.
 */

import type * as pulumi from "@pulumi/pulumi";
import { countBrokers } from "../../kafka/brokers/ids.ts";
import { listBrokerSets } from "../../kafka/brokers/pools.ts";
import { migrationPhaseLayout } from "../../kafka/coordination.ts";
import { defaultMetadataVersion } from "../../kafka/features.ts";
import { podHostname, serviceHostname } from "../../kafka/listeners.ts";
import { isDynamicQuorum, listQuorumVoters, nextVoterHostname } from "../../kafka/quorum.ts";
import type { KafkaClusterSpec } from "../brokers/cluster.ts";
import { brokerAddresses } from "../brokers/roles.ts";
import { type AgentRuntime, CLUSTER_ID_ENV } from "../shared/jobs/agentPod.ts";
import { serviceAccountWithRoleObjects } from "../shared/jobs/apiAccount.ts";
import { agentJobObject } from "../shared/jobs/contentJob.ts";
import {
  JOB_OVERHEAD_MS,
  type RebalanceSettings,
  reassignmentTimeoutMs,
  throttleBytesPerSecond,
} from "../shared/jobs/rebalance.ts";
import { POLICY_PROBE_LABEL } from "../shared/labels.ts";
import { objectIds, type PlatformObject } from "../shared/objects.ts";
import { ZOOKEEPER_PORTS, zookeeperMembers } from "../zookeeper/zookeeper.ts";
import type { PolicyRule } from "./accountObjects.ts";
import { agentImageJob } from "./agentImageObjects.ts";
import { applicationImageCheckObjects, imageCheckRules, nodeImageCheck } from "./imageCheckObjects.ts";
import type { CheckedWorkload } from "./imageProbes.ts";
import { preflightCommand } from "./job/index.ts";
import type { PreflightInput } from "./job/inputs.ts";
import type { ListenerChecks } from "./job/preflight/listeners.ts";
import { DRAIN_JOB_NAME, ROLLOUT_ACCOUNT } from "./names.ts";
import { listRemainingBrokers } from "./remainingBrokers.ts";

/** A StatefulSet of brokers, controllers or ZooKeeper members, with its final pod template. Other fields are ignored. */
export type NodeSetTemplate = CheckedWorkload & Readonly<Record<string, unknown>>;

export interface KafkaPreflightArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Readonly<Record<string, string>>;
  /** The name prefix of the Job. A hash is appended to it. */
  readonly name: string;
  readonly cluster: KafkaClusterSpec;
  /** The id of the stack's Kafka cluster. The preflight refuses to change any other cluster. */
  readonly clusterId: pulumi.Input<string>;
  /** A digest of everything that defines the Kafka and ZooKeeper pods. The Job runs again when the digest changes. */
  readonly roll: string;
  /** The previous number of brokers. It is set only for a scale-down. */
  readonly formerBrokers?: number | undefined;
  /** The ids of the brokers that a scale-down removes. A cluster with pools has this instead of `formerBrokers`. */
  readonly leavingIds?: readonly number[] | undefined;
  readonly rebalance: RebalanceSettings;
  /** True on the first deployment, when there is no data to move yet. Defaults to false. */
  readonly isNew?: boolean | undefined;
  /** If false, an unhealthy cluster passes the preflight. Brokers that will be removed are still drained. */
  readonly checks: boolean;
  /** The checks of the listeners. By default there are none. */
  readonly listeners?: ListenerChecks | undefined;
  readonly agent: AgentRuntime;
  /** The StatefulSets of the Kafka and ZooKeeper nodes, in update order. If this is set, the preflight checks their images. */
  readonly sets?: readonly NodeSetTemplate[] | undefined;
  /** The other workloads, whose images are checked if `sets` is set. The default is none. */
  readonly applications?: readonly CheckedWorkload[] | undefined;
  /** Secrets with which the pods pull their images. The default is none. */
  readonly imagePullSecrets?: readonly string[] | undefined;
}

/** Leaves enough time for an autoscaler to add Kubernetes nodes and for slow image pulls. */
const FIRST_DEPLOYMENT_TIMEOUT_MS = 300_000;

/**
 * Returns the coordination settings that the agent compares with the running brokers. It has to ask the brokers,
 * because a failed deployment may have got further than the recorded state shows.
 */
function coordinationInput(cluster: KafkaClusterSpec) {
  const { coordination, kafka } = cluster;
  if (coordination.mode === "kraft") {
    return {
      phase: null,
      members: [],
      voters: listQuorumVoters(cluster).map(({ id }) => id),
      dynamicQuorum: isDynamicQuorum(cluster),
      leavingVoter: isDynamicQuorum(cluster) ? nextVoterHostname(cluster) : null,
      reads: defaultMetadataVersion(kafka.version),
    };
  }
  const { ensemble, expendable } = migrationPhaseLayout(coordination);
  const checkedMembers = ensemble && expendable !== "ensemble" ? zookeeperMembers(cluster) : [];
  return {
    phase: coordination.phase,
    members: checkedMembers.map(({ host }) => `${host}:${ZOOKEEPER_PORTS.client}`),
    voters: [],
    reads: null,
  };
}

type PreflightJobArgs = Omit<KafkaPreflightArgs, "namespace" | "clusterId">;

function preflightInput(args: PreflightJobArgs): PreflightInput {
  const { cluster, formerBrokers, leavingIds, rebalance, checks } = args;
  const { names, namespace } = cluster;
  const isScalingDown = formerBrokers !== undefined || leavingIds !== undefined;
  const remaining = listRemainingBrokers(cluster);
  const leavingHosts = listBrokerSets(cluster).map(({ statefulSet, replicas }) =>
    podHostname(`${statefulSet}-${replicas}`, names.headless, namespace),
  );
  return {
    replicas: countBrokers(cluster),
    // Only a scale-down needs the sizes. Otherwise the expansion of a full volume would have to pass the preflight.
    brokers: isScalingDown ? remaining : remaining?.map((broker) => ({ ...broker, bytes: undefined })),
    // Nothing else resolves these names later. This matters because a DNS server may cache a negative answer for a
    // while.
    discovery: serviceHostname(names.headless, namespace),
    leaving: remaining ? leavingHosts : (leavingHosts[0] ?? null),
    former: formerBrokers ?? null,
    leavingIds,
    throttle: throttleBytesPerSecond(rebalance),
    // Only a scale-down needs this. Otherwise a change of the disk guard would have to pass the preflight.
    ...(isScalingDown && { keepFree: rebalance.keepFree }),
    checks,
    ...(args.listeners && { listeners: args.listeners }),
    wait: 300_000,
    grace: 20_000,
    ...coordinationInput(cluster),
  };
}

/** @param account the ServiceAccount, if the Job calls the API server */
function preflightJob(args: PreflightJobArgs, input: PreflightInput, account?: string, after?: readonly string[]) {
  const { cluster, agent, labels, name, roll, isNew } = args;
  // The preflight pod may be the first to show whether pods can start here at all. Pulumi reports that only when the Job
  // times out, so the first deployment uses a shorter timeout.
  const rebalance = isNew
    ? { ...args.rebalance, timeout: Math.min(args.rebalance.timeout, FIRST_DEPLOYMENT_TIMEOUT_MS) }
    : args.rebalance;
  return agentJobObject({
    id: "check",
    // The policies may admit Jobs without this label to the port that the preflight probes.
    labels: input.listeners?.anonymous?.closed ? { ...labels, [POLICY_PROBE_LABEL]: "true" } : labels,
    name,
    agent: account === undefined ? agent : { ...agent, serviceAccount: account },
    run: {
      ...preflightCommand.withInput(input, reassignmentTimeoutMs(rebalance)),
      brokers: brokerAddresses(cluster),
      inputs: {},
      apiToken: account !== undefined,
      usesLease: input.hasRestartJobs === true,
      variables: CLUSTER_ID_ENV,
    },
    subject: roll,
    deadline: rebalance.timeout + JOB_OVERHEAD_MS,
    ...(after && { after }),
  });
}

/**
 * @param rolloutAccount builds the account `kafka-rollout` with the given additional permissions. Without it, the Job
 * has its own account, takes no part in the Lease, and checks that Kubernetes may restart the nodes.
 */
export function preflightObjects(
  args: PreflightJobArgs,
  rolloutAccount?: (rules: readonly PolicyRule[]) => PlatformObject[],
): PlatformObject[] {
  const { cluster, labels, agent, sets, applications, imagePullSecrets, checks } = args;
  if (sets === undefined) return [preflightJob(args, preflightInput(args))];
  const name = rolloutAccount ? ROLLOUT_ACCOUNT : args.name;
  const images = { name, labels, agent, sets, applications, imagePullSecrets, brokers: brokerAddresses(cluster) };
  const { imageCheck, deployment } = nodeImageCheck(images);
  const rules = imageCheckRules(images);
  const account = rolloutAccount?.(rules) ?? serviceAccountWithRoleObjects(images, rules);
  // The Jobs run one after another, because a quota may have room for only one, and a kubelet downloads one image at a time.
  const agentImage = checks ? [agentImageJob(agent, labels)] : [];
  const applicationCheck = checks ? applicationImageCheckObjects(images, objectIds([...account, ...agentImage])) : [];
  const before = [...account, deployment, ...agentImage, ...applicationCheck];
  const input = { ...preflightInput(args), nodes: { imageCheck }, ...(rolloutAccount && { hasRestartJobs: true }) };
  return [...before, preflightJob(args, input, name, objectIds(before))];
}

/** Returns a Job that repeats the preflight without the image check. */
export const drainJob = (args: PreflightJobArgs): PlatformObject =>
  preflightJob({ ...args, name: DRAIN_JOB_NAME }, { ...preflightInput(args), hasRestartJobs: true }, ROLLOUT_ACCOUNT);
