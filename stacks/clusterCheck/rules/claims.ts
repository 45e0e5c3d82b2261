/** Checks that the namespace's quotas and the cluster's policies admit the claims that the StatefulSets will create or expand. */
import { isDeepStrictEqual } from "node:util";
import { filterByKind } from "../../../components/shared/objects.ts";
import { sum } from "../../../kafka/values/lists.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../kafka/values/units.ts";
import { componentSpecsForSettings } from "../../contents.ts";
import type { ClaimDryRunFacts, QuotaFacts } from "../facts.ts";
import { parseAmount, requestedBytes } from "../quantities.ts";
import { refusalCause, shortenMessage } from "../refusals.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";
import { findStorageClass } from "./storage.ts";

/** Matches the entries of a quota that limit claims. It captures the StorageClass, if any, and what is limited. */
const QUOTA_KEY = /^(?:count\/|(.+)\.storageclass\.storage\.k8s\.io\/)?(requests\.storage|persistentvolumeclaims)$/;

export function claimProblems(input: ClusterRuleInput): ClusterProblem[] {
  const { dryRuns = [], quotas = [], isElsewhere = false } = input.facts.claimAdmission ?? {};
  const changed = listChangedQuotas(input);
  const exceeded = quotas
    .map((quota) => (changed.includes(quota.name) ? { ...quota, hard: listOwnLimits(input) } : quota))
    .map((quota) => ({ name: quota.name, problems: quotaProblems(quota, dryRuns, input) }))
    .filter(({ problems }) => problems.length > 0);
  const settledQuotas = [...changed, ...exceeded.map(({ name }) => name)];
  const refused = dryRuns.filter(({ refusal }) => {
    if (refusal === undefined) return false;
    // The limits of another namespace say nothing about the platform's.
    if (isElsewhere) return refusalCause(refusal) === "other";
    return !settledQuotas.some((name) => refusal.includes(`exceeded quota: ${name},`));
  });
  return [
    ...exceeded.flatMap(({ problems }) => problems),
    ...[...Map.groupBy(refused, ({ refusal = "" }) => shortenMessage(refusal))].map(([message, group]) =>
      refusalProblem(message, group, input),
    ),
  ];
}

/** Returns the stack's own quota if this deployment changes it. A dry run still meets its old limit. */
function listChangedQuotas({ settings, before }: ClusterRuleInput): string[] {
  if (isDeepStrictEqual(settings.namespace.quota, before?.namespace.quota ?? null)) return [];
  return [settings, before ?? []]
    .flat()
    .flatMap((stack) => filterByKind(componentSpecsForSettings(stack), "ResourceQuota").map(({ name }) => name));
}

const listOwnLimits = ({ settings }: ClusterRuleInput): QuotaFacts["hard"] =>
  settings.namespace.quota ? { "requests.storage": settings.namespace.quota.storage } : {};

function quotaProblems(
  { name, hard, used }: QuotaFacts,
  dryRuns: readonly ClaimDryRunFacts[],
  { settings, facts }: ClusterRuleInput,
): ClusterProblem[] {
  const classOf = ({ admittedClass, template }: ClaimDryRunFacts): string | undefined =>
    admittedClass ?? template.spec?.storageClassName ?? findStorageClass(facts.storage?.classes ?? [], null)?.name;
  return Object.entries(hard).flatMap(([key, limit]): ClusterProblem[] => {
    const [, className, resource] = QUOTA_KEY.exec(key) ?? [];
    const isSize = resource === "requests.storage";
    const created = dryRuns.map((claims) => ({
      ...claims,
      className: classOf(claims),
      amount: claims.names.length * (isSize ? requestedBytes(claims.template) : 1),
    }));
    const grown = (isSize ? (facts.claimAdmission?.growths ?? []) : []).map((claim) => ({
      ...claim,
      names: [claim.name],
      amount: claim.addedBytes,
    }));
    const counted = [...grown, ...created].filter(
      (claims) => className === undefined || claims.className === className,
    );
    const [first] = counted;
    if (resource === undefined || first === undefined) return [];
    const [requested, inUse] = [sum(counted.map(({ amount }) => amount)), parseAmount(used[key])];
    if (inUse + requested <= parseAmount(limit)) return [];
    const format = isSize ? formatBytes : String;
    const needed = isSize ? `${Math.ceil((inUse + requested) / 2 ** 30)}Gi` : String(inUse + requested);
    const paths = [...new Set(counted.map(({ path }) => path))];
    const isOwn = filterByKind(componentSpecsForSettings(settings), "ResourceQuota").some((own) => own.name === name);
    const patch = JSON.stringify({ spec: { hard: { [key]: needed } } });
    const raise =
      isOwn && key === resource && isSize
        ? `set namespace.quota.storage=${needed}`
        : `ask an administrator to run \`kubectl -n ${settings.namespace.name} patch resourcequota ${name} -p '${patch}'\``;
    return [
      {
        rule: "storage-quota-exceeded",
        severity: "error",
        path: first.path,
        found: `new${grown.length > 0 ? " or larger" : ""} claims that need ${format(requested)} of ${key} (${summarizeList(counted.flatMap(({ names }) => names))})`,
        expected: `at most ${format(Math.max(0, parseAmount(limit) - inUse))}, which is what ResourceQuota ${name} has left of ${limit}`,
        remedy: isSize ? `${raise}, or choose smaller volumes in ${paths.join(" or ")}` : raise,
      },
    ];
  });
}

function refusalProblem(
  message: string,
  group: readonly ClaimDryRunFacts[],
  { settings, facts }: ClusterRuleInput,
): ClusterProblem {
  const cause = refusalCause(message);
  const namespace = settings.namespace.name;
  const path = group[0]?.path ?? "kafka.storage";
  // A policy can look at the namespace, at who creates a claim, or at the labels that the StatefulSet controller adds.
  const doubt = facts.claimAdmission?.isElsewhere
    ? "the dry run used the namespace default, so ignore this if the policy will not apply to the new namespace"
    : "ignore this if the policy admits claims that a StatefulSet creates";
  const isLimit = cause === "quotaExceeded" || cause === "limits";
  return {
    rule: cause === "quotaExceeded" ? "storage-quota-exceeded" : "admission-refused",
    severity: isLimit ? "error" : "warning",
    path,
    found: `a rejection of PersistentVolumeClaim ${summarizeList(group.flatMap(({ names }) => names))}: "${message}"`,
    expected: "claims that the cluster admits",
    remedy: isLimit
      ? `change ${path} or the limits that \`kubectl -n ${namespace} describe resourcequota,limitrange\` shows`
      : `${doubt}; otherwise change ${path} as the message asks, or ask an administrator to exempt namespace ${namespace} from the policy`,
  };
}
