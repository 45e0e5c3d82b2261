/** Compares the properties of applications, Connect's workers and connectors with each other and with the brokers. */

import type { JavaClientKind } from "../../../kafka/catalogue/catalogue.ts";
import { findClientConflicts } from "../../../kafka/catalogue/clientLimits.ts";
import { brokerMaxRequestBytes, MAX_REQUEST_BYTES_KEY, producerMaxRequestBytes } from "../../../kafka/recordSizes.ts";
import { findKafkaVersionInfo } from "../../../kafka/versions.ts";
import type { Settings } from "../../settings.ts";
import { formatSettingPath } from "../../shared/settings/path.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";

type Config = Readonly<Record<string, string>>;

/** A mapping in the stack file in which the keys with a prefix configure a client. */
interface PropertySource {
  readonly at: readonly string[];
  readonly prefix: string;
  readonly config: Config;
}

interface ConfiguredClient {
  readonly kind: JavaClientKind;
  /** The most specific source comes first. Conflicts among the others are reported for another client. */
  readonly sources: readonly [PropertySource, ...PropertySource[]];
  /** The values that the platform or Connect sets in place of the client's defaults. */
  readonly defaults?: Config;
  /** Whether to report a limit of the brokers that excludes a default. The sinks' session timeout follows those limits. */
  readonly checksDefaults?: boolean;
  /** Set for the properties that applications may or may not use. */
  readonly isRecommendation?: true;
}

function listClients(settings: Settings): ConfiguredClient[] {
  const { clients, connect } = settings;
  const kinds = ["producer", "consumer"] as const;
  const applications = kinds.map(
    (kind): ConfiguredClient => ({
      kind,
      sources: [{ at: ["clients", kind], prefix: "", config: clients[kind] }],
      isRecommendation: true,
    }),
  );
  if (!connect.enabled) return applications;
  const defaults = { "buffer.memory": String(producerMaxRequestBytes(settings)) };
  const workers = { at: ["connect", "config"], config: connect.config };
  // The workers are members of a group themselves.
  const membership = Object.entries(connect.config).filter(([key]) =>
    /^(?:session\.timeout|heartbeat\.interval)\.ms$/.test(key),
  );
  const connectors = Object.entries(connect.connectors).filter(([, { state }]) => state !== "absent");
  return [
    ...applications,
    {
      kind: "consumer",
      sources: [{ ...workers, prefix: "", config: Object.fromEntries(membership) }],
      defaults: { "session.timeout.ms": "10000" },
      checksDefaults: true,
    },
    ...kinds.flatMap((kind): ConfiguredClient[] => {
      const shared = { ...workers, prefix: `${kind}.` };
      return [
        { kind, defaults, sources: [shared], checksDefaults: kind === "producer" },
        ...connectors.map(([name, { config = {} }]): ConfiguredClient => {
          const own = { at: ["connect", "connectors", name, "config"], prefix: `${kind}.override.`, config };
          return { kind, defaults, sources: [own, shared] };
        }),
      ];
    }),
  ];
}

const propertiesOf = ({ prefix, config }: PropertySource): [string, string][] =>
  Object.entries(config).flatMap(([key, value]) => (key.startsWith(prefix) ? [[key.slice(prefix.length), value]] : []));
const pathIn = ({ at, prefix }: PropertySource, key: string): string => formatSettingPath([...at, prefix + key]);
const hasKey = ({ prefix, config }: PropertySource, key: string): boolean => prefix + key in config;

export function clientConflictFindings(settings: Settings): RuleFinding[] {
  const { config, version } = settings.kafka;
  const brokers = {
    config: { ...config, [MAX_REQUEST_BYTES_KEY]: String(brokerMaxRequestBytes(settings)) },
    consumerProtocol: findKafkaVersionInfo(version)?.consumerProtocol ?? true,
  };
  const brokerPath = (key: string): string => formatSettingPath(["kafka", "config", key]);
  return listClients(settings).flatMap(({ kind, sources, defaults, isRecommendation, checksDefaults }) => {
    const [own] = sources;
    const properties = { ...defaults, ...Object.fromEntries(sources.toReversed().flatMap(propertiesOf)) };
    return findClientConflicts(kind, properties, brokers).flatMap((conflict): RuleFinding[] => {
      const { keys, brokerKey, expected, fix, preventsStart } = conflict;
      const key = keys.find((candidate) => hasKey(own, candidate));
      const isBrokersAlone = key === undefined && brokerKey !== undefined && checksDefaults === true;
      const location =
        key !== undefined
          ? { path: pathIn(own, key), found: properties[key] ?? "" }
          : isBrokersAlone && { path: brokerPath(brokerKey), found: config[brokerKey] ?? "" };
      if (!location) return [];
      const [fixKey, value] = fix;
      const remedy =
        value === null
          ? `remove ${pathIn(sources.find((source) => hasKey(source, fixKey)) ?? own, fixKey)}`
          : `set ${fixKey === brokerKey ? brokerPath(fixKey) : pathIn(own, fixKey)}=${value}, or change ${key ?? brokerKey}`;
      const isCertain = preventsStart && !isRecommendation && key !== undefined;
      return [{ ...location, expected, remedy, ...(!isCertain && { severity: "warning" }) }];
    });
  });
}
