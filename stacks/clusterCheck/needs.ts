/**
 * Lists what a deployment needs from its Kubernetes cluster. For a deployed stack the list has only what the change
 * adds, so that a stack that runs today is never refused, and an unchanged stack causes no request.
 */
import type { V1PersistentVolumeClaim, V1PolicyRule } from "@kubernetes/client-node";
import { listOpenShiftRouteHosts } from "../../components/externalAccess/listener.ts";
import { describePodSets } from "../../components/podTemplates.ts";
import type { Settings } from "../../components/settings.ts";
import { filterByKind, listKubernetesObjects, type NamespaceSpec } from "../../components/shared/objects.ts";
import type { ApiJson } from "../../components/shared/runtime/apiObjects.ts";
import { listenerSettingPath } from "../../components/shared/settings/listenerPath.ts";
import { listBrokerIds } from "../../kafka/brokers/ids.ts";
import { listOwnCertificates } from "../../kafka/security/listenerCertificates.ts";
import { componentSpecsForSettings } from "../contents.ts";
import { type DeployedObjects, objectKey } from "../state/deployedObjects.ts";
import { losesRemoteRecords } from "../state/rules/tieredStorage.ts";
import { type LocalBrokerPort, listLocalBrokerPorts } from "./localPorts.ts";
import { listChangedPlacements, type Placement } from "./placements.ts";
import { requestedBytes } from "./quantities.ts";
import { grantedRights, listRequiredRights, type Right, rightKey } from "./rights.ts";
import { listSuppliedObjects, type SuppliedObject } from "./suppliedObjects.ts";
import { hasSameTemplate, listStackWorkloads, type Workload, workloadTitle } from "./workloads.ts";

/** Limits the number of requests for a stack with hundreds of teams, whose namespaces are usually set up alike. */
const MAX_CHECKED_NAMESPACES = 20;

export interface CustomKind {
  readonly apiVersion: string;
  readonly kind: string;
}

/** The claims that a StatefulSet is about to create. */
export interface ClaimSet {
  readonly section: string;
  /** The key in `kafka.pools`, unless the claims belong to another StatefulSet. */
  readonly pool?: string;
  /** Null for the cluster's default class. */
  readonly className: string | null;
  readonly names: readonly string[];
  /** False if the StatefulSet only grows, in which case its class can no longer be chosen. */
  readonly isNewSet: boolean;
}

/** A claim template, and the claims that its StatefulSet is about to create from it. */
export interface ClaimTemplate {
  readonly template: ApiJson<V1PersistentVolumeClaim>;
  readonly names: readonly string[];
  /** The claims of the last deployment, if the template now declares a larger size. */
  readonly grownNames: readonly string[];
  /** The settings of the volumes, such as `kafka.storage`. */
  readonly path: string;
}

export interface WorkloadChange {
  readonly workload: Workload;
  /** The workload as it was last deployed, unless it is new. */
  readonly before?: Workload | undefined;
  /**
   * A workload that is known to run, which is `before` or else another workload of the same kind. If its dry run is
   * refused too, the refusal is not caused by the change.
   */
  readonly baseline?: Workload | undefined;
}

/** An existing Secret with a listener's certificate. */
export interface ListenerSecret {
  readonly name: string;
  /** The setting that refers to the Secret. */
  readonly path: string;
}

export interface ClusterNeeds {
  readonly customKinds: readonly CustomKind[];
  readonly namespaces: readonly NamespaceSpec[];
  /** Empty unless the deployment starts a broker. A running broker keeps its certificate if the Secret is deleted. */
  readonly listenerSecrets: readonly ListenerSecret[];
  /** Has only the objects of the pods that the deployment starts and waits for. */
  readonly suppliedObjects: readonly SuppliedObject[];
  readonly claimSets: readonly ClaimSet[];
  readonly claimTemplates: readonly ClaimTemplate[];
  readonly localPorts: readonly LocalBrokerPort[];
  readonly placements: readonly Placement[];
  /** The pools that stay as they are while another pool changes. They keep the nodes that they have. */
  readonly otherPools: readonly Placement[];
  readonly rights: readonly Right[];
  /** The StatefulSets of nodes that an earlier release has left with the update strategy `RollingUpdate`. */
  readonly rollingSets: readonly string[];
  /** The hosts of new OpenShift Routes. */
  readonly routeHosts: readonly string[];
  readonly workloads: readonly WorkloadChange[];
  /** The teams with requests that must not have tiered topics, because the change loses the remote records. */
  readonly tieredTeams: readonly string[];
}

type RoleRules = ReadonlyMap<string, readonly V1PolicyRule[]>;

export const formatCustomKind = ({ apiVersion, kind }: CustomKind): string => `${kind} in ${apiVersion}`;

/**
 * @param before the settings of the last finished deployment, if there is one
 * @throws ObjectGenerationError if the objects of either settings cannot be generated
 */
export function listClusterNeeds(
  settings: Settings,
  before: Settings | undefined,
  { roleRules, updateStrategies }: Partial<DeployedObjects> = {},
): ClusterNeeds {
  const added = <T>(
    list: (settings: Settings) => readonly T[],
    keyOf: (item: T) => string,
    isNew?: (item: T) => boolean,
  ): T[] => {
    const known = new Set(before ? list(before).map(keyOf) : []);
    return [...new Map(list(settings).map((item) => [keyOf(item), item]))].flatMap(([key, item]) =>
      known.has(key) && isNew?.(item) !== true ? [] : [item],
    );
  };
  const deployed = new Map((before ? listStackWorkloads(before) : []).map((old) => [workloadTitle(old), old]));
  const changes = listStackWorkloads(settings).map((workload) => ({
    workload,
    before: deployed.get(workloadTitle(workload)),
    baseline:
      deployed.get(workloadTitle(workload)) ??
      [...deployed.values()].find(({ kind, replicas }) => kind === workload.kind && replicas > 0),
  }));
  const starting = changes.filter(startsPods).map(({ workload }) => workload);
  const rights = added(listRequiredRights, rightKey, createNewGrantTest(settings.namespace.name, roleRules));
  const checkedNamespaces = new Set(
    [...new Set(["", settings.namespace.name, ...rights.map(({ namespace }) => namespace)])].slice(
      0,
      2 + MAX_CHECKED_NAMESPACES,
    ),
  );
  return {
    customKinds: added(listCustomKinds, formatCustomKind),
    namespaces: added(listNamespaces, ({ name }) => name).filter(({ name }) => checkedNamespaces.has(name)),
    listenerSecrets: starting.some(hasBrokers) ? listListenerSecrets(settings) : [],
    suppliedObjects: listSuppliedObjects(settings, starting),
    claimSets: changes.flatMap(addedClaims),
    claimTemplates: changes.flatMap(changedClaimTemplates),
    localPorts: added(listLocalBrokerPorts, ({ port }) => String(port)),
    ...listChangedPlacements(settings, before),
    rights: rights.filter(({ namespace }) => checkedNamespaces.has(namespace)),
    rollingSets: describePodSets(settings)
      .map(({ name }) => name)
      .filter((name) => updateStrategies?.get(objectKey(settings.namespace.name, name)) === "RollingUpdate"),
    routeHosts: added(listRouteHosts, (host) => host),
    workloads: changes.filter((change) => !change.before || !hasSameTemplate(change.before, change.workload)),
    tieredTeams: before && losesRemoteRecords(before, settings) ? listTeamsWithRequests(before) : [],
  };
}

/**
 * Returns a test for the rights that no deployed Role in the platform's namespace grants yet. The previous settings cannot
 * show these rights, because an earlier release may have built other Roles from the same settings.
 */
function createNewGrantTest(home: string, roleRules: RoleRules | undefined): (right: Right) => boolean {
  if (roleRules === undefined) return () => false;
  const rules = [...roleRules].flatMap(([key, list]) => (key.startsWith(`${home}/`) ? list : []));
  const granted = new Set(rules.flatMap((rule) => grantedRights(rule, home)).map(rightKey));
  return (right) => right.purpose === "grant" && right.namespace === home && !granted.has(rightKey(right));
}

/** Compares the whole templates, because a change of only the config's digest restarts the pods too. */
const startsPods = ({ workload, before }: WorkloadChange): boolean =>
  workload.kind !== "CronJob" &&
  workload.replicas > 0 &&
  (!before ||
    // A Job runs again under a new name.
    before.name !== workload.name ||
    before.replicas < workload.replicas ||
    JSON.stringify(before.template) !== JSON.stringify(workload.template));

const hasBrokers = ({ kind, section }: Workload): boolean => kind === "StatefulSet" && section === "kafka";

const listListenerSecrets = (settings: Settings): ListenerSecret[] =>
  listOwnCertificates(settings)
    .filter(({ source }) => source === "secret")
    .map((listener) => ({ name: listener.secret, path: listenerSettingPath(listener, "certificate", "secret") }));

const listRouteHosts = (settings: Settings): string[] =>
  listOpenShiftRouteHosts(settings.externalAccess, listBrokerIds(settings));

const listTeamsWithRequests = ({ teams }: Settings): string[] =>
  Object.values(teams?.items ?? {}).flatMap(({ name, requests }) => (requests ? [name] : []));

const listCustomKinds = (settings: Settings): CustomKind[] =>
  filterByKind(componentSpecsForSettings(settings), "CustomResource").map(({ body: { apiVersion, kind } }) => ({
    apiVersion,
    kind,
  }));

const listNamespaces = (settings: Settings): NamespaceSpec[] =>
  listKubernetesObjects(componentSpecsForSettings(settings)).filter((object) => object.kind === "Namespace");

function addedClaims({ workload, before }: WorkloadChange): ClaimSet[] {
  const known = new Set(before ? claimNames(before) : []);
  const names = claimNames(workload).filter((name) => !known.has(name));
  const className = workload.claimTemplates[0]?.spec?.storageClassName ?? null;
  if (names.length === 0) return [];
  const pool = workload.pool?.name;
  return [
    {
      section: workload.section,
      ...(pool !== undefined && { pool }),
      className,
      names,
      isNewSet: before === undefined,
    },
  ];
}

function changedClaimTemplates({ workload, before }: WorkloadChange): ClaimTemplate[] {
  const known = new Set(before ? claimNames(before) : []);
  const path = `${workload.pool?.path ?? workload.section}.storage`;
  return workload.claimTemplates.flatMap((template) => {
    const all = claimNames(workload, [template]);
    const names = all.filter((name) => !known.has(name));
    const old = before?.claimTemplates.find(({ metadata }) => metadata?.name === template.metadata?.name);
    const grownNames =
      old && requestedBytes(template) > requestedBytes(old) ? all.filter((name) => known.has(name)) : [];
    return names.length + grownNames.length === 0 ? [] : [{ template, names, grownNames, path }];
  });
}

const claimNames = ({ name, replicas, claimTemplates }: Workload, templates = claimTemplates): string[] =>
  templates.flatMap(({ metadata }) =>
    Array.from({ length: replicas }, (_, ordinal) => `${metadata?.name ?? ""}-${name}-${ordinal}`),
  );
