/**
 * Refuses a first deployment into a namespace in which brokers already run. Such a deployment would overwrite the
 * running platform, or create a second platform with the same labels. In the second case, Services would select the
 * pods of both platforms, and both platforms would answer the teams' requests.
 *
 * The retry of an interrupted first deployment also finds running brokers, but they are its own and must be accepted. A
 * Pulumi Stash tells the two cases apart, because its output is always the first input that it ever had. Each attempt
 * passes the uid of the brokers that it found to the Stash. If the output contains that uid, the brokers already ran
 * before the first attempt, so they belong to another stack.
 */
import type * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../components/settings.ts";
import type { GeneratedValues } from "../../components/shared/generatedValues.ts";
import { appSelector, platformPodSelector } from "../../components/shared/labels.ts";
import { ROOT_RESOURCE_SCOPE } from "../../components/shared/scope.ts";
import { SettingsError, type SettingsProblem } from "../../components/shared/settings/problem.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { loadKubernetesClient } from "../apiServer/lazyClient.ts";
import { isOutputKnown } from "./engineCalls.ts";
import type { PreviousUpdate } from "./read.ts";
import { stashReusedGeneratedValues } from "./write.ts";

/** A platform's StatefulSet of brokers. */
export interface RunningBrokerStatefulSet {
  readonly name: string;
  readonly uid: string;
}
export type RunningBrokersLookup = (settings: Settings) => Promise<readonly RunningBrokerStatefulSet[]>;

const ADOPT_EXISTING_ENV = "PULUMI_K8S_UPSERT_EXISTING_OBJECTS";
/** The key in the Stash that stores the uid of the running brokers. No generated value has this name. */
const FOUND_BROKERS_KEY = "brokers.found";

export const findBrokersInCluster: RunningBrokersLookup = async ({ kubernetes, namespace: { name: namespace } }) => {
  const { apps } = await loadKubernetesClient(kubernetes);
  const labels = Object.entries(platformPodSelector(appSelector("kafka")));
  const labelSelector = labels.map((label) => label.join("=")).join();
  const { items } = await apps.listNamespacedStatefulSet({ namespace, labelSelector });
  return items.flatMap(({ metadata }) =>
    metadata?.deletionTimestamp === undefined ? [{ name: metadata?.name ?? "", uid: metadata?.uid ?? "" }] : [],
  );
};

/**
 * Registers the Stash of reused values as the first resource, which changes nothing in the cluster, and checks that no
 * other platform runs in the namespace.
 * @param hasVolumes whether the API server has just listed a platform's volumes in the namespace
 * @throws SettingsError if the namespace has brokers that another state created
 * @throws Error if the namespace has volumes and the brokers cannot be listed
 */
export async function beginPlatformState(
  previous: PreviousUpdate,
  settings: Settings,
  previousValues: GeneratedValues,
  findBrokers: RunningBrokersLookup,
  scope = ROOT_RESOURCE_SCOPE,
  hasVolumes = false,
): Promise<pulumi.Stash> {
  const isFirst =
    previous.applied === undefined && previous.record === undefined && process.env[ADOPT_EXISTING_ENV] !== "true";
  const onLookupError = (error: unknown): RunningBrokerStatefulSet[] => {
    // Ignore the failure if no volumes were found. Either there are none, so no broker can be running, or the volume
    // lookup failed too and has already warned.
    if (!hasVolumes) return [];
    throw new Error(
      `Namespace ${settings.namespace.name} has volumes of a platform, and its StatefulSets could not be listed to check whether that platform still runs: ${getErrorMessage(error)}. Check your permissions, and run the command again.`,
      { cause: error },
    );
  };
  const brokerSets = isFirst ? await findBrokers(settings).catch(onLookupError) : [];
  const running = brokerSets.find(({ name }) => name === settings.names.brokers) ?? brokerSets[0];
  if (running === undefined) return stashReusedGeneratedValues(previousValues, scope);
  const stash = stashReusedGeneratedValues({ ...previousValues, [FOUND_BROKERS_KEY]: running.uid }, scope);
  const originalInput = await readFirstInput(stash);
  if (originalInput === undefined || originalInput[FOUND_BROKERS_KEY] === running.uid)
    throw new SettingsError([alreadyRunningError(settings, running)]);
  return stash;
}

/** Returns the first input that the Stash ever had, or undefined if the Stash has not been created yet. */
const readFirstInput = async ({ output }: pulumi.Stash): Promise<GeneratedValues | undefined> =>
  (await isOutputKnown(output))
    ? new Promise<GeneratedValues | undefined>((resolve) => void output.apply(resolve))
    : undefined;

function alreadyRunningError({ namespace, names }: Settings, { name }: RunningBrokerStatefulSet): SettingsProblem {
  const secondPlatformHint = "for a second platform, choose another namespace.name";
  return {
    rule: "platform-runs-already",
    severity: "error",
    message: `This is the stack's first deployment, but namespace ${namespace.name} already has running brokers.`,
    path: "namespace.name",
    found: `${namespace.name}, where StatefulSet ${name} runs brokers that this stack's state doesn't know`,
    expected: "a namespace without a platform",
    remedy:
      name === names.brokers
        ? `use the backend and stack that have their state; ${secondPlatformHint}; if the state is lost, see "The state is gone" in docs/runbooks/lost-secrets.md`
        : secondPlatformHint,
  };
}
