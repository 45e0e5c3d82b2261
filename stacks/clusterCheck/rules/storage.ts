/** Checks that each new claim will get a volume, and that its StorageClass suits Kafka. */
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import type { ClaimDryRunFacts, StorageClassFacts, StorageFacts } from "../facts.ts";
import type { ClaimSet } from "../needs.ts";
import { zonesOfNodes } from "./eligibleNodes.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

/** The provisioners of NFS, Amazon EFS, Azure Files, Google Filestore and SMB. */
const NETWORK_FILE_SYSTEM = /nfs|\befs\b|file\.csi\.azure|azure-file|filestore|\bsmb\b/i;
export const STATIC_PROVISIONER = "kubernetes.io/no-provisioner";
const MAX_LISTED_CLASSES = 12;

/** The claims whose class one setting decides. */
interface ClaimGroup extends Omit<ClaimSet, "section" | "pool"> {
  readonly path: string;
  /** True if an admission policy has chosen `className`. */
  readonly isAssigned: boolean;
  /** True if a dry run was refused, so that it did not show whether a policy assigns a class. */
  readonly mayBeAssigned: boolean;
}

export const findStorageClass = (
  classes: readonly StorageClassFacts[],
  className: string | null,
): StorageClassFacts | undefined =>
  classes.find(({ name, isDefault }) => (className === null ? isDefault : name === className));

/** Returns whether a class creates block storage in the zone of the pod. */
export const isSuitableClass = ({ provisioner, bindsImmediately }: StorageClassFacts): boolean =>
  !NETWORK_FILE_SYSTEM.test(provisioner) && provisioner !== STATIC_PROVISIONER && !bindsImmediately;

export function storageProblems(input: ClusterRuleInput): ClusterProblem[] {
  const { storage, nodes = [] } = input.facts;
  if (storage === undefined) return [];
  const existing = new Set(storage.claims?.map(({ name }) => name));
  return groupClaimsBySetting(input, existing).flatMap((all) => {
    const stuck = stuckClaimProblems(all, storage, input.settings.namespace.name);
    const found = findStorageClass(storage.classes, all.className);
    if (found === undefined) return [...stuck, ...missingClassProblems(claimsWithoutVolume(all, storage), storage)];
    const isChoosable = all.isNewSet && all.names.some((name) => !existing.has(name));
    return [...stuck, ...(isChoosable ? unsuitableClassProblems(all, found, storage, zonesOfNodes(nodes).length) : [])];
  });
}

/** Keeps the claims that do not exist yet, and those that an interrupted deployment left waiting for the same class. */
function claimsWithoutVolume(group: ClaimGroup, { claims = [], reservedClaims = [] }: StorageFacts): ClaimGroup {
  const existing = new Map(claims.map((claim) => [claim.name, claim]));
  const names = group.names.filter((name) => {
    const claim = existing.get(name);
    const needsVolume = claim === undefined || (claim.isPending && claim.className === group.className);
    return needsVolume && !reservedClaims.includes(name);
  });
  return { ...group, names, isNewSet: group.isNewSet && !names.some((name) => existing.has(name)) };
}

/** The sets of a new stack inherit `kafka.storage.class`, unless they have their own class or their volumes exist. */
function groupClaimsBySetting(
  { settings, needs, before, chosen, facts }: ClusterRuleInput,
  existing: ReadonlySet<string>,
): ClaimGroup[] {
  const isFresh =
    before === undefined && !needs.claimSets.some(({ names }) => names.some((name) => existing.has(name)));
  const pathOf = ({ section, pool, className }: ClaimSet): string => {
    if (pool !== undefined) {
      // Once volumes exist, `kafka.storage.class` cannot change, but a new pool can still get its own class.
      const inherits = isFresh && settings.kafka.pools?.[pool]?.storage?.class === undefined;
      return inherits ? "kafka.storage.class" : `kafka.pools.${pool}.storage.class`;
    }
    const path = `${section}.storage.class`;
    const inheritsNull = isFresh && className === null && settings.kafka.storage.class === null;
    return path in chosen || inheritsNull ? "kafka.storage.class" : path;
  };
  const dryRunsOf = ({ names }: ClaimSet): ClaimDryRunFacts[] =>
    (facts.claimAdmission?.dryRuns ?? []).filter((dryRun) => dryRun.names.some((name) => names.includes(name)));
  const assignedClassOf = (set: ClaimSet): string | undefined => {
    const admitted = dryRunsOf(set)[0]?.admittedClass;
    const expected = set.className ?? findStorageClass(facts.storage?.classes ?? [], null)?.name;
    return admitted === expected ? undefined : admitted;
  };
  return [...Map.groupBy(needs.claimSets, (set) => `${pathOf(set)} ${assignedClassOf(set) ?? ""}`).values()].flatMap(
    (sets) =>
      sets.slice(0, 1).map((first) => ({
        path: pathOf(first),
        className: assignedClassOf(first) ?? first.className,
        isAssigned: assignedClassOf(first) !== undefined,
        mayBeAssigned: sets.flatMap(dryRunsOf).some(({ refusal }) => refusal !== undefined),
        names: sets.flatMap(({ names }) => names),
        isNewSet: sets.every(({ isNewSet }) => isNewSet),
      })),
  );
}

const describeClass = ({ className, isAssigned }: ClaimGroup): string | undefined =>
  isAssigned ? `${className} (assigned by an admission policy)` : (className ?? undefined);

/** Returns the classes with the best choice for Kafka first. */
function rankClasses(classes: readonly StorageClassFacts[]): StorageClassFacts[] {
  const penalty = ({ provisioner, bindsImmediately }: StorageClassFacts): number =>
    (NETWORK_FILE_SYSTEM.test(provisioner) ? 4 : 0) +
    (provisioner === STATIC_PROVISIONER ? 2 : 0) +
    (bindsImmediately ? 1 : 0);
  return classes.toSorted((a, b) => penalty(a) - penalty(b));
}

function missingClassProblems(group: ClaimGroup, { classes, claims, freeVolumes }: StorageFacts): ClusterProblem[] {
  const { path, className, names } = group;
  if (names.length === 0) return [];
  // A claim binds a volume of the same class name even if there is no such StorageClass.
  const volumes = freeVolumes?.filter((volumeClass) => volumeClass === className).length;
  if (volumes !== undefined && volumes >= names.length) return [];
  const isCertain = volumes === 0 && claims !== undefined && !group.mayBeAssigned;
  const missing =
    className === null
      ? "null, and the cluster has no default StorageClass"
      : `${describeClass(group)}, which is not a StorageClass of the cluster`;
  const staticVolumes = volumes ? `, and only ${pluralize(volumes, "free PersistentVolume")}` : "";
  return [
    {
      rule: "storage-class-missing",
      severity: isCertain ? "error" : "warning",
      path,
      found: missing + staticVolumes,
      expected: `a class that provides volumes for ${summarizeList(names)}`,
      remedy: (isCertain ? "" : "unless you provide the volumes yourself, ") + missingClassRemedy(group, classes),
    },
  ];
}

function missingClassRemedy(
  { path, className, isNewSet, isAssigned }: ClaimGroup,
  classes: readonly StorageClassFacts[],
): string {
  const names = rankClasses(classes).map(({ name }) => name);
  const [best] = names;
  const create = className === null ? "create a default StorageClass" : `create the StorageClass ${className}`;
  if (best === undefined) return `install a CSI driver and ${create}, because the cluster has no class at all`;
  const choices = `(the cluster has ${summarizeList(names, MAX_LISTED_CLASSES)})`;
  if (isAssigned) return `${create}, or ask an administrator to correct the policy ${choices}`;
  if (isNewSet) return `set ${path}=${best} ${choices}, or ${create}`;
  // The class of an existing StatefulSet cannot change. Kubernetes gives a new default class to claims that are waiting.
  return className === null
    ? `run \`kubectl annotate --overwrite storageclass ${best} storageclass.kubernetes.io/is-default-class=true\` ${choices}`
    : `${create}, because an existing StatefulSet keeps its class ${choices}`;
}

/** A claim keeps the class that it was created with, so a corrected setting does not help a claim that is waiting. */
function stuckClaimProblems(
  { path, className, names }: ClaimGroup,
  { classes, claims = [] }: StorageFacts,
  namespace: string,
): ClusterProblem[] {
  const stuck = claims
    .filter((claim) => claim.isPending && names.includes(claim.name) && claim.className !== className)
    .filter((claim) => findStorageClass(classes, claim.className) === undefined)
    .map(({ name }) => name);
  if (stuck.length === 0) return [];
  return [
    {
      rule: "storage-class-missing",
      severity: "warning",
      path,
      found: `${summarizeList(stuck)} waiting for a class that the cluster does not have`,
      expected: `claims of ${className ?? "the default class"}`,
      remedy: `delete their StatefulSets, and then run \`kubectl -n ${namespace} delete pvc ${stuck.join(" ")}\`; a claim that never had a volume contains no data`,
    },
  ];
}

function unsuitableClassProblems(
  group: ClaimGroup,
  used: StorageClassFacts,
  { classes }: StorageFacts,
  zones: number,
): ClusterProblem[] {
  const isShared = ({ provisioner }: StorageClassFacts): boolean => NETWORK_FILE_SYSTEM.test(provisioner);
  const better = rankClasses(classes).find((other) => !isShared(other) && !other.bindsImmediately);
  const { path } = group;
  const title = describeClass(group) ?? `the default class ${used.name}`;
  const remedy = better
    ? `set ${path}=${better.name}`
    : `create a StorageClass for block storage with volumeBindingMode: WaitForFirstConsumer, and use it as ${path}`;
  const problem = { severity: "warning", path, remedy } as const;
  if (isShared(used)) {
    const expected = "block storage, because Kafka fails when it cannot rename or delete a file that is open";
    return [
      {
        ...problem,
        rule: "storage-class-shared",
        found: `${title}, a network file system (${used.provisioner})`,
        expected,
      },
    ];
  }
  if (!used.bindsImmediately || zones < 2 || used.provisioner === STATIC_PROVISIONER) return [];
  const expected =
    "WaitForFirstConsumer, because a volume that is created before its pod is scheduled decides the pod's zone";
  return [
    {
      ...problem,
      rule: "storage-class-immediate",
      found: `${title}, which binds immediately, in a cluster with ${zones} zones`,
      expected,
    },
  ];
}
