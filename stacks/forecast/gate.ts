/**
 * Lets the command line review a deployment after its checks have passed and before it registers its first resource, so
 * that a routine change needs no separate preview (see deploy/engine/singleRun/).
 */
import type { AppliedSettingsByPath } from "../state/appliedSettings.ts";
import type { PlanOutputs } from "../state/read.ts";
import type { ResourceOutline } from "./outline.ts";

/** What a deployment is about to do, as plain data without secrets. */
export interface DeploymentForecast {
  readonly applied: AppliedSettingsByPath | undefined;
  readonly settings: AppliedSettingsByPath;
  /** Whether a change waits for a window, or the deployment must complete earlier work or restore nodes. */
  readonly hasOpenWork: boolean;
  /** Whether a check was skipped, so that the provider fails on a field that somebody else owns. */
  readonly mayConflict: boolean;
  /** The warnings of the checks, including the notices about losses. */
  readonly warnings: readonly string[];
  readonly plans: PlanOutputs;
  readonly resources: readonly ResourceOutline[];
}

/** Resolves when the deployment may continue, and rejects if it must not. */
export type DeploymentGate = (createForecast: () => Promise<DeploymentForecast>) => Promise<void>;

let installed: DeploymentGate | undefined;

export function installDeploymentGate(gate: DeploymentGate): void {
  installed = gate;
}

/** Resolves at once in a process without a gate, such as that of plain `pulumi up`. */
export const passDeploymentGate: DeploymentGate = async (createForecast) => installed?.(createForecast);
