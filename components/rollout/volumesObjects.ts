/**
 * Builds the Job that expands the nodes' existing volumes. Its ServiceAccount can change only their claims. The
 * Job does not wait for the nodes to be ready, because it may be about to fix their full disks. It does wait for the
 * claims of nodes that are being added.
 */

import type { AgentRuntime } from "../shared/jobs/agentPod.ts";
import { apiOnlyAgentRuntime, serviceAccountWithRoleObjects } from "../shared/jobs/apiAccount.ts";
import { agentJobObject } from "../shared/jobs/contentJob.ts";
import type { PlatformObject } from "../shared/objects.ts";
import type { PodNamespaceArgs } from "../shared/podAccount.ts";
import { listVolumeSizes, type NodeStorageSettings } from "../shared/statefulSets.ts";
import { expandVolumesCommand } from "./job/index.ts";

export interface KafkaVolumesArgs extends PodNamespaceArgs {
  readonly labels: Readonly<Record<string, string>>;
  /** The name prefix of the Job, and the name of its ServiceAccount, Role and RoleBinding. */
  readonly name: string;
  readonly sets: readonly { readonly name: string; readonly replicas: number; readonly storage: NodeStorageSettings }[];
  /** Whether to skip all missing claims. By default the Job waits for those that will be created too small. */
  readonly isNew?: boolean | undefined;
  /** How long other StatefulSets may restart before the last claim is created, in milliseconds. Defaults to 0. */
  readonly claimDelay?: number | undefined;
  /** The addresses of all brokers, as a comma-separated list of `host:port`. */
  readonly brokers: string;
  readonly agent: AgentRuntime;
}

/** The time allowed for pods to start and for disks to expand. */
const DEADLINE_MS = 1_800_000;

export function volumeExpansionObjects(args: Omit<KafkaVolumesArgs, "namespace">): PlatformObject[] {
  const claims = args.sets.flatMap((set) =>
    Array.from({ length: set.replicas }, (_, ordinal) =>
      listVolumeSizes(set.storage).map(([volume, size]) => ({
        name: `${volume}-${set.name}-${ordinal}`,
        size,
        template: [set.name, volume] as const,
      })),
    ).flat(),
  );
  const deadline = DEADLINE_MS + (args.claimDelay ?? 0);
  const account = serviceAccountWithRoleObjects(args, [
    {
      apiGroups: [""],
      resources: ["persistentvolumeclaims"],
      resourceNames: claims.map(({ name }) => name),
      verbs: ["get", "patch"],
    },
    {
      apiGroups: ["apps"],
      resources: ["statefulsets"],
      resourceNames: args.sets.map(({ name }) => name),
      verbs: ["get"],
    },
  ]);
  return [
    ...account,
    agentJobObject({
      id: "grow",
      labels: args.labels,
      name: args.name,
      agent: apiOnlyAgentRuntime(args.agent, args.name),
      run: {
        ...expandVolumesCommand.withInput({ claims, isNew: args.isNew ?? false }, deadline - 60_000),
        brokers: args.brokers,
        inputs: {},
        apiToken: true,
      },
      subject: null,
      deadline,
      after: account.map(({ id }) => id),
    }),
  ];
}
