/** Rules that the running cluster is asked about, by a Job in front of a change; `allowUnsafe` names them like all others. */

import type { Rule } from "../../../components/rule.ts";
import type { Overridable } from "./allowUnsafe.ts";

export const PREFLIGHT: Overridable & Pick<Rule, "summary"> = {
  id: "preflight",
  overridable: true,
  expires: true,
  summary:
    "Before nodes restart, the quorum keeps its majority without one controller, all replicas are in sync and no partition is being reassigned: otherwise a rolling restart could stop writes or lose records.",
};

export const IN_CLUSTER_RULES = [PREFLIGHT] as const;
