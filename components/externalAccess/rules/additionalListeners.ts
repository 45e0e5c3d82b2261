/** Rules for what additional listeners require of a stack, and for what two listeners must not share. */

import { isAnonymousListener, listAdditionalListeners } from "../../../kafka/additionalListeners.ts";
import { listBrokers } from "../../../kafka/brokers/brokers.ts";
import { listBrokerIds, listBrokerPods } from "../../../kafka/brokers/ids.ts";
import { migrationPhaseLayout } from "../../../kafka/coordination.ts";
import { ipVersion } from "../../../kafka/values/ipVersion.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { listenerPathSegments, listenerSettingPath } from "../../shared/settings/listenerPath.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import type { ExternalListener } from "../externalListeners.ts";
import { isUnspecifiedAddress, isValidHost } from "../hosts.ts";
import { externalBrokerHost, listenerServiceName } from "../listener.ts";
import { findRepeatsAcrossListeners, firstPerPath, forEachExternalListener, setTextRemedy } from "./helpers.ts";

const FIRST_SUPPORTED_MAJOR_VERSION = 4;
const MAX_SERVICE_NAME_LENGTH = 63;

const additionalListenerPaths = ({ listeners }: Settings): string[] =>
  listAdditionalListeners(listeners).map((listener) => listenerSettingPath(listener));

function unsupportedClusterFindings(settings: Settings): RuleFinding[] {
  const { version } = settings.kafka;
  const hasZooKeeper = migrationPhaseLayout(settings.coordination).ensemble;
  if (!hasZooKeeper && !(Number.parseInt(version, 10) < FIRST_SUPPORTED_MAJOR_VERSION)) return [];
  const migrate = hasZooKeeper ? "migrated to KRaft (docs/guides/zookeeper-to-kraft.md) and " : "";
  return additionalListenerPaths(settings).map((path) => ({
    path,
    found: `a listener on Kafka ${version}${hasZooKeeper ? " with ZooKeeper" : ""}`,
    expected: "Kafka 4.0 or later, with KRaft",
    remedy: `remove ${path} until you have ${migrate}upgraded Kafka (docs/upgrading.md)`,
  }));
}

/** Returns the names of a listener's Services, each with the setting from which the name starts. */
export const listListenerServices = (listener: ExternalListener, settings: Settings) => [
  { name: listenerServiceName(listener, settings.names.bootstrap), setting: "names.bootstrap" },
  ...listBrokerPods(settings).map(({ pod }) => ({
    name: listenerServiceName(listener, pod),
    setting: "names.brokers",
  })),
];

/** Blames the listener's name, because a running stack cannot change the other parts of a Service's name. */
function longNameFindings(listener: ExternalListener, settings: Settings): RuleFinding[] {
  const [longest] = listListenerServices(listener, settings).toSorted((a, b) => b.name.length - a.name.length);
  if (listener.name === undefined || longest === undefined) return [];
  const excess = longest.name.length - MAX_SERVICE_NAME_LENGTH;
  if (excess <= 0) return [];
  const room = listener.name.length - excess;
  const remedy =
    room > 0
      ? `give the listener a shorter name, such as ${listener.name.slice(0, room)}`
      : `remove the listener; in a new stack, you can shorten ${longest.setting} instead`;
  // A pool that is being added is easier to rename than a listener that has clients.
  const pool = listBrokers(settings).find(({ pod }) => listenerServiceName(listener, pod) === longest.name)?.pool.name;
  const renamePool =
    pool !== undefined && pool.length > excess
      ? `if pool ${pool} is new, shorten its name to ${pluralize(pool.length - excess, "character")}; otherwise `
      : "";
  return [
    {
      path: listenerSettingPath(listener),
      found: `the Service name ${longest.name}, which has ${longest.name.length} characters`,
      expected: `at most ${MAX_SERVICE_NAME_LENGTH} characters`,
      remedy: renamePool + remedy,
    },
  ];
}

function listHosts(listener: ExternalListener, brokerIds: readonly number[]) {
  const brokers = brokerIds.map((id) => ({
    key: "hostTemplate" as const,
    host: externalBrokerHost(listener, id),
  }));
  const others = (["bootstrapHost", "sharedHost"] as const).map((key) => ({ key, host: listener[key] ?? "" }));
  // The rule `external-host-invalid` reports a value that is not a host at all.
  return [...brokers, ...others].filter(({ key, host }) => isValidHost(key, host));
}

function sharedHostFindings(settings: Settings): RuleFinding[] {
  const repeats = findRepeatsAcrossListeners(
    settings,
    (listener) => listHosts(listener, listBrokerIds(settings)),
    ({ host }) => host.toLowerCase(),
  );
  return repeats.map(({ listener, earlier, item: { key, host } }) => ({
    path: listenerSettingPath(listener, key),
    found: `${JSON.stringify(host)}, which is also a host of ${listenerSettingPath(earlier)}`,
    expected: "a host that no other listener uses",
    remedy:
      ipVersion(host) === 0 && listener[key] !== null
        ? setTextRemedy([...listenerPathSegments(listener), key], `${listener.name}-${listener[key]}`)
        : "give each listener its own hosts",
  }));
}

function listRequestedAddresses({ type, addresses }: ExternalListener) {
  const all = [
    ...(addresses.bootstrap === null ? [] : [{ key: "bootstrap", address: addresses.bootstrap }]),
    ...addresses.brokers.map((address) => ({ key: "brokers", address })),
  ];
  return type === "loadBalancer" ? all.filter(({ address }) => !isUnspecifiedAddress(address)) : [];
}

const sharedAddressFindings = (settings: Settings): RuleFinding[] =>
  findRepeatsAcrossListeners(settings, listRequestedAddresses, ({ address }) => address).map(
    ({ listener, earlier, item: { key, address } }) => ({
      path: listenerSettingPath(listener, "addresses", key),
      found: `${address}, which ${listenerSettingPath(earlier)} also requests`,
      expected: "an address that no other listener requests",
      remedy: "reserve other addresses, or allow this rule if your provider lets Services share an address",
    }),
  );

export const ADDITIONAL_LISTENER_RULES: readonly SettingsRule[] = [
  {
    id: "additional-listener-without-tls",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "To use an additional listener, the security mode must be `scram-tls`, because such a listener relies on the certificates and the ACLs of that mode.",
    check: (settings) => {
      const { mode } = settings.security;
      if (mode === "scram-tls") return [];
      return additionalListenerPaths(settings).map((path) => ({
        path,
        found: `a listener, with security.mode=${mode}`,
        expected: "security.mode scram-tls",
        remedy: `set security.mode=scram-tls, or remove ${path}`,
      }));
    },
  },
  {
    id: "additional-listener-old-kafka",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "To use an additional listener, the stack must run Kafka 4.0 or later, without ZooKeeper.",
    check: unsupportedClusterFindings,
  },
  {
    id: "listener-name-too-long",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A listener's name must be short enough for the names of its Services, which Kubernetes limits to 63 characters.",
    check: forEachExternalListener(longNameFindings),
  },
  {
    id: "listener-host-shared",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "Two listeners must not share a host, because its DNS record can point to only one of their load balancers.",
    check: (settings) => firstPerPath(sharedHostFindings(settings)),
  },
  {
    id: "listener-address-shared",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Two listeners should not request the same address, because most providers give it to only one load balancer.",
    check: (settings) => firstPerPath(sharedAddressFindings(settings)),
  },
  {
    id: "listener-namespaces-unenforced",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A stack that limits a listener to some namespaces should have network policies, because nothing else enforces the limit.",
    check: ({ listeners, security }) =>
      listAdditionalListeners(listeners)
        .filter(({ type, namespaces }) => type === "internal" && namespaces !== undefined && !security.networkPolicies)
        // For these listeners, the rule `anonymous-listener-exposed` reports an error.
        .filter((listener) => !isAnonymousListener(listener))
        .map((listener) => {
          const path = listenerSettingPath(listener, "namespaces");
          return {
            path,
            found: "a list of namespaces, with security.networkPolicies=false",
            expected: "network policies",
            remedy: `set security.networkPolicies=true, or remove ${path}`,
          };
        }),
  },
];
