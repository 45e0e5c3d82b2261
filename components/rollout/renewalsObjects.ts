/**
 * Builds the CronJob that restarts nodes after their certificates are renewed. Its ServiceAccount can only read the
 * nodes' pods, StatefulSets and Certificates and stop those pods. The CronJob skips nodes that a rolling restart has
 * already restarted.
 */

import type { NodeCertificateRefs } from "../certificates/objects.ts";
import type { Maintenance } from "../maintenance/windows.ts";
import { type NodeSetTimings, nodeSetTimeouts, toSecondsRoundedUp } from "../shared/availability.ts";
import { type AgentRuntime, agentPodSpec } from "../shared/jobs/agentPod.ts";
import { apiOnlyAgentRuntime, serviceAccountWithRoleObjects } from "../shared/jobs/apiAccount.ts";
import { oneShotJobSpec } from "../shared/jobs/contentJob.ts";
import { cronJobSpec } from "../shared/jobs/cronJob.ts";
import { LEASE_RULES } from "../shared/jobs/operationsLease.ts";
import type { PlatformObject } from "../shared/objects.ts";
import type { PodNamespaceArgs } from "../shared/podAccount.ts";
import { type PolicyRule, restartLoopRules } from "./accountObjects.ts";
import { certificateRestartCommand } from "./job/index.ts";
import { renewalCheckSchedule, renewalRestartDelays } from "./job/renewals/restarts.ts";
import type { NodeGroup } from "./job/restart/target.ts";
import { renewalScheduleInWindows } from "./renewalWindows.ts";

export interface KafkaRenewalsArgs extends PodNamespaceArgs {
  readonly labels: Readonly<Record<string, string>>;
  /** The name of the CronJob and of its ServiceAccount, Role and RoleBinding. */
  readonly name: string;
  /** The node sets that keep using the certificate they started with. */
  readonly sets: readonly (NodeSetTimings & { readonly name: string; readonly certificate?: NodeCertificateRefs })[];
  /** How long before it expires a certificate is renewed, in milliseconds. */
  readonly renewBefore: number;
  /** The addresses of all brokers, as a comma-separated list of `host:port`. */
  readonly brokers: string;
  readonly agent: AgentRuntime;
  /**
   * The roles of those node sets. With them, the Job also asks Kafka whether a node may stop, and takes part in the
   * Lease. By default it relies on the readiness of the pods.
   */
  readonly groups?: readonly NodeGroup[] | undefined;
  /** The windows in which a restart may begin. By default it may begin in any run. */
  readonly maintenance?: Maintenance | undefined;
}

/** The time that the pod needs to start and to report its result. */
const JOB_OVERHEAD_MS = 60_000;
/** If a run does not finish within this time, the next run continues its work. */
const MAX_RUN_MS = 4 * 3_600_000;

export function certificateRestartObjects(args: Omit<KafkaRenewalsArgs, "namespace">): PlatformObject[] {
  const account = serviceAccountWithRoleObjects(args, rbacRules(args));
  return [
    ...account,
    {
      kind: "CronJob",
      id: "look",
      name: args.name,
      labels: args.labels,
      body: { spec: renewalCronJobSpec(args) },
      after: account.map(({ id }) => id),
    },
  ];
}

function renewalCronJobSpec(args: Omit<KafkaRenewalsArgs, "namespace">) {
  const { renewBefore, maintenance } = args;
  const spec = cronJobSpec(renewalCheckSchedule(renewBefore), renewalJobSpec(args));
  if (maintenance === undefined) return spec;
  return { ...spec, schedule: renewalScheduleInWindows(renewBefore, maintenance), timeZone: maintenance.timeZone };
}

/** A Certificate has the name of the Secret that it fills. */
function certificateName({ name, certificate }: KafkaRenewalsArgs["sets"][number]): string {
  if (certificate === undefined) throw new Error(`${name}: expected a set of nodes that has a certificate`);
  return certificate.secret;
}

function rbacRules({ sets, groups }: Pick<KafkaRenewalsArgs, "sets" | "groups">): PolicyRule[] {
  const certificates = [...new Set(sets.map(certificateName))];
  return [
    { apiGroups: ["cert-manager.io"], resources: ["certificates"], resourceNames: certificates, verbs: ["get"] },
    ...restartLoopRules(sets),
    ...(groups ? LEASE_RULES : []),
  ];
}

function renewalJobSpec(args: Omit<KafkaRenewalsArgs, "namespace">) {
  const { sets, groups, renewBefore, labels, name, brokers, agent, maintenance } = args;
  const targets = sets.map((set) => ({ name: set.name, replicas: set.replicas, certificate: certificateName(set) }));
  const totalRestartMs = sets.reduce((time, set) => time + nodeSetTimeouts(set).update, 0);
  const timeout = Math.min(MAX_RUN_MS, totalRestartMs);
  const pod = agentPodSpec(groups ? { ...agent, serviceAccount: name } : apiOnlyAgentRuntime(agent, name), {
    ...certificateRestartCommand.withInput(
      { sets: targets, groups, ...renewalRestartDelays(renewBefore), ...(maintenance && { maintenance }) },
      timeout,
    ),
    brokers,
    inputs: {},
    apiToken: true,
    usesLease: groups !== undefined,
  });
  return oneShotJobSpec(labels, pod, toSecondsRoundedUp(timeout + JOB_OVERHEAD_MS));
}
