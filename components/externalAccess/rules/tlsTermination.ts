/** Finds the annotations that make a load balancer end the TLS connections of a listener. */
import { additionalListenerPortName, listAdditionalListeners } from "../../../kafka/additionalListeners.ts";
import { listBrokerIds } from "../../../kafka/brokers/ids.ts";
import type { Settings } from "../../settings.ts";
import { listenerSettingPath } from "../../shared/settings/listenerPath.ts";
import { formatSettingPath } from "../../shared/settings/path.ts";
import { formatRedacted, type RuleFinding } from "../../shared/settings/problem.ts";
import type { ExternalListener } from "../externalListeners.ts";
import { externalBrokerPort } from "../listener.ts";
import { findTlsTerminations, type ServicePort, type TlsTermination } from "../tlsTermination.ts";
import { firstPerPath } from "./helpers.ts";
import { listServiceAnnotations, type ServiceAnnotation } from "./serviceAnnotations.ts";

const listServicePorts = (listener: ExternalListener): ServicePort[] => [
  {
    name: listener.name === undefined ? "tcp-external" : additionalListenerPortName(listener.name),
    port: externalBrokerPort(listener, 0),
  },
  ...(listener.mirrorPort ? [{ name: "tcp-mirror", port: listener.mirrorPort }] : []),
];

export function tlsTerminationFindings(listener: ExternalListener, settings: Settings): RuleFinding[] {
  // In front of a listener without TLS, the load balancer can provide the encryption.
  if (listener.type !== "loadBalancer" || settings.security.mode !== "scram-tls") return [];
  const needsCertificates = listAdditionalListeners(settings.listeners).some(
    ({ name, clientCa }) => name === listener.name && clientCa !== undefined,
  );
  const remove = `remove it; to present your own certificate, use ${listenerSettingPath(listener, "certificate")}`;
  const toFinding = ({ source, key, value }: ServiceAnnotation, { toEncryptAgain }: TlsTermination): RuleFinding => ({
    message: needsCertificates
      ? "The load balancer would end TLS, so the certificates of clients would never reach the brokers."
      : "The load balancer would end TLS and send plain text to the brokers, which accept only TLS.",
    path: formatSettingPath([...source, key]),
    found: formatRedacted(value, key),
    expected: "a load balancer that passes TLS on to the brokers",
    remedy: needsCertificates || toEncryptAgain === undefined ? remove : `${remove}, or add ${toEncryptAgain}`,
  });
  const services = Map.groupBy(listServiceAnnotations(listener, listBrokerIds(settings)), ({ service }) => service);
  const findings = [...services.values()].flatMap((annotations) => {
    const values = Object.fromEntries(annotations.map(({ key, value }) => [key, value]));
    return listServicePorts(listener)
      .flatMap((port) => findTlsTerminations(values, port))
      .filter(({ encryptsAgain }) => needsCertificates || encryptsAgain !== true)
      .flatMap((found) => annotations.filter(({ key }) => key === found.key).map((each) => toFinding(each, found)));
  });
  return firstPerPath(findings);
}
