/** Describes a deployment that has passed its checks, for the gate in stacks/forecast/gate.ts. */
import * as pulumi from "@pulumi/pulumi";
import type { InClusterProgramBundles } from "../../components/shared/componentContext.ts";
import type { CheckedDeployment } from "../checkDeployment.ts";
import { withFieldManagers } from "../fieldManagers.ts";
import { describeDeployment } from "../platform.ts";
import { flattenAppliedSettings } from "../state/appliedSettings.ts";
import { isInterrupted } from "../state/history.ts";
import { forceFullUpdate } from "../state/interrupted.ts";
import { buildPlans } from "../state/write.ts";
import type { DeploymentForecast } from "./gate.ts";
import { outlineResources, type ResourceOutline } from "./outline.ts";

/** A stack that was once interrupted keeps the marks of the full update that followed. */
async function withResumptionMarks(resource: ResourceOutline, resumed: number): Promise<ResourceOutline> {
  const { type, inputs } = resource;
  const args = { type, props: inputs, opts: {} } as pulumi.ResourceTransformationArgs;
  const marked = inputs && forceFullUpdate(resumed)(args);
  if (marked === undefined) return resource;
  const plain = new Promise<Record<string, unknown>>((resolve) => void pulumi.output(marked.props).apply(resolve));
  return { ...resource, inputs: await plain };
}

export async function createForecast(
  checked: CheckedDeployment,
  programs: InClusterProgramBundles,
): Promise<DeploymentForecast> {
  const { previous, settings, identity, rollout, rolledOut, podWork, pending, fieldManagerOf, warnings } = checked;
  const { specs } = describeDeployment(settings, programs, { ...rollout, podWork });
  const managedSpecs = fieldManagerOf ? withFieldManagers(settings, specs, fieldManagerOf) : specs;
  const resources = outlineResources(managedSpecs, settings.namespace.name, previous.clusterId);
  return {
    applied: previous.applied,
    settings: flattenAppliedSettings(settings),
    hasOpenWork: pending !== undefined || isInterrupted(previous) || podWork?.isResumed === true,
    mayConflict: !checked.overwrite,
    warnings,
    plans: { ...buildPlans(previous, settings, rolledOut, rollout), volumePlan: identity.volumePlan },
    resources: await Promise.all(resources.map((resource) => withResumptionMarks(resource, rollout.resumed ?? 0))),
  };
}
