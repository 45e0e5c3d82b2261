/**
 * Change rules for the namespace's quota and LimitRange. New limits apply from the start of a deployment, while the old
 * pods still run.
 */

import type { Settings } from "../../../components/settings.ts";
import { ignoreObjectGenerationError } from "../../contents.ts";
import { limitRangeFindings, namespaceQuotaFindings } from "../../settings/rules/namespaces.ts";
import { ALWAYS_ERROR, CHANGE_RULE_DEFAULTS, type ChangeRule } from "./rule.ts";

const limitProblems = (settings: Settings) => [...namespaceQuotaFindings(settings), ...limitRangeFindings(settings)];

export const NAMESPACE_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "ceiling-lowered-too-soon",
    severity: ALWAYS_ERROR,
    summary:
      "If the running pods would exceed a lower quota or LimitRange, you must shrink the pods in an earlier deployment. Otherwise no Job can start, and a lost pod is not recreated.",
    check: (previous, next) => {
      const running: Settings = { ...next, ...previous };
      // Ignore limits that are already too low for the old settings alone or for the new settings alone. The rules
      // `quota-too-small` and `limit-range-too-small` report those.
      const known = new Set(
        [...ignoreObjectGenerationError(() => limitProblems(running)), ...limitProblems(next)].map(({ path }) => path),
      );
      return ignoreObjectGenerationError(() => limitProblems({ ...running, namespace: next.namespace }))
        .filter(({ path }) => !known.has(path))
        .map(({ path, found, expected }) => ({
          path,
          found,
          expected: `${expected} while the old pods still run`,
          remedy: "deploy the smaller pods first, and lower this limit in the next deployment",
        }));
    },
  },
];
