/** Finds out from the steps of a failed deployment whether it has left the repair waiting. */
import { DEPLOYMENT_MARKER_NAME, listSecretName } from "../../../components/repair/names.ts";
import type { Step } from "../../engine/results.ts";
import { APPLYING_OPS, type DeploymentSteps } from "./stepMarks.ts";

export const WAITING_REPAIR_NOTICE =
  "The repair is off until a deployment finishes, so deleted and edited objects are not restored in the meantime.";

const writes = (steps: readonly Step[], name: string): boolean =>
  steps.some(({ op, objectName }) => objectName === name && APPLYING_OPS.has(op));

const concerns = (steps: readonly Step[], name: string): boolean =>
  steps.some(({ op, objectName }) => objectName === name && op !== "refresh");

/**
 * A deployment writes the marker first and the list last. If the plan has only the list, an earlier attempt has written
 * the marker. Without a plan, nothing shows whether the stack has the repair.
 */
export const leavesRepairWaiting = ({ plannedSteps, finished }: DeploymentSteps): boolean =>
  concerns(plannedSteps, listSecretName(0)) &&
  !writes(finished, listSecretName(0)) &&
  (!concerns(plannedSteps, DEPLOYMENT_MARKER_NAME) || concerns(finished, DEPLOYMENT_MARKER_NAME));
