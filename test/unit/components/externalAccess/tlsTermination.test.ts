import assert from "node:assert/strict";
import type { JsonObject } from "../../../../components/shared/settings/path.ts";
import { settingsProblems } from "../../../support/settings/load.ts";

const BETA = "service.beta.kubernetes.io/";
const AWS = `${BETA}aws-load-balancer-`;
const CERTIFICATE = { [`${AWS}ssl-cert`]: "arn:aws:acm:1" };
const AGAIN = { [`${AWS}backend-protocol`]: "ssl" };

const findings = (input: JsonObject) =>
  settingsProblems({ security: { mode: "scram-tls" }, ...input }).filter(({ rule }) => rule === "external-tls-ended");
const external = (access: JsonObject): JsonObject => ({
  externalAccess: { enabled: true, hostTemplate: "b{id}.corp.test", port: 9094, ...access },
});
const withPrefix = (prefix: string, values: Record<string, string>) =>
  Object.fromEntries(Object.entries(values).map(([key, value]) => [prefix + key, value]));

type Values = Record<string, string>;
/** Each row has annotations that end TLS on port 9094, and the changes with which they do not. */
const PROVIDERS: readonly (readonly [prefix: string, ends: Values, passes: Values])[] = [
  [AWS, { "ssl-cert": "a", "ssl-ports": "443, 9094" }, { "ssl-ports": "443" }],
  [AWS, { "ssl-cert": "a", "ssl-ports": "tcp-external" }, { "ssl-cert": "" }],
  [`${BETA}do-loadbalancer-`, { "certificate-id": "a", "tls-ports": "9094" }, { "tls-ports": "443" }],
  [`${BETA}do-loadbalancer-`, { "certificate-name": "a", protocol: "https" }, { type: "REGIONAL_NETWORK" }],
  [`${BETA}scw-loadbalancer-`, { "certificate-ids": "a", "http-backend-tls": "443" }, { "http-backend-tls": "true" }],
  [`${BETA}scw-loadbalancer-`, { "certificate-ids": "b" }, { "http-backend-tls": "443,9094" }],
  ["load-balancer.hetzner.cloud/", { protocol: "https" }, { protocol: "tcp" }],
  [`${BETA}oci-load-balancer-`, { "tls-secret": "a", "ssl-ports": "9094" }, { "tls-backendset-secret": "b" }],
  [`${BETA}scw-loadbalancer-`, { "certificate-ids": "a,b" }, { "certificate-ids": "443:a;80,8443:b" }],
  [`${BETA}scw-loadbalancer-`, { "certificate-ids": "443:a;80,9094:b" }, { "certificate-ids": "" }],
  [`${BETA}linode-loadbalancer-`, { "default-protocol": "https" }, { "port-9094": '{ "protocol": "tcp" }' }],
  [`${BETA}alibaba-cloud-loadbalancer-`, { "protocol-port": "tcpssl:9094" }, { "protocol-port": "tcp:9094" }],
  ["loadbalancer.openstack.org/", { "default-tls-container-ref": "a" }, { "default-tls-container-ref": "" }],
  [`${BETA}vultr-loadbalancer-`, { ssl: "a", "https-ports": "9094" }, { "ssl-pass-through": "true" }],
];

describe("a load balancer that ends TLS", () => {
  for (const [prefix, ends, passes] of PROVIDERS)
    it(`is refused with ${prefix}${JSON.stringify(ends)}`, () => {
      const paths = (values: Values) =>
        findings(external({ annotations: withPrefix(prefix, values) })).map(({ path }) => path);
      assert.deepEqual(paths(ends), [`externalAccess.annotations["${prefix}${Object.keys(ends)[0]}"]`]);
      assert.deepEqual(paths({ ...ends, ...passes }), []);
    });

  it("is refused on a listener for client certificates, even if it encrypts again", () => {
    const partners = { type: "loadBalancer", port: 9097, hostTemplate: "p{id}.corp.test" };
    const annotations = { ...CERTIFICATE, ...AGAIN };
    const withListener = (more: JsonObject) =>
      findings({ listeners: { additional: { partners: { ...partners, annotations, ...more } } } });
    const [problem] = withListener({ clientCa: "platform" });
    assert.equal(problem?.severity, "error");
    assert.equal(
      problem.remedy,
      "remove it; to present your own certificate, use listeners.additional.partners.certificate",
    );
    assert.deepEqual(withListener({}), []);
  });

  it("is found in the annotations that each Service finally gets", () => {
    const paths = (access: JsonObject) => findings(external(access)).map(({ path }) => path.split('["')[0]);
    assert.deepEqual(paths({ bootstrapAnnotations: CERTIFICATE }), ["externalAccess.bootstrapAnnotations"]);
    assert.deepEqual(paths({ brokerAnnotations: [{}, CERTIFICATE, {}] }), ["externalAccess.brokerAnnotations[1]"]);
    assert.deepEqual(paths({ annotations: AGAIN, bootstrapAnnotations: CERTIFICATE }), []);
    assert.deepEqual(paths({ annotations: CERTIFICATE, bootstrapAnnotations: AGAIN }), ["externalAccess.annotations"]);
  });

  it("is found on the port that the load balancer listens on, and on the port for MirrorMaker", () => {
    const annotations = { ...CERTIFICATE, [`${AWS}ssl-ports`]: "8443" };
    assert.equal(findings(external({ annotations, advertisedPort: 8443 })).length, 1);
    assert.equal(findings(external({ annotations, mirrorPort: 8443 })).length, 1);
  });

  it("is accepted in front of a listener without TLS", () => {
    assert.deepEqual(findings({ ...external({ annotations: CERTIFICATE }), security: { mode: "scram" } }), []);
  });
});
