/**
 * The level without containers. It has a real engine and control plane, but no Kafka. The users and approvals that a
 * successful reconcile Job has received stand in for Kafka's state.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { shortDigest } from "../../../../components/shared/digest.ts";
import { ApiClient, ignoreStatus } from "../../clouds/apiClient.ts";
import { ImitatedCloud } from "../../clouds/imitatedCloud.ts";
import { type PodJson, podPath } from "../../clouds/infrastructure.ts";
import { runRepairProgram } from "../../clouds/repair.ts";
import { readRestartedSets } from "../../clouds/restartJobs.ts";
import { findCondition, isNode, type LiveObject } from "../observations/snapshot.ts";
import type { Level } from "./level.ts";

const SLOW_JOB_STEP_MS = 600;
const UNSCHEDULABLE_MS = 4000;
const PASSWORDS_SECRET = "kafka-user-passwords";
const SYSTEM_NAMESPACE = /^(?:default$|kube-)/;

/** Reads a user's file. As in Kafka, a locked user loses its logins and the use of its ACLs, but keeps the ACLs. */
function readRights(lines: readonly string[], passwords: ReadonlyMap<string, string>): string[] {
  if (lines.includes("absent")) return [];
  const kept = lines.filter((line) => /^(?:account|allow) /.test(line));
  if (lines.includes("locked")) return kept;
  // Every second generation has the same username, so only the password shows that a login has ended.
  const logins = lines
    .filter((line) => line.startsWith("login "))
    .map((line) => `${line} with password #${passwords.get(line.slice("login ".length))}`);
  return [...logins, ...kept, "the use of its ACLs"];
}

export async function startApiLevel(): Promise<Level> {
  const cloud = await ImitatedCloud.start();
  const api = ApiClient.fromKubeconfig(cloud.kubeconfigPath());
  const access = new Map<string, ReadonlySet<string>>();
  const passwords = new Map<string, string>();
  const approvedLosses: string[] = [];
  const usedApprovals = new Set<string | undefined>();
  const unschedulableSince = new Map<string, number>();
  let hasSlowJobs = false;

  async function readPasswords(namespace: string | undefined): Promise<void> {
    const path = `/api/v1/namespaces/${namespace}/secrets/${PASSWORDS_SECRET}`;
    const secret = await api.get<LiveObject>(path).catch(ignoreStatus(404));
    for (const [login, password] of Object.entries(secret?.data ?? {})) passwords.set(login, shortDigest(password));
  }

  async function reconcile({ metadata, spec }: PodJson): Promise<void> {
    await readPasswords(metadata.namespace);
    const sources = (spec.volumes ?? []).flatMap(({ projected }) => projected?.sources ?? []);
    for (const name of sources.flatMap(({ configMap }) => configMap?.name ?? [])) {
      const { data = {} } = await api.get<LiveObject>(`/api/v1/namespaces/${metadata.namespace}/configmaps/${name}`);
      const isUsed = usedApprovals.has(data["id"]);
      for (const [key, text] of Object.entries(data)) {
        if (text.startsWith('{"loss"') && !isUsed) approvedLosses.push((JSON.parse(text) as { loss: string }).loss);
        if (!/^(?:absent$|locked$|login |allow )/m.test(text)) continue;
        access.set(key, new Set(readRights(text.split("\n"), passwords)));
      }
      if (data["id"] !== undefined) usedApprovals.add(data["id"]);
    }
  }

  /** The real restart Job gives up on such a pod after ten minutes. It looks only at the pods of its own role. */
  async function assertSchedulable({ metadata: { namespace }, spec }: PodJson): Promise<void> {
    const sets = readRestartedSets(spec.containers?.[0]?.command) ?? [];
    for (const pod of (await api.list<LiveObject>(`/api/v1/namespaces/${namespace}/pods`)).filter(isNode)) {
      if (findCondition(pod, "PodScheduled")?.reason !== "Unschedulable") continue;
      const { labels, ownerReferences } = pod.metadata;
      if (!sets.some(({ name }) => name === ownerReferences?.[0]?.name)) continue;
      // The Job replaces a pod that has an older template.
      const set = await api.get<LiveObject>(
        `/apis/apps/v1/namespaces/${namespace}/statefulsets/${ownerReferences?.[0]?.name}`,
      );
      if (labels?.["controller-revision-hash"] !== set.status?.["updateRevision"]) continue;
      const since = unschedulableSince.get(pod.metadata.uid) ?? Date.now();
      unschedulableSince.set(pod.metadata.uid, since);
      if (Date.now() - since > UNSCHEDULABLE_MS) throw new Error(`${pod.metadata.name} cannot be scheduled`);
    }
  }

  const startedJobs = new Set<string | undefined>();
  cloud.onJobStep = async (pod) => {
    if (hasSlowJobs) await sleep(SLOW_JOB_STEP_MS);
    const live = await api.get<PodJson>(podPath(pod)).catch(ignoreStatus(404));
    if (live === undefined || live.metadata.deletionTimestamp !== undefined) throw new Error("The pod was deleted.");
    if (startedJobs.has(pod.metadata.uid)) await assertSchedulable(pod);
    startedJobs.add(pod.metadata.uid);
    if (pod.spec.containers?.[0]?.command?.[2] === "reconcile") await reconcile(pod);
  };

  return {
    hasContainers: false,
    kubeconfig: cloud.kubeconfigPath(),
    api,
    patienceSeconds: { command: 90, pods: 5 },
    isOwnNamespace: (name) => !SYSTEM_NAMESPACE.test(name),
    setSlowJobs: (isSlow) => {
      hasSlowJobs = isSlow;
    },
    runCronJob: ({ metadata }) =>
      runRepairProgram(cloud, metadata.namespace ?? "")
        .catch(ignoreStatus(404))
        .then((run) => run ?? { succeeded: false, log: "An object that the repair's pod needs is missing." }),
    observeKafka: () =>
      Promise.resolve({
        state: { access: new Map(access), topics: new Map() },
        approvedLosses: approvedLosses.splice(0),
        lostRecords: new Map(),
        topicsBelowMinIsr: [],
        canWrite: undefined,
      }),
    deployRelease: (deploy) => deploy(),
    close: () => {
      api.close();
      return cloud.stop();
    },
  };
}
