import assert from "node:assert/strict";
import { KafkaCertificates, type KafkaCertificatesArgs } from "../../../compat/classes/certificates.ts";
import type { CaRotationPhase } from "../../../components/certificates/caRotation.ts";
import { KafkaCertManager } from "../../../components/certificates/certManager.ts";
import { platformLabels } from "../../../components/shared/labels.ts";
import { NODE_CERTIFICATE_COMMON_NAME } from "../../../kafka/security/tls.ts";
import { buildJavaTrustStore } from "../../../kafka/security/trustStore.ts";
import { testIdentity } from "../../support/mocks/fixtures.ts";
import {
  expectSecret,
  expectSecretOutput,
  inputAt,
  type RecordedResource,
  resolveOutput,
  runWithMocks,
} from "../../support/mocks/world.ts";

const DAY = 86_400_000;
const ARGS: KafkaCertificatesArgs = {
  namespace: "kafka",
  labels: platformLabels("kafka", testIdentity),
  prefix: "kafka",
  issuer: null,
  authority: { generation: 1, rotation: "done" },
  jks: false,
  duration: 90 * DAY,
  renewBefore: 30 * DAY,
  sets: { kafka: ["*.kafka-headless", "localhost"], "kafka-controller": ["*.kafka-controller-headless"] },
  deletionProtection: true,
};
const make = (change: Partial<KafkaCertificatesArgs> = {}) =>
  runWithMocks(() => new KafkaCertificates("certificates", { ...ARGS, ...change }));
const leavesOf = (found: readonly RecordedResource[]) =>
  found.filter((one) => inputAt(one, "spec.commonName") === NODE_CERTIFICATE_COMMON_NAME);
const called = (found: readonly RecordedResource[]) => found.map((one) => String(inputAt(one, "metadata.name"))).sort();

describe("KafkaCertificates", () => {
  it("R-TLS-07 creates a self-signed root Issuer, a CA and its Issuer, and protects the CA", async () => {
    const { all } = await make();
    assert.deepEqual(called(all("Issuer")), ["kafka-ca", "kafka-root"]);
    const authority = all("Certificate").find((one) => inputAt(one, "spec.isCA") === true);
    assert.ok(authority);
    assert.equal(inputAt(authority, "spec.secretName"), "kafka-ca");
    assert.equal(inputAt(authority, "spec.privateKey.rotationPolicy"), "Never", "what clients trust goes on to hold");
    assert.equal(authority.options.protect, true);
  });

  it("R-TLS-06 issues each StatefulSet a certificate for its DNS names, in a format that Kafka reads", async () => {
    const { all } = await make();
    const leaves = leavesOf(all("Certificate"));
    assert.deepEqual(called(leaves), ["kafka-certificate", "kafka-controller-certificate"]);
    const brokers = leaves.find((one) => inputAt(one, "metadata.name") === "kafka-certificate");
    assert.ok(brokers);
    assert.deepEqual(inputAt(brokers, "spec.dnsNames"), ["*.kafka-headless", "localhost"]);
    assert.deepEqual(inputAt(brokers, "spec.additionalOutputFormats"), [{ type: "CombinedPEM" }]);
    assert.equal(inputAt(brokers, "spec.privateKey.encoding"), "PKCS8");
    assert.deepEqual([inputAt(brokers, "spec.duration"), inputAt(brokers, "spec.renewBefore")], ["2160h", "720h"]);
    assert.equal(inputAt(brokers, "spec.issuerRef.name"), "kafka-ca");
  });

  it("R-TLS-03 sets renewBefore as a duration, because cert-manager 1.15 supports no percentage", async () => {
    const { all } = await make({ issuer: { name: "company", kind: "ClusterIssuer" }, renewBefore: 45 * DAY });
    const [leaf] = leavesOf(all("Certificate"));
    assert.ok(leaf);
    assert.deepEqual(
      [inputAt(leaf, "spec.renewBefore"), inputAt(leaf, "spec.renewBeforePercentage")],
      ["1080h", undefined],
    );
  });

  it("R-TLS-01 R-TLS-05 requests Java key stores with a generated password only if jks is set", async () => {
    const { all, one } = await make({ jks: true });
    expectSecret(one("Secret", "certificates-stores"), "stringData");
    for (const leaf of leavesOf(all("Certificate"))) {
      const passwordSecretRef = { name: "kafka-stores", key: "password" };
      assert.deepEqual(inputAt(leaf, "spec.keystores"), { jks: { create: true, passwordSecretRef } });
    }
    const [leaf] = leavesOf((await make()).all("Certificate"));
    assert.ok(leaf && inputAt(leaf, "spec.keystores") === undefined);
  });

  it("R-TLS-01 R-TLS-05 builds a Java trust store for users, with a different password than the nodes' key stores", async () => {
    for (const jks of [false, true]) {
      const { result, all } = await make({ jks });
      assert.deepEqual(
        all("RandomPassword").map(({ name }) => name),
        [...(jks ? ["certificates-stores-password"] : []), "certificates-truststore-password"],
      );
      const { truststore } = result;
      await expectSecretOutput(truststore.password, "password");
      const store = Buffer.from(await resolveOutput(truststore.jks, "jks"), "base64");
      const [ca, password] = [
        await resolveOutput(result.ca, "ca"),
        await resolveOutput(truststore.password, "password"),
      ];
      assert.deepEqual(store, buildJavaTrustStore(ca, password));
    }
  });

  it("R-TLS-03 rotates the CA in three steps: trust the new CA, sign with it, remove the old CA", async () => {
    const step = async (generation: number, rotation: CaRotationPhase) => {
      const { all } = await make({ authority: { generation, rotation } });
      const certificates = all("Certificate");
      const authorities = certificates.filter((one) => inputAt(one, "spec.isCA") === true);
      return {
        authorities: called(authorities),
        protected: called(authorities.filter((one) => one.options.protect)),
        signs: [...new Set(leavesOf(certificates).map((one) => inputAt(one, "spec.issuerRef.name")))],
        leaves: called(leavesOf(certificates)),
        trust: called(all("ConfigMap")),
      };
    };
    const [first, second] = [
      ["kafka-certificate", "kafka-controller-certificate"],
      ["kafka-certificate-2", "kafka-controller-certificate-2"],
    ];
    const both = ["kafka-ca", "kafka-ca-2"];
    const trust = ["kafka-trust-2-1"];
    assert.deepEqual(await step(2, "trust"), {
      authorities: both,
      protected: ["kafka-ca"],
      signs: ["kafka-ca"],
      leaves: first,
      trust,
    });
    assert.deepEqual(await step(2, "sign"), {
      authorities: both,
      protected: ["kafka-ca-2"],
      signs: ["kafka-ca-2"],
      leaves: second,
      trust,
    });
    assert.deepEqual(await step(2, "done"), {
      authorities: ["kafka-ca-2"],
      protected: ["kafka-ca-2"],
      signs: ["kafka-ca-2"],
      leaves: second,
      trust: ["kafka-trust-2"],
    });
  });

  it("R-TLS-07 reads the CA from an anchor certificate that is valid for neither servers nor clients", async () => {
    const { all } = await make();
    const anchor = all("Certificate").find((one) => inputAt(one, "metadata.name") === "kafka-ca-anchor");
    assert.ok(anchor);
    assert.deepEqual(inputAt(anchor, "spec.usages"), ["digital signature", "code signing"]);
  });

  it("R-TLS-04 uses an existing issuer for all certificates, and creates no CA", async () => {
    const { all } = await make({ issuer: { kind: "ClusterIssuer", name: "company" } });
    assert.deepEqual(all("Issuer"), []);
    for (const leaf of all("Certificate")) {
      assert.deepEqual(inputAt(leaf, "spec.issuerRef"), {
        group: "cert-manager.io",
        kind: "ClusterIssuer",
        name: "company",
      });
    }
  });
});

describe("KafkaCertManager", () => {
  it("R-TLS-08 installs cert-manager with its CRDs into a dedicated namespace", async () => {
    const { all } = await runWithMocks(() => new KafkaCertManager("cert-manager", { deletionProtection: true }));
    const [release] = all("CertManager");
    assert.ok(release);
    assert.equal(inputAt(release, "installCRDs"), true);
    assert.deepEqual(inputAt(release, "helmOptions"), { namespace: "cert-manager", createNamespace: true });
    assert.equal(release.options.protect, true);
  });
});
