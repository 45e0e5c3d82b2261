/**
 * What comes before a change of the nodes: a Job that finds that the cluster can stand a roll, or that there is none yet,
 * and that empties brokers which are about to go. Ensemble, controllers and brokers wait for it, so that an `up` which it stops
 * has touched no pod.
 */

import type * as pulumi from "@pulumi/pulumi";
import { phaseFacts } from "../../kafka/coordination.ts";
import { defaultMetadataVersion } from "../../kafka/features.ts";
import { podHost, serviceHost } from "../../kafka/listeners.ts";
import { isDynamic, podAfterVoters, voters } from "../../kafka/quorum.ts";
import type { ClusterShape } from "../brokers/cluster.ts";
import { brokerAddresses } from "../brokers/nodeSets.ts";
import { type AgentRuntime, OWN_CLUSTER } from "../shared/jobs/agentPod.ts";
import { agentJobObject } from "../shared/jobs/contentJob.ts";
import { JOB_OVERHEAD_MS, movingTimeout, type Rebalance, throttleOf } from "../shared/jobs/rebalance.ts";
import { idsOf, type PlatformObject } from "../shared/objects.ts";
import { members, ZOOKEEPER_PORTS } from "../zookeeper/zookeeper.ts";
import { type PreflightOrder, preflightRole } from "./job.ts";
import { type NodeSetTemplate, nodeCheckObjects } from "./nodeCheckObjects.ts";

export interface KafkaPreflightArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Readonly<Record<string, string>>;
  /** Name of the Job before its hash. */
  readonly name: string;
  readonly cluster: ClusterShape;
  /** Id of the stack's Kafka cluster: no other one is changed. */
  readonly clusterId: pulumi.Input<string>;
  /** Digest of what makes the nodes' pods: the Job runs when it changes. */
  readonly roll: string;
  /** Brokers that there were, where the change leaves fewer. */
  readonly formerBrokers?: number | undefined;
  readonly rebalance: Rebalance;
  /** Whether nothing can be there yet that would have to move; default false. */
  readonly isNew?: boolean | undefined;
  /** False lets an ill cluster pass; brokers that go are emptied all the same. */
  readonly checks: boolean;
  readonly agent: AgentRuntime;
  /**
   * The StatefulSets of the nodes, in the order in which they are updated. If they are given, the preflight checks their images and
   * lets a deployment pass that repairs the nodes that are down.
   */
  readonly sets?: readonly NodeSetTemplate[] | undefined;
  /** Secrets with which the pods pull their images. The default is none. */
  readonly imagePullSecrets?: readonly string[] | undefined;
}

/** For nodes that an autoscaler has to bring, and images that come slowly. */
const FIRST_MS = 300_000;

/** What the agent compares with the brokers themselves, as an `up` that failed may have gone further than the applied shape. */
function coordinationOrder(cluster: ClusterShape) {
  const { coordination, kafka } = cluster;
  if (coordination.mode === "kraft") {
    return {
      phase: null,
      members: [],
      voters: voters(cluster).map(({ id }) => id),
      dynamicQuorum: isDynamic(cluster),
      leavingVoter: isDynamic(cluster) ? podAfterVoters(cluster) : null,
      reads: defaultMetadataVersion(kafka.version),
    };
  }
  const { ensemble, expendable } = phaseFacts(coordination);
  const asked = ensemble && expendable !== "ensemble" ? members(cluster) : [];
  return {
    phase: coordination.phase,
    members: asked.map(({ host }) => `${host}:${ZOOKEEPER_PORTS.client}`),
    voters: [],
    reads: null,
  };
}

export function preflightObjects(args: Omit<KafkaPreflightArgs, "namespace" | "clusterId">): PlatformObject[] {
  const { cluster, isNew, formerBrokers, checks, agent, labels, name, roll, sets, imagePullSecrets } = args;
  const { kafka, names, namespace } = cluster;
  const { replicas } = kafka;
  // The first pod of all shows whether any can start here, which the engine does not say before the Job's time is up.
  const rebalance = isNew ? { ...args.rebalance, timeout: Math.min(args.rebalance.timeout, FIRST_MS) } : args.rebalance;
  const brokers = brokerAddresses(cluster);
  const deadline = rebalance.timeout + JOB_OVERHEAD_MS;
  const nodes =
    sets && nodeCheckObjects({ name, labels, agent, sets, imagePullSecrets, brokers, checks, deadline }, "check");
  const order: PreflightOrder = {
    replicas,
    // Nobody looks these names up later: a name server may remember for a while that there was no such name.
    discovery: serviceHost(names.headless, namespace),
    leaving: podHost(`${names.brokers}-${replicas}`, names.headless, namespace),
    former: formerBrokers ?? null,
    throttle: throttleOf(rebalance),
    // Only a scale-down needs this. Otherwise a change of the disk guard would have to pass the preflight.
    ...(formerBrokers === undefined ? {} : { keepFree: rebalance.keepFree }),
    checks,
    wait: 300_000,
    grace: 20_000,
    ...coordinationOrder(cluster),
    ...(nodes && { nodes: nodes.planned }),
  };
  return [
    ...(nodes?.before ?? []),
    agentJobObject({
      id: "check",
      labels,
      name,
      agent: nodes ? { ...agent, serviceAccount: name } : agent,
      run: {
        ...preflightRole.order(order, movingTimeout(rebalance)),
        brokers,
        inputs: {},
        apiToken: nodes !== undefined,
        variables: OWN_CLUSTER,
      },
      subject: roll,
      deadline,
      ...(nodes && { after: idsOf(nodes.before) }),
    }),
    ...(nodes?.after ?? []),
  ];
}
