/**
 * Rolls a failed restart back. Without that, the StatefulSets would keep the new template, and every pod that is lost
 * would return with it. The Job does this itself, so that it also works under plain `pulumi` and after a killed command.
 */

import type { V1StatefulSet } from "@kubernetes/client-node";
import { describeError, retryUntilDeadline } from "../../../../kafka/client/retry.ts";
import { pluralize, summarizeList } from "../../../../kafka/values/messageText.ts";
import type { ListedObject } from "../../../repair/job/objectList.ts";
import { toSafeLogLines } from "../../../shared/logs/crashCause.ts";
import { toTextLog } from "../../../shared/logs/textLog.ts";
import type { KubernetesObjectJson } from "../../../shared/runtime/apiObjects.ts";
import { bodyOrUndefined } from "../../../shared/runtime/apiServer.ts";
import { LeaseLostError } from "../../../shared/runtime/lease.ts";
import { WINDOW_CLOSED } from "../restart/loop.ts";
import { listContainers, readPodStatus } from "../restart/nodePod.ts";
import { type DeployedNodeSet, selectOutdatedPods } from "../restart/outdated.ts";
import { type DeploymentRestartResult, type RollbackOutcome, restartGroups } from "../restart/restart.ts";
import { type FoundPod, findPods, type NodeGroup, type PodSelector, type RestartContext } from "../restart/target.ts";
import { type RollbackRecord, readOwnRecord } from "./record.ts";
import { readPreviousObjects, restoreConfig, restoreTemplate } from "./restore.ts";

export type RollbackInput =
  /** The digest of the new template of each StatefulSet that may be rolled back, by name. */
  | { readonly templates: Readonly<Record<string, string>> }
  /** Completes the sentence "It is not rolled back, because …". */
  | { readonly obstacle: string };

export interface RollbackContext extends RestartContext {
  /** The uid of the Job. */
  readonly job: string;
}

interface ObservedPod extends FoundPod<DeployedNodeSet> {
  readonly isOutdated: boolean;
  readonly isReady: boolean;
}

type StatefulSet = KubernetesObjectJson<V1StatefulSet, "generation">;

/** How long a request is retried, and how long replaced pods are waited for if the Job's time limit has passed. */
const GRACE_MS = 45_000;
const MAX_CAUSE_LENGTH = 1_000;

const listSets = (sets: readonly DeployedNodeSet[]): string =>
  `StatefulSet ${summarizeList(sets.map(({ name }) => name))}`;

const describeRisk = (sets: readonly DeployedNodeSet[], obstacle: string | undefined): string =>
  `${listSets(sets)} was not rolled back${obstacle === undefined ? "" : `, because ${obstacle}`}. ` +
  "Until the next deployment, every pod that is lost returns with the new pod template, and may fail too.";

/**
 * Restarts the outdated pods, and rolls the StatefulSets back if that fails.
 * @param input is undefined for a first deployment and for rendered manifests
 */
export async function restartOrRollBack(
  context: RollbackContext,
  group: NodeGroup<DeployedNodeSet>,
  input: RollbackInput | undefined,
  deadline: number,
): Promise<DeploymentRestartResult> {
  const rollback = new Rollback(context, group, input);
  const failWith = (problem: string) => ({ restarted: [], pending: [], ignored: [], problems: [problem] });
  const begun = await rollback.findBegunRollback();
  const result =
    begun === undefined
      ? await restartGroups(context, [group], () => rollback.select, deadline).catch((error: unknown) => {
          if (error instanceof LeaseLostError || input === undefined) throw error;
          return failWith(describeError(error));
        })
      : failWith(begun.cause);
  if (result.problems.length === 0) return result;
  const crashedLate = begun?.crashedLate === true || "crashedLate" in result;
  return { ...result, rollback: await rollback.run({ cause: result.problems.join("; "), crashedLate }, deadline) };
}

class Rollback {
  readonly #context: RollbackContext;
  readonly #group: NodeGroup<DeployedNodeSet>;
  readonly #input: RollbackInput | undefined;
  /** The StatefulSets that may be rolled back, as they were when the Job began. */
  readonly #initial = new Map<DeployedNodeSet, StatefulSet | undefined>();
  /** The pods that have been Ready with an earlier template, by name. */
  readonly #earlier = new Map<string, ObservedPod>();
  /** The pods that were already down with an earlier template when the Job began. */
  #wasDown: ReadonlySet<string> = new Set();
  #pods: readonly ObservedPod[] = [];
  #objects: readonly ListedObject[] | undefined;

  constructor(context: RollbackContext, group: NodeGroup<DeployedNodeSet>, input: RollbackInput | undefined) {
    this.#context = context;
    this.#group = group;
    this.#input = input;
  }

  #retry<T>(attempt: () => Promise<T>): Promise<T> {
    return retryUntilDeadline("the API server", { deadline: Date.now() + GRACE_MS, say: this.#context.say }, attempt);
  }

  /**
   * Call this before the restart.
   * @returns the record of a rollback that an earlier pod of this Job has begun. The restart must then not run, because it
   * would restart the pods backwards and report success.
   */
  async findBegunRollback(): Promise<RollbackRecord | undefined> {
    const { api } = this.#context;
    const templates = this.#input && "templates" in this.#input ? this.#input.templates : {};
    for (const set of this.#group.sets.filter(({ name }) => Object.hasOwn(templates, name))) {
      const ref = { api: "apis/apps/v1", plural: "statefulsets", name: set.name };
      const read = async () => bodyOrUndefined(await api.send<StatefulSet>("GET", ref), `StatefulSet ${set.name}`);
      this.#initial.set(set, await this.#retry(read));
    }
    const [begun] = [...this.#initial.values()].flatMap((live) => readOwnRecord(live, this.#context.job) ?? []);
    if (begun) await this.#retry(async () => this.select(await findPods(api, this.#group.sets)));
    return begun;
  }

  /** The selector for the restart, which remembers what a rollback needs to know about the pods. */
  readonly select: PodSelector<DeployedNodeSet> = async (pods) => {
    const selected = await selectOutdatedPods(this.#context.api, this.#group.sets)(pods);
    const isFirstRound = this.#pods.length === 0;
    this.#pods = pods.map((found, index) => ({
      ...found,
      isOutdated: selected[index]?.restartReason !== undefined,
      isReady: readPodStatus(found.pod).isReady,
    }));
    for (const pod of this.#pods) if (pod.isOutdated && pod.isReady) this.#earlier.set(pod.name, pod);
    if (isFirstRound)
      this.#wasDown = new Set(this.#pods.flatMap((pod) => (pod.isOutdated && !pod.isReady ? pod.name : [])));
    return selected;
  };

  /** A pod that is missing counts, because admission control may reject the new template. */
  #listFailingPods(set: DeployedNodeSet): ObservedPod[] {
    return this.#pods.filter(
      (found) => found.set === set && !found.isReady && !found.isOutdated && !found.pod?.metadata.deletionTimestamp,
    );
  }

  #listCrashedPods(set: DeployedNodeSet): ObservedPod[] {
    return this.#pods.filter((found) => found.set === set && !found.isOutdated && readPodStatus(found.pod).lastCrash);
  }

  /** A StatefulSet whose restart has finished keeps its template, which is a state that every restart passes through. */
  #isUnfinished(set: DeployedNodeSet): boolean {
    if (readOwnRecord(this.#initial.get(set), this.#context.job)) return true;
    const hasEarlierPods = [...this.#earlier.values()].some((found) => found.set === set);
    const isFailing = this.#listFailingPods(set).length > 0 && (hasEarlierPods || this.#initial.has(set));
    return isFailing || this.#pods.some((found) => found.set === set && found.isOutdated);
  }

  /** @throws LeaseLostError, and no other error */
  async run({ cause, crashedLate = false }: RollbackRecord, deadline: number): Promise<RollbackOutcome> {
    const input = this.#input;
    const unfinished = this.#group.sets.filter(
      (set) => set.restart === "changed" && (crashedLate ? set.existing > 0 : this.#isUnfinished(set)),
    );
    if (unfinished.length === 0) return { isRolledBack: false, lines: [] };
    if (input === undefined || "obstacle" in input)
      return { isRolledBack: false, lines: [describeRisk(unfinished, input?.obstacle)] };
    const [restored, lines]: [DeployedNodeSet[], string[]] = [[], []];
    for (const set of unfinished) {
      const failing = crashedLate ? this.#listCrashedPods(set) : this.#listFailingPods(set);
      const isToBlame = cause !== WINDOW_CLOSED && failing.some(({ name }) => crashedLate || !this.#wasDown.has(name));
      const failedTemplate = isToBlame ? input.templates[set.name] : undefined;
      this.#printLastOutput(failing);
      const failure = await this.#restore(set, {
        cause: cause.slice(0, MAX_CAUSE_LENGTH),
        failedTemplate,
        ...(crashedLate && { crashedLate }),
      });
      if (failure === undefined) restored.push(set);
      else lines.push(failure);
    }
    if (restored.length === 0) return { isRolledBack: false, lines };
    const state = await this.#replacePods(restored, crashedLate, Math.max(deadline, Date.now() + GRACE_MS));
    const summary = `${listSets(restored)} was rolled back to the last finished deployment, ${state}. The stack file still has the change.`;
    return { isRolledBack: true, lines: [summary, ...lines] };
  }

  /** The rollback deletes the pod, and its log with it. The pods of a batch usually fail alike, so one is enough. */
  #printLastOutput([first]: readonly ObservedPod[]): void {
    for (const { name, state, lastState } of first?.pod ? listContainers(first.pod) : []) {
      const { exitCode, message } = state?.terminated ?? lastState?.terminated ?? {};
      if (!exitCode || !message) continue;
      this.#context.say(`The last output of container ${name} in ${first?.name}:`);
      for (const line of toSafeLogLines(toTextLog(message))) this.#context.say(`  ${line}`);
    }
  }

  /** @returns a sentence about the StatefulSet if it was not restored completely */
  async #restore(set: DeployedNodeSet, record: RollbackRecord): Promise<string | undefined> {
    const { api, lease, say, job } = this.#context;
    const target = {
      name: set.name,
      generation: this.#initial.get(set)?.metadata.generation,
      earlierPods: [...this.#earlier.values()].flatMap((found) => (found.set === set && found.pod ? [found.pod] : [])),
      record: { ...record, job },
    };
    const attempt = (write: (objects: readonly ListedObject[]) => Promise<void>): Promise<string | undefined> =>
      this.#retry(async () => {
        this.#objects ??= await readPreviousObjects(api);
        await lease.confirm();
        await write(this.#objects);
        return undefined;
      }).catch((error: unknown) => {
        if (error instanceof LeaseLostError) throw error;
        return describeError(error).replace(/\.$/, "");
      });
    const obstacle = await attempt((objects) => restoreTemplate(api, objects, target));
    if (obstacle !== undefined) return describeRisk([set], obstacle);
    const failure = await attempt((objects) => restoreConfig(api, objects, set.name));
    if (failure !== undefined)
      return `${listSets([set])} has its old pod template again, but every pod that is lost returns with the new properties, because ${failure}.`;
    say(`Rolled StatefulSet ${set.name} back to the pod template of the last finished deployment.`);
    return undefined;
  }

  /**
   * @param includesReadyPods by default Ready pods keep the new template, because each stop of a healthy pod is a risk
   * @returns the end of a sentence about the pods
   */
  async #replacePods(
    restored: readonly DeployedNodeSet[],
    includesReadyPods: boolean,
    deadline: number,
  ): Promise<string> {
    const selectOutdated = selectOutdatedPods(this.#context.api, this.#group.sets);
    const select: PodSelector<DeployedNodeSet> = async (pods) =>
      (await selectOutdated(pods)).map(({ restartReason }, index) => {
        const { set, pod } = pods[index] ?? {};
        const isRejected = restartReason !== undefined && set !== undefined && restored.includes(set);
        return isRejected && (includesReadyPods || !readPodStatus(pod).isReady)
          ? { restartReason: "its pod template was rolled back", mayStopUnready: true }
          : {};
      });
    const context = { ...this.#context, window: undefined };
    // A batch would put more load on the other zones, whose brokers may still have the template that crashes.
    const group = { ...this.#group, batchSize: 1 };
    const unready = await restartGroups(context, [group], () => select, deadline).then(
      ({ problems, ignored }) => [...problems, ...ignored],
      (error: unknown) => {
        if (error instanceof LeaseLostError) throw error;
        return [describeError(error)];
      },
    );
    const count = this.#pods.length;
    if (unready.length > 0) return `but ${unready.join("; ")}`;
    return count === 1 ? "and its pod is Ready" : `and all ${pluralize(count, "pod")} are Ready`;
  }
}
