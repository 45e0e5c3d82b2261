/** Deploys one step of a change, and writes it into the stack file only once the deployment begins. */
import { readFileSync, writeFileSync } from "node:fs";
import { decodeYamlBytes } from "../../stacks/settings/files/engineYaml.ts";
import { errorInStackFile } from "../../stacks/settings/files/problemFile.ts";
import { requireStackFile } from "../engine/engine.ts";
import { NotApprovedError, RefusedByRuleError, StackLockedError } from "../engine/errors.ts";
import { loadStackSettings, readProjectName } from "../stackSettings.ts";
import { differsOnlyByChanges, editStackFile } from "./edit.ts";
import type { ProcedureStep } from "./procedure.ts";
import { withEditedCopy } from "./stackFileCopy.ts";
import { formatSettingChanges } from "./statuses.ts";

/**
 * Validates the stack file with the step, and applies the step.
 * @param apply deploys the stack. Its argument writes the step into the stack file, and must be called after the
 * confirmation and before anything changes.
 */
export async function applyProcedureStep(
  stack: string,
  { changes }: ProcedureStep,
  apply: (writeStep: () => void) => Promise<void>,
  file = requireStackFile(stack),
): Promise<void> {
  const bytes = readFileSync(file);
  const { text } = decodeYamlBytes(bytes);
  const original = bytes.includes("\r\n") ? text.replaceAll("\n", "\r\n") : text;
  const project = readProjectName();
  const edited = editStackFile(original, project, changes);
  if (!differsOnlyByChanges(original, edited, project, changes)) {
    throw new Error(
      `${file} cannot be edited automatically. Add these settings yourself, and run \`up\`:\n${formatSettingChanges(changes)}`,
    );
  }
  const writeStep = (): void => {
    if (!readFileSync(file).equals(bytes))
      throw new Error(`${file} has changed since the plan was made, so nothing was deployed. Run the command again.`);
    writeFileSync(file, edited);
  };
  try {
    // A settings rule can refuse the step before the engine starts.
    await withEditedCopy(file, changes, (copy) => loadStackSettings(stack, { file: copy }));
    await apply(writeStep);
  } catch (error) {
    // The next `up` would otherwise take a step that this command has reported as not taken.
    const isUntouched = [NotApprovedError, RefusedByRuleError, StackLockedError].some((kind) => error instanceof kind);
    if (isUntouched && readFileSync(file, "utf8") === edited) writeFileSync(file, bytes);
    // The problems must refer to the user's file, because the copies no longer exist.
    throw errorInStackFile(error, { stack, file, project });
  }
}
