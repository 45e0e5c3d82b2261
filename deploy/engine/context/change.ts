/**
 * Makes a refresh read the cluster that the stack file selects. The engine refreshes before it runs the program, and with
 * the provider's settings in the state. After a change of `kubernetes.context` it would therefore read the previous
 * cluster, and either fail or create nothing in the new cluster.
 */
import { basename } from "node:path";
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { SettingsError } from "../../../components/shared/settings/problem.ts";
import { createKubernetesClient, type KubernetesClientOptions } from "../../../stacks/apiServer/client.ts";
import { isInlineKubeconfig, type KubeconfigSource, loadKubeconfig } from "../../../stacks/apiServer/kubeconfig.ts";
import { describeApiError, ignoreStatus, isApiUnavailable } from "../../../stacks/apiServer/retry.ts";
import {
  extractFootprint,
  type Footprint,
  listPlatformProviders,
  readStoredKubeconfig,
  readStoredText,
} from "../../../stacks/ownership/footprint.ts";
import { isOwnStatefulSet, readOccupants } from "../../../stacks/ownership/occupants.ts";
import { CONTEXT_PATH, describeOwnKafka, wrongClusterError } from "../../../stacks/ownership/problems.ts";
import { judgeCluster, type Verdict } from "../../../stacks/ownership/verdict.ts";
import { PROJECT_ROOT } from "../../../stacks/projectFolder.ts";
import { readStackFile } from "../../../stacks/settings/files/stackFile.ts";
import { exportStackState, providerAccess } from "../clusterGuard.ts";
import { type EngineOptions, stackFilePath } from "../engine.ts";
import { RefusedByRuleError, type RefusedProblem } from "../errors.ts";
import { escVariables } from "../esc.ts";
import { overrideContext } from "./override.ts";

/** The previous cluster is probably gone, and each run of the engine waits for its answer. */
const PREVIOUS_CLUSTER_REQUESTS = { timeoutMs: 10_000, retryMs: 2_000 };

type ClusterSelection = Readonly<Record<"context" | "kubeconfig", string | undefined>>;

interface ContextChange {
  readonly previous: KubeconfigSource;
  readonly selected: KubeconfigSource;
  /** False if the stored provider ignores $KUBECONFIG, so that it can only read the previous cluster. */
  readonly canRedirect: boolean;
}

interface ClusterFindings {
  readonly verdict: Verdict;
  readonly hasReadyBroker: boolean;
}

/**
 * Call this only for a refresh that the user has asked for. Any other refresh must not make the state forget a cluster.
 * @returns the variables with which the stored provider reads the stack file's cluster. There are none if the stack file
 * and the state select the same context.
 * @throws RefusedByRuleError if the stack file's context is probably a mistake
 */
export async function followContextChange(
  name: string,
  stack: Pick<Stack, "exportStack">,
  options: EngineOptions,
): Promise<Record<string, string>> {
  const wanted = readSelection(name, options);
  if (wanted === undefined) return {};
  const state = await exportStackState(stack);
  // A named platform gets its settings from a program, and not from the stack file.
  const platform = listPlatformProviders(state).find((candidate) => candidate.name === undefined);
  if (platform === undefined) return {};
  const provider = state.resources[platform.urn]?.inputs;
  const [context, kubeconfig] = [readStoredText(provider, "context"), readStoredKubeconfig(provider)];
  if (context === wanted.context && kubeconfig === wanted.kubeconfig) return {};

  const esc = await escVariables(name, options);
  const [env, workDir] = [{ ...process.env, ...options.env, ...esc }, options.workDir ?? PROJECT_ROOT];
  const [previous, selected] = [providerAccess(provider, env, workDir), providerAccess(wanted, env, workDir)];
  const canRedirect = kubeconfig === undefined && !("KUBECONFIG" in esc) && !isInlineKubeconfig(selected.kubeconfig);
  const problem = await findProblem(extractFootprint(state, platform), { previous, selected, canRedirect });
  if (problem) throw new RefusedByRuleError(name, [problem]);
  return canRedirect ? { KUBECONFIG: overrideContext(selected, context ?? null) } : {};
}

/** Returns undefined if the stack file selects no cluster, because a user's own program may then select any cluster. */
function readSelection(name: string, options: EngineOptions): ClusterSelection | undefined {
  try {
    const { input } = readStackFile(
      options.workDir ?? PROJECT_ROOT,
      basename(name),
      stackFilePath(name, options),
      true,
    );
    const [context, kubeconfig] = ["context", "kubeconfig"].map((key) =>
      readStoredText(getAtPath(input, ["kubernetes", key])),
    );
    return (context ?? kubeconfig) === undefined ? undefined : { context, kubeconfig };
  } catch (error) {
    // The program reports an invalid stack file itself.
    if (error instanceof SettingsError) return undefined;
    throw error;
  }
}

async function inspectCluster(
  access: KubeconfigSource,
  footprint: Footprint,
  requests?: KubernetesClientOptions,
): Promise<ClusterFindings> {
  const occupants = await readOccupants({ ...createKubernetesClient(access, requests), ignoreStatus }, footprint);
  return {
    verdict: judgeCluster(footprint, occupants),
    hasReadyBroker: occupants.statefulSets.some((set) => set.hasReadyBroker && isOwnStatefulSet(footprint, set)),
  };
}

/** A mistyped context selects an empty cluster too, so only the previous cluster can show that nothing was lost. */
async function findProblem(footprint: Footprint, change: ContextChange): Promise<RefusedProblem | undefined> {
  let selected: ClusterFindings;
  try {
    selected = await inspectCluster(change.selected, footprint);
  } catch (error) {
    return {
      rule: "cluster-not-identified",
      message: "The Kubernetes cluster that the stack file selects could not be read.",
      path: CONTEXT_PATH,
      found: `no way to identify the cluster (${describeApiError(error)})`,
      expected: "an answer from the API server",
      remedy: `set ${CONTEXT_PATH} to a name from \`kubectl config get-contexts\`, and check your access to that cluster`,
    };
  }
  if (footprint.objects.length === 0 || selected.hasReadyBroker) return undefined;
  if (selected.verdict.kind === "foreign")
    return wrongClusterError(footprint, selected.verdict.evidence, `correct ${CONTEXT_PATH}`);
  const reason = await findReasonToStay(footprint, change, selected.verdict);
  if (reason === undefined) return undefined;
  return {
    rule: "stack-not-in-cluster",
    message: `The stack file selects another Kubernetes cluster than the last deployment did, but ${reason}.`,
    path: CONTEXT_PATH,
    found: `${describeAccess(change.selected)}, where none of the stack's brokers is ready`,
    expected: `${describeAccess(change.previous)}, with ${describeOwnKafka(footprint)}`,
    remedy: `undo that change of the stack file; if you are giving up the previous cluster, ${describeDisconnection(change)}`,
  };
}

/** Returns why the state must not forget the previous cluster. It only reads that cluster. */
async function findReasonToStay(
  footprint: Footprint,
  { previous, canRedirect }: ContextChange,
  selected: Verdict,
): Promise<string | undefined> {
  if (!isInKubeconfig(previous)) return undefined;
  try {
    const { verdict, hasReadyBroker } = await inspectCluster(previous, footprint, PREVIOUS_CLUSTER_REQUESTS);
    if (hasReadyBroker) return "the stack's brokers still run in the previous cluster";
    return !canRedirect && verdict.kind === "own" && selected.kind === "absent"
      ? "the stack has a fixed kubeconfig, so the refresh would find its objects in the previous cluster"
      : undefined;
  } catch (error) {
    // An expired login or certificate is no sign of a lost cluster.
    return isApiUnavailable(error)
      ? undefined
      : `the previous cluster may still run the brokers (${describeApiError(error)})`;
  }
}

function isInKubeconfig(access: KubeconfigSource): boolean {
  try {
    return loadKubeconfig(access).getCurrentCluster() !== null;
  } catch {
    return false;
  }
}

const describeAccess = ({ context }: KubeconfigSource): string =>
  context === undefined ? "the kubeconfig's current context" : `context ${context}`;

/** Tells the user how to make the previous cluster unreachable without changing anything in it. */
function describeDisconnection({ previous, canRedirect }: ContextChange): string {
  const { context } = previous;
  const command = context === undefined ? "unset current-context" : `rename-context ${context} ${context}-lost`;
  return canRedirect
    ? `run \`kubectl config ${command}\``
    : `run \`kubectl config ${command}\` on its kubeconfig, and export PULUMI_K8S_DELETE_UNREACHABLE=true`;
}
