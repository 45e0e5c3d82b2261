import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { planPodChanges } from "../../../../stacks/state/restartPlan.ts";
import { CA_CERTIFICATE } from "../../../support/security/caCertificate.ts";
import { createTestCa } from "../../../support/security/certificates.ts";
import {
  certificateListenerSettings,
  WITHOUT_COMPANY_CA,
  WITHOUT_PLATFORM_CA,
} from "../../../support/settings/certificateListeners.ts";
import type { SetValues } from "../../../support/settings/load.ts";

const COMPANY_CA = "certificates.clients.companyCas.company";

/** Returns the reasons of each pod set that restarts, by its role. */
const restarts = (before: SetValues, after: SetValues): Record<string, readonly string[]> =>
  Object.fromEntries(
    planPodChanges(flattenAppliedSettings(certificateListenerSettings(before)), certificateListenerSettings(after))
      .filter(({ restart }) => restart)
      .map(({ role, reasons }) => [role, reasons]),
  );

describe("the restarts for client certificates", () => {
  it("affect only the brokers when a listener gets clientCa", () => {
    const scram = { ...WITHOUT_COMPANY_CA, "listeners.additional.apps.clientCa": null };
    assert.deepEqual(restarts(scram, WITHOUT_COMPANY_CA), {
      brokers: ['listeners.additional.apps.clientCa: none → "platform"'],
    });
  });

  it("include the controllers for the first and the last listener with a company's CA, because of their audit log", () => {
    assert.deepEqual(Object.keys(restarts(WITHOUT_COMPANY_CA, {})), ["controllers", "brokers"]);
    assert.deepEqual(Object.keys(restarts({}, WITHOUT_COMPANY_CA)), ["controllers", "brokers"]);
    assert.deepEqual(Object.keys(restarts({}, { "listeners.additional.apps.clientCa": "company" })), ["brokers"]);
    assert.deepEqual(Object.keys(restarts(WITHOUT_PLATFORM_CA, {})), ["brokers"]);
  });

  it("happen in the first and the last step of a rotation, also if the stack had no certificates.clients", () => {
    const first = { "listeners.additional.partners": null, "certificates.clients.companyCas": null };
    const step = (rotation: string) => ({ ...first, "certificates.clients.authority": { generation: 2, rotation } });
    const path = "certificates.clients.authority";
    assert.deepEqual(restarts(WITHOUT_COMPANY_CA, step("trust")), {
      brokers: [`${path}.generation: none → 2`, `${path}.rotation: none → "trust"`],
    });
    assert.deepEqual(restarts(step("trust"), step("sign")), {});
    assert.deepEqual(restarts(step("sign"), step("done")), { brokers: [`${path}.rotation: "sign" → "done"`] });
  });

  it("follow a change of a company's certificates, which the plan shows by subject and fingerprint", () => {
    const { cert } = createTestCa("Issuing CA 2");
    const shown = (subject: string, pem: string) =>
      `"CN=${subject} (SHA-256 ${new X509Certificate(pem).fingerprint256.slice(0, 23)}…)"`;
    const [old, added] = [shown("another authority", CA_CERTIFICATE), shown("Issuing CA 2", cert)];
    const both = { [COMPANY_CA]: `${CA_CERTIFICATE}\n${cert}` };
    assert.deepEqual(restarts({}, both), { brokers: [`${COMPANY_CA}: [${old}] → [${old},${added}]`] });
    assert.deepEqual(restarts(both, { [COMPANY_CA]: `# The newest comes first.\n${cert}${CA_CERTIFICATE}` }), {});
  });

  it("are not triggered by users, certificate lifetimes or a CA that no listener uses", () => {
    const change = {
      "users.items.orders": { certificate: true, certificateSubjects: { company: ["CN=orders"] } },
      "certificates.clients.duration": "400d",
      "certificates.clients.companyCas.other": createTestCa("other").cert,
    };
    assert.deepEqual(restarts({}, change), {});
  });
});
