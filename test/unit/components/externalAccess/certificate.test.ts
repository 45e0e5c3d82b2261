/** Tests how the external listener's certificate is requested, which pods mount it, and how the exporter reports it. */
import assert from "node:assert/strict";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createServer } from "node:tls";
import { renderStackManifests } from "../../../../cli/render/objects.ts";
import { ServedCertificateMetrics } from "../../../../components/monitoring/job/servedCertificates.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { deepMergeSettings } from "../../../../stacks/settings/merge.ts";
import { createTestCa, serverCertificate } from "../../../support/security/certificates.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const DAY = 86_400;
const STACK: SettingsInput = {
  security: { mode: "scram-tls", networkPolicies: true },
  kafka: { replicas: 3 },
  controllers: { mode: "dedicated" },
  monitoring: { enabled: true },
  externalAccess: {
    enabled: true,
    hostTemplate: "b{id}.main.corp.test",
    bootstrapHost: "kafka.main.corp.test",
    sharedHost: "kafka.corp.test",
    certificate: { issuer: { name: "public", kind: "ClusterIssuer" } },
  },
};

async function render(externalAccess: SettingsInput["externalAccess"] = {}) {
  const all = await renderStackManifests(loadTestSettings(deepMergeSettings(STACK, { externalAccess })).settings);
  const named = all.map(
    ({ kind, object }) => [`${kind} ${String(getAtPath(object, ["metadata", "name"]))}`, object] as const,
  );
  return {
    names: getAtPath(new Map(named).get("Certificate kafka-outside-certificate"), ["spec", "dnsNames"]),
    /** Returns the names of the objects that contain the text. */
    having: (text: RegExp) =>
      named
        .filter(([, object]) => text.test(JSON.stringify(object)))
        .map(([name]) => name)
        .sort(),
  };
}

describe("the address of the bootstrap load balancer", () => {
  const addresses = { bootstrap: "192.0.2.9" };
  const certifiedAddresses = async (input: SettingsInput): Promise<unknown[]> => {
    const all = await renderStackManifests(loadTestSettings(deepMergeSettings(STACK, input)).settings);
    return all.flatMap(({ object }) => getAtPath(object, ["spec", "ipAddresses"]) ?? []);
  };

  it("is in the nodes' certificate if the listener serves that certificate", async () => {
    assert.deepEqual(await certifiedAddresses({ externalAccess: { addresses, certificate: null } }), ["192.0.2.9"]);
    assert.deepEqual(await certifiedAddresses({ externalAccess: { addresses } }), []);
  });

  it("is not in the certificate if it only asks for an address from DHCP", async () => {
    const externalAccess = { addresses: { bootstrap: "0.0.0.0" }, certificate: null };
    assert.deepEqual(await certifiedAddresses({ externalAccess }), []);
  });

  it("is requested from an existing issuer only if that issuer already signs addresses", async () => {
    const certificates = { issuer: { name: "company", kind: "ClusterIssuer" } };
    const named = { addresses, certificate: null };
    assert.deepEqual(await certifiedAddresses({ certificates, externalAccess: named }), []);
    const externalAccess = { ...named, hostTemplate: "192.0.2.1{id}" };
    assert.ok((await certifiedAddresses({ certificates, externalAccess })).includes("192.0.2.9"));
  });
});

describe("the certificate for external clients", () => {
  it("R-TLS-06 lists each host, or a wildcard and the hosts that the wildcard does not cover", async () => {
    const brokers = [0, 1, 2].map((id) => `b${id}.main.corp.test`);
    assert.deepEqual((await render()).names, [...brokers, "kafka.main.corp.test", "kafka.corp.test"]);
    const issuer = { name: "public", kind: "ClusterIssuer" };
    const { names } = await render({ certificate: { issuer, wildcard: true } });
    assert.deepEqual(names, ["*.main.corp.test", "kafka.corp.test"]);
  });

  it("R-TLS-04 is mounted only by brokers, and is absent if the setting or external access is off", async () => {
    assert.deepEqual((await render()).having(/outside\.pem/), ["ConfigMap kafka-config", "StatefulSet kafka"]);
    for (const off of [{ certificate: null }, { enabled: false, sharedHost: null }])
      assert.deepEqual((await render(off)).having(/outside\.pem|outside-certificate/), []);
  });

  it("R-TLS-10 is read by the exporter, which the network policies allow to reach the listener", async () => {
    const reads = /servedPorts\\":{\\"client\\":9092,\\"external\\":9094}/;
    const letIn = /"kafka-exporter"}}}],"ports":\[{"protocol":"TCP","port":9094}/;
    const [on, off] = [await render(), await render({ certificate: null })];
    assert.deepEqual(on.having(reads), ["Deployment kafka-exporter"]);
    assert.deepEqual(on.having(letIn), ["NetworkPolicy kafka-platform-access"]);
    assert.deepEqual([off.having(reads), off.having(letIn)], [[], []]);
  });

  it("R-TLS-10 has its validity reported even after it has expired, and a closed port is logged once", async () => {
    const server = createServer({ ...serverCertificate(createTestCa("test"), "kafka", ["b0.corp.test"], [-47, -1]) });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const lines: string[] = [];
    const served = new ServedCertificateMetrics((line) => lines.push(line), {
      external: (server.address() as AddressInfo).port,
    });
    const cluster = {
      call: () => Promise.resolve({ brokers: [{ nodeId: 4, host: "127.0.0.1" }] }),
    } as unknown as KafkaClusterClient;
    const days = async () => {
      await served.look(cluster);
      const samples = served.families().flatMap((family) => family.samples);
      return samples.map(([labels, seconds]) => [labels, Math.round((seconds - Date.now() / 1000) / DAY)]);
    };
    const labels = { broker: "4", listener: "external" };
    try {
      assert.deepEqual(await days(), [
        [labels, -47],
        [labels, -1],
      ]);
    } finally {
      server.close();
    }
    assert.deepEqual([await days(), await days(), lines.length], [[], [], 1]);
  });
});
