/** A secret that somebody typed is in nothing that people are shown, whichever mapping it stands in and whatever form it has. */
import assert from "node:assert/strict";
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";
import type { JsonObject } from "../../../../components/shared/settings/path.ts";
import { formatProblem } from "../../../../components/shared/settings/problem.ts";
import { parseTeamRequest } from "../../../../components/teams/request/request.ts";
import { formatReconcileAction } from "../../../../components/topics/job/format.ts";
import { redactEngineOutput } from "../../../../deploy/engine/redact.ts";
import { generateImportedStackFile } from "../../../../deploy/import/stackFile.ts";
import { readClusterFromStrimzi } from "../../../../deploy/import/strimzi.ts";
import { createPlanRecorder } from "../../../../deploy/plan/fingerprint.ts";
import { explainSettings, formatExplainedSettings } from "../../../../stacks/settings/explain.ts";
import { type LoadedSettings, SettingsError, type SettingsProblem } from "../../../../stacks/settings/load.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { formatRestartPlan, planPodChanges } from "../../../../stacks/state/restartPlan.ts";
import { formatTopicPlan } from "../../../../stacks/state/topicPlan.ts";
import { loadTestSettings, TODAY } from "../../../support/settings/load.ts";
import { cluster, inFolder, specs } from "../../deploy/import/strimziFixtures.ts";

const MARKER = "hunter2marker";
/** Refused in plain text wherever they reach a ConfigMap. */
const CERTAIN = ["ssl.keystore.password", "database.password", "password", "client.secret", "token", "private.key"];
const KEYS = [...CERTAIN, "sasl.jaas.config", "webhook", "api.key", "userPasswd", "aws.credentials"];
const VALUES: readonly unknown[] = [
  MARKER,
  [MARKER],
  { a: MARKER },
  `login password="${MARKER}";`,
  `https://user:${MARKER}@example.com`,
];

const CONNECTOR = { class: "org.example.Sink" };
/** Mappings that programs get as they are. */
const PASSED_ON: Readonly<Record<string, (config: JsonObject) => JsonObject>> = {
  "the brokers": (config) => ({ kafka: { config } }),
  "a topic": (config) => ({ topics: { items: { a: { partitions: 1, config } } } }),
  producers: (producer) => ({ clients: { producer } }),
  consumers: (consumer) => ({ clients: { consumer } }),
  "a client namespace": (env) => ({ clients: { namespaces: { app: { env } } } }),
  "Kafka Connect": (config) => ({ connect: { enabled: true, config } }),
  "a connector": (config) => ({ connect: { enabled: true, connectors: { c: { ...CONNECTOR, config } } } }),
  MirrorMaker: (config) => ({ mirrorMaker: { enabled: true, config } }),
  "another cluster": (config) => ({
    mirrorMaker: { enabled: true, clusters: { dr: { brokers: "dr:9092", protocol: "PLAINTEXT", config } } },
  }),
};
const WRONG: Readonly<Record<string, (config: JsonObject) => JsonObject>> = {
  "the stack": (config) => config,
  controllers: (config) => ({ controllers: { config } }),
  ksqlDB: (config) => ({ ksqldb: { enabled: true, config } }),
  "the web UI": (ui) => ({ ui: { enabled: true, ...ui } }),
  "its issuer": (oidc) => ({ ui: { enabled: true, oidc } }),
  "a receiver of alerts": (slack) => ({ monitoring: { enabled: true, notify: { slack } } }),
  "a user": (user) => ({ users: { items: { app: user } } }),
  labels: (labels) => ({ labels }),
  "an unsplit path": (config) =>
    Object.fromEntries(Object.entries(config).map(([key, value]) => [`kafka.config.${key}`, value])),
};
/** Whoever insists on a secret in plain text has it in the stack, and still in no message. */
const INSISTS = ["unknown-broker-key", "unknown-topic-key", "secret-in-plain-text", "connect-secret-in-config"].map(
  (rule) => ({ rule, reason: "a trial", until: "2026-12-01" }),
);

const problemTexts = (problems: readonly SettingsProblem[]): string[] => [
  ...problems.map(formatProblem),
  // As `config check --json` prints them.
  ...problems.map((problem) => JSON.stringify(problem)),
];

function attempt(input: JsonObject): LoadedSettings | readonly SettingsProblem[] {
  try {
    return loadTestSettings(input);
  } catch (error) {
    if (error instanceof SettingsError) return error.problems;
    throw error;
  }
}

const before = loadTestSettings({}).settings;
const old = flattenAppliedSettings(before);

/** As a preview tells of settings, from the engine's events. */
function settingsPlan(previous: object, next: object): string[] {
  const [type, name] = ["pulumi:index:Stash", "applied"];
  const urn = `urn:pulumi:prod::kafka-platform::${type}::${name}`;
  const state = (settings: object) => ({ urn, type, inputs: { input: { format: 2, settings } }, outputs: {} });
  const seen = createPlanRecorder();
  const metadata = { op: "update", urn, type, old: state(previous), new: state(next) };
  seen.onEvent({ resourcePreEvent: { metadata } } as unknown as EngineEvent);
  return seen.settingsPlan();
}

function shownOf({ settings, warnings, ...loaded }: LoadedSettings): string[] {
  const explanations = explainSettings({ settings, warnings, ...loaded });
  const next = flattenAppliedSettings(settings);
  return [
    ...problemTexts(warnings),
    formatExplainedSettings(explanations),
    JSON.stringify(explanations),
    ...settingsPlan(old, next),
    ...settingsPlan(next, old),
    ...formatRestartPlan(planPodChanges(old, settings)),
    ...formatTopicPlan(before, settings),
  ];
}

const assertHidden = (texts: readonly string[]): void => {
  for (const text of texts)
    assert.ok(
      !text.includes(MARKER),
      text.split("\n").find((line) => line.includes(MARKER)),
    );
};

describe("a typed secret", () => {
  for (const [place, make] of Object.entries({ ...PASSED_ON, ...WRONG }))
    it(`is in no message, explanation or plan: ${place}`, () => {
      for (const key of KEYS)
        for (const value of VALUES) {
          const found = attempt(make({ [key]: value }));
          assertHidden("settings" in found ? shownOf(found) : problemTexts(found));
        }
    });

  it("is in none either where somebody insists on it", () => {
    for (const place of ["the brokers", "a topic", "a client namespace", "Kafka Connect"])
      for (const key of ["database.password", "password", "webhook"]) {
        const found = attempt({ ...PASSED_ON[place]?.({ [key]: MARKER }), allowUnsafe: INSISTS });
        assert.ok("settings" in found, `${place}: ${JSON.stringify(found)}`);
        assertHidden(shownOf(found));
      }
  });

  for (const [place, make] of Object.entries(PASSED_ON))
    it(`reaches no ConfigMap, rendered or not: ${place}`, () => {
      for (const key of CERTAIN) assert.ok(!("settings" in attempt(make({ [key]: MARKER }))), key);
    });

  it("is in no plan where it is another one", () => {
    const path = "connect.connectors.c.config.password";
    const lines = settingsPlan({ [path]: `"${MARKER}1"` }, { [path]: `"${MARKER}2"` });
    assert.deepEqual(lines, [`${path}: "(not shown)" → "(not shown)"`]);
    assert.deepEqual(
      lines.map((line) => redactEngineOutput(line, {})),
      lines,
    );
  });

  it("leaves names of Secrets, topics and users as they are", () => {
    const said = { "backup.secret": '"bucket-login"', 'topics.items["user.token"]': '{"partitions":3}' };
    assert.deepEqual(
      settingsPlan({}, said),
      Object.entries(said).map(([path, value]) => `${path}: none → ${value}`),
    );
  });

  it("is in no stack file that is made of another Kafka, nor in what that leaves out", () => {
    for (const key of [...KEYS, "password.encoder.secret", "delegation.token.secret.key"])
      for (const value of VALUES) {
        const all = specs();
        const config = { [key]: value };
        const kafka = { ...all.Kafka.kafka, config };
        const texts = inFolder(
          { "all.yaml": cluster({ Kafka: { kafka }, KafkaTopic: { ...all.KafkaTopic, config } }) },
          (folder) => {
            try {
              const { text, errors } = generateImportedStackFile(readClusterFromStrimzi(folder), TODAY);
              return [text, ...errors];
            } catch (error) {
              return [String(error)];
            }
          },
        );
        assertHidden(texts);
      }
  });

  it("is in no answer to a team's request", () => {
    for (const key of KEYS)
      for (const value of VALUES)
        for (const request of [
          { [key]: value },
          { topics: { "shop.orders": { [key]: value } } },
          { topics: { "shop.orders": { partitions: 1, config: { [key]: value } } } },
          { users: { app: { [key]: value } } },
        ])
          assertHidden(
            parseTeamRequest(JSON.stringify(request)).problems.flatMap(({ found, expected, remedy }) => [
              found,
              expected,
              remedy,
            ]),
          );
  });

  it("is in no log of a Job that applies it", () => {
    const changes = KEYS.map((key) => ({ key, from: `${MARKER}1`, to: `${MARKER}2` }));
    assertHidden([formatReconcileAction({ kind: "configure", changes })]);
  });
});
