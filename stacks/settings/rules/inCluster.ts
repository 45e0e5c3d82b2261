/**
 * Rules that a Job checks against the running cluster before a change. They can be listed in `allowUnsafe` like any
 * other rule.
 */

import type { SettingsRule } from "../../../components/rule.ts";
import type { OverridableRule } from "./allowUnsafe.ts";

export const PREFLIGHT_RULE: OverridableRule & Pick<SettingsRule, "summary"> = {
  id: "preflight",
  overridable: true,
  expires: true,
  summary:
    "Before nodes restart, the quorum keeps its majority without one controller, all replicas are in sync and no partition is being reassigned: otherwise a rolling restart could stop writes or lose records.",
};

export const IN_CLUSTER_RULES = [PREFLIGHT_RULE] as const;
