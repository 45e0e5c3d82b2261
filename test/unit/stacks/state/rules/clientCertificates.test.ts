/** How the change rules for listeners, CAs and passwords apply to client certificates. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import { nextRolloutRecord, unfinishedNodeSettings } from "../../../../../stacks/state/interrupted.ts";
import { enforceChangeRules } from "../../../../../stacks/state/rules/check.ts";
import { withApps, withOffice } from "../../../../support/settings/additionalListeners.ts";
import { changeProblems, uncheckedSettings } from "../../../../support/settings/changes.ts";
import {
  stackWithClientCas as stack,
  type UserEntry,
  withSubjects,
} from "../../../../support/settings/clientCaStacks.ts";

const found = (from: SettingsInput, to: SettingsInput): string[] =>
  changeProblems(from, to).map(({ rule, path }) => `${rule} ${path}`);
const message = (from: SettingsInput, to: SettingsInput): string =>
  changeProblems(from, to)
    .map((problem) => problem.message)
    .join("\n");
const orders = (rest: UserEntry = {}) => stack({ orders: { certificate: true, password: false, ...rest } });

describe("the change rules for client certificates", () => {
  it("refuse to add, change or remove a listener's clientCa", () => {
    for (const [name, listener] of Object.entries({ apps: withApps, office: withOffice })) {
      const [none, platform, company] = [{}, { clientCa: "platform" }, { clientCa: "company" }];
      for (const [from, to] of [
        [none, platform],
        [platform, company],
        [company, none],
      ])
        assert.deepEqual(found(listener(from), listener(to)), [
          `external-access-removed listeners.additional.${name}.clientCa`,
        ]);
    }
  });

  it("require three steps to rotate the clients' CA, even if the stack has never configured it", () => {
    const at = (rotation: "trust" | "sign" | "done") =>
      stack({}, { certificates: { clients: { authority: { generation: 2, rotation } } } });
    const refused = ["authority-rotated-at-once certificates.clients.authority"];
    assert.deepEqual(
      [found(stack(), at("trust")), found(at("trust"), at("sign")), found(at("sign"), at("done"))],
      [[], [], []],
    );
    assert.deepEqual(found(stack(), at("sign")), refused);
    assert.deepEqual(found(at("done"), stack()), refused);
    const platform = { clientCa: "platform" };
    const second = { certificates: { clients: { authority: { generation: 2 } } } };
    assert.deepEqual(found(withApps(platform), withApps(platform, second)), refused);
    assert.deepEqual(found(withApps({}), withApps({}, second)), []);
  });

  it("require a user to keep its password for one deployment after it gets its first certificate", () => {
    for (const login of [{ certificate: true }, withSubjects("CN=app")]) {
      const [both, only] = [stack({ app: login }), stack({ app: { ...login, password: false } })];
      assert.match(message(stack(), only), /^The password of user app .* switch to certificates\.$/);
      assert.deepEqual([found(stack(), both), found(both, only)], [[], []]);
    }
  });

  it("keep a certificate valid until its replacement is delivered, unless the user is locked", () => {
    const credential = { generation: 2 };
    assert.match(message(orders(), orders({ credential })), /^The certificate of user orders would be revoked/);
    assert.deepEqual(found(orders(), orders({ credential, state: "locked" })), []);
  });

  it("explain what happens to the certificate of a user that loses a namespace or is removed", () => {
    assert.match(message(orders(), orders({ namespaces: [] })), /applications there still know the certificate/);
    assert.match(message(orders(), stack()), /its certificates lose their ACLs at once\./);
  });

  it("report the certificate's Secret when it is deleted from a team's namespace", () => {
    const rest = { clients: { namespaces: { shop: {}, pay: {} } }, teams: { items: { pay: {} } } };
    const user = { certificate: true, password: false };
    const [from, to] = [stack({ orders: user }, rest), stack({ orders: { ...user, namespaces: ["shop"] } }, rest)];
    assert.match(message(from, to), /^Secret kafka-client-orders-tls is deleted from pay/m);
  });

  it("let an interrupted removal of a user's entry be finished or undone", () => {
    const [kept, removed] = [uncheckedSettings(orders()), uncheckedSettings(stack())];
    const applied = flattenAppliedSettings(kept);
    const record = nextRolloutRecord({ applied }, flattenAppliedSettings(removed), []);
    const unfinished = unfinishedNodeSettings({ applied, record });
    for (const next of [removed, kept])
      assert.deepEqual(enforceChangeRules(applied, next, unfinished), enforceChangeRules(applied, next));
  });

  it("let an interrupted deployment that restores an absent user be finished", () => {
    const applied = flattenAppliedSettings(uncheckedSettings(orders({ state: "absent" })));
    const begun = { ...applied, "users.items.orders.credential.generation": "2" };
    assert.deepEqual(
      enforceChangeRules(applied, uncheckedSettings(orders({ credential: { generation: 2 } })), [begun]),
      [],
    );
  });
});
