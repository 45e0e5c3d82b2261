/** Ceilings of the namespace: they hold from the first moment of an `up`, while the pods are still those of before it. */

import type { Settings } from "../../../components/settings.ts";
import { fromPreviousObjects } from "../../contents.ts";
import { limitRangeProblems, quotaProblems } from "../../settings/rules/namespaces.ts";
import { CHANGE, type ChangeRule, ERROR } from "./rule.ts";

const problems = (settings: Settings) => [...quotaProblems(settings), ...limitRangeProblems(settings)];

export const NAMESPACE_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE,
    id: "ceiling-lowered-too-soon",
    severity: ERROR,
    summary:
      "A lower quota or LimitRange is applied after the smaller pods, not with them: until then no Job starts, and no lost pod is recreated.",
    check: (previous, next) => {
      const running: Settings = { ...next, ...previous };
      // What is too small anyway has its own rule.
      const known = new Set(
        [...fromPreviousObjects(() => problems(running)), ...problems(next)].map(({ path }) => path),
      );
      return fromPreviousObjects(() => problems({ ...running, namespace: next.namespace }))
        .filter(({ path }) => !known.has(path))
        .map((problem) => ({
          ...problem,
          expected: `${problem.expected} while the pods of before still run`,
          remedy: "bring up the smaller nodes first, and lower it in the next up",
        }));
    },
  },
];
