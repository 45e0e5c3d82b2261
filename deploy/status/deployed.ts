/** Reads the last deployment from the Pulumi state: its progress, settings and objects, and the multi-step changes under way. */

import { type AppliedSettings, restoreAppliedSettings } from "../../stacks/state/appliedSettings.ts";
import { IDENTITY_RESOURCE_NAME, parseAppliedOutput } from "../../stacks/state/formats.ts";
import { SECRET_PATCH_TYPE } from "../../stacks/state/read.ts";
import { type EngineOptions, requireStackFile } from "../engine/engine.ts";
import { kindOfStep } from "../progress/stepWords.ts";
import { loadRunningStackSettings } from "../stackSettings.ts";
import { describeNextStep, readProcedureStatuses, stepCommandOf } from "../steps/statuses.ts";
import type { ProcedureStatus } from "../steps/unapplied.ts";
import type { StatusContext } from "./context.ts";
import { determineProgress, readPreviousRecords } from "./deploymentProgress.ts";
import { findHeldChanges, type HeldChanges } from "./pending.ts";
import { type ExportedResource, exportState, readHistory, stackOutputsOf } from "./pulumiState.ts";
import type { ChangeStatus, DeploymentProgress } from "./report.ts";

export interface ObjectReference {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

export interface Deployment {
  readonly progress: DeploymentProgress;
  /** Absent if no deployment has finished yet. */
  readonly applied?: AppliedSettings;
  readonly changes: readonly ChangeStatus[];
  /** The namespaced Kubernetes objects that the stack has created for the platform. */
  readonly objects: readonly ObjectReference[];
  /** The names of the resources that a refresh has removed from the state, because their objects were missing. */
  readonly droppedResources: readonly string[];
  readonly heldChanges?: HeldChanges | undefined;
}

export async function readDeployment(context: StatusContext, options: EngineOptions): Promise<Deployment> {
  const { stack, settings, skip } = context;
  const query = { ...options, timeoutMs: 2 * context.timeoutMs };
  const state = await exportState(stack, query);
  const history = await readHistory(stack, query).catch(skip("the history of deployments"));
  const progress = determineProgress(state, history);
  const { resources = [] } = state;
  const droppedResources = progress === "finished" ? listDroppedResources(resources) : [];
  const { appliedShape, pending } = stackOutputsOf(state);
  const deployment = { progress, objects: listPlatformObjects(resources), droppedResources, changes: [] };
  const values = parseAppliedOutput(appliedShape);
  if (values === undefined) return deployment;
  const applied = restoreAppliedSettings(values, settings);
  if (applied instanceof Error) {
    skip("multi-step changes")(applied);
    return deployment;
  }
  const [file, previous] = [requireStackFile(stack, options.configFile), readPreviousRecords(state)];
  const procedures = readProcedureStatuses(stack, appliedShape, undefined, file, previous);
  const changes = procedures.filter(({ isUnderWay }) => isUnderWay).map((each) => describeProcedure(each, context));
  if (!Array.isArray(pending)) return { ...deployment, applied, changes };
  const heldAt = history?.find(({ kind }) => kind === "update")?.endTime ?? state.manifest?.time;
  const wanted = loadRunningStackSettings(stack, previous.applied ?? values, { dir: options.workDir, file });
  return { ...deployment, applied, changes, heldChanges: findHeldChanges(previous, wanted, heldAt, new Date()) };
}

/** A custom program may have other resources and named platforms, and those may be in another Kubernetes cluster. */
const isInPlatformComponent = ({ urn }: ExportedResource): boolean =>
  urn.split("::")[2]?.startsWith("kafka:index:") === true;

const isIdentitySecret = ({ urn }: ExportedResource): boolean =>
  urn.endsWith(`::${SECRET_PATCH_TYPE}::${IDENTITY_RESOURCE_NAME}`);

export const listPlatformObjects = (resources: readonly ExportedResource[]): ObjectReference[] =>
  resources
    .filter((resource) => isInPlatformComponent(resource) || isIdentitySecret(resource))
    .flatMap(({ type, id = "", external, delete: isReplaced }) => {
      const [namespace = "", name] = id.split("/");
      return !type.startsWith("kubernetes:") || name === undefined || external || isReplaced
        ? []
        : [{ kind: kindOfStep({ type }), namespace, name }];
    });

/** Each component lists its children in the output `objects`, which a refresh leaves unchanged. */
function listDroppedResources(resources: readonly ExportedResource[]): string[] {
  const nameOf = (urn: string): string => urn.slice(urn.lastIndexOf("::") + 2);
  const stored = new Set(resources.map(({ urn }) => nameOf(urn)));
  return resources
    .filter(({ type }) => type.startsWith("kafka:index:"))
    .flatMap(({ urn, outputs }) => ((outputs?.["objects"] ?? []) as string[]).map((id) => `${nameOf(urn)}-${id}`))
    .filter((name) => !stored.has(name));
}

export function describeProcedure(
  { name, now, forward }: ProcedureStatus,
  { command }: Pick<StatusContext, "command">,
): ChangeStatus {
  const [verb, argument] = stepCommandOf(name);
  const title = { upgrade: "Upgrade", rotate: `Rotation of ${name}`, migrate: `Migration of ${name}` }[verb];
  const nextStep = command(verb, argument);
  return forward
    ? { kind: "procedure", message: `${title}: ${now}. ${describeNextStep(forward)}`, command: nextStep }
    : { kind: "procedure", message: `${title}: ${now}.` };
}
