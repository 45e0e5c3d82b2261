import assert from "node:assert/strict";
import { toPodWorkload } from "../../../../components/additions/objects.ts";
import { listImageProbes } from "../../../../components/rollout/imageProbes.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { LOG_FORMAT_VARIABLE, type LogFormat } from "../../../../components/shared/logs/format.ts";
import { splitLogWrapper } from "../../../../components/shared/logs/wrapper.ts";
import { filterByKind, listKubernetesObjects, listWorkloads } from "../../../../components/shared/objects.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { deepMergeSettings } from "../../../../stacks/settings/merge.ts";
import { addSettingsMissingFromState, flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { formatRestartPlan, planPodChanges } from "../../../../stacks/state/restartPlan.ts";
import { ALL_COMPONENTS_ENABLED } from "../../../support/settings/allComponents.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const MIGRATING: SettingsInput = {
  preset: "none",
  coordination: { mode: "zookeeper", phase: "dual-write" },
  controllers: { mode: "dedicated" },
  connect: { enabled: true },
};

const FORMAT_VARIABLES = [LOG_FORMAT_VARIABLE, "QUARKUS_LOG_CONSOLE_JSON_ENABLED", "LOGGING_STRUCTURED_FORMAT_CONSOLE"];

const settingsWith = (format: LogFormat, input: SettingsInput) =>
  loadTestSettings(deepMergeSettings(input, { logging: { format } })).settings;
const objectsWith = (format: LogFormat, input: SettingsInput) => componentSpecsForSettings(settingsWith(format, input));

/** Returns the names of the containers that nothing switches to JSON. */
function listTextContainers(format: LogFormat, input: SettingsInput): { text: string[]; count: number } {
  const containers = listKubernetesObjects(objectsWith(format, input))
    .flatMap((object) => toPodWorkload(object) ?? [])
    .flatMap(({ template: { spec } }) => [...spec.containers, ...(spec.initContainers ?? [])]);
  const text = containers.filter(
    ({ command = [], env = [] }) =>
      splitLogWrapper(command as string[]).programs.length === 0 &&
      !env.some(({ name }) => FORMAT_VARIABLES.includes(name)),
  );
  const printing = text.filter(({ command = [] }) => !["cp", "find"].includes(String(command[0])));
  return { text: [...new Set(printing.map(({ name }) => name))].sort(), count: containers.length - text.length };
}

describe("logging.format", () => {
  it("switches every container that prints something, except those that a rule warns about", () => {
    const isChecked = (name: string): boolean => !/^(?:image-\d+|check-the-setting-agent-image)$/.test(name);
    assert.deepEqual(listTextContainers("json", ALL_COMPONENTS_ENABLED).text.filter(isChecked), ["ksqldb"]);
    assert.deepEqual(listTextContainers("json", MIGRATING).text.filter(isChecked), []);
  });

  it("switches no container by default", () => {
    for (const input of [ALL_COMPONENTS_ENABLED, MIGRATING]) assert.equal(listTextContainers("text", input).count, 0);
  });

  it("gives the nodes and workers of Kafka 3.9 the jar that their configuration needs", () => {
    const withLog4j = filterByKind(objectsWith("json", MIGRATING), "ConfigMap").filter(({ body }) =>
      Object.hasOwn(body.data ?? {}, "log4j.properties"),
    );
    assert.deepEqual(
      withLog4j.map(({ name, body }) => `${name}/${Object.keys(body.binaryData ?? {}).join()}`),
      ["kafka-controller-config/log4j-json-1.jar", "kafka-config/log4j-json-1.jar", "kafka-connect/log4j-json-1.jar"],
    );
  });

  it("keeps the image check's paths, and adds the programs of the wrapper", () => {
    const needsWith = (format: LogFormat): string[] => {
      const sets = listWorkloads(objectsWith(format, MIGRATING), "StatefulSet");
      const [zookeeper] = listImageProbes(sets as unknown as Parameters<typeof listImageProbes>[0]);
      return Object.keys(zookeeper?.needs ?? {}).sort();
    };
    assert.ok(needsWith("text").includes("zkServer.sh"));
    assert.deepEqual(needsWith("json"), [...needsWith("text"), "cat", "sleep"].sort());
  });

  it("announces the restart of all nodes, also if the stack was deployed before the setting existed", () => {
    const { "logging.format": format, ...stored } = flattenAppliedSettings(settingsWith("text", MIGRATING));
    const planFor = (next: LogFormat): string[] => {
      const settings = settingsWith(next, MIGRATING);
      return formatRestartPlan(planPodChanges(addSettingsMissingFromState(stored, settings), settings));
    };
    assert.deepEqual([format, planFor("text")], ['"text"', []]);
    assert.equal(planFor("json").filter((line) => line.includes('logging.format: "text" → "json"')).length, 3);
  });
});
