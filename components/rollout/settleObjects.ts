/**
 * What comes after a change of the nodes: a Job that waits until every replica is in sync, spreads partitions onto brokers
 * that have joined, brings leaders back to where they belong and forgets brokers that are gone. Topics wait for it only where
 * their replicas move.
 */

import type * as pulumi from "@pulumi/pulumi";
import type { VoterEndpoint } from "../../kafka/client/apis.ts";
import type { AgentRuntime } from "../shared/jobs/agentPod.ts";
import { agentJobObject } from "../shared/jobs/contentJob.ts";
import { JOB_OVERHEAD_MS, movingTimeout, type Rebalance, throttleOf } from "../shared/jobs/rebalance.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { settleRole } from "./job.ts";

export interface KafkaSettleArgs {
  readonly namespace: pulumi.Input<string>;
  readonly labels: Readonly<Record<string, string>>;
  /** Name of the Job before its hash. */
  readonly name: string;
  /** Brokers that there are to be. */
  readonly replicas: number;
  /** Digest of what makes the nodes' pods: the Job runs when it changes. */
  readonly roll: string;
  readonly rebalance: Rebalance;
  /** Every broker, `host:port` separated by commas. */
  readonly brokers: string;
  readonly agent: AgentRuntime;
  /** Whether the metadata log is to know its voters from now on; default false. */
  readonly prepareQuorum?: boolean;
  /** Where voters listen that can join the quorum, see components/brokers/config/voterEndpoints.ts; default: it is static. */
  readonly voters?: string | undefined;
  /** The lowest id of the brokers that this change adds. They lose any cordon that Kafka remembers for their ids. Default: none is added. */
  readonly joinedFrom?: number | undefined;
}

export const settleObjects = (args: Omit<KafkaSettleArgs, "namespace">): PlatformObject[] => [
  agentJobObject({
    id: "run",
    labels: args.labels,
    name: args.name,
    agent: args.agent,
    run: {
      ...settleRole.order(
        {
          replicas: args.replicas,
          throttle: throttleOf(args.rebalance),
          keepFree: args.rebalance.keepFree,
          joinedFrom: args.joinedFrom,
          spread: args.rebalance.onScaleUp === "spread",
          prepareQuorum: args.prepareQuorum ?? false,
          voters: args.voters === undefined ? undefined : parseVoters(args.voters),
        },
        movingTimeout(args.rebalance),
      ),
      brokers: args.brokers,
      inputs: {},
    },
    subject: args.roll,
    deadline: args.rebalance.timeout + JOB_OVERHEAD_MS,
  }),
];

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
