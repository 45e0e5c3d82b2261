/** Reports the rights that the deployer lacks, grouped by the setting that would make them unnecessary. */
import type { Settings } from "../../../components/settings.ts";
import { listBrokerSets } from "../../../kafka/brokers/pools.ts";
import type { SkippedCheck } from "../facts.ts";
import { type Access, escalationRights, listRequiredRights, type Right, rightKey } from "../rights.ts";
import { zonesOfNodes } from "./eligibleNodes.ts";
import { type ClusterProblem, type ClusterRuleInput, namespaceSettingsPath } from "./rule.ts";

const ASK_FOR_RIGHTS = "ask for these rights (docs/platforms/permissions.md)";

/** The optional objects in the platform's namespace that a deployer may lack the rights for, by resource or group. */
const OPTIONAL_OBJECTS: Readonly<Record<string, readonly [path: string, off: string]>> = {
  resourcequotas: ["namespace.quota", "null"],
  limitranges: ["namespace.limitRange", "null"],
  "monitoring.coreos.com": ["monitoring.operator", "false"],
  "route.openshift.io": ["externalAccess.type", "loadBalancer"],
};

/** A preview with an account that may only read, as in a pull request, says nothing about the account that deploys. */
const isReadOnlyPreview = ({ isPreview, facts }: ClusterRuleInput): boolean =>
  isPreview && facts.permissions?.isReadOnly === true;

/** Whether the right may come with a namespace that does not exist yet, as it does with Capsule or Rancher. */
function mayComeWithNamespace({ verb, resource, namespace }: Right, { needs, facts }: ClusterRuleInput): boolean {
  if (resource === "namespaces" && (verb === "create" || verb === "patch")) return false;
  const isCreated = needs.namespaces.some(({ name, create }) => name === namespace && create);
  // An account that has no rights in a namespace cannot even see whether the namespace exists.
  const exists = facts.namespaceExists?.[namespace] ?? !isCreated;
  return !exists;
}

function isUnnecessary({ verb, group, resource, namespace }: Right, { facts }: ClusterRuleInput): boolean {
  if (resource === "namespaces" && verb === "create") return facts.namespaceExists?.[namespace] === true;
  // The rights for custom resources are usually installed with their definitions, whose absence another rule reports.
  const versions = Object.entries(facts.servedKinds ?? {}).filter(([apiVersion]) => apiVersion.startsWith(`${group}/`));
  return versions.length > 0 && versions.every(([, kinds]) => kinds?.length === 0);
}

export function skippedPermissionChecks(input: ClusterRuleInput): SkippedCheck[] {
  if (isReadOnlyPreview(input))
    return [{ check: "permissions", reason: "this account can preview the stack, but cannot deploy it" }];
  const isUnknown = input.facts.permissions?.denied.some((right) => mayComeWithNamespace(right, input)) === true;
  return isUnknown ? [{ check: "permissions in new namespaces", reason: "they may come with the namespace" }] : [];
}

export function permissionProblems(input: ClusterRuleInput): ClusterProblem[] {
  if (isReadOnlyPreview(input)) return [];
  const denied = (input.facts.permissions?.denied ?? []).filter(
    (right) => !isUnnecessary(right, input) && !mayComeWithNamespace(right, input),
  );
  const commonCause = areOnlyForRepair(denied, input.settings) ? REPAIR_CAUSE : undefined;
  const missing = denied.map((right) => ({ right, ...(commonCause ?? findCause(right, input)) }));
  return [...Map.groupBy(missing, ({ path }) => path)].map(([path, entries]) => {
    const rights = entries.map(({ right }) => right);
    const { subject = "", alternative } = entries[0] ?? {};
    const isNeededNow = rights.some(({ purpose }) => purpose !== "remove");
    return {
      rule: "permission-missing",
      severity: isNeededNow ? "error" : "warning",
      path,
      found: `an account that may not ${formatRights(rights)}`,
      expected: `the rights ${isNeededNow ? "for" : "that later deployments need to delete"} ${subject}${escalationNote(rights)}`,
      remedy: alternative === undefined ? ASK_FOR_RIGHTS : `${alternative}, or ${ASK_FOR_RIGHTS}`,
    };
  });
}

interface Cause {
  readonly path: string;
  /** The objects that need the right. */
  readonly subject: string;
  /** How to deploy without the right. */
  readonly alternative?: string;
}

const REPAIR_CAUSE: Cause = {
  path: "repair.enabled",
  subject: "the repair's objects",
  alternative: "set repair.enabled=false",
};

function areOnlyForRepair(rights: readonly Right[], settings: Settings): boolean {
  if (rights.length === 0 || settings.repair.enabled !== true) return false;
  const withoutRepair = { ...settings, repair: { ...settings.repair, enabled: false } };
  const stillNeeded = new Set(listRequiredRights(withoutRepair).map(rightKey));
  return !rights.some((right) => stillNeeded.has(rightKey(right)));
}

function findCause(
  { group, resource, namespace, isForCertManager }: Right,
  { settings, facts }: ClusterRuleInput,
): Cause {
  if (isForCertManager) {
    const alternative = "have an administrator install cert-manager and set certificates.certManager=present";
    return { path: "certificates.certManager", subject: "the installation of cert-manager", alternative };
  }
  if (namespace === "") {
    const zones = zonesOfNodes(facts.nodes ?? []);
    const subject = "the ClusterRole with which brokers read the zone of their node";
    const unpinned = listBrokerSets(settings).filter(({ replicas, zone }) => replicas > 0 && zone === undefined);
    // The list starts anew in each pool, so it would give all pools of one broker the same rack.
    if (unpinned.length > 0 && unpinned.every(({ name }) => name !== undefined)) {
      const keys = unpinned.map(({ path }) => `${path}.zone`).join(", ");
      return { path: "kafka.pools", subject, alternative: `give each pool a zone in ${keys}` };
    }
    const alternative =
      zones.length > 0
        ? `set rackAwareness.zones=[${zones.join(",")}]`
        : "set rackAwareness.zones=[zone-a,zone-b,zone-c] with the names of your zones";
    return { path: "rackAwareness.zones", subject, alternative };
  }
  const path = namespaceSettingsPath(settings, namespace);
  const isCreated = createsNamespace(settings, namespace);
  if (resource === "namespaces" && isCreated) {
    const prepare =
      facts.namespaceExists?.[namespace] === true ? "" : "have an administrator create the namespace and ";
    return {
      path: `${path}.create`,
      subject: `the Namespace ${namespace}`,
      alternative: `${prepare}set ${path}.create=false`,
    };
  }
  if (namespace !== settings.namespace.name)
    return {
      path,
      subject: `the clients' objects in namespace ${namespace}`,
      alternative: `remove namespace ${namespace} from the stack file`,
    };
  const optional = OPTIONAL_OBJECTS[resource] ?? OPTIONAL_OBJECTS[group];
  return optional
    ? {
        path: optional[0],
        subject: `these objects in namespace ${namespace}`,
        alternative: `set ${optional.join("=")}`,
      }
    : { path: "namespace.name", subject: `the platform's objects in namespace ${namespace}` };
}

const createsNamespace = ({ namespace, clients }: Settings, name: string): boolean =>
  (name === namespace.name ? namespace : clients.namespaces[name])?.create === true;

/** Formats rights as in `get/create secrets, services; get nodes`, in which resources with the same verbs share them. */
function formatRights(rights: readonly Access[]): string {
  const byResource = Map.groupBy(rights, ({ group, resource }) =>
    resource.replace(/^[^/]+/, group === "" ? "$&" : `$&.${group}`),
  );
  const byVerbs = Map.groupBy(byResource, ([, list]) => [...new Set(list.map(({ verb }) => verb))].join("/"));
  return [...byVerbs]
    .map(([verbs, entries]) => `${verbs} ${entries.map(([resource]) => resource).join(", ")}`)
    .join("; ");
}

function escalationNote(rights: readonly Right[]): string {
  const granted = rights.find(({ purpose }) => purpose === "grant");
  if (granted === undefined) return "";
  return ` (an account must hold every right that it grants, unless it may ${formatRights(escalationRights(granted))})`;
}
