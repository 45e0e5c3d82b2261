/** Checks the resources that the program registers for the examples in docs/additions.md. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import type { SettingsInput } from "../../../components/schema.ts";
import { ALL_COMPONENTS_STACK, recordedStack } from "../../support/mocks/stacks.ts";
import { projectPath } from "../../support/paths.ts";
import { ALL_COMPONENTS_ENABLED } from "../../support/settings/allComponents.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const PAGE = readFileSync(projectPath("docs/additions.md"), "utf8");
const [forBrokers, forBackups] = [...PAGE.matchAll(/```yaml\n([\s\S]*?)```/g)].map(
  ([, example = ""]) =>
    (parse(example) as { config: Record<string, SettingsInput["additions"]> }).config["kafka-platform:additions"],
);
const additions = { ...forBrokers, ...forBackups };

describe("a stack with the examples of docs/additions.md", () => {
  it("has the same resources and options, and the additions appear only in the targeted workloads", async () => {
    const settings = () => loadTestSettings({ ...ALL_COMPONENTS_ENABLED, additions }).settings;
    const before = await recordedStack(ALL_COMPONENTS_STACK);
    const after = await recordedStack({ title: "", settings });
    const identities = ({ resources }: typeof before) =>
      resources.map(({ urn, options }) => [urn, options.protect, options.ignoreChanges].join()).sort();
    assert.deepEqual(identities(after), identities(before));
    const having = (text: string) =>
      after.resources
        .filter(({ type, inputs }) => type.startsWith("kubernetes:") && JSON.stringify(inputs).includes(text))
        .map(({ type }) => type.split(":").at(-1))
        .sort();
    assert.deepEqual(having('"name":"log-shipper"'), ["StatefulSet"]);
    assert.deepEqual([...new Set(having("/etc/own-ca/ca.crt"))], ["CronJob", "Job"]);
  });
});
