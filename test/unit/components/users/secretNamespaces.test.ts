/** No remedy gives a user's Secret to a team, and a deployed stack can follow the remedy. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { formatProblem } from "../../../../components/shared/settings/problem.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";
import { changeProblems, uncheckedSettings } from "../../../support/settings/changes.ts";
import { settingsProblems, TODAY } from "../../../support/settings/load.ts";

/** The team's namespace is the first client namespace. */
function stack(others: readonly string[], namespaces?: string[]): SettingsInput {
  return {
    preset: "none",
    security: { mode: "scram" },
    clients: { namespaces: Object.fromEntries(["billing", ...others].map((name) => [name, {}])) },
    teams: { items: { billing: {} } },
    topics: { items: { orders: {} } },
    users: { items: { app: { roles: [{ role: "consumer", topics: ["orders"] }], ...(namespaces && { namespaces }) } } },
  };
}

const aboutSecret = (input: SettingsInput) =>
  settingsProblems(input).filter(({ path }) => path === "users.items.app.namespaces");

describe("the namespaces of a user's Secret", () => {
  it("are suggested without those of teams", () => {
    for (const input of [stack([]), stack(["apps"]), stack(["apps", "web"]), stack(["apps"], ["aps"])]) {
      const problems = aboutSecret(input);
      assert.notEqual(problems.length, 0);
      for (const { expected, remedy } of problems) assert.doesNotMatch(`${expected} ${remedy}`, /billing/);
    }
  });

  it("are listed, and not chosen, if there are several candidates", () => {
    for (const { remedy } of aboutSecret(stack(["apps", "web"]))) assert.match(remedy, /out of apps, web$/);
  });

  it("can be corrected with the remedy after a deployment, and the plan lists the deleted Secret", () => {
    const remedies = aboutSecret(stack(["apps"])).map(({ remedy }) => remedy);
    assert.deepEqual(remedies, Array(2).fill("set users.items.app.namespaces=[apps]"));
    const corrected = stack(["apps"], ["apps"]);
    assert.deepEqual(aboutSecret(corrected), []);
    const allowUnsafe = [{ rule: "address-removed", reason: "an alias", until: "2099-01-01" }];
    for (const next of [corrected, { ...corrected, allowUnsafe }]) {
      const problems = changeProblems(stack(["apps"]), next);
      assert.deepEqual(
        problems.map(({ rule, severity }) => `${severity} ${rule}`),
        ["warning address-removed", "warning password-known-elsewhere"],
      );
      assert.match(problems.map(formatProblem).join(), /Secret kafka-client-app is deleted .* of team billing/);
    }
  });

  it("keep a team's namespace that was chosen on purpose, unless the removal is allowed", () => {
    const [problem] = changeProblems(stack(["apps"], ["billing"]), stack(["apps"], ["apps"]));
    assert.equal(problem?.severity, "error");
  });

  it("keep other deployed namespaces too, and the remedy names the override", () => {
    const deployed = stack(["apps", "web"]);
    const errors = changeProblems(deployed, stack(["apps", "web"], ["apps"])).filter((one) => one.severity === "error");
    assert.deepEqual(
      errors.map(({ found }) => found),
      ["without web (previously with it)"],
    );
    const { warnings } = loadSettings({ ...deployed }, { today: TODAY, running: () => uncheckedSettings(deployed) });
    assert.match(
      warnings.find(({ rule }) => rule === "login-in-every-namespace")?.remedy ?? "",
      /allow address-removed/,
    );
  });
});
