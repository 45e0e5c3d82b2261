/** Explains the keys of pod specs and Helm charts that `additions` does not accept, and says what to write instead. */
import { formatSettingPath } from "../shared/settings/path.ts";

/** The section that has the settings of each app. The other apps run the agent. */
export const SECTION_BY_APP: ReadonlyMap<string, string> = new Map(
  Object.entries({
    kafka: "kafka",
    "kafka-controller": "controllers",
    zookeeper: "zookeeper",
    "kafka-connect": "connect",
    "kafka-mirror-maker": "mirrorMaker",
    "schema-registry": "schemaRegistry",
    ksqldb: "ksqldb",
    "kafka-ui": "ui",
    "kafka-exporter": "monitoring.exporter",
  }),
);

/** Keys that are spelt differently here. They are compared without case, dashes and underscores. */
const RENAMED_KEYS: readonly (readonly [keys: RegExp, meant: string])[] = [
  [/^(?:sidecars?|sidecarcontainers|(?:extra|additional)containers)$/, "containers"],
  [/^(?:init|(?:extra|additional)initcontainers)$/, "initContainers"],
  [/^(?:extra|additional)volumes$/, "volumes"],
  [/^(?:mounts|(?:extra|additional)volumemounts)$/, "volumeMounts"],
  [/^(?:environment|envvars|extraenv(?:s|vars)?)$/, "env"],
  [/^(?:extraenvfrom|extraenvvars(?:cm|secret))$/, "envFrom"],
  [/^podlabels$/, "labels"],
  [/^podannotations$/, "annotations"],
  [/^podsecuritycontext$/, "securityContext"],
  [/^extrahosts$/, "hostAliases"],
];

/** Returns the advice for `nodeSelector` or `tolerations` that are meant only for the pods of one section. */
export function remedyForPlacement(section: string, key: string): string {
  if (section === "controllers") return `use controllers.${key} instead`;
  const shared = `use scheduling.${key} instead, which also applies to the other components`;
  return section === "kafka"
    ? `${shared}; to place only brokers, use the ${key} of a pool in kafka.pools`
    : `${shared}; controllers and pools of brokers can replace it with their own ${key}`;
}

function remediesFor(app: string): readonly (readonly [keys: RegExp, remedy: string])[] {
  const section = SECTION_BY_APP.get(app) ?? "agent";
  const imageSection = { controllers: "kafka", connect: "kafka", mirrorMaker: "kafka", "monitoring.exporter": "agent" };
  const image = `${new Map(Object.entries(imageSection)).get(section) ?? section}.image`;
  const isKafkaNode = section === "kafka" || section === "controllers";
  const fixed = (reason: string): string => `remove it, because ${reason}`;
  return [
    [/^tolerations$/, remedyForPlacement(section, "tolerations")],
    [/^node(?:selector|name|affinity)$/, remedyForPlacement(section, "nodeSelector")],
    [
      /^(?:pod(?:anti)?)?affinity$/,
      `use scheduling.antiAffinity and ${section === "controllers" ? section : "scheduling"}.nodeSelector instead`,
    ],
    [/^topologyspreadconstraints$/, "use scheduling.zoneSpread instead"],
    [/^(?:priority(?:class(?:name)?)?|preemptionpolicy)$/, "use scheduling.priorityClass instead"],
    [/^resources$/, `use ${section}.resources instead`],
    [/^image$/, `use ${image} instead`],
    [
      /^terminationgraceperiod(?:seconds)?$/,
      isKafkaNode ? "use kafka.terminationGrace instead" : fixed("the platform sets the time that these pods need"),
    ],
    [
      /^serviceaccount(?:name)?$/,
      fixed(
        "the platform creates the accounts; for cloud roles, use connect.accountAnnotations or tieredStorage.accountAnnotations",
      ),
    ],
    [/^automountserviceaccounttoken$/, "add a projected volume with a serviceAccountToken instead"],
    [
      /^host(?:network|port)$/,
      fixed(
        "the pods must keep their own addresses; external clients connect through externalAccess or listeners.additional",
      ),
    ],
    [
      /^host(?:pid|ipc|users)$/,
      fixed("the platform decides which namespaces the pods share with their Kubernetes node"),
    ],
    [
      /^(?:hostname(?:override)?|subdomain|sethostnameasfqdn)$/,
      fixed("Kafka's ids and addresses follow from the pods' names"),
    ],
    [/^enableservicelinks$/, fixed("the images would read the variables of Services as configuration")],
    [
      /^(?:command|args|ports|lifecycle|(?:liveness|readiness|startup)probe|restartpolicy|activedeadlineseconds|containersecuritycontext)$/,
      fixed("the platform decides how its containers start, run and stop"),
    ],
    [/^(?:metadata|spec|template|pod)$/, `move its keys directly under ${formatSettingPath(["additions", app])}`],
  ];
}

/** Returns the advice for a key that an app's additions do not accept, or undefined if the key is not a familiar one. */
export function remedyForUnsupportedKey(app: string, key: string): string | undefined {
  const letters = key.replaceAll(/[-_]/g, "").toLowerCase();
  const meant = RENAMED_KEYS.find(([keys]) => keys.test(letters))?.[1];
  if (meant !== undefined) return `use ${formatSettingPath(["additions", app, meant])} instead`;
  return remediesFor(app).find(([keys]) => keys.test(letters))?.[1];
}
