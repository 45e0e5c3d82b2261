/** Reads the platform's Kubernetes objects, and derives the components, certificates, backups and running changes. */
import type { V1CronJob, V1Deployment, V1Job, V1Pod, V1StatefulSet } from "@kubernetes/client-node";
import { backupObjectNames } from "../../components/backup/location.ts";
import type { Settings } from "../../components/settings.ts";
import { maxHoursBetweenRuns } from "../../components/shared/alert.ts";
import { IMAGE_CHECK_APP } from "../../components/shared/labels.ts";
import { hasZooKeeperCertificate } from "../../components/zookeeper/ensembleTls.ts";
import { usesTls } from "../../kafka/security/modes.ts";
import { HOUR_MS } from "../../kafka/values/units.ts";
import { getField } from "../../stacks/apiServer/fieldValues.ts";
import { ignoreObjectGenerationError } from "../../stacks/contents.ts";
import { isScaledByHand } from "../../stacks/state/livePods/sets.ts";
import { listDesiredObjects } from "../../stacks/state/manualEdits/objects.ts";
import { explainForbidden } from "../cluster/direct/permissions.ts";
import { listPlatformCertificates, PLATFORM_SELECTOR } from "../cluster/network/certificates.ts";
import type { StatusContext } from "./context.ts";
import type { BackupStatus, CertificateStatus, ChangeStatus, ComponentStatus, NodeRole } from "./report.ts";
import { describeRollingRestarts } from "./restarts.ts";
import { describeRunningJobs, readLeaseHolderName } from "./runningJobs.ts";

const ROLE_BY_APP: Readonly<Partial<Record<string, NodeRole>>> = {
  kafka: "broker",
  "kafka-controller": "controller",
  zookeeper: "zookeeper",
};

/** Returns the role of a pod, StatefulSet or claim, or undefined if it belongs to another component. */
export const nodeRoleOf = ({ metadata }: Pick<V1Pod, "metadata">): NodeRole | undefined =>
  ROLE_BY_APP[metadata?.labels?.["app"] ?? ""];

export interface Workloads {
  readonly pods: readonly V1Pod[];
  readonly statefulSets: readonly V1StatefulSet[];
  readonly deployments: readonly V1Deployment[];
  readonly jobs: readonly V1Job[];
  readonly cronJobs: readonly V1CronJob[];
  readonly components: readonly ComponentStatus[];
  readonly certificates: readonly CertificateStatus[];
  readonly backups: readonly BackupStatus[];
  readonly changes: readonly ChangeStatus[];
}

/** @throws Error if the pods cannot be listed */
export async function listPlatformPods({ kubernetes, namespace }: StatusContext): Promise<V1Pod[]> {
  const request = kubernetes.core.listNamespacedPod({ namespace, labelSelector: PLATFORM_SELECTOR });
  return (await request.catch(explainForbidden("list pods", namespace))).items;
}

/** Objects that cannot be listed are recorded as not seen. */
export async function readWorkloads(context: StatusContext, pods: readonly V1Pod[]): Promise<Workloads> {
  const { namespace, settings, kubernetes, skip } = context;
  const { apps, batch, custom } = kubernetes;
  const query = { namespace, labelSelector: PLATFORM_SELECTOR };
  const list = async <T>(
    resource: string,
    what: string,
    request: Promise<{ readonly items: readonly T[] } | undefined>,
  ): Promise<readonly T[]> => {
    const explained = request.catch(explainForbidden(`list ${resource}`, namespace));
    return (await explained.catch(skip(what)))?.items ?? [];
  };
  const [statefulSets, deployments, jobs, cronJobs, certificates, leaseHolder] = await Promise.all([
    list("statefulsets", "rolling restarts", apps.listNamespacedStatefulSet(query)),
    list("deployments", "components", apps.listNamespacedDeployment(query)),
    list("jobs", "running and failed Jobs", batch.listNamespacedJob(query)),
    list("cronjobs", "backups and other scheduled runs", batch.listNamespacedCronJob(query)),
    // Without cert-manager, the API server's 404 looks like that of a proxy and would be retried.
    usesTls(settings) || hasZooKeeperCertificate(settings)
      ? list("certificates.cert-manager.io", "certificates", listPlatformCertificates(custom, namespace))
      : [],
    readLeaseHolderName(context),
  ]);
  return {
    pods,
    statefulSets,
    deployments,
    jobs,
    cronJobs,
    components: listComponents([...deployments, ...statefulSets], settings),
    certificates: certificates.map(({ metadata: { name }, status }) => ({
      name,
      expiresAt: status?.notAfter ?? null,
      renewsAt: status?.renewalTime ?? null,
    })),
    backups: listBackups(cronJobs, settings.names.brokers),
    changes: [
      ...describeRollingRestarts({ statefulSets, pods, jobs }),
      ...describeRunningJobs(jobs, leaseHolder, context),
    ],
  };
}

/** A component that the stack file switches off may keep its workload, without pods. */
const isSwitchedOff = ({ metadata }: V1Deployment | V1StatefulSet, settings: Settings): boolean =>
  ignoreObjectGenerationError(() => listDesiredObjects(settings)).some(
    ({ name, manifest }) => name === metadata?.name && getField(manifest.spec, "replicas") === 0,
  );

function listComponents(workloads: readonly (V1Deployment | V1StatefulSet)[], settings: Settings): ComponentStatus[] {
  return workloads
    .filter((workload) => nodeRoleOf(workload) === undefined && !workload.metadata?.name?.startsWith(IMAGE_CHECK_APP))
    .filter((workload) => workload.spec?.replicas || (isScaledByHand(workload) && !isSwitchedOff(workload, settings)))
    .map(({ metadata, spec, status }) => ({
      name: metadata?.name ?? "",
      ready: status?.readyReplicas ?? 0,
      replicas: spec?.replicas ?? 0,
    }));
}

function listBackups(cronJobs: readonly V1CronJob[], brokers: string): BackupStatus[] {
  const { backup, archive } = backupObjectNames(brokers);
  const kinds = [
    ["metadata", backup],
    ["records", archive],
  ] as const;
  return kinds.flatMap(([kind, cronJob]) => {
    const { metadata, spec, status } = cronJobs.find((found) => found.metadata?.name === cronJob) ?? {};
    if (!spec) return [];
    const lastSuccessfulTime = status?.lastSuccessfulTime;
    const since = (lastSuccessfulTime ?? metadata?.creationTimestamp)?.getTime() ?? 0;
    return {
      kind,
      cronJob,
      lastSuccessAt: lastSuccessfulTime?.toISOString() ?? null,
      lastRunFailed: !status?.active?.length && (status?.lastScheduleTime?.getTime() ?? 0) > since,
      overdue: Date.now() - since > maxHoursBetweenRuns(spec.schedule) * HOUR_MS,
    };
  });
}
