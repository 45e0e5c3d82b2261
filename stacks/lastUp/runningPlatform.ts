/**
 * A first `up` into a namespace where brokers run would overwrite a platform whose state is elsewhere, or share its labels: Services
 * would select the pods of both, and both would answer the same requests of teams. So it is refused.
 *
 * An interrupted first `up` finds brokers too, its own, and its state is not read before an `up` has ended. But a Stash keeps its first
 * input as its output: where that names the brokers that run now, they were there before the state.
 */
import type * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../components/settings.ts";
import type { DrawnValues } from "../../components/shared/drawn.ts";
import { ownPods, selector } from "../../components/shared/labels.ts";
import { IN_STACK } from "../../components/shared/scope.ts";
import { type Problem, SettingsError } from "../../components/shared/settings/problem.ts";
import { messageOf } from "../../kafka/values/words.ts";
import { lazyClient } from "../apiServer/lazyClient.ts";
import { isKnown } from "./engineCalls.ts";
import type { LastUp } from "./read.ts";
import { writeFormer } from "./write.ts";

/** A platform's StatefulSet of brokers. */
export interface RunningBrokers {
  readonly name: string;
  readonly uid: string;
}
export type FindBrokers = (settings: Settings) => Promise<readonly RunningBrokers[]>;

const TAKES_OVER = "PULUMI_K8S_UPSERT_EXISTING_OBJECTS";
/** Key in the Stash; no drawn value has that name. */
const FOUND = "brokers.found";

export const brokersInCluster: FindBrokers = async ({ kubernetes, namespace: { name: namespace } }) => {
  const { apps } = await lazyClient(kubernetes);
  const labels = Object.entries(ownPods(selector("kafka")));
  const labelSelector = labels.map((label) => label.join("=")).join();
  const { items } = await apps.listNamespacedStatefulSet({ namespace, labelSelector });
  return items.flatMap(({ metadata }) =>
    metadata?.deletionTimestamp === undefined ? [{ name: metadata?.name ?? "", uid: metadata?.uid ?? "" }] : [],
  );
};

/**
 * Registers the Stash of what was drawn before, as the first resource: it changes nothing in the cluster.
 * @param hasVolumes whether the API server has just listed volumes of a platform in the namespace
 * @throws SettingsError where the namespace has brokers that another state has made; Error if it has volumes, and the brokers cannot be listed
 */
export async function beginState(
  last: LastUp,
  settings: Settings,
  former: DrawnValues,
  find: FindBrokers,
  scope = IN_STACK,
  hasVolumes = false,
): Promise<pulumi.Stash> {
  const isFirst = last.applied === undefined && last.record === undefined && process.env[TAKES_OVER] !== "true";
  const unanswered = (error: unknown): RunningBrokers[] => {
    // Either no broker can run here, or the look for volumes got no answer either and has warned of it.
    if (!hasVolumes) return [];
    throw new Error(
      `Namespace ${settings.namespace.name} has volumes of a platform, and its StatefulSets could not be listed to check whether that platform still runs: ${messageOf(error)}. Check your permissions, and run the command again.`,
      { cause: error },
    );
  };
  const all = isFirst ? await find(settings).catch(unanswered) : [];
  const running = all.find(({ name }) => name === settings.names.brokers) ?? all[0];
  if (running === undefined) return writeFormer(former, scope);
  const stash = writeFormer({ ...former, [FOUND]: running.uid }, scope);
  const first = await firstInput(stash);
  if (first === undefined || first[FOUND] === running.uid) throw new SettingsError([refusal(settings, running)]);
  return stash;
}

/** Undefined where the Stash is still to be made. */
const firstInput = async ({ output }: pulumi.Stash): Promise<DrawnValues | undefined> =>
  (await isKnown(output)) ? new Promise<DrawnValues | undefined>((resolve) => void output.apply(resolve)) : undefined;

function refusal({ namespace, names }: Settings, { name }: RunningBrokers): Problem {
  const another = "for a second platform choose another namespace.name";
  return {
    rule: "platform-runs-already",
    severity: "error",
    path: "namespace.name",
    found: `${namespace.name}, where StatefulSet ${name} runs brokers that this stack's state doesn't know`,
    expected: "a namespace without a platform, as this is the stack's first up",
    remedy:
      name === names.brokers
        ? `use the backend and stack that have its state; ${another}; where the state is lost, see "The state is gone" in docs/runbooks/lost-secrets.md`
        : another,
  };
}
