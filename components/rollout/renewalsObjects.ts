/**
 * Restarts of nodes over renewed certificates: a CronJob that looks which nodes hold an older one, with a ServiceAccount that
 * may read these nodes' pods and Certificates, evict these pods and nothing else. It restarts none that a roll has restarted.
 */

import type { NodeCertificate } from "../certificates/objects.ts";
import { awaitTimes, type NodeTimes, seconds } from "../shared/availability.ts";
import { type AgentRuntime, agentPod } from "../shared/jobs/agentPod.ts";
import { apiAccountObjects, apiRuntime } from "../shared/jobs/apiAccount.ts";
import { jobSpec } from "../shared/jobs/contentJob.ts";
import { cronJobSpec } from "../shared/jobs/cronJob.ts";
import type { PlatformObject } from "../shared/objects.ts";
import type { PodNamespace } from "../shared/podAccount.ts";
import { renewRole } from "./job.ts";
import { renewalSchedule, renewalTimes } from "./renewals/restarts.ts";

export interface KafkaRenewalsArgs extends PodNamespace {
  readonly labels: Readonly<Record<string, string>>;
  /** Name of the CronJob, its ServiceAccount and rights. */
  readonly name: string;
  /** Sets of nodes that hold on to a certificate. */
  readonly sets: readonly (NodeTimes & { readonly name: string; readonly certificate?: NodeCertificate })[];
  /** How long before its end a certificate is renewed, in milliseconds. */
  readonly renewBefore: number;
  /** Every broker, `host:port` separated by commas. */
  readonly brokers: string;
  readonly agent: AgentRuntime;
}

/** For a pod to come up and to tell how it went. */
const JOB_OVERHEAD_MS = 60_000;
/** A run that does not get to its end is taken up by the next one. */
const LONGEST = 4 * 3_600_000;

export function renewalsObjects(args: Omit<KafkaRenewalsArgs, "namespace">): PlatformObject[] {
  const account = apiAccountObjects(args, rules(args));
  return [
    ...account,
    {
      kind: "CronJob",
      id: "look",
      name: args.name,
      labels: args.labels,
      body: { spec: cronJobSpec(renewalSchedule(args.renewBefore), run(args)) },
      after: account.map(({ id }) => id),
    },
  ];
}

/** A Certificate has the name of the Secret that it fills. */
function certificateOf({ name, certificate }: KafkaRenewalsArgs["sets"][number]): string {
  if (certificate === undefined) throw new Error(`${name}: expected a set of nodes that has a certificate`);
  return certificate.secret;
}

function rules({ sets }: Pick<KafkaRenewalsArgs, "sets">) {
  const pods = sets.flatMap(({ name, replicas }) =>
    Array.from({ length: replicas }, (_, ordinal) => `${name}-${ordinal}`),
  );
  const certificates = sets.map(certificateOf);
  return [
    { apiGroups: ["cert-manager.io"], resources: ["certificates"], resourceNames: certificates, verbs: ["get"] },
    { apiGroups: [""], resources: ["pods"], resourceNames: pods, verbs: ["get"] },
    { apiGroups: [""], resources: ["pods/eviction"], resourceNames: pods, verbs: ["create"] },
  ];
}

function run({ sets, renewBefore, labels, name, brokers, agent }: Omit<KafkaRenewalsArgs, "namespace">) {
  const wanted = sets.map((set) => ({ name: set.name, replicas: set.replicas, certificate: certificateOf(set) }));
  const rolls = sets.reduce((time, set) => time + awaitTimes(set).update, 0);
  const timeout = Math.min(LONGEST, rolls);
  const pod = agentPod(apiRuntime(agent, name), {
    ...renewRole.order({ sets: wanted, ...renewalTimes(renewBefore) }, timeout),
    brokers,
    inputs: {},
    apiToken: true,
  });
  return jobSpec(labels, pod, seconds(timeout + JOB_OVERHEAD_MS));
}
