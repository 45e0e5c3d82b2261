/** Derives the certificates of a stack's brokers, controllers and ZooKeeper from its settings. */

import { listAdditionalListeners } from "../kafka/additionalListeners.ts";
import { type BrokerPod, listServingBrokers, type RemovedBrokers } from "../kafka/brokers/ids.ts";
import { listBrokerSets } from "../kafka/brokers/pools.ts";
import { migrationPhaseLayout } from "../kafka/coordination.ts";
import { certificateDnsNames } from "../kafka/security/tls.ts";
import { hasControllerStatefulSet, stackLabels } from "./allNodeSets.ts";
import { clientCaObjects } from "./certificates/clientCas.ts";
import { nodeCertificateObjectsAndRefs } from "./certificates/objects.ts";
import {
  externalCertificateObjects,
  listenerCertificateObjects,
  nodeCertificateExternalHosts,
} from "./externalAccess/certificate.ts";
import { listExternalListeners } from "./externalAccess/externalListeners.ts";
import type { Settings } from "./settings.ts";
import type { Labels } from "./shared/labels.ts";
import type { PlatformObject } from "./shared/objects.ts";
import { hasZooKeeperCertificate } from "./zookeeper/ensembleTls.ts";

/**
 * Returns the objects that issue the stack's TLS certificates, together with the CA certificate and trust store.
 * @param removed the certificates must still cover these brokers, because they serve clients until they are drained
 */
export function clusterCertificates(
  settings: Settings,
  removed: RemovedBrokers,
): ReturnType<typeof nodeCertificateObjectsAndRefs> {
  const labels = stackLabels(settings, "kafka");
  const servingBrokers = listServingBrokers(settings, removed);
  const certificates = nodeCertificateObjectsAndRefs({
    prefix: settings.names.brokers,
    labels,
    // Protect the CA from deletion only if TLS is the main security mode. During a change of mode, TLS may be used only
    // by the extra listeners (`security.alongside`), and removing them must be able to delete the CA too.
    deletionProtection: settings.deletionProtection && settings.security.mode === "scram-tls",
    ...settings.certificates,
    sets: namesByCertificate(settings, servingBrokers),
  });
  return {
    ...certificates,
    objects: [
      ...certificates.objects,
      ...ownCertificateObjects(settings, servingBrokers, labels),
      ...clientCaObjects(settings, labels),
    ],
  };
}

/** Returns a Certificate for each listener that has an issuer of its own. */
function ownCertificateObjects(settings: Settings, brokers: readonly BrokerPod[], labels: Labels): PlatformObject[] {
  const { names } = settings;
  const external = listExternalListeners(settings).flatMap((listener) =>
    externalCertificateObjects({ externalAccess: listener, names }, toIds(brokers), labels),
  );
  const internal = listAdditionalListeners(settings.listeners)
    .filter(({ type }) => type === "internal")
    .flatMap((listener) => {
      // The advertised pod names are always covered by a wildcard, so `wildcard` only omits the names of single brokers.
      const namedBrokers = listener.certificate?.wildcard === true ? [] : brokers;
      const dnsNames = brokerDnsNames(settings, namedBrokers, []).filter((name) => name !== "localhost");
      return listenerCertificateObjects(listener, { brokers: names.brokers, dnsNames, labels });
    });
  return [...external, ...internal];
}

function brokerDnsNames(
  { namespace, names }: Settings,
  brokers: readonly BrokerPod[],
  external: readonly string[],
): string[] {
  const pods = brokers.map(({ pod }) => pod);
  const services = [names.bootstrap, ...names.aliases, ...pods];
  return certificateDnsNames({ namespace, pods, headless: names.headless, services, external });
}

const toIds = (brokers: readonly BrokerPod[]): number[] => brokers.map(({ id }) => id);

/**
 * Returns the host names that each StatefulSet's certificate must cover, by the name of the StatefulSet.
 * @param serving the brokers to cover. A number stands for that many brokers of the default pool.
 */
export function certificateNamesBySet(
  settings: Settings,
  serving: readonly BrokerPod[] | number,
): Record<string, readonly string[]> {
  const brokers = typeof serving === "number" ? listServingBrokers(settings, { formerBrokers: serving }) : serving;
  const byCertificate = namesByCertificate(settings, brokers);
  const brokerNames = byCertificate[settings.names.brokers] ?? [];
  const pools = listBrokerSets(settings).map(({ statefulSet }) => [statefulSet, brokerNames] as const);
  return { ...Object.fromEntries(pools), ...byCertificate };
}

/** The key is the StatefulSet after which a certificate is named. All pools use the certificate of the default pool. */
function namesByCertificate(settings: Settings, brokers: readonly BrokerPod[]): Record<string, readonly string[]> {
  const { namespace, names, controllers, zookeeper } = settings;
  const externalHosts = listExternalListeners(settings).flatMap((listener) =>
    nodeCertificateExternalHosts(listener, toIds(brokers), settings.certificates.issuer !== null),
  );
  const nodeSet = (name: string, nodeCount: number) => ({
    namespace,
    pods: Array.from({ length: nodeCount }, (_, ordinal) => `${name}-${ordinal}`),
  });
  return {
    [names.brokers]: brokerDnsNames(settings, brokers, externalHosts),
    ...(hasControllerStatefulSet(settings)
      ? {
          [names.controllers]: certificateDnsNames({
            ...nodeSet(names.controllers, controllers.replicas),
            headless: names.controllersHeadless,
            services: [],
            external: [],
          }),
        }
      : {}),
    ...(migrationPhaseLayout(settings.coordination).ensemble && hasZooKeeperCertificate(settings)
      ? {
          [names.zookeeper]: certificateDnsNames({
            ...nodeSet(names.zookeeper, zookeeper.replicas),
            headless: names.zookeeper,
            services: [names.zookeeperClient],
            external: [],
          }),
        }
      : {}),
  };
}
