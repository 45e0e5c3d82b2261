/** Tests the additions to the platform's pods. The cases for their rules are in test/cases/additions.ts. */
import assert from "node:assert/strict";
import { globSync, readFileSync } from "node:fs";
import { toPodWorkload } from "../../../../components/additions/objects.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { listKubernetesObjects } from "../../../../components/shared/objects.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { stackResourceDemand } from "../../../../stacks/resourceDemand.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { formatRestartPlan, planPodChanges, podTemplateDigests } from "../../../../stacks/state/restartPlan.ts";
import { readAdditionsExample } from "../../../support/pages/additionsExample.ts";
import { projectPath } from "../../../support/paths.ts";
import { ALL_COMPONENTS_ENABLED } from "../../../support/settings/allComponents.ts";
import { loadTestSettings, settingsProblems, violatedRules } from "../../../support/settings/load.ts";

const OWN = {
  labels: { tier: "streaming" },
  annotations: { "example.com/owner": "platform" },
  env: [{ name: "TZ", value: "Europe/Berlin" }],
  volumes: [{ name: "krb5", configMap: { name: "krb5" } }],
  volumeMounts: [{ name: "krb5", mountPath: "/etc/krb5" }],
};
const SHIPPER = {
  name: "shipper",
  image: "example.com/shipper:1",
  resources: { requests: { cpu: "250m", memory: "1Gi" }, limits: { memory: "1Gi" } },
};
const shipping = (more: object = {}) => ({ additions: { kafka: { containers: [{ ...SHIPPER, ...more }] } } });

const objects = (input: SettingsInput) =>
  listKubernetesObjects(componentSpecsForSettings(loadTestSettings(input).settings));
const workloads = (input: SettingsInput) => objects(input).flatMap((one) => toPodWorkload(one) ?? []);
const pathsOf = (input: SettingsInput, rule: string) =>
  settingsProblems(input).flatMap((problem) => (problem.rule === rule ? [problem.path] : []));

describe("additions to pods", () => {
  it("are applied to every pod of every component, after the platform's own entries", () => {
    const before = workloads(ALL_COMPONENTS_ENABLED);
    const additions = Object.fromEntries(before.map(({ app }) => [app, OWN]));
    assert.ok(Object.keys(additions).length > 9);
    const expected = before.map(({ template: { metadata, spec } }) => {
      const [first, ...others] = spec.containers;
      const env = [...(first.env ?? []), ...OWN.env];
      const volumeMounts = [...(first.volumeMounts ?? []), ...OWN.volumeMounts];
      return {
        metadata: {
          labels: { ...metadata.labels, ...OWN.labels },
          annotations: { ...metadata.annotations, ...OWN.annotations },
        },
        spec: {
          ...spec,
          volumes: [...(spec.volumes ?? []), ...OWN.volumes],
          containers: [{ ...first, env, volumeMounts }, ...others],
        },
      };
    });
    const found = workloads({ ...ALL_COMPONENTS_ENABLED, additions }).map(({ template }) => template);
    assert.deepEqual(JSON.parse(JSON.stringify(found)), JSON.parse(JSON.stringify(expected)));
  });

  it("do not change the pods of other apps, and change no pod if they are empty", () => {
    const lasting = (input: SettingsInput) => workloads(input).filter(({ claims }) => claims.length > 0);
    const [controllers, brokers] = lasting({});
    const [sameControllers, otherBrokers] = lasting({ additions: { kafka: OWN } });
    assert.equal(JSON.stringify(sameControllers), JSON.stringify(controllers));
    assert.notEqual(JSON.stringify(otherBrokers), JSON.stringify(brokers));
    const empty = { labels: {}, env: [], volumes: [], containers: [] };
    assert.deepEqual(
      podTemplateDigests(loadTestSettings({ additions: { kafka: empty } }).settings),
      podTemplateDigests(loadTestSettings({}).settings),
    );
  });

  it("rename the Jobs that they change, because a Job's template is immutable", () => {
    const names = (input: SettingsInput) => objects(input).flatMap(({ kind, name }) => (kind === "Job" ? [name] : []));
    const [before, after] = [names({}), names({ additions: { "kafka-agent": OWN } })];
    assert.deepEqual(
      after.filter((name) => before.includes(name)),
      [],
    );
    assert.deepEqual(
      after.map((name) => name.slice(0, -8)),
      before.map((name) => name.slice(0, -8)),
    );
  });

  it("give an added container the platform's security context, except for the fields that it sets", () => {
    const brokers = workloads(shipping({ securityContext: { readOnlyRootFilesystem: false } })).find(
      ({ app }) => app === "kafka",
    );
    assert.deepEqual(brokers?.template.spec.containers.at(-1), {
      ...SHIPPER,
      resources: { ...SHIPPER.resources, requests: { ...SHIPPER.resources.requests, "ephemeral-storage": "128Mi" } },
      securityContext: {
        allowPrivilegeEscalation: false,
        readOnlyRootFilesystem: false,
        capabilities: { drop: ["ALL"] },
      },
      terminationMessagePolicy: "FallbackToLogsOnError",
    });
  });

  it("appear in the restart plan, and restart only the pods that they apply to", () => {
    const next = loadTestSettings({ additions: { kafka: { env: OWN.env } } }).settings;
    const applied = flattenAppliedSettings(loadTestSettings({}).settings);
    const ofEarlierRelease = Object.fromEntries(Object.entries(applied).filter(([path]) => path !== "additions"));
    for (const before of [applied, ofEarlierRelease])
      assert.deepEqual(formatRestartPlan(planPodChanges(before, next)), [
        "controllers: no restart",
        "brokers: kafka-0 to kafka-2 restart, one at a time, because of",
        '  additions.kafka.env: none → [{"name":"TZ","value":"Europe/Berlin"}]',
      ]);
  });

  it("count towards the stack's resource demand, the quota and the LimitRange", () => {
    const [before, after] = [
      stackResourceDemand(loadTestSettings({}).settings).total,
      stackResourceDemand(loadTestSettings(shipping()).settings).total,
    ];
    assert.equal(after.memory - before.memory, 3 * 2 ** 30);
    const quota = { cpu: "100", memory: String(before.memory), storage: "1Ti" };
    assert.deepEqual(pathsOf({ namespace: { quota } }, "quota-too-small"), []);
    assert.deepEqual(pathsOf({ ...shipping(), namespace: { quota } }, "quota-too-small"), ["namespace.quota.memory"]);
    const large = shipping({ resources: { requests: { cpu: "1", memory: "9Gi" }, limits: { memory: "9Gi" } } });
    assert.ok(
      violatedRules({ ...large, namespace: { limitRange: { max: { memory: "8Gi" } } } }).includes(
        "limit-range-too-small",
      ),
    );
  });

  it("are checked by the rules for images, labels, annotations and plain-text secrets", () => {
    assert.deepEqual(pathsOf(shipping({ image: "shipper" }), "prod-latest-tag"), [
      "additions.kafka.containers[0].image",
    ]);
    const kafka = { labels: { tier: "a b" }, annotations: { "a b": "" } };
    assert.deepEqual(pathsOf({ additions: { kafka } }, "label-invalid"), ["additions.kafka.labels.tier"]);
    assert.equal(pathsOf({ additions: { kafka } }, "annotation-invalid").length, 1);
    const secret = shipping({ env: [{ name: "LOKI_PASSWORD", value: "hunter2" }] });
    assert.deepEqual(pathsOf(secret, "secret-in-plain-text"), ["additions.kafka.containers[0].env[0].value"]);
    assert.doesNotMatch(JSON.stringify(settingsProblems(secret)), /hunter2/);
  });

  it("cause no error or warning in the example of docs/additions.md", () => {
    const example = readAdditionsExample();
    assert.ok(example.additions);
    assert.deepEqual(settingsProblems(example), settingsProblems({}));
  });

  it("are rejected if a volume has no source or a variable has no value", () => {
    for (const kafka of [{ volumes: [{ name: "own" }] }, { env: [{ name: "TZ" }] }])
      assert.equal(pathsOf({ additions: { kafka } }, "invalid-value").length, 1, JSON.stringify(kafka));
  });

  it("cannot set a variable that the brokers' start scripts export", () => {
    const scripts = globSync(projectPath("components/brokers/start/shell/**/*.sh"));
    const exported = scripts.flatMap((file) => [...readFileSync(file, "utf8").matchAll(/\bexport (\w+)/g)]);
    assert.ok(exported.length > 0);
    const env = exported.map(([, name = ""]) => ({ name, value: "1" }));
    assert.equal(pathsOf({ additions: { kafka: { env } } }, "addition-taken").length, env.length);
  });
});
