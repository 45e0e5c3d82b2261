/** Checks a plan's losses against `allowDataLoss`, in which the reviewer of a commit approves them. */
import type { SettingsRule } from "../../components/rule.ts";
import type { Settings } from "../../components/settings.ts";
import { ALWAYS_ERROR } from "../../components/shared/rule.ts";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import { type AppliedSettingsByPath, readAppliedValue } from "../state/appliedSettings.ts";

const PATH = "allowDataLoss";

export const DELETION_PROTECTION_OFF = "deletionProtection: switched off, so the stack can be destroyed";

/**
 * Returns the entries that the last finished deployment did not have. Entries are counted, so that a second copy of a
 * used entry approves the same loss once more.
 */
export function findNewEntries(applied: AppliedSettingsByPath, { allowDataLoss }: Settings): string[] {
  const used = new Map<string, number>();
  for (const entry of (readAppliedValue(applied, PATH) ?? []) as string[]) used.set(entry, (used.get(entry) ?? 0) + 1);
  return allowDataLoss.filter((entry) => {
    const count = used.get(entry) ?? 0;
    used.set(entry, count - 1);
    return count <= 0 && entry !== DELETION_PROTECTION_OFF;
  });
}

export function findApprovalProblems(
  lostData: readonly string[],
  newEntries: readonly string[],
  { unattended, allowDataLoss }: Settings,
): SettingsProblem[] {
  const [listed, approved, written] = [new Set(lostData), new Set(newEntries), new Set(allowDataLoss)];
  const unapproved = lostData
    .filter((line) => unattended && !approved.has(line))
    .map(
      (line): SettingsProblem => ({
        rule: "data-loss-unapproved",
        severity: "error",
        message: `This deployment deletes data, and nobody has approved it: ${line}.`,
        path: PATH,
        found: written.has(line) ? "an entry that an earlier deployment has used" : "no entry for this loss",
        expected: "a new entry for each loss, because unattended is true",
        remedy: `add ${JSON.stringify(line)} to ${PATH}${written.has(line) ? " once more" : ""}, or undo the change`,
      }),
    );
  const unused = newEntries
    .filter((entry) => !listed.has(entry))
    .map(
      (entry): SettingsProblem => ({
        rule: "data-loss-approval-unused",
        severity: "warning",
        message: `An entry of ${PATH} matches no loss of this deployment, and will not approve a later one.`,
        path: PATH,
        found: JSON.stringify(entry),
        expected: "a line that the plan lists as lost data",
        remedy: "remove the entry, or add it in the same commit as the change that it approves",
      }),
    );
  return [...unapproved, ...unused];
}

export const UNATTENDED_RULES: readonly SettingsRule[] = [
  {
    id: "unattended-without-protection",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "An `unattended` stack must have `deletionProtection`, or an entry in `allowDataLoss` that waives it. Only that protection keeps Pulumi from deleting a namespace or a StatefulSet without approval.",
    check: ({ unattended, deletionProtection, allowDataLoss }) =>
      unattended && !deletionProtection && !allowDataLoss.includes(DELETION_PROTECTION_OFF)
        ? [
            {
              message:
                "Nobody confirms this stack's deployments, and Pulumi may delete the resources that contain its data.",
              path: "deletionProtection",
              found: "false",
              expected: "true, because unattended is true",
              remedy: `set deletionProtection=true, or add ${JSON.stringify(DELETION_PROTECTION_OFF)} to ${PATH}`,
            },
          ]
        : [],
  },
];
