/**
 * Refuses to destroy or refresh a stack in a cluster that is not its own. The engine does both without the program, or
 * before it, and with the providers in the state. This check therefore follows the state instead of the stack file.
 */
import { delimiter, resolve } from "node:path";
import { ApiException } from "@kubernetes/client-node";
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import { homeKubeconfigPath, isInlineKubeconfig, type KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { describeApiError, ignoreStatus } from "../../stacks/apiServer/retry.ts";
import {
  extractFootprint,
  type Footprint,
  listPlatformProviders,
  readStoredKubeconfig,
  readStoredText,
} from "../../stacks/ownership/footprint.ts";
import { type Occupants, readOccupants } from "../../stacks/ownership/occupants.ts";
import { CONTEXT_PATH, describeOwnKafka, wrongClusterError } from "../../stacks/ownership/problems.ts";
import { describeStatefulSet, findOtherKafka, judgeCluster } from "../../stacks/ownership/verdict.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import type { EngineOptions } from "./engine.ts";
import { RefusedByRuleError, type RefusedProblem } from "./errors.ts";
import { escVariables } from "./esc.ts";

export interface ClusterGuardOptions extends EngineOptions {
  /**
   * Lets `destroy` and `refresh` continue in a cluster that contains none of the stack's objects. It never permits an
   * operation on another stack's Kafka. Defaults to false.
   */
  readonly clusterIsGone?: boolean | undefined;
}

/** `up` stands for a deployment that refreshes first. */
export type GuardedOperation = "destroy" | "refresh" | "up";

interface ExportedResource {
  readonly urn: string;
  readonly type?: string;
  readonly retainOnDelete?: boolean;
  /** Whether the stack only reads the resource, such as a namespace with `create: false`. */
  readonly external?: boolean;
  readonly inputs?: Readonly<Record<string, unknown>>;
  readonly outputs?: Readonly<Record<string, unknown>>;
}

const SELECT_CLUSTER = "select the stack's cluster with --context, using a name from `kubectl config get-contexts`";

export interface ExportedState {
  readonly outputs: Readonly<Record<string, unknown>>;
  readonly resources: Readonly<Record<string, ExportedResource>>;
}

export async function exportStackState(stack: Pick<Stack, "exportStack">): Promise<ExportedState> {
  const { resources = [] } = ((await stack.exportStack()).deployment ?? {}) as { resources?: ExportedResource[] };
  return {
    outputs: resources.find(({ type }) => type === "pulumi:pulumi:Stack")?.outputs ?? {},
    resources: Object.fromEntries(resources.map((resource) => [resource.urn, resource])),
  };
}

/** @throws RefusedByRuleError if any platform in the stack's state would act on a cluster that is not its own */
export async function assertStoredClusterIsOwn(
  name: string,
  stack: Pick<Stack, "exportStack">,
  operation: GuardedOperation,
  options: ClusterGuardOptions & { readonly refresh?: boolean },
): Promise<void> {
  const state = await exportStackState(stack);
  const isDeleted = (urn: string): boolean =>
    operation === "destroy" && !state.resources[urn]?.retainOnDelete && !state.resources[urn]?.external;
  for (const platform of listPlatformProviders(state)) {
    const footprint = extractFootprint(state, platform);
    const provider = state.resources[platform.urn]?.inputs;
    if (footprint.objects.length === 0 || readStoredText(provider, "renderYamlToDirectory")) continue;
    const env = { ...process.env, ...options.env, ...(await escVariables(name, options)) };
    let occupants: Occupants;
    try {
      const client = createKubernetesClient(providerAccess(provider, env, options.workDir ?? PROJECT_ROOT));
      occupants = await readOccupants({ ...client, ignoreStatus }, footprint);
    } catch (error) {
      // A cluster that rejects this query may still accept the provider's deletions.
      const hasAnswered = error instanceof ApiException;
      if (!hasAnswered && toleratesUnreachable(provider, env, operation)) continue;
      throw new RefusedByRuleError(name, [notIdentifiedError(describeApiError(error), hasAnswered)]);
    }
    // Only a user who asks for the refresh may rebuild a lost platform. A refresh that a project always makes may not.
    const mayBeAbsent = (operation === "up" ? options.refresh : options.clusterIsGone) === true;
    const flag = operation === "up" ? "--refresh" : "--cluster-is-gone";
    const problem = findProblem(footprint, occupants, isDeleted, mayBeAbsent ? undefined : flag);
    if (problem) throw new RefusedByRuleError(name, [problem]);
  }
}

/** Returns the access that the provider has, which runs in the project's folder and with the engine's variables. */
export function providerAccess(
  provider: ExportedResource["inputs"],
  env: NodeJS.ProcessEnv,
  workDir: string,
): KubeconfigSource {
  const source = readStoredKubeconfig(provider) || env["KUBECONFIG"] || homeKubeconfigPath(env);
  const [context, cluster] = ["context", "cluster"].map((key) => readStoredText(provider, key));
  const toAbsolute = (path: string): string => (path === "" || path.startsWith("~") ? path : resolve(workDir, path));
  const kubeconfig = isInlineKubeconfig(source) ? source : source.split(delimiter).map(toAbsolute).join(delimiter);
  return { kubeconfig, env, ...(context ? { context } : {}), ...(cluster ? { cluster } : {}) };
}

/** Whether the user has told the provider to continue without its cluster. */
function toleratesUnreachable(provider: unknown, env: NodeJS.ProcessEnv, operation: GuardedOperation): boolean {
  const isEnabled = (key: string, variable: string): boolean =>
    (readStoredText(provider, key) ?? env[variable]) === "true";
  return (
    isEnabled("deleteUnreachable", "PULUMI_K8S_DELETE_UNREACHABLE") ||
    (operation !== "destroy" && isEnabled("skipUpdateUnreachable", "PULUMI_K8S_SKIP_UPDATE_UNREACHABLE"))
  );
}

/** @param flagForAbsence the flag that accepts a cluster without the stack, or undefined if the user has passed it */
function findProblem(
  footprint: Footprint,
  occupants: Occupants,
  isDeleted: (urn: string) => boolean,
  flagForAbsence: string | undefined,
): RefusedProblem | undefined {
  const verdict = judgeCluster(footprint, occupants);
  if (verdict.kind === "foreign") return wrongClusterError(footprint, verdict.evidence, SELECT_CLUSTER);
  const deleted = footprint.objects.filter(({ kind, urn }) => kind === "Namespace" && isDeleted(urn));
  if (verdict.kind === "own") {
    const [neighbour] = findOtherKafka(footprint, occupants);
    if (!neighbour || !deleted.some(({ name }) => name === footprint.namespace)) return undefined;
    return {
      ...wrongClusterError(footprint, describeStatefulSet(neighbour), "set namespace.create=false, and run `up` first"),
      message: `Namespace ${footprint.namespace} would be deleted, but another stack's Kafka also runs there.`,
      path: "namespace.create",
    };
  }
  const namesake = occupants.counterparts?.find(({ stored }) => deleted.includes(stored));
  if (namesake) {
    const remedy = `${SELECT_CLUSTER}; if that cluster is lost, see "If the platform is gone" in docs/commands.md`;
    return {
      ...wrongClusterError(footprint, `a Namespace ${namesake.stored.name} with another uid`, remedy),
      message: `Namespace ${namesake.stored.name} would be deleted, but it is not the namespace that this stack created.`,
    };
  }
  // Without a StatefulSet, as at the end of an interrupted `destroy`, the state has no running Kafka to forget.
  if (flagForAbsence === undefined || !footprint.objects.some(({ kind }) => kind === "StatefulSet")) return undefined;
  return {
    rule: "stack-not-in-cluster",
    message:
      "The selected Kubernetes cluster contains none of this stack's objects, so the state would forget a Kafka that may still run elsewhere.",
    path: CONTEXT_PATH,
    found: "none of the stack's objects",
    expected: describeOwnKafka(footprint),
    remedy: `${SELECT_CLUSTER}; if the platform no longer exists, add ${flagForAbsence}`,
  };
}

const notIdentifiedError = (reason: string, hasAnswered: boolean): RefusedProblem => ({
  rule: "cluster-not-identified",
  message: "The selected Kubernetes cluster could not be read, so it may be another stack's cluster.",
  path: CONTEXT_PATH,
  found: `no way to identify the cluster (${reason})`,
  expected: "an answer from the API server",
  remedy: hasAnswered
    ? 'check the kubeconfig, its context and your permission to list StatefulSets; if the cluster was deleted, discard the state as in "If the platform is gone" in docs/commands.md'
    : "check the kubeconfig and its context; if the cluster was deleted, export PULUMI_K8S_DELETE_UNREACHABLE=true",
});
