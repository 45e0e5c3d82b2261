/**
 * What comes after a change of the nodes: a Job that waits until every replica is in sync, spreads partitions onto brokers
 * that have joined, brings leaders back to where they belong and forgets brokers that are gone. Topics wait for it only where
 * their copies move.
 */
import type * as pulumi from "@pulumi/pulumi";
import type { AgentRuntime } from "../shared/jobs/agentPod.ts";
import { agentJobObject } from "../shared/jobs/contentJob.ts";
import { JOB_OVERHEAD_MS, movingOptions, type Rebalance } from "../shared/jobs/rebalance.ts";
import type { PlatformObject } from "../shared/objects.ts";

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
}

export const settleObjects = (args: Omit<KafkaSettleArgs, "namespace">): PlatformObject[] => [
  agentJobObject({
    id: "run",
    labels: args.labels,
    name: args.name,
    agent: args.agent,
    run: {
      role: "settle",
      args: [
        ...["--replicas", String(args.replicas)],
        ...movingOptions(args.rebalance),
        ...(args.rebalance.onScaleUp === "spread" ? [] : ["--no-spread"]),
        ...(args.prepareQuorum ? ["--prepare-quorum"] : []),
        ...(args.voters === undefined ? [] : ["--voters", args.voters]),
      ],
      brokers: args.brokers,
      inputs: {},
    },
    subject: args.roll,
    deadline: args.rebalance.timeout + JOB_OVERHEAD_MS,
  }),
];
