/** Tests the output of the plan, `rotate` and `topic` for users and listeners with client certificates. */
import assert from "node:assert/strict";
import { formatConnectionGuide } from "../../../../cli/start/connectionGuide.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { findRiskyChanges } from "../../../../deploy/affected/changes.ts";
import { summarizeTopicUsage } from "../../../../deploy/cluster/topics/usage.ts";
import { stepCommandOf } from "../../../../deploy/steps/statuses.ts";
import { listMultiStepProcedures } from "../../../../deploy/steps/steps.ts";
import { flattenAppliedSettings, toAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { formatUserPlan } from "../../../../stacks/state/users/userPlan.ts";
import { createTestCa } from "../../../support/security/certificates.ts";
import { AWKWARD_SUBJECT, certificateStack, type UserItems } from "../../../support/settings/certificateUsers.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const stack = (users: UserItems, change?: SettingsInput, companyCa = "") =>
  uncheckedSettings(certificateStack(companyCa, users, change));
const asApplied = (settings: ReturnType<typeof stack>) => toAppliedSettings(flattenAppliedSettings(settings));
const orders = (more: UserItems[string] = {}): UserItems => ({
  orders: { certificate: true, password: false, ...more },
});
const billing = (...company: string[]): UserItems => ({
  billing: { certificateSubjects: { company }, password: false },
});

describe("the plan of users with certificates", () => {
  const lines = (before: UserItems, after: UserItems) => formatUserPlan(asApplied(stack(before)), stack(after));

  it("lists the certificates that gain access", () => {
    assert.deepEqual(lines({}, orders()), ["orders: new, and can log in with the certificate of generation 1"]);
    assert.deepEqual(lines({ orders: {} }, { orders: { certificate: true } }), [
      "orders: can log in with the certificate of generation 1",
    ]);
    assert.deepEqual(lines(billing("CN=a"), billing("CN=a", AWKWARD_SUBJECT)), [
      `billing: can log in with the certificates of CA company for "${AWKWARD_SUBJECT}"`,
    ]);
    assert.deepEqual(lines(billing("CN=a", AWKWARD_SUBJECT), billing(AWKWARD_SUBJECT, "CN=a")), []);
  });

  it("lists the certificates that lose access", () => {
    const overlap = orders({ credential: { generation: 2, keepPrevious: true } });
    assert.deepEqual(lines(orders(), overlap), ["orders: can log in with the certificate of generation 2"]);
    assert.deepEqual(lines(overlap, orders({ credential: { generation: 2 } })), [
      "orders: loses the certificate of generation 1",
    ]);
    assert.deepEqual(lines(billing("CN=a", "CN=b"), billing("CN=a")), [
      'billing: loses the certificates of CA company for "CN=b"',
    ]);
  });

  it("reports that an omitted user loses its certificates", () => {
    assert.deepEqual(lines({ ...orders(), other: {} }, {}), [
      "orders: is no longer in the stack file, so it loses the certificate of generation 1",
    ]);
  });

  it("lists the certificates that a locked user loses", () => {
    const locked = orders({ state: "locked" });
    assert.deepEqual(lines(locked, orders({ credential: { generation: 2 } })), [
      "orders: loses the certificate of generation 1",
      "orders: unlocked, and can log in with the certificate of generation 2",
    ]);
    assert.deepEqual(lines(locked, {}), lines(orders(), {}));
  });

  it("reports that the certificates of a locked or removed user can still connect", () => {
    for (const state of ["locked", "absent"] as const) {
      assert.match(lines(orders(), orders({ state })).join(), /its certificates can still connect/);
      assert.doesNotMatch(lines({ orders: {} }, { orders: { state } }).join(), /certificate/);
    }
  });
});

describe("changes that affect the clients of a listener with clientCa", () => {
  const titles = (before: ReturnType<typeof stack>, after: ReturnType<typeof stack>) =>
    findRiskyChanges([asApplied(before)], asApplied(after)).map(({ title }) => title);

  it("include another CA, and a change from passwords to certificates", () => {
    const withApps = (clientCa?: string) =>
      uncheckedSettings({
        preset: "none",
        security: { mode: "scram-tls" },
        listeners: { additional: { apps: { type: "internal", port: 9096, ...(clientCa ? { clientCa } : {}) } } },
      });
    assert.deepEqual(titles(withApps("platform"), withApps("company")), [
      "Listener apps on port 9096 accepts client certificates from CA company instead of platform",
    ]);
    assert.deepEqual(titles(withApps(), withApps("platform")), ["Listener apps on port 9096 changes to SSL"]);
  });

  it("include a company's CA certificate that is dropped, but not one that is added", () => {
    const [old, successor] = [createTestCa("old").cert, createTestCa("successor").cert];
    const trusting = (pem: string) => stack({}, {}, pem);
    assert.deepEqual(titles(trusting(old), trusting(successor + old)), []);
    assert.deepEqual(titles(trusting(successor + old), trusting(successor)), [
      "Listener partners on port 9097 stops trusting a certificate of CA company",
    ]);
  });

  it("include only the last step of a rotation of the platform's CA", () => {
    const at = (rotation: "trust" | "sign" | "done") =>
      stack({}, { certificates: { clients: { authority: { generation: 2, rotation } } } });
    assert.deepEqual([...titles(stack({}), at("trust")), ...titles(at("trust"), at("sign"))], []);
    assert.deepEqual(titles(at("sign"), at("done")), [
      "Listener apps on port 9096 stops trusting a certificate of CA platform",
    ]);
  });
});

describe("rotate", () => {
  const procedure = (name: string, settings: ReturnType<typeof stack>) =>
    listMultiStepProcedures(settings).find((found) => found.name === name);

  it("offers the clients' CA only if a listener trusts it", () => {
    assert.deepEqual(procedure("client-ca", stack({}))?.forward?.changes, [
      [["certificates", "clients", "authority"], { generation: 2, rotation: "trust" }],
    ]);
    assert.deepEqual(stepCommandOf("client-ca"), ["rotate", "client-ca"]);
    const companyOnly = stack({}, { listeners: { additional: { apps: { clientCa: "company" } } } });
    assert.equal(procedure("client-ca", companyOnly), undefined);
  });

  it("describes which credentials a new generation replaces, and offers no rotation for a company's certificates", () => {
    const does = (users: UserItems) => procedure(`user/${Object.keys(users).join()}`, stack(users))?.forward?.does;
    assert.equal(does(orders()), "creates a new certificate; the old certificate stays valid");
    assert.equal(
      does(orders({ password: true })),
      "creates a new password and certificate; the old password and certificate stay valid",
    );
    assert.equal(does(billing("CN=a")), undefined);
  });
});

describe("the users of a topic", () => {
  it("are listed by name instead of by certificate, unless no user has the certificate", () => {
    const users = { ...orders({ credential: { generation: 2, keepPrevious: true } }), ...billing(AWKWARD_SUBJECT) };
    const logins = ["cert:orders:1", "cert:orders:2", `dn:company:${AWKWARD_SUBJECT}`, "cert:former:1"];
    const acls = logins.map((login) => ({ login, host: "*", operation: "WRITE", type: "ALLOW" }));
    assert.deepEqual(
      summarizeTopicUsage("orders", stack(users), acls, []).users.map(({ user }) => user),
      ["billing", "cert:former:1", "orders"],
    );
  });
});

describe("the connection guide", () => {
  it("points to a certificate instead of a password for a listener with clientCa", () => {
    const addresses = { namespace: "kafka", brokers: "kafka-0:9092", bootstrap: "kafka:9092" };
    const platform = { ...addresses, settings: stack({}), brokerSet: "kafka", verifyJob: "kafka-verify", ui: false };
    const guide = formatConnectionGuide(platform, { kubeconfig: "config" }, { stack: "shop" }, false);
    assert.match(guide, /apps\.properties of Secret kafka-client-<user>-tls contains/);
    assert.match(guide, /:9097\n {2}Clients also need security\.protocol=SSL and a certificate from CA company\./);
  });
});
