/**
 * Growth of the volumes that nodes have already: a Job that asks for more on each claim, with a ServiceAccount that may read
 * and patch these claims and nothing else. It does not wait for the nodes, whose full disks it may be about to mend; claims
 * of nodes that are still to come it waits for.
 */

import type { AgentRuntime } from "../shared/jobs/agentPod.ts";
import { apiAccountObjects, apiRuntime } from "../shared/jobs/apiAccount.ts";
import { agentJobObject } from "../shared/jobs/contentJob.ts";
import type { PlatformObject } from "../shared/objects.ts";
import type { PodNamespace } from "../shared/podAccount.ts";
import { type NodeStorage, volumes } from "../shared/statefulSets.ts";
import { growRole } from "./job.ts";

export interface KafkaVolumesArgs extends PodNamespace {
  readonly labels: Readonly<Record<string, string>>;
  /** Name of the Job before its hash, and of its ServiceAccount and rights. */
  readonly name: string;
  readonly sets: readonly { readonly name: string; readonly replicas: number; readonly storage: NodeStorage }[];
  /** Whether this is the first `up` of all: one that fails then does not wait for claims that never come. Default false. */
  readonly isNew?: boolean | undefined;
  /** Every broker, `host:port` separated by commas. */
  readonly brokers: string;
  readonly agent: AgentRuntime;
}

/** Time for pods to come up and for disks to grow, in milliseconds. */
const DEADLINE = 1_800_000;

export function volumesObjects(args: Omit<KafkaVolumesArgs, "namespace">): PlatformObject[] {
  const claims = args.sets.flatMap((set) =>
    Array.from({ length: set.replicas }, (_, ordinal) =>
      volumes(set.storage).map(([volume, size]) => ({ name: `${volume}-${set.name}-${ordinal}`, size })),
    ).flat(),
  );
  const account = apiAccountObjects(args, [
    {
      apiGroups: [""],
      resources: ["persistentvolumeclaims"],
      resourceNames: claims.map(({ name }) => name),
      verbs: ["get", "patch"],
    },
  ]);
  return [
    ...account,
    agentJobObject({
      id: "grow",
      labels: args.labels,
      name: args.name,
      agent: apiRuntime(args.agent, args.name),
      run: {
        ...growRole.order({ claims, isNew: args.isNew ?? false }, DEADLINE - 60_000),
        brokers: args.brokers,
        inputs: {},
        apiToken: true,
      },
      subject: null,
      deadline: DEADLINE,
      after: account.map(({ id }) => id),
    }),
  ];
}
