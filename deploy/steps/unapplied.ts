/** Finds the steps that the stack file contains but the cluster does not, and decides what `--back` does with them. */
import { isDeepStrictEqual } from "node:util";
import type { Settings } from "../../components/settings.ts";
import type { SecurityMode } from "../../kafka/security/modes.ts";
import type { MultiStepProcedure, ProcedureStep } from "./procedure.ts";
import { listMultiStepProcedures } from "./steps.ts";

/** A stack's progress in a change that takes several deployments. */
export interface ProcedureStatus extends MultiStepProcedure {
  /** Set if the stack file is ahead of the applied settings, because its step waits, has failed or has not run yet. */
  readonly isAhead?: true;
  /** Set if a deployment with that step has begun, so that the step may have taken effect. */
  readonly hasBegun?: true;
  /** Set if that step is itself a step back. */
  readonly isGoingBack?: true;
}

export interface StackVersions {
  /** The settings of the stack file. */
  readonly wanted: Settings;
  /** The settings of the last deployment that succeeded. */
  readonly applied: Settings;
  /** The settings of the deployments that have begun since then. */
  readonly begun: readonly Settings[];
}

const REDEPLOY: ProcedureStep = { does: "deploys the current stack file", changes: [] };

/** The settings no longer list these procedures once they contain the last step. */
const ONE_TIME_MIGRATIONS: readonly string[] = ["kraft", "controllers"];

const findProcedure = (procedures: readonly MultiStepProcedure[], name: string): MultiStepProcedure | undefined =>
  procedures.find((procedure) => procedure.name === name);

/** Lists the procedures of the stack file. A procedure offers its next step only if its last step is deployed. */
export function listProcedureStatuses(versions: StackVersions, towards?: SecurityMode): ProcedureStatus[] {
  const before = listMultiStepProcedures(versions.applied, towards);
  const written = listMultiStepProcedures(versions.wanted, towards);
  const completed = before
    .filter(({ name, isUnderWay }) => isUnderWay && ONE_TIME_MIGRATIONS.includes(name) && !findProcedure(written, name))
    .map(({ name }): MultiStepProcedure => ({ name, now: "done", values: [], isUnderWay: false }));
  return [...written, ...completed].map((procedure) => {
    const deployed = findProcedure(before, procedure.name);
    if (deployed === undefined)
      return procedure.isUnderWay ? unappliedStatus(procedure, "it is not deployed") : procedure;
    // The description alone also changes with other settings, and the values alone with a port that somebody has edited.
    if (deployed.now === procedure.now || isDeepStrictEqual(deployed.values, procedure.values)) return procedure;
    return {
      ...unappliedStatus(procedure, `"${deployed.now}" is deployed`),
      ...findWayBack(procedure, deployed, versions),
    };
  });
}

const unappliedStatus = ({ name, now, values }: MultiStepProcedure, difference: string): ProcedureStatus => ({
  name,
  now: `the stack file has "${now}", but ${difference}`,
  values,
  isUnderWay: true,
  isAhead: true,
  forward: REDEPLOY,
});

function findWayBack(
  written: MultiStepProcedure,
  deployed: MultiStepProcedure,
  versions: StackVersions,
): Pick<ProcedureStatus, "back" | "hasBegun" | "isGoingBack"> {
  const hasBegun = versions.begun.some(
    (settings) =>
      !isDeepStrictEqual(findProcedure(listMultiStepProcedures(settings), deployed.name)?.values, deployed.values),
  );
  // Whoever repeats a command with --back, for example with --now, wants to finish that step and not to cancel it.
  if (isDeepStrictEqual(written.values, deployed.back?.changes))
    return { ...(hasBegun && { hasBegun }), isGoingBack: true, back: REDEPLOY };
  if (hasBegun) return { hasBegun, back: undoBegunStep(written, deployed, versions) };
  const does = `removes the step that is not deployed from the stack file, and keeps "${deployed.now}"`;
  return { back: { does, changes: deployed.values } };
}

/** Returns undefined if the step has no way back once it has taken effect. */
function undoBegunStep(
  { name, back }: MultiStepProcedure,
  { now, values }: MultiStepProcedure,
  { applied, begun }: StackVersions,
): ProcedureStep | undefined {
  if (name === "security") return { does: `returns to "${now}"`, changes: values };
  if (name !== "upgrade") return back && { does: back.does, changes: back.changes };
  // The reconcile Job leaves a higher metadata version as it is, so the stack file can always return to the applied values.
  const does = begun.every(({ kafka }) => kafka.metadataVersion === applied.kafka.metadataVersion)
    ? `returns to "${now}"`
    : `resets the stack file to "${now}"; if the failed deployment has already raised the metadata version, it stays raised`;
  return { does, changes: values };
}
