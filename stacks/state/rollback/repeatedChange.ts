/** Keeps an unattended stack from stopping a healthy node again and again for a change that has failed. */
import { describePodSets } from "../../../components/podTemplates.ts";
import { readRollbackRecord } from "../../../components/rollout/job/rollback/record.ts";
import type { Settings } from "../../../components/settings.ts";
import type { SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { printable } from "../../../kafka/values/messageText.ts";
import { redactLikelySecrets } from "../../../kafka/values/redaction.ts";
import { applyRuleOverrides, suggestRuleOverrides } from "../../settings/rules/allowUnsafe.ts";
import { ROLLED_BACK_RULE } from "../../settings/rules/inCluster.ts";
import type { LiveKubernetesObject } from "../manualEdits/objects.ts";

/**
 * Returns an error for an unattended stack, and otherwise a warning.
 * @param wanted the settings of the stack file. A change that waits for a maintenance window is refused too, because the
 * deployment would remove the record of the failure.
 */
export function findRepeatedChange(wanted: Settings, live: readonly LiveKubernetesObject[]): SettingsProblem[] {
  const problems = describePodSets(wanted).flatMap(({ name, digest }): SettingsProblem[] => {
    const set = live.find(({ kind, metadata }) => kind === "StatefulSet" && metadata?.name === name);
    const record = set && readRollbackRecord(set);
    if (record?.failedTemplate !== digest) return [];
    return [
      {
        rule: ROLLED_BACK_RULE.id,
        severity: wanted.unattended ? "error" : "warning",
        message: `The same change has already failed and was rolled back: ${printable(redactLikelySecrets(record.cause))}`,
        path: `StatefulSet ${name}`,
        found: `the pod template ${digest}`,
        expected: "a pod template that has not failed, because each attempt stops a healthy pod",
        remedy: "correct or revert the change in the stack file, unless you have fixed the cause in the cluster",
      },
    ];
  });
  return suggestRuleOverrides(applyRuleOverrides(problems, wanted.allowUnsafe), wanted, [ROLLED_BACK_RULE]);
}
