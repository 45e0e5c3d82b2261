/** Recognizes the annotations with which a load balancer ends TLS itself, instead of passing connections on. */
import { AWS_ANNOTATION_PREFIX as AWS } from "./providerAnnotations.ts";

type Annotations = Readonly<Record<string, string>>;

export interface ServicePort {
  readonly name: string;
  readonly port: number;
}

export interface TlsTermination {
  /** The annotation that switches it on. */
  readonly key: string;
  /** Whether the load balancer opens a new TLS connection to the broker. */
  readonly encryptsAgain?: boolean;
  /** The annotation with which it would do so, if it needs no other setup. */
  readonly toEncryptAgain?: string;
}

type Detector = (annotations: Annotations, port: ServicePort) => TlsTermination | false;

const BETA = "service.beta.kubernetes.io/";

const listItems = (text = ""): string[] => text.split(",").flatMap((item) => item.trim().toLowerCase() || []);
const hasPort = (text: string | undefined, { port }: ServicePort): boolean => listItems(text).includes(String(port));
const isSet = (text: string | undefined): boolean => listItems(text).length > 0;
const isHttps = (text = ""): boolean => /^(?:https|http2|http3)$/i.test(text);

const aws: Detector = (annotations, port) => {
  const key = `${AWS}ssl-cert`;
  const ports = listItems(annotations[`${AWS}ssl-ports`]);
  const isSelected = ports.length === 0 || ["*", port.name, String(port.port)].some((item) => ports.includes(item));
  const backend = `${AWS}backend-protocol`;
  return (
    isSet(annotations[key]) &&
    isSelected && { key, encryptsAgain: annotations[backend] === "ssl", toEncryptAgain: `${backend}: ssl` }
  );
};

/** With a certificate and no list of ports, DigitalOcean ends TLS on port 443. Its network load balancers never do. */
const digitalOcean: Detector = (annotations, port) => {
  const read = (suffix: string): string | undefined => annotations[`${BETA}do-loadbalancer-${suffix}`];
  if (read("type") === "REGIONAL_NETWORK") return false;
  const suffix = ["certificate-id", "certificate-name"].find((each) => isSet(read(each)));
  const isSelected =
    isHttps(read("protocol")) || hasPort(read("tls-ports") ?? "443", port) || hasPort(read("http2-ports"), port);
  return suffix !== undefined && isSelected && { key: `${BETA}do-loadbalancer-${suffix}` };
};

const hetzner: Detector = (annotations) => {
  const key = "load-balancer.hetzner.cloud/protocol";
  return isHttps(annotations[key]) && { key };
};

/** Oracle's network load balancers ignore these annotations. */
const oracle: Detector = (annotations, port) => {
  const read = (suffix: string): string | undefined => annotations[`${BETA}oci-load-balancer-${suffix}`];
  return (
    annotations["oci.oraclecloud.com/load-balancer-type"] !== "nlb" &&
    hasPort(read("ssl-ports"), port) &&
    isSet(read("tls-secret")) && {
      key: `${BETA}oci-load-balancer-tls-secret`,
      encryptsAgain: isSet(read("tls-backendset-secret")),
    }
  );
};

/** The value is either a list of certificates for all ports, or has the form `443,9094:<id>;9095:<id>`. */
const scaleway: Detector = (annotations, port) => {
  const key = `${BETA}scw-loadbalancer-certificate-ids`;
  const entries = (annotations[key] ?? "").split(";").map((entry) => entry.split(":"));
  // Despite its name, this annotation is also applied to a backend that uses TCP.
  const backendTls = annotations[`${BETA}scw-loadbalancer-http-backend-tls`] ?? "";
  const encryptsAgain = /^(?:true|\*)$/i.test(backendTls) || hasPort(backendTls, port);
  return (
    entries.some(([first, ids]) => (ids === undefined ? isSet(first) : hasPort(first, port))) && { key, encryptsAgain }
  );
};

/** A port's own annotation is a JSON object, whose protocol replaces the default. */
const linode: Detector = (annotations, { port }) => {
  const ownKey = `${BETA}linode-loadbalancer-port-${port}`;
  const own = /"protocol"\s*:\s*"(\w+)"/.exec(annotations[ownKey] ?? "")?.[1];
  const key = own === undefined ? `${BETA}linode-loadbalancer-default-protocol` : ownKey;
  return isHttps(own ?? annotations[key]) && { key };
};

const alibaba: Detector = (annotations, { port }) => {
  const key = ["alibaba-cloud", "alicloud"]
    .map((prefix) => `${BETA}${prefix}-loadbalancer-protocol-port`)
    .find((each) => listItems(annotations[each]).some((item) => item === `https:${port}` || item === `tcpssl:${port}`));
  return key !== undefined && { key };
};

const openStack: Detector = (annotations) => {
  const key = "loadbalancer.openstack.org/default-tls-container-ref";
  return isSet(annotations[key]) && { key };
};

const vultr: Detector = (annotations, port) => {
  const read = (suffix: string): string | undefined => annotations[`${BETA}vultr-loadbalancer-${suffix}`];
  return (
    isSet(read("ssl")) &&
    read("ssl-pass-through") !== "true" &&
    hasPort(read("https-ports"), port) && { key: `${BETA}vultr-loadbalancer-ssl` }
  );
};

const DETECTORS = [aws, digitalOcean, hetzner, oracle, scaleway, linode, alibaba, openStack, vultr];

/** Returns how the providers whose annotations a Service has would end TLS on one of its ports. */
export const findTlsTerminations = (annotations: Annotations, port: ServicePort): TlsTermination[] =>
  DETECTORS.flatMap((detect) => detect(annotations, port) || []);
