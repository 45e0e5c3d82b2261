import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { buildJavaTrustStore } from "../../../../kafka/security/trustStore.ts";
import { CA_CERTIFICATE as PEM } from "../../../support/security/caCertificate.ts";

const entries = (store: Buffer): number => store.readUInt32BE(8);

describe("a Java key store of who to trust", () => {
  it("R-TLS-01 holds every certificate, as it is", () => {
    const store = buildJavaTrustStore(`${PEM}\n${PEM}`, "changeit");
    assert.equal(store.subarray(0, 8).toString("hex"), "feedfeed00000002");
    assert.equal(entries(store), 2);
    assert.ok(store.includes(new X509Certificate(PEM).raw));
  });

  it("is the same for the same, and another one for another password", () => {
    assert.deepEqual(buildJavaTrustStore(PEM, "one"), buildJavaTrustStore(PEM, "one"));
    assert.notDeepEqual(buildJavaTrustStore(PEM, "one"), buildJavaTrustStore(PEM, "two"));
  });

  it("is empty where there is nobody to trust", () => {
    assert.equal(entries(buildJavaTrustStore("", "changeit")), 0);
  });
});
