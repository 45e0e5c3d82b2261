/** Tests that a plain-text secret appears in no output, whichever mapping contains it and whatever form it has. */
import assert from "node:assert/strict";
import { generateImportedStackFile } from "../../../../cli/import/stackFile.ts";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import type { JsonObject } from "../../../../components/shared/settings/path.ts";
import { formatProblem } from "../../../../components/shared/settings/problem.ts";
import { parseTeamRequest } from "../../../../components/teams/request/request.ts";
import { formatReconcileAction } from "../../../../components/topics/job/format.ts";
import { redactEngineOutput } from "../../../../deploy/engine/redact.ts";
import { redactLikelySecrets, redactSecrets } from "../../../../kafka/values/redaction.ts";
import { explainSettings, formatExplainedSettings } from "../../../../stacks/settings/explain.ts";
import { type LoadedSettings, SettingsError, type SettingsProblem } from "../../../../stacks/settings/load.ts";
import { findLikelySecrets } from "../../../../stacks/settings/mistakes/likelySecrets.ts";
import {
  flattenAppliedSettings,
  formatAppliedSettings,
  formatSettingChange,
} from "../../../../stacks/state/appliedSettings.ts";
import { formatRestartPlan, planPodChanges } from "../../../../stacks/state/restartPlan.ts";
import { formatTopicPlan } from "../../../../stacks/state/topicPlan.ts";
import { planAfter } from "../../../support/plans.ts";
import { loadTestSettings, TODAY } from "../../../support/settings/load.ts";
import { cluster, inFolder, specs } from "../../cli/import/strimziFixtures.ts";

const MARKER = "hunter2marker";
/** The keys whose plain-text values are rejected wherever they would end up in a ConfigMap. */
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
/** The mappings that are passed to programs unchanged. */
const PASSED_ON: Readonly<Record<string, (config: JsonObject) => JsonObject>> = {
  "the brokers": (config) => ({ kafka: { config } }),
  "a topic": (config) => ({ topics: { items: { a: { partitions: 1, config } } } }),
  producers: (producer) => ({ clients: { producer } }),
  consumers: (consumer) => ({ clients: { consumer } }),
  "a client namespace": (env) => ({ clients: { namespaces: { app: { env } } } }),
  "Kafka Connect": (config) => ({ connect: { enabled: true, config } }),
  "a connector": (config) => ({ connect: { enabled: true, connectors: { c: { ...CONNECTOR, config } } } }),
  MirrorMaker: (config) => ({ mirrorMaker: { enabled: true, config } }),
  "a MirrorMaker cluster": (config) => ({
    mirrorMaker: { enabled: true, clusters: { dr: { brokers: "dr:9092", protocol: "PLAINTEXT", config } } },
  }),
};
const WRONG: Readonly<Record<string, (config: JsonObject) => JsonObject>> = {
  "the stack": (config) => config,
  controllers: (config) => ({ controllers: { config } }),
  ksqlDB: (config) => ({ ksqldb: { enabled: true, config } }),
  "the web UI": (ui) => ({ ui: { enabled: true, ...ui } }),
  "the web UI's OIDC issuer": (oidc) => ({ ui: { enabled: true, oidc } }),
  "an alert receiver": (slack) => ({ monitoring: { enabled: true, notify: { slack } } }),
  "a user": (user) => ({ users: { items: { app: user } } }),
  "the stack's labels": (labels) => ({ labels }),
  "the brokers, written as one dotted key,": (config) =>
    Object.fromEntries(Object.entries(config).map(([key, value]) => [`kafka.config.${key}`, value])),
};
/** The overrides that allow a plain-text secret in the stack. Even then, no message may contain the secret. */
const INSISTS = ["unknown-broker-key", "unknown-topic-key", "secret-in-plain-text", "connect-secret-in-config"].map(
  (rule) => ({ rule, reason: "a trial", until: "2026-12-01" }),
);

const problemTexts = (problems: readonly SettingsProblem[]): string[] => [
  ...problems.map(formatProblem),
  // `config check --json` prints the problems in this form.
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

function shownOf({ settings, warnings, ...loaded }: LoadedSettings): string[] {
  const explanations = explainSettings({ settings, warnings, ...loaded });
  const next = flattenAppliedSettings(settings);
  return [
    ...problemTexts(warnings),
    formatExplainedSettings(explanations),
    JSON.stringify(explanations),
    JSON.stringify(planAfter({ applied: old }, settings)),
    JSON.stringify(planAfter({ applied: next }, before)),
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

describe("a plain-text secret", () => {
  for (const [place, make] of Object.entries({ ...PASSED_ON, ...WRONG }))
    it(`in the settings of ${place} does not appear in any message, explanation or plan`, () => {
      for (const key of KEYS)
        for (const value of VALUES) {
          const found = attempt(make({ [key]: value }));
          assertHidden("settings" in found ? shownOf(found) : problemTexts(found));
        }
    });

  it("does not appear in any message, explanation or plan if allowUnsafe permits it", () => {
    for (const place of ["the brokers", "a topic", "a client namespace", "Kafka Connect"])
      for (const key of ["database.password", "password", "webhook"]) {
        const found = attempt({ ...PASSED_ON[place]?.({ [key]: MARKER }), allowUnsafe: INSISTS });
        assert.ok("settings" in found, `${place}: ${JSON.stringify(found)}`);
        assertHidden(shownOf(found));
      }
  });

  for (const [place, make] of Object.entries(PASSED_ON))
    it(`in the settings of ${place} is refused with an error at its key, so that it cannot reach a ConfigMap`, () => {
      for (const key of CERTAIN) {
        const found = attempt(make({ [key]: MARKER }));
        assert.ok(!("settings" in found), key);
        // The rule varies, because some mappings already refuse the key as unknown or as set by the platform.
        assert.ok(
          found.some(({ severity, path }) => severity === "error" && path.includes(key)),
          `${key}: ${found.map(({ rule }) => rule).join(", ")}`,
        );
      }
    });

  it("is hidden in the plan when its value changes", () => {
    const path = "connect.connectors.c.config.password";
    const lines = [formatSettingChange(path, { [path]: `"${MARKER}1"` }, { [path]: `"${MARKER}2"` })];
    assert.deepEqual(lines, [`${path}: "(not shown)" → "(not shown)"`]);
    assert.deepEqual(
      lines.map((line) => redactEngineOutput(line, {})),
      lines,
    );
  });

  it("is not confused with the name of a Secret or a topic, which the plan shows", () => {
    const said = { "backup.secret": '"bucket-login"', 'topics.items["user.token"]': '{"partitions":3}' };
    assert.deepEqual(
      Object.keys(said).map((path) => formatSettingChange(path, {}, said)),
      Object.entries(said).map(([path, value]) => `${path}: none → ${value}`),
    );
  });

  it("is not confused with the previous name of a Secret when the plan passes through the engine", () => {
    for (const before of [{}, { "backup.secret": "null" }, { "backup.secret": '"old-login"' }]) {
      const line = formatSettingChange("backup.secret", before, { "backup.secret": '"bucket-login"' });
      assert.match(line, / → "bucket-login"$/);
      assert.equal(redactEngineOutput(line, {}), line);
    }
  });

  it("is hidden if it is a password or token that an arrow follows", () => {
    for (const key of ["database.password", "api.token"])
      assert.doesNotMatch(redactEngineOutput(`set ${key}: "${MARKER}" → none`, {}), new RegExp(MARKER));
  });

  it("does not appear in a stack file imported from Strimzi, or in the import's errors", () => {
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

  it("does not appear in the problems reported for a team's request", () => {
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

  it("does not appear in the reconcile Job's log line for a config change", () => {
    const changes = KEYS.map((key) => ({ key, from: `${MARKER}1`, to: `${MARKER}2` }));
    assertHidden([formatReconcileAction({ kind: "configure", changes })]);
  });
});

describe("a likely secret", () => {
  const RESOURCES = { requests: { cpu: "50m", memory: "64Mi" }, limits: { memory: "64Mi" } };
  const added = (kafka: JsonObject): JsonObject => ({ additions: { kafka } });
  const container = (fields: JsonObject, key = "containers"): JsonObject =>
    added({ [key]: [{ name: "agent", image: "example.com/agent:1.0", resources: RESOURCES, ...fields }] });
  const variable = (name: string, value: string): JsonObject => added({ env: [{ name, value }] });
  const secretProblems = (problems: readonly SettingsProblem[]) =>
    problems.filter(({ rule }) => rule === "secret-in-plain-text");

  const PLACES: Readonly<Record<string, readonly [input: (secret: string) => JsonObject, remedy: RegExp]>> = {
    "a broker's JVM flag": [
      (secret) => ({ kafka: { jvmOptions: [`-Djavax.net.ssl.trustStorePassword=${secret}`] } }),
      /additions\.kafka\.volumeMounts.*VMOptionsFile/,
    ],
    "a Connect worker's JVM flag": [
      (secret) => ({ connect: { enabled: true, jvmOptions: [`-Dnewrelic.config.license_key=${secret}`] } }),
      /additions\.kafka-connect\.volumeMounts/,
    ],
    "a JVM variable": [(secret) => variable("JAVA_TOOL_OPTIONS", `-Da=b -Ddd.api-key=${secret}`), /VMOptionsFile/],
    "a container's argument": [(secret) => container({ args: [`--sasl.password=${secret}`] }), /\$\(NAME\)/],
    "the argument after --password": [(secret) => container({ args: ["--password", secret] }), /\$\(NAME\)/],
    "an init container's script": [
      (secret) => container({ command: ["sh", "-c", `fetch --api-key ${secret} jars`] }, "initContainers"),
      /\$\(NAME\)/,
    ],
    "a login for curl": [(secret) => container({ command: ["sh", "-c", `curl -u me:${secret} x`] }), /\$\(NAME\)/],
    "an Oracle URL": [(secret) => variable("DB_URL", `jdbc:oracle:thin:me/${secret}@db:1521`), /secretKeyRef/],
    "a signed URL": [(secret) => variable("JAR_URL", `https://example.com/a.jar?sig=${secret}`), /secretKeyRef/],
    "a Slack webhook": [(secret) => variable("NOTIFY", `https://hooks.slack.com/services/${secret}`), /secretKeyRef/],
    "an annotation named api-key": [(secret) => added({ annotations: { "example.com/api-key": secret } }), /Datadog/],
    "a header in a flag": [(secret) => container({ args: [`--header=Authorization: Basic ${secret}`] }), /\$\(NAME\)/],
    "a header in a command": [
      (secret) => container({ command: ["sh", "-c", `curl -H "Authorization: Bearer ${secret}" x`] }),
      /\$\(NAME\)/,
    ],
    ...Object.fromEntries(
      ["DD_API_KEY", "HONEYCOMB_APIKEY", "NEW_RELIC_LICENSE_KEY", "DB_PASS", "MYSQL_PWD", "CLIENT_PASSWORDS"].map(
        (name) => [name, [(secret: string) => variable(name, secret), /secretKeyRef/] as const],
      ),
    ),
    "a proxy's URL": [(secret) => variable("HTTPS_PROXY", `http://me:${secret}@proxy:3128`), /secretKeyRef/],
    "an annotation's JSON value": [
      (secret) => added({ annotations: { "ad.datadoghq.com/kafka.instances": `[{"password": "${secret}"}]` } }),
      /Datadog/,
    ],
    "a probe's header": [
      (secret) =>
        container({
          livenessProbe: { httpGet: { port: 80, httpHeaders: [{ name: "Authorization", value: `Basic ${secret}` }] } },
        }),
      /exec command/,
    ],
    "a connector's URL": [
      (secret) => PASSED_ON["a connector"]?.({ "connection.url": `jdbc:postgresql://me:${secret}@db/shop` }) ?? {},
      /connect\.connectors\.c\.secrets/,
    ],
    "an archive's URL": [
      (secret) => {
        const archives = [{ url: `https://me:${secret}@example.com/a.zip`, sha256: "a".repeat(64) }];
        return { connect: { enabled: true, plugins: { own: { archives } } } };
      },
      /imagePullSecrets/,
    ],
    "the backup endpoint": [
      (secret) => ({
        backup: {
          enabled: true,
          bucket: "backups",
          region: "us-east-1",
          secret: "keys",
          endpoint: `https://me:${secret}@s3.example.com`,
        },
      }),
      /backup\.secret/,
    ],
    "a broker property": [
      (secret) => ({ kafka: { config: { "rsm.config.storage.azure.account.key": secret } } }),
      /pod's identity/,
    ],
  };

  for (const [place, [input, remedy]] of Object.entries(PLACES))
    it(`in ${place} gets one warning and is not shown`, () => {
      const found = attempt(input(MARKER));
      assert.ok("settings" in found, JSON.stringify(found));
      const [problem, ...others] = secretProblems(found.warnings);
      assert.match(problem?.remedy ?? "", remedy);
      assert.deepEqual(others, []);
      // Pulumi's own preview prints the applied settings as JSON.
      const engineOutput = redactEngineOutput(formatAppliedSettings(found.settings), {});
      assertHidden([...shownOf(found), engineOutput]);
    });

  it("gets no additional warning if it is already refused as a definite secret", () => {
    const connector = PASSED_ON["a connector"]?.({ "database.password": MARKER }) ?? {};
    for (const input of [variable("DB_PASSWORD", MARKER), connector]) {
      const found = attempt(input);
      assert.ok(!("settings" in found));
      assert.deepEqual(
        found.filter(({ rule }) => rule.includes("secret")).map(({ severity }) => severity),
        ["error"],
      );
    }
  });

  it("is not in the findings of other rules", () => {
    for (const flag of [`-Dtruststore.password=${MARKER} -server`, `-javaagent:/missing.jar=apiKey=${MARKER}`]) {
      const found = attempt({ kafka: { jvmOptions: [flag] } });
      assertHidden(problemTexts("settings" in found ? found.warnings : found));
    }
  });

  const NUMBER = 20_481_632;
  const MISTAKES: Readonly<Record<string, JsonObject>> = {
    "a variable whose key `value` is misspelt": added({ env: [{ name: "DB_PASSWORD", vaule: MARKER }] }),
    "a header whose key `value` is misspelt": { headers: [{ name: "x-api-key", vaule: MARKER }] },
    "a variable with `default` in place of `value`": added({ env: [{ name: "DB_PASSWORD", default: MARKER }] }),
    "text in valueFrom": added({ env: [{ name: "DB_PASSWORD", valueFrom: MARKER }] }),
    "a misspelt `password` key": { ui: { pasword: MARKER } },
    "the item after a JVM flag": { kafka: { jvmOptions: ["-Dpassword", MARKER] } },
    "the item after a flag's equals sign": { controllers: { jvmOptions: ["-Dtoken=", MARKER] } },
    "a number after a JVM flag": { kafka: { jvmOptions: ["-Dpassword", NUMBER] } },
    "a number after a container's flag": container({ args: ["--password", NUMBER] }),
  };
  for (const [mistake, input] of Object.entries(MISTAKES))
    it(`is not in the error for ${mistake}`, () => {
      const found = attempt(input);
      assert.ok(!("settings" in found));
      assert.doesNotMatch(problemTexts(found).join("\n"), new RegExp(`${MARKER}|${NUMBER}`));
    });

  it("does not hide the fields of a mount or the reference of a variable", () => {
    const mount = { name: "api-token", mountPath: "/mnt/token-files" };
    const reference = { name: "DB_PASSWORD", valueFrom: { secretKeyRef: { name: "db", key: "login" } } };
    assert.deepEqual(redactSecrets([mount, reference]), [mount, reference]);
  });

  it("is not in the error for a chart's key", () => {
    const found = attempt({ sasl: { client: { passwords: [MARKER] } } });
    assertHidden(problemTexts("settings" in found ? found.warnings : found));
  });

  it("is not confused with references, files, switches and names of Secrets", () => {
    const env = Object.entries({
      DB_PASSWORD: "$(FROM_SECRET)",
      AUTH_TOKEN: "me:$(FROM_SECRET)",
      OTEL_EXPORTER_OTLP_HEADERS: "Authorization=Bearer $(FROM_SECRET)",
      DB_PASSWORD_FILE: "/mnt/db/password",
      JAVA_TOOL_OPTIONS: "-Dstore.password=$(FROM_SECRET) -Dcom.sun.management.jmxremote.password.file=/mnt/jmx",
      HTTPS_PROXY: "http://me:$(FROM_SECRET)@proxy:3128",
      PROXY_PASS: "http://localhost:8080",
      CACHE_BYPASS: "all",
      PARTITION_KEY: "id",
    }).map(([name, value]) => ({ name, value }));
    const args = [
      ...["--password=$(FROM_SECRET)", "--password", "${FROM_SECRET}", "--token=/var/run/secrets/token"],
      ...["--tls-secret=certs", "--no-password", "host", "--password-stdin", "--token", "--verbose", "--user", "1:1"],
    ];
    const annotations = {
      "ad.datadoghq.com/kafka.instances": '[{"password": "%%env_JMX_PASSWORD%%", "token": "ENC[k8s_secret@a/b/c]"}]',
      "vault.hashicorp.com/agent-inject-token": "true",
      "example.com/client-secret": "oauth-login",
    };
    const topics = { items: { "reset.password": { purpose: "Requests for a new password: one for each user" } } };
    for (const input of [container({ env, args }), added({ annotations }), { topics }]) {
      const found = attempt(input);
      assert.deepEqual(secretProblems("settings" in found ? found.warnings : found), []);
    }
  });

  it("is not confused with a schema's field, or with a client's variable for the name of a Secret", () => {
    const schemas = { "logins-value": { schema: "message Login { string password=2; }" } };
    const clients = { namespaces: { app: { env: { KAFKA_SECRET: "app-login" } } } };
    const settings = { ...before, schemaRegistry: { ...before.schemaRegistry, schemas }, clients };
    assert.deepEqual(findLikelySecrets(settings as unknown as typeof before, []), []);
  });

  it("is searched for in linear time", () => {
    for (const part of ["key", "-key ", "a.password", "://a:", "curl ", " ", 'key"\\', "token: ", "jdbc:oracle:a:a/"])
      redactLikelySecrets(`key ${part.repeat(30_000)}`);
  }).timeout(10_000);
});
