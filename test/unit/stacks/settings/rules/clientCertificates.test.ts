/** Tests the rules and hints for client certificates, beyond the cases in cases/clientCertificates.ts. */
import assert from "node:assert/strict";
import { parseSetOverrides } from "../../../../../cli/commands/settingsFlags.ts";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { getAtPath, parseSettingPath, withValueAtPath } from "../../../../../components/shared/settings/path.ts";
import { formatProblem } from "../../../../../components/shared/settings/problem.ts";
import { parseTeamRequest } from "../../../../../components/teams/request/request.ts";
import { DEFAULT_PRINCIPAL_BUILDER } from "../../../../../kafka/pluginClasses.ts";
import { tokenPrincipals } from "../../../../../kafka/security/tokens.ts";
import { createTestCa } from "../../../../support/security/certificates.ts";
import { withApps } from "../../../../support/settings/additionalListeners.ts";
import {
  stackWithClientCas as stack,
  withCompanyCa,
  withSubjects,
} from "../../../../support/settings/clientCaStacks.ts";
import { loadTestSettings, settingsProblems, violatedRules } from "../../../../support/settings/load.ts";

const typed = (pair: string) => Object.fromEntries(parseSetOverrides([pair]));
const withValue = (input: SettingsInput, path: string, value: unknown) =>
  withValueAtPath(input, parseSettingPath(path), value);

describe("rules for client certificates", () => {
  it("accept users that have only certificates", () => {
    const users = {
      orders: { certificate: true, password: false },
      billing: { ...withSubjects("CN=kafka-admin"), password: false },
    };
    const config = { "principal.builder.class": DEFAULT_PRINCIPAL_BUILDER };
    assert.deepEqual(violatedRules(stack(users, { kafka: { config } })), []);
    assert.deepEqual(violatedRules(stack({ billing: { ...withSubjects(), password: false } })), ["user-without-login"]);
  });

  it("refuse a CA's private key without printing it, even with allowUnsafe", () => {
    const { cert, key } = createTestCa("company");
    const allowUnsafe = [{ rule: "secret-in-plain-text", reason: "it is a test" }];
    const problems = settingsProblems({ ...withCompanyCa(cert + key), allowUnsafe });
    const { found, severity } = problems.find(({ rule }) => rule === "company-ca-invalid") ?? {};
    assert.deepEqual([found, severity], ["a private key", "error"]);
    assert.ok(
      !problems
        .map(formatProblem)
        .join()
        .includes(key.split("\n")[1] ?? ""),
    );
  });

  it("check the lifetime and the rotation of the clients' CA, with remedies that work", () => {
    const cases = [
      [{ duration: "90d" }, "certificate-times"],
      [{ duration: "30m", renewBefore: "10m" }, "certificate-times"],
      [{ authority: { rotation: "trust" } }, "authority-needless"],
    ] as const;
    for (const [clients, rule] of cases) {
      const input = stack({}, { certificates: { clients } });
      assert.deepEqual(violatedRules(input), [rule]);
      const [pair = ""] = /certificates\.clients\.\S+=\S+/.exec(settingsProblems(input)[0]?.remedy ?? "") ?? [];
      assert.deepEqual(violatedRules(input, typed(pair)), []);
    }
  });

  it("treat the Secret with a private key like the Secret with a password", () => {
    const orders = { certificate: true, password: false };
    assert.deepEqual(violatedRules(stack({ orders: { ...orders, namespaces: [] } })), ["user-without-namespace"]);
    const clients = { namespaces: { shop: {}, other: {} } };
    assert.deepEqual(violatedRules(stack({ app: orders }, { clients })), ["login-in-every-namespace"]);
    assert.deepEqual(violatedRules(stack({ orders, "orders-tls": {} })), ["name-clash"]);
  });

  it("prevent a SCRAM user, a token or a team from getting the principal of a certificate", () => {
    for (const name of ["cert:orders:1", "dn:company:billing"]) {
      const allowUnsafe = [{ rule: "user-name-invalid", reason: "it is a test" }];
      const problems = settingsProblems(stack({ [name]: {} }, { allowUnsafe }));
      assert.equal(problems.find(({ rule }) => rule === "user-name-invalid")?.severity, "error");
      assert.deepEqual(tokenPrincipals({ subjects: [name] }), [`oidc:${name}`]);
      assert.notDeepEqual(
        settingsProblems(stack({}, { teams: { items: { [name]: {} } } })).filter(
          ({ severity }) => severity === "error",
        ),
        [],
      );
    }
    for (const key of ["certificate: true", "certificateSubjects: { company: [CN=billing] }"]) {
      const { problems } = parseTeamRequest(`users:\n  checkout:\n    ${key}\n`);
      assert.deepEqual(
        problems.map(({ rule, severity }) => [rule, severity]),
        [["unknown-key", "error"]],
      );
    }
  });

  it("let --set give subjects to a new user", () => {
    const path = "users.items.billing.certificateSubjects.company";
    const { settings } = loadTestSettings(stack(), typed(`${path}=["CN=billing,O=Example"]`));
    assert.deepEqual(getAtPath(settings, parseSettingPath(path)), ["CN=billing,O=Example"]);
  });
});

describe("hints for client certificates", () => {
  const APPS = "listeners.additional.apps";
  const hints: readonly (readonly [path: string, value: unknown, remedy: string])[] = [
    [`${APPS}.authentication`, { type: "tls" }, `remove it, and set ${APPS}.clientCa=platform`],
    [`${APPS}.sslClientAuth`, "required", `remove it, and set ${APPS}.clientCa=platform`],
    [`${APPS}.authentication`, { type: "scram-sha-512" }, "unless it has clientCa"],
    [`${APPS}.clientCa`, true, `set ${APPS}.clientCa=platform`],
    [`${APPS}.principalMappingRules`, "DEFAULT", "certificateSubjects"],
    ["listeners.client.sslClientAuth", "required", "add a listener for client certificates"],
    ["externalAccess.clientCa", "platform", "add a listener for client certificates"],
    ["security.mtls", true, "add a listener for client certificates"],
    ["users.items.app.authentication", { type: "tls" }, "set users.items.app.certificate=true"],
    ["users.items.app.authentication", { type: "tls-external" }, "certificateSubjects: { company:"],
    ["users.items.app.certificateSubjects", ["CN=app"], "list the subjects by CA"],
    ["users.items.app.subjects", ["CN=app"], "subjects is for tokens"],
  ];
  for (const [path, value, expected] of hints)
    it(`explain ${path}: ${JSON.stringify(value)}`, () => {
      const remedies = settingsProblems(withValue(withApps(), path, value)).map(({ remedy }) => remedy);
      assert.ok(remedies.length === 1 && remedies[0]?.includes(expected), remedies.join("\n"));
    });
});
