/** The certificate of the external listener: a listener that can serve it, and hosts that it can name. */
import { ipVersion } from "../../kafka/values/ipVersion.ts";
import { ERROR, type Rule } from "../rule.ts";
import { outsideCertificate } from "./certificate.ts";
import { externalHosts } from "./listener.ts";

const PATH = "externalAccess.certificate";
/** The id is in the first label alone, and two more labels follow: clients accept no wildcard before a top-level domain. */
const FITS_WILDCARD = /^[^.]+(?:\.[^.{]+){2,}$/;

export const OUTSIDE_CERTIFICATE_RULES: readonly Rule[] = [
  {
    id: "outside-certificate-without-tls",
    severity: ERROR,
    overridable: false,
    summary: "A certificate for clients outside needs a listener with TLS.",
    check: (settings) =>
      outsideCertificate(settings) === undefined || settings.security.mode === "scram-tls"
        ? []
        : [
            {
              path: PATH,
              found: `set, with security.mode=${settings.security.mode}`,
              expected: "scram-tls: no other mode serves a certificate",
              remedy: `set security.mode=scram-tls, or leave ${PATH} out`,
            },
          ],
  },
  {
    id: "outside-certificate-hosts",
    severity: ERROR,
    overridable: false,
    summary: "A certificate for clients outside is for DNS names, and its wildcard covers every broker.",
    check: (settings) => {
      if (outsideCertificate(settings) === undefined) return [];
      const { externalAccess: access, kafka } = settings;
      const address = externalHosts(access, kafka.replicas).find((host) => ipVersion(host) !== 0);
      if (address !== undefined) {
        const remedy = `give every external host a DNS name, or leave ${PATH} out: the nodes' certificate can have addresses`;
        return [{ path: PATH, found: `set, with the address ${address} as a host`, expected: "DNS names", remedy }];
      }
      const { certificate, hostTemplate } = access;
      if (certificate?.wildcard !== true || hostTemplate === null || FITS_WILDCARD.test(hostTemplate)) return [];
      return [
        {
          path: `${PATH}.wildcard`,
          found: `true, with hostTemplate ${JSON.stringify(hostTemplate)}`,
          expected: "a template such as b{id}.example.com: a wildcard stands for the first label, before two or more",
          remedy: `set ${PATH}.wildcard=false`,
        },
      ];
    },
  },
];
