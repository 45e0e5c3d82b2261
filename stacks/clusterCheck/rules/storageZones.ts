/** Checks that the `allowedTopologies` of a StorageClass include the zones in which the pods of its claims must run. */
import { countRequiredZones, listNodeSetPlacements, type NodeSetPlacement } from "../../../components/nodePlacement.ts";
import type { Settings } from "../../../components/settings.ts";
import type { ClaimSet } from "../needs.ts";
import { ZONES_NEEDED } from "../placements.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";
import { findStorageClass, isSuitableClass, STATIC_PROVISIONER } from "./storage.ts";

type Shortfall = Pick<ClusterProblem, "severity" | "expected">;

const ordinalOf = (claim: string): number => Number(claim.slice(claim.lastIndexOf("-") + 1));

/** @param claims the claims that have no volume yet */
function findShortfall(
  set: NodeSetPlacement,
  claims: Pick<ClaimSet, "names" | "isNewSet">,
  allowed: readonly string[] | undefined,
  { rackAwareness }: Settings,
): Shortfall | undefined {
  if (allowed === undefined) return undefined;
  const { name, replicas, selectedZone, zoneLimit } = set;
  if (selectedZone !== undefined)
    return allowed.includes(selectedZone)
      ? undefined
      : { severity: "error", expected: `a class for ${selectedZone}, or else the pods of ${name} stay Pending` };
  const required = countRequiredZones(set);
  // The pods that already have a volume may be in any zone.
  const limited = claims.names.filter((claim) => ordinalOf(claim) < (zoneLimit?.pods ?? 0));
  if (zoneLimit !== undefined && new Set(limited.map(ordinalOf)).size > allowed.length * zoneLimit.maxPerZone)
    return { severity: "error", expected: `a class for ${required} zones, or else some pods of ${name} stay Pending` };
  const wanted = rackAwareness.enabled && claims.isNewSet ? Math.min(ZONES_NEEDED, replicas) : 1;
  return allowed.length >= wanted
    ? undefined
    : { severity: "warning", expected: `a class for ${wanted} zones, so that ${name} survives the loss of a zone` };
}

export function storageZoneProblems({ settings, needs, facts }: ClusterRuleInput): ClusterProblem[] {
  const { storage, claimAdmission } = facts;
  if (storage === undefined) return [];
  const bound = new Set(storage.claims?.filter(({ isPending }) => !isPending).map(({ name }) => name));
  const sets = listNodeSetPlacements(settings);
  return needs.claimSets.flatMap(({ section, pool, className, names, isNewSet }): ClusterProblem[] => {
    const set = sets.find((each) => each.section === section && each.pool?.name === pool);
    const admitted = claimAdmission?.dryRuns.find((dryRun) => dryRun.names.some((name) => name === names[0]));
    const used = findStorageClass(storage.classes, admitted?.admittedClass ?? className);
    // Kubernetes applies `allowedTopologies` only to the volumes that a provisioner creates.
    if (used?.provisioner === STATIC_PROVISIONER) return [];
    const claims = { names: names.filter((name) => !bound.has(name)), isNewSet };
    if (set === undefined || used?.allowedZones === undefined || claims.names.length === 0) return [];
    const shortfall = findShortfall(set, claims, used.allowedZones, settings);
    if (shortfall === undefined) return [];
    const path = `${set.path}.storage.class`;
    const better = storage.classes.find(
      (other) => isSuitableClass(other) && findShortfall(set, claims, other.allowedZones, settings) === undefined,
    );
    const choose = better ? `set ${path}=${better.name}` : `create such a StorageClass, and use it as ${path}`;
    return [
      {
        ...shortfall,
        // Without the list of claims, the pods may already have the volumes of an earlier stack.
        ...(storage.claims === undefined && { severity: "warning" }),
        rule: "storage-class-zones",
        path,
        found: `${className === null && used.isDefault ? "the default class " : ""}${used.name}, whose allowedTopologies include only ${used.allowedZones.join(", ")}`,
        remedy: isNewSet
          ? choose
          : `create the StorageClass ${used.name} again with these zones, because an existing StatefulSet keeps its class`,
      },
    ];
  });
}
