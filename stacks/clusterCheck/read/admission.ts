/**
 * Sends each workload, and a pod from its template, to the API server as a dry run. Both are needed, because some
 * policies look only at workloads, and others, such as Pod Security and OpenShift's constraints, only at pods.
 */
import type { V1Namespace, V1Pod } from "@kubernetes/client-node";
import { apiGroupOfKind, resourceOfKind } from "../../../components/shared/api/resources.ts";
import type { AdmissionFacts, DryRunFacts } from "../facts.ts";
import type { ClusterNeeds, WorkloadChange } from "../needs.ts";
import { refusalCause, UNUSABLE_SCC } from "../refusals.ts";
import type { PodJson, Workload } from "../workloads.ts";
import { DRY_RUN, type DryRunTarget, FALLBACK_NAMESPACE, sendDryRun } from "./dryRun.ts";
import { type AccessReview, AUTHORIZATION_API } from "./permissions.ts";
import { type ApiClient, mapInParallel } from "./requests.ts";

/** OpenShift's built-in constraints that admit a fixed user id. */
const FIXED_USER_SCCS = ["nonroot-v2", "nonroot", "anyuid", "privileged"];
const OPENSHIFT_SECURITY_GROUP = "security.openshift.io";

export async function readAdmission(
  client: ApiClient,
  home: string,
  { workloads, namespaces }: ClusterNeeds,
  isElsewhere: boolean,
  onSkipped: (error: unknown) => void,
): Promise<AdmissionFacts> {
  const target = { client, namespace: isElsewhere ? FALLBACK_NAMESPACE : home, onSkipped };
  const created = isElsewhere ? namespaces.find(({ name, create }) => name === home && create) : undefined;
  const body: unknown = { metadata: { name: home, labels: created?.labels } };
  const [namespace, dryRuns, lacksFixedUserScc] = await Promise.all([
    created && sendDryRun(target, client.core.createNamespace({ body: body as V1Namespace, ...DRY_RUN })),
    mapInParallel(workloads, (change) => tryChange(target, change)),
    lacksSccForFixedUser({ ...target, namespace: home }, workloads),
  ]);
  return { isElsewhere, namespaceRefusal: namespace?.refusal, dryRuns, lacksFixedUserScc };
}

async function tryChange(target: DryRunTarget, { workload, baseline }: WorkloadChange): Promise<DryRunFacts> {
  const facts = await tryWorkload(target, workload);
  if (facts.refusals.length === 0 || baseline === undefined) return facts;
  const failures: unknown[] = [];
  const earlier = await tryWorkload({ ...target, onSkipped: (error) => failures.push(error) }, baseline);
  if (earlier.refusals.length > 0 || failures.length === 0) return { ...facts, earlierRefusals: earlier.refusals };
  // Without a verdict on what is deployed, nobody can tell whether the change causes the refusal.
  target.onSkipped(failures[0]);
  return { workload, refusals: [] };
}

/** Creates the workload even if it exists, because an update would be refused for immutable fields, as those of a Job. */
async function tryWorkload(target: DryRunTarget, workload: Workload): Promise<DryRunFacts> {
  const { kind, manifest, replicas } = workload;
  const group = apiGroupOfKind(kind);
  const body = { apiVersion: `${group}/v1`, kind, ...manifest };
  const request = { group, version: "v1", plural: resourceOfKind(kind), namespace: target.namespace, body, ...DRY_RUN };
  const [{ refusal }, pod] = await Promise.all([
    sendDryRun(target, target.client.custom.createNamespacedCustomObject(request)),
    replicas > 0 ? tryPod(target, podOf(workload)) : { refusals: [] },
  ]);
  const refusals = [...(refusal === undefined ? [] : [refusal]), ...pod.refusals];
  return { workload, ...pod, refusals, isWorkloadAdmitted: refusal === undefined };
}

/** Tries again without a ServiceAccount or PriorityClass that is missing, because it would hide every other refusal. */
async function tryPod(target: DryRunTarget, pod: PodJson): Promise<Omit<DryRunFacts, "workload">> {
  const { client, namespace } = target;
  const body: unknown = pod;
  const { admitted, refusal } = await sendDryRun(
    target,
    client.core.createNamespacedPod({ namespace, body: body as V1Pod, ...DRY_RUN }),
  );
  if (refusal === undefined) return { refusals: [], admitted: admitted?.spec?.containers };

  const { serviceAccountName, ...withoutAccount } = pod.spec;
  const { priorityClassName, ...withoutPriority } = pod.spec;
  const cause = refusalCause(refusal);
  if (cause === "missingPriorityClass" && priorityClassName !== undefined) {
    const facts = await tryPod(target, { ...pod, spec: withoutPriority });
    return { ...facts, refusals: [refusal, ...facts.refusals] };
  }
  if (cause !== "missingAccount") return { refusals: [refusal] };
  // A namespace that was just created does not have its default account yet.
  if (serviceAccountName === undefined) {
    target.onSkipped(new Error(`namespace ${namespace} has no default ServiceAccount`));
    return { refusals: [] };
  }
  const facts = await tryPod(target, { ...pod, spec: withoutAccount });
  const sccRefusal = facts.refusals.find((message) => refusalCause(message) === "scc");
  const mayHaveOwnScc = sccRefusal !== undefined && (await mayUseOtherScc(target, serviceAccountName, sccRefusal));
  return { ...facts, usedDefaultAccount: true, mayHaveOwnScc };
}

/** Builds the pod as the workload's controller would. It has an owner, because some policies refuse pods without one. */
function podOf({ kind, name, template, claimTemplates }: Workload): PodJson {
  const ownerKind = ({ StatefulSet: kind, Deployment: "ReplicaSet", Job: kind, CronJob: "Job" } as const)[kind];
  const uid = "00000000-0000-0000-0000-000000000000";
  const owner = { apiVersion: `${apiGroupOfKind(kind)}/v1`, kind: ownerKind, name, uid, controller: true };
  const claims = claimTemplates.map(({ metadata: { name: volume = "" } = {} }) => ({
    name: volume,
    persistentVolumeClaim: { claimName: `${volume}-${name}-0` },
  }));
  return {
    metadata: { ...template.metadata, generateName: `${name}-`, ownerReferences: [owner] },
    spec: { ...template.spec, volumes: [...(template.spec.volumes ?? []), ...claims] },
  };
}

/**
 * OpenShift also applies the constraints of whoever creates a pod, and a cluster administrator may use all of them. So
 * an administrator's dry run passes where the StatefulSet controller's request would not.
 */
async function lacksSccForFixedUser(target: DryRunTarget, changes: readonly WorkloadChange[]): Promise<boolean> {
  const brokers = changes.find(({ workload, before }) => workload.section === "kafka" && before === undefined);
  const { securityContext, serviceAccountName = "default" } = brokers?.workload.template.spec ?? {};
  if (securityContext?.runAsUser === undefined) return false;
  const securityApi = await target.client.custom
    .getAPIResources({ group: OPENSHIFT_SECURITY_GROUP, version: "v1" })
    .catch(() => undefined);
  return securityApi !== undefined && !(await mayUseOtherScc(target, serviceAccountName));
}

/**
 * Whether a ServiceAccount, which need not exist yet, has been granted a constraint that admits a fixed user id or that
 * a refused pod could not use. Returns true if the deployer may not ask.
 */
async function mayUseOtherScc({ client, namespace }: DryRunTarget, account: string, refusal = ""): Promise<boolean> {
  const names = new Set([...FIXED_USER_SCCS, ...[...refusal.matchAll(UNUSABLE_SCC)].map(([, name = ""]) => name)]);
  const user = `system:serviceaccount:${namespace}:${account}`;
  const groups = ["system:serviceaccounts", `system:serviceaccounts:${namespace}`, "system:authenticated"];
  for (const name of names) {
    const resourceAttributes = {
      verb: "use",
      group: OPENSHIFT_SECURITY_GROUP,
      resource: "securitycontextconstraints",
      namespace,
      name,
    };
    const body = { metadata: { namespace }, spec: { user, groups, resourceAttributes } };
    const answer = (await client.custom
      .createNamespacedCustomObject({ ...AUTHORIZATION_API, plural: "localsubjectaccessreviews", namespace, body })
      .catch(() => undefined)) as AccessReview | undefined;
    if (answer === undefined || answer.status?.allowed === true) return true;
  }
  return false;
}
