/** Reads the StorageClasses, and the claims and volumes that make a class unnecessary. */
import type { V1PersistentVolume, V1StorageClass } from "@kubernetes/client-node";
import { ZONE_NAME_LABELS } from "../../../components/nodePlacement.ts";
import type { ClaimAdmissionFacts, StorageClassFacts, StorageFacts } from "../facts.ts";
import type { ClaimSet } from "../needs.ts";
import { findStorageClass } from "../rules/storage.ts";
import type { ApiClient } from "./requests.ts";

const DEFAULT_CLASS_ANNOTATIONS = [
  "storageclass.kubernetes.io/is-default-class",
  "storageclass.beta.kubernetes.io/is-default-class",
];

export async function readStorage(
  { core, custom }: ApiClient,
  namespace: string,
  claimSets: readonly ClaimSet[],
  pendingAdmission: Promise<ClaimAdmissionFacts | undefined>,
): Promise<StorageFacts> {
  const [classList, claimList] = await Promise.all([
    custom.listClusterCustomObject({ group: "storage.k8s.io", version: "v1", plural: "storageclasses" }) as Promise<{
      items: V1StorageClass[];
    }>,
    core.listNamespacedPersistentVolumeClaim({ namespace }).catch(() => undefined),
  ]);
  const createdAt = ({ metadata }: V1StorageClass): number => new Date(metadata?.creationTimestamp ?? 0).getTime();
  const classes = classList.items.toSorted((a, b) => createdAt(b) - createdAt(a)).map(toClassFacts);
  const claims = claimList?.items.map(({ metadata, spec, status }) => ({
    name: metadata?.name ?? "",
    className: spec?.storageClassName || null,
    isPending: status?.phase === "Pending" && !spec?.volumeName,
    labels: metadata?.labels,
  }));
  // A large cluster has thousands of volumes, so list them only if they can make a difference.
  const admitted = (await pendingAdmission)?.dryRuns.flatMap(({ admittedClass }) => admittedClass ?? []) ?? [];
  const classNames = [...claimSets.map(({ className }) => className), ...admitted];
  const isClassMissing = classNames.some((className) => findStorageClass(classes, className) === undefined);
  const volumes = isClassMissing ? await core.listPersistentVolume({}).catch(() => undefined) : undefined;
  return {
    classes,
    claims,
    freeVolumes: volumes?.items.filter(({ spec }) => spec?.claimRef === undefined).map(classOfVolume),
    // A reference without a uid reserves the volume for a claim that has yet to be bound.
    reservedClaims: volumes?.items.flatMap(({ spec }) =>
      spec?.claimRef?.namespace === namespace && !spec.claimRef.uid ? (spec.claimRef.name ?? []) : [],
    ),
  };
}

/** Kubernetes still prefers the deprecated annotation to the field. */
const classOfVolume = ({ metadata, spec }: V1PersistentVolume): string | null =>
  (metadata?.annotations?.["volume.beta.kubernetes.io/storage-class"] ?? spec?.storageClassName) || null;

/** The terms are alternatives, so a single term without a zone allows every zone. */
function readAllowedZones(terms: V1StorageClass["allowedTopologies"] = []): Pick<StorageClassFacts, "allowedZones"> {
  const zones = terms.map(
    ({ matchLabelExpressions }) => matchLabelExpressions?.find(({ key }) => ZONE_NAME_LABELS.includes(key))?.values,
  );
  if (zones.length === 0 || zones.includes(undefined)) return {};
  return { allowedZones: [...new Set(zones.flatMap((values) => values ?? []))].sort() };
}

const toClassFacts = ({
  metadata,
  provisioner,
  volumeBindingMode,
  allowedTopologies,
}: V1StorageClass): StorageClassFacts => ({
  name: metadata?.name ?? "",
  provisioner,
  isDefault: DEFAULT_CLASS_ANNOTATIONS.some((annotation) => metadata?.annotations?.[annotation] === "true"),
  bindsImmediately: volumeBindingMode !== "WaitForFirstConsumer",
  ...readAllowedZones(allowedTopologies),
});
