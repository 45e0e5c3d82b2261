/**
 * Finds the settings that other settings leave without effect. A component with `enabled: false` may keep its settings
 * for later, so it is not listed here.
 */
import { isDeepStrictEqual } from "node:util";
import { createsBackupRole, usesPodIdentity } from "../../../components/backup/location.ts";
import type { SettingsRuleContext } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath, getAtPath, isJsonObject } from "../../../components/shared/settings/path.ts";
import { formatRedacted, type RuleFinding } from "../../../components/shared/settings/problem.ts";
import { PLATFORM_CLIENT_CA } from "../../../kafka/access/certificatePrincipals.ts";
import { listAdditionalListeners } from "../../../kafka/additionalListeners.ts";
import { listBrokers } from "../../../kafka/brokers/brokers.ts";
import { usesTls } from "../../../kafka/security/modes.ts";

interface Dependency {
  /** The path of the mapping that contains the keys, in which `*` stands for each entry of a map. */
  readonly at: string;
  readonly keys: readonly string[];
  /** @param at the path of the mapping, with the name of the entry */
  readonly isUnused: (settings: Settings, at: readonly string[], context: SettingsRuleContext) => boolean;
  /** Completes "has no effect, because". */
  readonly reason: string;
  /** What would make the keys take effect, in which `{at}` stands for the mapping. */
  readonly alternative?: string;
}

/** The settings of the dedicated controllers' pods. */
export const CONTROLLER_POD_KEYS = ["replicas", "heap", "jvmOptions", "resources", "storage"];
export const CONTROLLER_PLACEMENT_KEYS = ["nodeSelector", "tolerations"];

const NO_TLS = {
  isUnused: (settings: Settings) => !usesTls(settings),
  reason: "the stack does not use TLS",
  alternative: "set security.mode=scram-tls",
};
const NO_QUORUM = {
  isUnused: ({ coordination }: Settings) => coordination.mode === "zookeeper" && coordination.phase === "zookeeper",
  reason: "a stack with ZooKeeper has no controllers until it migrates to KRaft",
  alternative: "start the migration (docs/guides/zookeeper-to-kraft.md)",
};
const NO_ARCHIVE = {
  isUnused: ({ backup }: Settings) => backup.enabled && backup.topics.length === 0,
  reason: "no topic is archived",
  alternative: "list topics in backup.topics",
};

/** The last step of a migration must keep ZooKeeper's settings, because the change rules still compare them. */
const hasNoZooKeeper: Dependency["isUnused"] = ({ coordination }, _at, { running }) =>
  coordination.mode === "kraft" && running()?.coordination.mode !== "zookeeper";

const mirrorProtocolIs =
  (pattern: RegExp): Dependency["isUnused"] =>
  (settings, at) =>
    settings.mirrorMaker.enabled && pattern.test(String(getAtPath(settings, [...at, "protocol"])));

const DEPENDENCIES: readonly Dependency[] = [
  { ...NO_TLS, at: "security", keys: ["betweenNodes"] },
  {
    ...NO_TLS,
    at: "certificates",
    keys: ["certManager", "issuer", "jks", "duration", "renewBefore"],
  },
  {
    at: "certificates",
    keys: ["certManagerVersion"],
    isUnused: ({ certificates }) => certificates.certManager !== "install",
    reason: "the stack does not install cert-manager",
  },
  {
    at: "certificates.clients",
    keys: ["duration", "renewBefore"],
    isUnused: ({ listeners }) =>
      !listAdditionalListeners(listeners).some(({ clientCa }) => clientCa === PLATFORM_CLIENT_CA),
    reason: `no listener has clientCa: ${PLATFORM_CLIENT_CA}`,
  },
  { ...NO_QUORUM, at: "controllers", keys: [...CONTROLLER_POD_KEYS, ...CONTROLLER_PLACEMENT_KEYS] },
  { ...NO_QUORUM, at: "listeners", keys: ["controller"] },
  {
    at: "zookeeper",
    keys: ["version", "image", "replicas", "heap", "chroot", "resources", "storage"],
    // Without an explicit mode, the rule `ensemble-not-used` reports them.
    isUnused: (settings, at, context) =>
      context.own(["coordination", "mode"]) === "kraft" && hasNoZooKeeper(settings, at, context),
    reason: "a stack with KRaft has no ZooKeeper",
  },
  {
    at: "names",
    keys: ["zookeeper", "zookeeperClient"],
    isUnused: hasNoZooKeeper,
    reason: "the stack has no ZooKeeper",
  },
  {
    at: "rackAwareness",
    keys: ["strict"],
    isUnused: ({ rackAwareness: { enabled, strict } }, at, { own }) =>
      strict === true && !enabled && own([...at, "enabled"]) === undefined,
    reason: "rack awareness is disabled by default",
    alternative: "set rackAwareness.enabled=true",
  },
  {
    at: "rackAwareness",
    keys: ["zones"],
    isUnused: (settings) => listBrokers(settings).every(({ pool }) => pool.zone !== undefined),
    reason: "every broker has the zone of its pool",
  },
  {
    at: "maintenance",
    keys: ["timeZone"],
    isUnused: ({ maintenance }, at, { own }) =>
      maintenance.windows.length === 0 && own([...at, "windows"]) === undefined,
    reason: "there are no maintenance windows",
    alternative: "add maintenance.windows",
  },
  {
    at: "users.items.*",
    keys: ["passwordFrom"],
    isUnused: (_settings, at, { own }) => own([...at, "password"]) === false,
    reason: "the user has no password",
    alternative: "set {at}.password=true",
  },
  {
    at: "clients.namespaces.*",
    keys: ["labels"],
    isUnused: (settings, at) => getAtPath(settings, [...at, "create"]) !== true,
    reason: "the stack does not create this namespace",
    alternative: "set {at}.create=true for a namespace that does not exist yet",
  },
  {
    at: "teams",
    keys: ["defaults"],
    isUnused: ({ teams }) => Object.keys(teams?.items ?? {}).length === 0,
    reason: "the stack has no teams",
    alternative: "add a team to teams.items",
  },
  {
    at: "teams",
    keys: ["grace"],
    isUnused: ({ teams }) => !Object.values(teams?.items ?? {}).some(({ requests }) => requests),
    reason: "no team has requests: true",
  },
  {
    at: "monitoring",
    keys: ["labels"],
    isUnused: ({ monitoring }) => monitoring.enabled && !monitoring.operator,
    reason: "the stack creates no objects for Prometheus Operator",
  },
  {
    at: "monitoring.nodes",
    keys: ["jmx"],
    isUnused: ({ monitoring }) => monitoring.enabled && monitoring.nodes.exporter !== "jmx",
    reason: "the nodes use the built-in reporter",
    alternative: "set monitoring.nodes.exporter=jmx",
  },
  { ...NO_ARCHIVE, at: "backup", keys: ["archiveEvery"] },
  { ...NO_ARCHIVE, at: "backup.drill", keys: ["schedule", "sample"] },
  {
    at: "backup",
    keys: ["kmsKey"],
    isUnused: ({ backup }) => backup.enabled && backup.bucket !== null && !createsBackupRole(backup),
    reason: "the stack creates neither the bucket nor an IAM role",
    alternative: "make the key the bucket's default encryption",
  },
  {
    at: "backup",
    keys: ["oidcProvider"],
    isUnused: ({ backup }) => backup.enabled && !createsBackupRole(backup),
    reason: "backup.secret takes precedence",
    alternative: "set backup.secret=null",
  },
  {
    at: "backup",
    keys: ["podIdentity"],
    isUnused: ({ backup }) => backup.enabled && !usesPodIdentity(backup),
    reason: "backup.secret and backup.oidcProvider take precedence",
    alternative: "set backup.secret=null and backup.oidcProvider=null",
  },
  {
    at: "mirrorMaker.clusters.*",
    keys: ["mechanism"],
    isUnused: mirrorProtocolIs(/^(?:PLAINTEXT|SSL)$/),
    reason: "the cluster's protocol has no SASL login",
    alternative: "set {at}.protocol=SASL_SSL",
  },
  {
    at: "mirrorMaker.clusters.*",
    keys: ["authority"],
    isUnused: mirrorProtocolIs(/PLAINTEXT$/),
    reason: "the cluster's protocol has no TLS",
    alternative: "set {at}.protocol=SASL_SSL",
  },
];

/** Returns the paths of the mappings that a dependency is about, as far as the stack file has them. */
function listMappings({ at }: Dependency, own: SettingsRuleContext["own"]): string[][] {
  const path = at.split(".");
  if (path.at(-1) !== "*") return [path];
  const map = own(path.slice(0, -1));
  return Object.keys(isJsonObject(map) ? map : {}).map((name) => path.with(-1, name));
}

export function findIneffectiveSettings(settings: Settings, context: SettingsRuleContext): RuleFinding[] {
  const { own, preset } = context;
  const isChanged = (path: readonly string[]): boolean => {
    const value = own(path) ?? null;
    if (isJsonObject(value)) return Object.keys(value).some((key) => isChanged([...path, key]));
    return value !== null && !isDeepStrictEqual(value, preset(path));
  };
  return DEPENDENCIES.flatMap((dependency) =>
    listMappings(dependency, own).flatMap((at) => {
      const { keys, isUnused, reason, alternative } = dependency;
      const written = keys.filter((key) => isChanged([...at, key]));
      if (written.length === 0 || !isUnused(settings, at, context)) return [];
      const remedy = `remove it${alternative === undefined ? "" : `, or ${alternative}`}`;
      return written.map((key) => ({
        message: `${formatSettingPath([...at, key])} has no effect, because ${reason}.`,
        path: formatSettingPath([...at, key]),
        found: formatRedacted(own([...at, key]), key),
        expected: "no value",
        remedy: remedy.replace("{at}", formatSettingPath(at)),
      }));
    }),
  );
}
