/**
 * Finds the Kafka and ZooKeeper nodes that a stack has deployed. The stack file may already describe other nodes, so the
 * settings come from the Pulumi state, and are then compared with the StatefulSets.
 */
import type { V1StatefulSet } from "@kubernetes/client-node";
import type { NodeGroup } from "../../../components/rollout/job/restart/target.ts";
import { ROLLOUT_ACCOUNT, TEMPLATE_DIGEST_ANNOTATION } from "../../../components/rollout/names.ts";
import { listNodeGroups } from "../../../components/rollout/nodeGroups.ts";
import type { Settings } from "../../../components/settings.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { createKubernetesClient } from "../../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../../stacks/apiServer/kubeconfig.ts";
import { ignoreStatus } from "../../../stacks/apiServer/retry.ts";
import { extractFootprint, listPlatformProviders } from "../../../stacks/ownership/footprint.ts";
import { readOccupants } from "../../../stacks/ownership/occupants.ts";
import { wrongClusterError } from "../../../stacks/ownership/problems.ts";
import { judgeCluster } from "../../../stacks/ownership/verdict.ts";
import { PREFLIGHT_RULE } from "../../../stacks/settings/rules/inCluster.ts";
import { restoreAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { parseAppliedOutput } from "../../../stacks/state/formats.ts";
import type { EngineOptions } from "../../engine/engine.ts";
import { RefusedByRuleError } from "../../engine/errors.ts";
import { currentIsoDate } from "../../stackSettings.ts";
import { determineProgress } from "../../status/deploymentProgress.ts";
import { type ExportedState, exportState, readHistory, stackOutputsOf } from "../../status/pulumiState.ts";
import { nodeRoleOf } from "../../status/workloads.ts";
import { PLATFORM_SELECTOR } from "../network/certificates.ts";
import { RestartRefusedError } from "./errors.ts";

export interface StackLocation {
  readonly stack: string;
  readonly access: KubeconfigSource;
  readonly settings: Settings;
}

interface DeployedSettings {
  readonly settings: Settings;
  /** Whether a deployment is running, or the last one did not finish. */
  readonly isUnfinished: boolean;
  /** False if the deployed stack overrides the rule `preflight`. */
  readonly checks: boolean;
}

export interface DeployedNodes extends StackLocation, DeployedSettings {
  readonly groups: readonly NodeGroup[];
  readonly statefulSets: readonly V1StatefulSet[];
}

const STATE_TIMEOUT_MS = 60_000;
const UP = `\`${commandLine("up <stack>")}\``;

/**
 * @param location has the settings of the stack file
 * @throws RefusedByRuleError if the cluster contains another stack's Kafka
 * @throws RestartRefusedError if the stack must be deployed first
 */
export async function readDeployedNodes(location: StackLocation, engine: EngineOptions): Promise<DeployedNodes> {
  const deployed = await readSettingsFromState(location, engine).catch(async (error: unknown) => {
    if (error instanceof RefusedByRuleError || !(await listNodeStatefulSets(location)).some(isRendered)) throw error;
    // Rendered manifests have no state. An override in the stack file does not count, because it may never have been applied.
    return { settings: location.settings, isUnfinished: false, checks: true };
  });
  const target = { ...location, ...deployed };
  const nodes = {
    ...target,
    groups: listNodeGroups(deployed.settings),
    statefulSets: await listNodeStatefulSets(target),
  };
  assertStatefulSetsMatch(nodes);
  await assertAccountExists(nodes);
  return nodes;
}

const isRendered = ({ metadata }: V1StatefulSet): boolean =>
  metadata?.annotations?.[TEMPLATE_DIGEST_ANNOTATION] !== undefined;

async function readSettingsFromState(location: StackLocation, engine: EngineOptions): Promise<DeployedSettings> {
  const { stack, settings } = location;
  const query = { ...engine, timeoutMs: STATE_TIMEOUT_MS };
  const [state, history] = await Promise.all([
    exportState(stack, query),
    readHistory(stack, query).catch(() => undefined),
  ]);
  const values = parseAppliedOutput(stackOutputsOf(state)["appliedShape"]);
  if (values === undefined)
    throw new RestartRefusedError(`No deployment of stack "${stack}" has finished yet. Run ${UP} first.`);
  const applied = restoreAppliedSettings(values, settings);
  if (applied instanceof Error) throw applied;
  await assertClusterIsOwn(location, state);
  const today = currentIsoDate();
  return {
    settings: { ...applied, kubernetes: settings.kubernetes },
    isUnfinished: determineProgress(state, history) !== "finished",
    checks: !applied.allowUnsafe.some(({ rule, until = today }) => rule === PREFLIGHT_RULE.id && until >= today),
  };
}

async function assertClusterIsOwn({ stack, access }: StackLocation, exported: ExportedState): Promise<void> {
  const resources = Object.fromEntries((exported.resources ?? []).map((resource) => [resource.urn, resource]));
  const state = { outputs: stackOutputsOf(exported), resources };
  const platform = listPlatformProviders(state).find(({ name }) => name === undefined);
  if (platform === undefined) return;
  const footprint = extractFootprint(state, platform);
  const verdict = judgeCluster(
    footprint,
    await readOccupants({ ...createKubernetesClient(access), ignoreStatus }, footprint),
  );
  if (verdict.kind !== "foreign") return;
  const remedy = "select the stack's cluster with --context or --local, or set kubernetes.context in the stack file";
  throw new RefusedByRuleError(stack, [wrongClusterError(footprint, verdict.evidence, remedy)]);
}

/** Earlier releases let two stacks with different names share a namespace, so the labels alone are not enough. */
async function listNodeStatefulSets({
  access,
  settings: { namespace, names },
}: StackLocation): Promise<V1StatefulSet[]> {
  const query = { namespace: namespace.name, labelSelector: PLATFORM_SELECTOR };
  const { items } = await createKubernetesClient(access).apps.listNamespacedStatefulSet(query);
  const isOwn = (name = ""): boolean =>
    [names.brokers, names.controllers, names.zookeeper].includes(name) || name.startsWith(`${names.brokers}-`);
  return items.filter((set) => nodeRoleOf(set) !== undefined && isOwn(set.metadata?.name));
}

/** The restart would neither wait for a pod that it does not know, nor finish without a pod that it expects. */
function assertStatefulSetsMatch({ groups, statefulSets, settings }: DeployedNodes): void {
  const namespace = settings.namespace.name;
  if (statefulSets.length === 0)
    throw new RestartRefusedError(
      `Namespace ${namespace} has no Kafka nodes of this stack. Select the stack's cluster with --context or --local, or run ${UP}.`,
    );
  const expected = new Map(groups.flatMap(({ sets }) => sets.map(({ name, replicas }) => [name, replicas] as const)));
  const found = new Map(statefulSets.map(({ metadata, spec }) => [metadata?.name ?? "", spec?.replicas ?? 0] as const));
  for (const name of new Set([...expected.keys(), ...found.keys()])) {
    const [wanted, actual] = [expected.get(name) ?? 0, found.get(name) ?? 0];
    if (wanted === actual) continue;
    const remedy = statefulSets.some(isRendered)
      ? "Use the stack file from which the applied manifests were rendered."
      : `Run \`${commandLine("up <stack> --refresh")}\` first.`;
    throw new RestartRefusedError(
      `StatefulSet ${name}: found ${pluralize(actual, "replica")}, expected ${wanted} from the stack's settings. ${remedy}`,
    );
  }
}

/** Without its account, the Job would get no pod, and wait until its deadline. */
async function assertAccountExists({ access, settings }: StackLocation): Promise<void> {
  const namespace = settings.namespace.name;
  const read = createKubernetesClient(access)
    .core.readNamespacedServiceAccount({ namespace, name: ROLLOUT_ACCOUNT })
    .catch(ignoreStatus(404));
  if ((await read.then((found) => found !== undefined, ignoreStatus(403))) ?? true) return;
  throw new RestartRefusedError(
    `Namespace ${namespace} has no ServiceAccount ${ROLLOUT_ACCOUNT}, which the restart needs, because an earlier release deployed the stack. Run ${UP} first.`,
  );
}
