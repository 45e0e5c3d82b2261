/** Defines the facts that the checks read from the API server. A fact is undefined if it was not or could not be read. */
import type { V1Container, V1Taint } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import type { ApiJson } from "../../components/shared/runtime/apiObjects.ts";
import type { ClaimTemplate, ClusterNeeds } from "./needs.ts";
import type { ComputeAmount } from "./quantities.ts";
import type { Right } from "./rights.ts";
import type { Workload } from "./workloads.ts";

export interface StorageClassFacts {
  readonly name: string;
  readonly provisioner: string;
  readonly isDefault: boolean;
  readonly bindsImmediately: boolean;
  /** The zones to which `allowedTopologies` restricts the volumes, if it does. */
  readonly allowedZones?: readonly string[];
}

export interface ClaimFacts {
  readonly name: string;
  readonly className: string | null;
  readonly isPending: boolean;
  readonly labels?: Readonly<Record<string, string>> | undefined;
}

export interface StorageFacts {
  /** The classes, with the newest first. Kubernetes uses the newest class if several are marked as the default. */
  readonly classes: readonly StorageClassFacts[];
  /** The claims in the platform's namespace. */
  readonly claims?: readonly ClaimFacts[] | undefined;
  /** The class of each PersistentVolume that is neither bound nor reserved. */
  readonly freeVolumes?: readonly (string | null)[] | undefined;
  /** The claims for which a PersistentVolume is reserved. Kubernetes binds such a volume whatever its class. */
  readonly reservedClaims?: readonly string[] | undefined;
}

/** What the API server answered to the dry run of one claim. `names` has only the claims that do not exist yet. */
export interface ClaimDryRunFacts extends ClaimTemplate {
  readonly refusal?: string | undefined;
  /** The claim's class after admission, which has filled in the default class or the class that a policy assigns. */
  readonly admittedClass?: string | undefined;
}

/** An existing claim that is smaller than its template, and so will be expanded. */
export interface ClaimGrowthFacts {
  readonly name: string;
  readonly path: string;
  readonly className: string | undefined;
  readonly addedBytes: number;
}

export interface QuotaFacts {
  readonly name: string;
  readonly hard: Readonly<Record<string, string>>;
  readonly used: Readonly<Record<string, string>>;
}

export interface ClaimAdmissionFacts {
  /** True if the dry runs went to another namespace, because the platform's namespace does not exist yet. */
  readonly isElsewhere: boolean;
  readonly dryRuns: readonly ClaimDryRunFacts[];
  readonly growths: readonly ClaimGrowthFacts[];
  /** The ResourceQuotas that apply to every claim in the platform's namespace. */
  readonly quotas: readonly QuotaFacts[];
}

export interface NodePortFacts {
  readonly port: number;
  readonly namespace: string;
  readonly service: string;
  /** Whether the Service belongs to a platform, as opposed to another program. */
  readonly isOfPlatform: boolean;
}

export interface RouteFacts {
  /** The domains whose wildcard DNS records point to OpenShift's default router, as far as the account can read them. */
  readonly domains: readonly string[];
  /** The Routes of others, as `namespace/name`, that have one of the hosts in `routeHosts`. */
  readonly otherRoutes: readonly { readonly host: string; readonly route: string }[];
}

export interface NodeFacts {
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly ApiJson<V1Taint>[];
  /** What the node can allocate, less the requests of pods in other namespaces as far as they are known. */
  readonly free: ComputeAmount;
}

export interface PermissionFacts {
  readonly denied: readonly Right[];
  /** True if the account may neither change the platform's StatefulSets nor write anything that the deployment adds. */
  readonly isReadOnly: boolean;
}

/** What the API server answered to the dry runs of a workload and of its pod. */
export interface DryRunFacts {
  readonly workload: Workload;
  /** The messages with which the API server refused the workload or the pod. */
  readonly refusals: readonly string[];
  /** The same for the workload as it was last deployed, or for a similar workload that is deployed. */
  readonly earlierRefusals?: readonly string[] | undefined;
  /** True if only the pod was refused, or nothing at all. */
  readonly isWorkloadAdmitted?: boolean | undefined;
  /** True if the pod was sent with the default ServiceAccount, because its own does not exist yet. */
  readonly usedDefaultAccount?: boolean | undefined;
  /** True if the pod's own ServiceAccount may have a security context constraint that the default account lacks. */
  readonly mayHaveOwnScc?: boolean | undefined;
  /** The pod's containers after admission. */
  readonly admitted?: readonly ApiJson<V1Container>[] | undefined;
}

export interface AdmissionFacts {
  /** True if the dry runs went to another namespace, because the platform's namespace does not exist yet. */
  readonly isElsewhere: boolean;
  readonly namespaceRefusal?: string | undefined;
  /** True if new brokers have a fixed user id on OpenShift, and their account has no built-in constraint that admits it. */
  readonly lacksFixedUserScc?: boolean | undefined;
  readonly dryRuns: readonly DryRunFacts[];
}

export interface ClusterFacts {
  /** The kinds that the cluster serves, by API version. */
  readonly servedKinds?: Readonly<Record<string, readonly string[] | undefined>> | undefined;
  readonly namespaceExists?: Readonly<Record<string, boolean | undefined>> | undefined;
  /** Whether each Secret in `listenerSecrets` exists. */
  readonly secretExists?: Readonly<Record<string, boolean | undefined>> | undefined;
  /** Whether each of the `suppliedObjects` exists, by `kind/name`. */
  readonly suppliedObjectExists?: Readonly<Record<string, boolean | undefined>> | undefined;
  readonly storage?: StorageFacts | undefined;
  readonly claimAdmission?: ClaimAdmissionFacts | undefined;
  /** The node ports of the Services in other namespaces. */
  readonly otherNodePorts?: readonly NodePortFacts[] | undefined;
  /** The Kubernetes nodes that have the labels which the selectors of all brokers, controllers and ZooKeeper members share. */
  readonly nodes?: readonly NodeFacts[] | undefined;
  readonly routes?: RouteFacts | undefined;
  readonly permissions?: PermissionFacts | undefined;
  readonly admission?: AdmissionFacts | undefined;
  /** The StatefulSets in `rollingSets` whose pod template admission would change. */
  readonly rewrittenSets?: readonly string[] | undefined;
  /** The tiered topics that the teams in `tieredTeams` have requested. */
  readonly requestedTieredTopics?: readonly string[] | undefined;
  /** The checks that could not be made, each with its reason. */
  readonly skipped?: readonly SkippedCheck[] | undefined;
}

export interface SkippedCheck {
  readonly check: string;
  readonly reason: string;
}

/** Reads the facts that `needs` asks for. It rejects if the cluster is unreachable or not known yet. */
export type ClusterFactsLookup = (settings: Settings, needs: ClusterNeeds) => Promise<ClusterFacts>;
