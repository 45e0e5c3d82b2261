/** The clients' CA is rotated in three steps, and applications get each certificate and CA before they need it. */
import assert from "node:assert/strict";
import type { CaRotationPhase } from "../../components/certificates/caRotation.ts";
import { topicNames } from "../support/clients/kafkaAdmin.ts";
import { CertificatePlatform, type DeliveredCertificate } from "../support/cluster/certificatePlatform.ts";
import { readPageBlocks } from "../support/pages/clientCertificates.ts";

describe("a rotation of the clients' CA", function () {
  this.timeout(400_000);
  let test: CertificatePlatform;
  let old: DeliveredCertificate;

  const brokerUid = async () => (await test.platform.pods.get("kafka-0")).metadata?.uid;
  /** Deploys a step, and returns whether the broker restarted. */
  const rotate = async (rotation: CaRotationPhase) => {
    const uid = await brokerUid();
    test.platform.keep({ certificates: { clients: { authority: { generation: 2, rotation } } } });
    await test.platform.up();
    return (await brokerUid()) !== uid;
  };
  const assertAccepted = async ({ client }: DeliveredCertificate) => {
    assert.deepEqual(await topicNames(client), ["orders"]);
  };

  before(async () => {
    test = await CertificatePlatform.open("client-ca-rotation", { verify: { enabled: false } });
    await test.platform.up();
    old = await test.delivered();
  });
  after(() => test.close());

  it("keeps the client's certificate in the `trust` step, and delivers both broker CAs if they rotate too", async () => {
    test.platform.keep({ certificates: { authority: { generation: 2, rotation: "trust" } } });
    assert.equal(await rotate("trust"), true);
    const current = await test.delivered();
    assert.equal(current.certificate.serialNumber, old.certificate.serialNumber);
    assert.equal(current.files["ca.crt"], test.platform.outputs["ca"]);
    assert.equal(current.files["ca.crt"]?.match(/BEGIN CERTIFICATE/g)?.length, 2);
    await assertAccepted(current);
  });

  it("delivers a certificate of the new CA in the `sign` step, and accepts the old and the new certificate", async () => {
    assert.equal(await rotate("sign"), false);
    const current = await test.delivered();
    assert.deepEqual(
      [old.certificate.issuer, current.certificate.issuer],
      ["CN=kafka-clients-ca", "CN=kafka-clients-ca-2"],
    );
    await assertAccepted(old);
    await assertAccepted(current);
  });

  it("rejects the old CA's certificate after the `done` step", async () => {
    assert.equal(await rotate("done"), true);
    await test.run(readPageBlocks("Rotate the clients' CA", "sh").join(""));
    await assertAccepted(await test.delivered());
    await assert.rejects(topicNames(old.client));
  });
});
