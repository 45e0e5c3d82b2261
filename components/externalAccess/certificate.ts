/** A dedicated certificate for a listener, from an issuer that its clients already trust, such as a public CA. */
import { listenerCertificateName } from "../../kafka/security/listenerCertificates.ts";
import { ipVersion } from "../../kafka/values/ipVersion.ts";
import { CERTIFICATE_KEY_SPEC } from "../certificates/certificateSpec.ts";
import { certManagerObject, WAIT_FOR_READY } from "../certificates/clusterCas.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { isUnspecifiedAddress } from "./hosts.ts";
import { allExternalHosts, type BrokerIdsOrCount } from "./listener.ts";
import type { ExternalAccessConfig } from "./objects.ts";

/** The subset of {@link Settings} that determines the certificate. `externalAccess` may be any external listener. */
interface Input {
  readonly externalAccess: ExternalAccessConfig;
  readonly names: { readonly brokers: string };
}

/** Returns the name of an external listener's Certificate and its Secret, or undefined if it has no issuer. */
export const externalCertificateName = ({ externalAccess: listener, names }: Input): string | undefined =>
  listener.enabled && listener.certificate?.issuer ? listenerCertificateName(names.brokers, listener.name) : undefined;

/**
 * Returns the external hosts and addresses that the nodes' certificate must cover. It covers the hosts even if
 * the listener has its own certificate, because when that setting is added, each broker serves the nodes' certificate
 * until it has restarted.
 *
 * The bootstrap address is omitted if the listener serves another certificate. It is also omitted for an existing
 * issuer that so far signs only DNS names, because many issuers reject IP addresses, and the brokers would then get no
 * certificate at all.
 */
export function nodeCertificateExternalHosts(
  access: ExternalAccessConfig,
  brokers: BrokerIdsOrCount,
  hasExistingIssuer: boolean,
): string[] {
  const hosts = allExternalHosts(access, brokers);
  const address = access.addresses.bootstrap ?? "";
  if (ipVersion(address) === 0 || isUnspecifiedAddress(address)) return hosts;
  const isServed = access.enabled && access.type === "loadBalancer" && !access.certificate;
  const canBeSigned = !hasExistingIssuer || hosts.some((host) => ipVersion(host) !== 0);
  return isServed && canBeSigned ? [...hosts, address] : hosts;
}

/** Turns `b0.example.com` into `*.example.com`. A wildcard matches exactly one label. */
export const toWildcardHost = (host: string): string => host.replace(/^[^.]*/, "*");

/** Omits hosts that the brokers' wildcard covers, because Let's Encrypt rejects an order that contains both. */
function dnsNames(access: ExternalAccessConfig, brokers: BrokerIdsOrCount): string[] {
  const hosts = allExternalHosts(access, brokers).map((host) => host.toLowerCase());
  const wildcard = access.certificate?.wildcard === true ? toWildcardHost(hosts[0] ?? "") : undefined;
  return [...new Set(hosts.map((host) => (toWildcardHost(host) === wildcard ? wildcard : host)))];
}

/**
 * Returns the Certificate of an external listener, if it has an issuer.
 * @param brokers the brokers that serve clients during this deployment
 */
export function externalCertificateObjects(input: Input, brokers: BrokerIdsOrCount, labels: Labels): PlatformObject[] {
  const { externalAccess: listener, names } = input;
  if (!listener.enabled) return [];
  return listenerCertificateObjects(listener, {
    brokers: names.brokers,
    dnsNames: dnsNames(listener, brokers),
    labels,
  });
}

/**
 * Returns the Certificate of any listener, if it has an issuer. Brokers wait until it is Ready, so a new broker starts
 * with a certificate that covers its host. It requests no common name, lifetime or client usage, because public issuers
 * decide these. cert-manager renews it when a third of its lifetime is left.
 */
export function listenerCertificateObjects(
  listener: Pick<ExternalAccessConfig, "name"> & { readonly certificate?: ExternalAccessConfig["certificate"] },
  args: { readonly brokers: string; readonly dnsNames: readonly string[]; readonly labels: Labels },
): PlatformObject[] {
  const issuer = listener.certificate?.issuer;
  if (issuer === undefined) return [];
  const id = listener.name === undefined ? "outside" : `outside-${listener.name}`;
  const name = listenerCertificateName(args.brokers, listener.name);
  const spec = {
    secretName: name,
    dnsNames: args.dnsNames,
    ...CERTIFICATE_KEY_SPEC,
    usages: ["digital signature", "server auth"],
    issuerRef: { group: "cert-manager.io", ...issuer },
  };
  return [certManagerObject("Certificate", { id, name, labels: args.labels, ...WAIT_FOR_READY }, spec)];
}
