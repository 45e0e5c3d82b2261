/** Runs the cluster check against given facts instead of an API server. */
import type { V1PolicyRule } from "@kubernetes/client-node";
import type { SettingsInput } from "../../../../components/schema.ts";
import { formatProblem } from "../../../../components/shared/settings/problem.ts";
import type { ClusterFacts } from "../../../../stacks/clusterCheck/facts.ts";
import { type ClusterCheckOptions, findClusterProblems } from "../../../../stacks/clusterCheck/index.ts";
import type { ClusterNeeds } from "../../../../stacks/clusterCheck/needs.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { applyAutomaticSettings } from "../../../../stacks/state/automaticSettings.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

export const PRODUCTION: SettingsInput = { environment: "prod", security: { mode: "scram-tls" } };

export interface CheckOptions extends Partial<ClusterCheckOptions> {
  /** The stack file of the last deployment. */
  readonly before?: SettingsInput;
  /** The rules of the Roles that the last deployment created, by `namespace/name`. */
  readonly roleRules?: ReadonlyMap<string, readonly V1PolicyRule[]>;
}

/** Returns one line for each problem, which starts with its severity. */
export async function check(
  input: SettingsInput,
  facts: ClusterFacts | ((needs: ClusterNeeds) => ClusterFacts),
  { before, roleRules, chosen = {}, ...options }: CheckOptions = {},
): Promise<string> {
  const deployed = roleRules && { deployed: { certificateNames: new Map(), serviceAnnotations: new Map(), roleRules } };
  const previous = before ? { applied: flattenAppliedSettings(loadTestSettings(before).settings), ...deployed } : {};
  const problems = await findClusterProblems(
    previous,
    applyAutomaticSettings(loadTestSettings(input).settings, chosen),
    {
      readFacts: (_settings, needs) => Promise.resolve(typeof facts === "function" ? facts(needs) : facts),
      chosen,
      isPreview: true,
      isWholeProgram: true,
      ...options,
    },
  );
  return problems.map((problem) => `${problem.severity} ${formatProblem(problem)}`).join("\n");
}
