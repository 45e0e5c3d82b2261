/** Converts the broker properties for TLS versions, cipher suites and the connection limits of single listeners. */
import { getAtPath, type JsonObject } from "../../components/shared/settings/path.ts";
import {
  CONNECTION_LIMIT_PROPERTY_KEYS,
  cipherSuiteVersion,
  clusterTlsOffer,
  listenerTlsOffer,
  SUPPORTED_CIPHER_SUITES,
  TLS_OPTION_KEYS,
  TLS_PROPERTY_KEYS,
  TLS_PROTOCOL_VERSIONS,
  type TlsOffer,
  withRsaEquivalents,
} from "../../kafka/security/listenerOptions.ts";
import type { OptionalSetting, SourceCluster } from "./source.ts";

type Properties = SourceCluster["config"];

export interface ImportedListenerOptions {
  /** The properties that are not converted here. */
  readonly otherProperties: Properties;
  readonly notes: readonly string[];
  /** Returns the options for the listeners that the settings contain, because a rule may have refused a listener. */
  readonly settingsFor: (settings: JsonObject) => OptionalSetting[];
}

const CONTEXT_KEY = "ssl.protocol";
const TLS_KEYS: readonly string[] = Object.values(TLS_PROPERTY_KEYS);
const prefixOf = (listener: string): string => `listener.name.${listener.toLowerCase()}.`;

export const isTlsOptionProperty = (key: string): boolean =>
  TLS_KEYS.includes(key.replace(/^listener\.name\.[^.]+\./, ""));

export function convertListenerOptions({
  config,
  mode,
  listenerSections = [],
}: SourceCluster): ImportedListenerOptions {
  const hasTls = mode === "scram-tls";
  const prefixes = listenerSections.map(({ name }) => prefixOf(name));
  const withPrefixes = (keys: readonly string[], all: readonly string[]): string[] =>
    [...new Set(all)].flatMap((prefix) => keys.map((key) => prefix + key)).filter((key) => key in config);
  const contextKeys = hasTls ? withPrefixes([CONTEXT_KEY], ["", ...prefixes]) : [];
  const converted = new Set([
    ...contextKeys,
    ...(hasTls ? withPrefixes(TLS_KEYS, ["", ...prefixes]) : []),
    ...withPrefixes(Object.values(CONNECTION_LIMIT_PROPERTY_KEYS), prefixes),
  ]);
  const settingsFor = (settings: JsonObject): OptionalSetting[] => {
    const cluster = hasTls ? convertTls(config, "", ["security"], clusterTlsOffer({}), false) : undefined;
    const own = listenerSections
      .filter(({ path }) => path.at(-1) === "client" || getAtPath(settings, path) !== undefined)
      .flatMap(({ name, path }) => {
        const hasSecret = getAtPath(settings, [...path, "certificate", "secret"]) !== undefined;
        const inherited = cluster && listenerTlsOffer(cluster.offer, {}, hasSecret);
        return [
          ...(inherited ? convertTls(config, prefixOf(name), path, inherited, hasSecret).settings : []),
          ...convertLimits(config, prefixOf(name), path),
        ];
      });
    return [...(cluster?.settings ?? []), ...own];
  };
  return {
    otherProperties: Object.fromEntries(Object.entries(config).filter(([key]) => !converted.has(key))),
    notes:
      contextKeys.length > 0
        ? [
            `broker property ${contextKeys.join(", ")}: it does not limit the versions that a broker accepts; use security.tlsVersions for that`,
          ]
        : [],
    settingsFor,
  };
}

const convertLimits = (config: Properties, prefix: string, path: readonly string[]): OptionalSetting[] =>
  Object.entries(CONNECTION_LIMIT_PROPERTY_KEYS).flatMap(([setting, key]) => {
    const value = config[prefix + key];
    return value === undefined ? [] : { source: prefix + key, path: [...path, setting], value: Number(value) };
  });

/** @param inherited what the section offers if it has no options of its own */
function convertTls(
  config: Properties,
  prefix: string,
  path: readonly string[],
  inherited: TlsOffer,
  hasSecret: boolean,
): { offer: TlsOffer; settings: OptionalSetting[] } {
  const source = TLS_KEYS.map((key) => prefix + key)
    .filter((key) => key in config)
    .join(", ");
  if (source === "") return { offer: inherited, settings: [] };
  const read = (key: string): string[] => (config[prefix + key] ?? config[key] ?? "").match(/[^\s,]+/g) ?? [];
  const [versions, suites] = [read(TLS_PROPERTY_KEYS.tlsVersions), read(TLS_PROPERTY_KEYS.cipherSuites)];
  const offer = chooseOffer(versions, suites, hasSecret);
  const lost = [...versions, ...suites].filter(
    (name) => ![...offer.tlsVersions, ...offer.cipherSuites].includes(toEcdsa(name)),
  );
  const differences = [
    ...(lost.length > 0 ? [`the stack does not offer ${lost.join(", ")}`] : []),
    ...(!hasSecret && suites.some((suite) => suite !== toEcdsa(suite) && offer.cipherSuites.includes(toEcdsa(suite)))
      ? ["suites for RSA become their ECDSA equivalents, because the stack's certificates have ECDSA keys"]
      : []),
  ];
  const changes = differences.length > 0 ? [`${source}: ${differences.join("; ")}`] : [];
  // A difference needs a setting to be reported with, even if that setting only repeats the default.
  const keys = TLS_OPTION_KEYS.filter(
    (key) =>
      offer[key].join() !== inherited[key].join() &&
      // The default suites also work if only one version is enabled.
      (key === "tlsVersions" || suites.length > 0),
  );
  const written = keys.length === 0 && changes.length > 0 ? (["tlsVersions"] as const) : keys;
  return {
    offer: { ...inherited, ...Object.fromEntries(written.map((key) => [key, offer[key]])) },
    settings: written.map((key, index) => ({
      source,
      path: [...path, key],
      value: offer[key],
      changes: index === 0 ? changes : [],
    })),
  };
}

const toEcdsa = (suite: string): string => suite.replace("TLS_ECDHE_RSA_", "TLS_ECDHE_ECDSA_");

/** Keeps what the stack supports. If that leaves nothing, the stack's defaults apply, which are stronger. */
function chooseOffer(versions: readonly string[], suites: readonly string[], hasSecret: boolean): TlsOffer {
  const orElse = <T>(list: readonly T[], fallback: readonly T[]): readonly T[] => (list.length > 0 ? list : fallback);
  const enabled = orElse(
    TLS_PROTOCOL_VERSIONS.filter((version) => versions.includes(version)),
    TLS_PROTOCOL_VERSIONS,
  );
  const usable = (names: readonly string[]): string[] =>
    [...new Set(names.map(toEcdsa))].filter(
      (suite) => SUPPORTED_CIPHER_SUITES.includes(suite) && enabled.includes(cipherSuiteVersion(suite)),
    );
  const cipherSuites = orElse(usable(suites), usable(clusterTlsOffer({}).cipherSuites));
  return {
    // No client could use a version without a suite.
    tlsVersions: enabled.filter((version) => cipherSuites.some((suite) => cipherSuiteVersion(suite) === version)),
    cipherSuites: hasSecret ? withRsaEquivalents(cipherSuites) : cipherSuites,
  };
}
