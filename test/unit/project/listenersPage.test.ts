/** The examples and the table of restarts in docs/listeners.md agree with the program. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { renderStackManifests } from "../../../cli/render/objects.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { findCodeBlocks } from "../../support/pages/codeBlocks.ts";
import { projectPath } from "../../support/paths.ts";
import { stackWithListeners, withApps, withLegacy, withOffice } from "../../support/settings/additionalListeners.ts";
import { changeProblems } from "../../support/settings/changes.ts";
import { loadTestSettings, problemRuleNames, violatedRules } from "../../support/settings/load.ts";

const PAGE = readFileSync(projectPath("docs/listeners.md"), "utf8");

async function brokerPodTemplate(stack: SettingsInput): Promise<string> {
  const objects = await renderStackManifests(loadTestSettings(stack).settings);
  const brokers = objects.find(
    ({ kind, object }) => kind === "StatefulSet" && getAtPath(object, ["metadata", "name"]) === "kafka",
  );
  return JSON.stringify(getAtPath(brokers?.object, ["spec", "template"]));
}

describe("the page on additional listeners", () => {
  it("has examples that break no rule, except that they use example.com", () => {
    const examples = findCodeBlocks(PAGE, "yaml").map(
      (text) => parse(text.replaceAll(/^kafka-platform:/gm, "")) as SettingsInput,
    );
    assert.ok(examples.length >= 3);
    const base = { ...stackWithListeners({}), clients: { namespaces: { billing: {} } } };
    for (const example of examples) {
      const text = JSON.stringify(example);
      const expected = text.includes("example.com") ? ["external-host-example"] : [];
      assert.deepEqual(violatedRules({ ...base, ...example }), expected, text);
    }
  });

  it("shows for each change whether brokers restart, and which rule refuses it", async function () {
    this.timeout(120_000);
    const [none, office] = [stackWithListeners({}), withOffice()];
    const secret = (name: string) => withOffice({ certificate: { secret: name } });
    const issuer = (name: string) => withOffice({ certificate: { issuer: { name, kind: "Issuer" } } });
    const changes: readonly (readonly [row: string, from: SettingsInput, to: SettingsInput])[] = [
      ["add a listener", none, office],
      ["remove or rename", office, none],
      ["`advertisedPort`", office, withOffice({ advertisedPort: 443 })],
      ["`hostTemplate`", office, withOffice({ hostTemplate: "other{id}.corp.test" })],
      ["`authentication`", withLegacy(), withLegacy({ tls: true })],
      ["`tlsVersions`", office, withOffice({ tlsVersions: ["TLSv1.3"] })],
      ["`maxConnections`", office, withOffice({ maxConnections: 100, maxConnectionCreationRate: 10 })],
      ["`users.anonymous`", withLegacy(), withLegacy({}, { users: { anonymous: { roles: [] } } })],
      ["`bootstrapHost`", office, withOffice({ bootstrapHost: "other.corp.test" })],
      ["`loadBalancerClass`", office, withOffice({ loadBalancerClass: "corp.test/other" })],
      ["remove `certificate`", issuer("first"), office],
      ["another Secret", secret("first"), secret("second")],
      ["another issuer", issuer("first"), issuer("second")],
      ["annotations", office, withOffice({ annotations: { tier: "entry" } })],
      ["`sourceRanges`", office, withOffice({ sourceRanges: ["192.0.2.0/24"] })],
      ["`namespaces`", withApps(), withApps({ namespaces: ["billing"] })],
    ];
    const rows = (PAGE.split("\n## What restarts\n")[1] ?? "").split("\n").filter((line) => line.startsWith("|"));
    for (const [text, from, to] of changes) {
      const restarts = (await brokerPodTemplate(from)) !== (await brokerPodTemplate(to));
      const rules = problemRuleNames(changeProblems(from, to)).map((rule) => `\`${rule}\``);
      const cells = rows.find((row) => row.includes(text))?.split(/\s*\|\s*/);
      assert.deepEqual(cells?.slice(2, 4), [restarts ? "yes" : "no", rules.join(", ") || "none"], text);
    }
  });
});
