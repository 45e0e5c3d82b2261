import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { buildJavaTrustStore } from "../../../../kafka/security/trustStore.ts";
import { CA_CERTIFICATE as PEM } from "../../../support/security/caCertificate.ts";

const entries = (store: Buffer): number => store.readUInt32BE(8);

describe("a Java trust store", () => {
  it("R-TLS-01 contains every certificate unchanged", () => {
    const store = buildJavaTrustStore(`${PEM}\n${PEM}`, "changeit");
    assert.equal(store.subarray(0, 8).toString("hex"), "feedfeed00000002");
    assert.equal(entries(store), 2);
    assert.ok(store.includes(new X509Certificate(PEM).raw));
  });

  it("is deterministic, and differs for another password", () => {
    assert.deepEqual(buildJavaTrustStore(PEM, "one"), buildJavaTrustStore(PEM, "one"));
    assert.notDeepEqual(buildJavaTrustStore(PEM, "one"), buildJavaTrustStore(PEM, "two"));
  });

  it("is empty if there are no certificates", () => {
    assert.equal(entries(buildJavaTrustStore("", "changeit")), 0);
  });
});
