/** A certificate for the external listener alone, from an issuer that clients outside trust already, such as a public one. */
import { certManagerObject, READY } from "../certificates/clusterCas.ts";
import { KEY_PAIR } from "../certificates/objects.ts";
import type { Labels } from "../shared/labels.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { externalHosts } from "./listener.ts";
import type { ExternalServices } from "./objects.ts";

/** What it follows from; {@link Settings} fits. */
interface Input {
  readonly externalAccess: ExternalServices;
  readonly names: { readonly brokers: string };
}

/** Name of the Certificate and of its Secret; undefined where the listener serves the nodes' certificate. */
export const outsideCertificate = ({ externalAccess: { enabled, certificate }, names }: Input): string | undefined =>
  enabled && certificate ? `${names.brokers}-outside-certificate` : undefined;

/** `b0.example.com` → `*.example.com`: a wildcard stands for exactly one label. */
export const wildcardOf = (host: string): string => host.replace(/^[^.]*/, "*");

/** Hosts that the brokers' wildcard covers are left out: Let's Encrypt refuses an order that has both. */
function dnsNames(access: ExternalServices, replicas: number): string[] {
  const hosts = externalHosts(access, replicas).map((host) => host.toLowerCase());
  const wildcard = access.certificate?.wildcard === true ? wildcardOf(hosts[0] ?? "") : undefined;
  return [...new Set(hosts.map((host) => (wildcardOf(host) === wildcard ? wildcard : host)))];
}

/**
 * Brokers wait until it is Ready, so a new one starts with a certificate that has its host. It asks for no common name, lifetime or
 * client usage, as public issuers decide these. cert-manager then renews it when a third of the lifetime that it got is left.
 * @param replicas brokers that serve clients during this `up`
 */
export function outsideCertificateObjects(input: Input, replicas: number, labels: Labels): PlatformObject[] {
  const name = outsideCertificate(input);
  if (name === undefined) return [];
  const spec = {
    secretName: name,
    dnsNames: dnsNames(input.externalAccess, replicas),
    ...KEY_PAIR,
    usages: ["digital signature", "server auth"],
    issuerRef: { group: "cert-manager.io", ...input.externalAccess.certificate?.issuer },
  };
  return [certManagerObject("Certificate", { id: "outside", name, labels, ...READY }, spec)];
}
