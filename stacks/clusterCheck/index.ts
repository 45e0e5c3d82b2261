/**
 * Checks the Kubernetes cluster before a deployment changes it. needs.ts lists what the deployment needs, read/ asks the
 * API server about it, and the pure functions in rules/ judge the answers.
 */
import type { Settings } from "../../components/settings.ts";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import { ignoreObjectGenerationError } from "../contents.ts";
import { applyRuleOverrides, suggestRuleOverrides } from "../settings/rules/allowUnsafe.ts";
import { CLUSTER_RULES } from "../settings/rules/inCluster.ts";
import { previousSettings } from "../state/foreignObjects.ts";
import type { PreviousUpdate } from "../state/read.ts";
import type { ClusterFactsLookup } from "./facts.ts";
import { listClusterNeeds } from "./needs.ts";
import { admissionProblems } from "./rules/admission.ts";
import { claimOwnerProblems } from "./rules/claimOwners.ts";
import { claimProblems } from "./rules/claims.ts";
import { customResourceProblems } from "./rules/customResources.ts";
import { hostSpreadProblems } from "./rules/hostSpread.ts";
import { listenerSecretProblems } from "./rules/listenerSecrets.ts";
import { localPortProblems } from "./rules/localPorts.ts";
import { namespaceProblems } from "./rules/namespaces.ts";
import { nodeProblems } from "./rules/nodes.ts";
import { permissionProblems, skippedPermissionChecks } from "./rules/permissions.ts";
import { rollingSetProblems } from "./rules/rollingSets.ts";
import { routeProblems } from "./rules/routes.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rules/rule.ts";
import { storageProblems } from "./rules/storage.ts";
import { storageZoneProblems } from "./rules/storageZones.ts";
import { suppliedObjectProblems } from "./rules/suppliedObjects.ts";
import { tieredTopicProblems } from "./rules/tieredTopics.ts";

const RULES = [
  namespaceProblems,
  permissionProblems,
  customResourceProblems,
  listenerSecretProblems,
  suppliedObjectProblems,
  storageProblems,
  storageZoneProblems,
  claimProblems,
  claimOwnerProblems,
  localPortProblems,
  routeProblems,
  nodeProblems,
  hostSpreadProblems,
  admissionProblems,
  rollingSetProblems,
  tieredTopicProblems,
  skippedCheckWarnings,
];

export interface ClusterCheckOptions extends Pick<ClusterRuleInput, "chosen" | "hasVolumes" | "isPreview"> {
  readonly readFacts: ClusterFactsLookup;
  /** False if the platform is part of another program, which may create what is missing in the same deployment. */
  readonly isWholeProgram: boolean;
}

/** Returns the errors and warnings of all checks. It returns none if the cluster is unreachable or not known yet. */
export async function findClusterProblems(
  previous: PreviousUpdate,
  settings: Settings,
  { readFacts, isWholeProgram, ...deployment }: ClusterCheckOptions,
): Promise<SettingsProblem[]> {
  const before = previousSettings(previous, settings);
  // If the settings of a running stack are unreadable, nobody can tell what the change adds.
  if (previous.applied !== undefined && before === undefined) return [];
  const [needs] = ignoreObjectGenerationError(() => [listClusterNeeds(settings, before, previous.deployed)]);
  if (needs === undefined || Object.values(needs).flat().length === 0) return [];
  // Other lookups warn about a cluster that does not respond.
  const facts = await readFacts(settings, needs).catch(() => undefined);
  if (facts === undefined) return [];

  const problems = RULES.flatMap((rule) => rule({ ...deployment, settings, before, needs, facts })).map(
    ({ isFinal = false, ...problem }): SettingsProblem =>
      isWholeProgram || isFinal || problem.severity === "warning"
        ? problem
        : { ...problem, severity: "warning", remedy: `unless this program provides it first, ${problem.remedy}` },
  );
  const remaining = applyRuleOverrides(problems, settings.allowUnsafe).map((problem) => {
    const rule = CLUSTER_RULES.find(({ id }) => id === problem.rule);
    return rule === undefined ? problem : { ...problem, summary: rule.summary };
  });
  return suggestRuleOverrides(remaining, settings, CLUSTER_RULES);
}

function skippedCheckWarnings(input: ClusterRuleInput): ClusterProblem[] {
  const skipped = [...(input.facts.skipped ?? []), ...skippedPermissionChecks(input)];
  // Sort the checks, because they arrive in the order in which their requests failed.
  const reasons = [...new Map(skipped.map(({ check, reason }) => [check, `${check} (${reason})`])).values()].sort();
  if (reasons.length === 0) return [];
  return [
    {
      rule: "cluster-check-skipped",
      severity: "warning",
      message: `Some checks of the cluster were skipped, so such problems would show only during the deployment: ${reasons.join(", ")}.`,
      path: "kubernetes",
      found: `no way to check ${reasons.join(", ")}`,
      expected: "an answer to each check",
      remedy: "continue, or preview once with an account that has the optional rights in docs/platforms/permissions.md",
    },
  ];
}
