/** Where settings come from: stack files, the engine's configuration and command lines. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { loadSettingsFromFlags, parseSetOverrides } from "../../../../../cli/commands/settingsFlags.ts";
import { readPulumiConfig } from "../../../../../stacks/settings/files/source.ts";
import { readStackFileSettings } from "../../../../../stacks/settings/files/stackFile.ts";
import { SettingsError, type SettingsProblem } from "../../../../../stacks/settings/load.ts";
import { runCommandInProcess } from "../../../../support/processes/inProcessCommand.ts";

function refusal(action: () => unknown): readonly SettingsProblem[] {
  try {
    action();
  } catch (error) {
    if (error instanceof SettingsError) return error.problems;
    throw error;
  }
  assert.fail("nothing was refused");
}

describe("settings from stack files", () => {
  let dir: string;
  before(() => {
    dir = mkdtempSync(join(tmpdir(), "stack-files-"));
    writeFileSync(
      join(dir, "Pulumi.yaml"),
      "name: kafka-platform\nconfig:\n  kafka: { default: { replicas: 5 } }\n  ui: {}\n",
    );
  });
  after(() => {
    rmSync(dir, { recursive: true });
  });
  const write = (stack: string, text: string) => {
    writeFileSync(join(dir, `Pulumi.${stack}.yaml`), text);
  };

  it("include the project's keys, with or without its prefix, and ignore the keys of other packages", () => {
    write(
      "a",
      "config:\n  kafka-platform:preset: none\n  environment: dev\n  kubernetes:context: x\n  pulumi:tags: {}\n",
    );
    assert.deepEqual(readStackFileSettings(dir, "a"), {
      kafka: { replicas: 5 },
      ui: undefined,
      preset: "none",
      environment: "dev",
    });
  });

  it("may include a setting with the same name as the project", () => {
    const own = mkdtempSync(join(dir, "own-"));
    writeFileSync(join(own, "Pulumi.yaml"), "name: kafka\n");
    for (const key of ["kafka", "kafka:kafka"]) {
      writeFileSync(join(own, "Pulumi.a.yaml"), `config:\n  ${key}: { replicas: 5 }\n`);
      assert.deepEqual(readStackFileSettings(own, "a"), { kafka: { replicas: 5 } });
    }
  });

  it("replace a project default as a whole, as the Pulumi engine does", () => {
    write("b", "config:\n  kafka-platform:kafka: { heap: 2g }\n");
    assert.deepEqual(readStackFileSettings(dir, "b")["kafka"], { heap: "2g" });
  });

  it("may contain a date that the Pulumi engine has rewritten as a timestamp", () => {
    write("e", "config:\n  allowUnsafe: [{ rule: a, until: '2027-03-31 00:00:00 +0000 UTC' }]\n");
    assert.deepEqual(readStackFileSettings(dir, "e")["allowUnsafe"], [{ rule: "a", until: "2027-03-31" }]);
  });

  it("are refused by topic-duplicate, with the line number, if a topic appears twice", () => {
    write(
      "c",
      "config:\n  kafka-platform:topics:\n    items:\n      a.b: { partitions: 1 }\n      a.b: { partitions: 2 }\n",
    );
    const [problem, ...others] = refusal(() => readStackFileSettings(dir, "c"));
    assert.deepEqual(others, []);
    assert.equal(problem?.rule, "topic-duplicate");
    assert.equal(problem.path, 'topics.items["a.b"]');
    assert.match(problem.found, /in Pulumi\.c\.yaml line 5/);
  });

  it("are refused by duplicate-key if any other key appears twice", () => {
    write("d", "config:\n  kafka-platform:kafka: { heap: 2g, heap: 3g }\n  kafka-platform:kafka: {}\n");
    assert.deepEqual(
      refusal(() => readStackFileSettings(dir, "d")).map(({ rule, path }) => [rule, path]),
      [
        ["duplicate-key", "kafka.heap"],
        ["duplicate-key", "kafka"],
      ],
    );
  });

  it("are refused by stack-file-unreadable if the file is missing or is invalid YAML", () => {
    assert.deepEqual(
      refusal(() => readStackFileSettings(dir, "missing")).map(({ rule, path, found }) => [rule, path, found]),
      [["stack-file-unreadable", "Pulumi.missing.yaml", "no such file"]],
    );
    write("e", "config:\n  kafka-platform:kafka: {\n");
    assert.ok(refusal(() => readStackFileSettings(dir, "e")).every(({ rule }) => rule === "stack-file-unreadable"));
  });

  it("get a single error for a tab in the indentation, without follow-up errors", () => {
    write("tab", "config:\n  kafka-platform:kafka:\n\theap: 2g\n  kafka-platform:preset: none\n");
    assert.deepEqual(
      refusal(() => readStackFileSettings(dir, "tab")).map(({ path, remedy }) => [path, remedy]),
      [["Pulumi.tab.yaml:3", "indent the line with spaces"]],
    );
  });

  it("read a quoted false as a boolean, because pulumi config set writes it as a string", () => {
    write("g", 'config:\n  kafka-platform:deletionProtection: "false"\n  kafka-platform:preset: none\n');
    const { deletionProtection, preset } = readStackFileSettings(dir, "g");
    assert.deepEqual([deletionProtection, preset], [false, "none"]);
  });

  it("support YAML anchors and merge keys, as the Pulumi engine does", () => {
    write(
      "h",
      "config:\n  topics:\n    items:\n      a: &a { partitions: 6, retention: 1d }\n      b: { <<: *a, retention: 7d }\n",
    );
    const { topics } = readStackFileSettings(dir, "h");
    assert.deepEqual(topics, {
      items: { a: { partitions: 6, retention: "1d" }, b: { partitions: 6, retention: "7d" } },
    });
  });

  it("replace an encrypted value with a placeholder", () => {
    write("f", "config:\n  kafka-platform:labels: { secure: v1:abc:def }\n");
    assert.equal(readStackFileSettings(dir, "f")["labels"], "[secret]");
  });
});

describe("settings from the Pulumi engine", () => {
  const config = (values: Record<string, string>, secrets: string[] = []) => {
    pulumi.runtime.setAllConfig(values, secrets);
    return readPulumiConfig();
  };
  let project = "";
  before(() => {
    project = pulumi.getProject();
  });
  after(() => {
    pulumi.runtime.setAllConfig({});
  });

  it("are read as strings for string settings, and parsed as JSON otherwise", () => {
    const found = config({
      [`${project}:preset`]: "selfmonitor",
      [`${project}:profile`]: "",
      [`${project}:deletionProtection`]: "true",
      [`${project}:kafka`]: '{"replicas":3,"version":"4.3.1","config":{"log.segment.bytes":1048576}}',
      [`${project}:allowUnsafe`]: "[]",
      "kubernetes:context": "elsewhere",
    });
    assert.deepEqual(found, {
      preset: "selfmonitor",
      profile: "",
      deletionProtection: true,
      kafka: { replicas: 3, version: "4.3.1", config: { "log.segment.bytes": 1_048_576 } },
      allowUnsafe: [],
    });
  });

  it("read an unquoted date as a date, although the engine converts it to a timestamp", () => {
    const stated = [
      { rule: "a", until: "2027-03-31 00:00:00 +0000 UTC" },
      { until: "2027-03-31T00:00:00Z" },
      { until: "2027-03-31" },
    ];
    const { allowUnsafe } = config({ [`${project}:allowUnsafe`]: JSON.stringify(stated) });
    assert.deepEqual(
      (allowUnsafe as { until: string }[]).map(({ until }) => until),
      Array(3).fill("2027-03-31"),
    );
  });

  it("keep unknown keys and values of the wrong type, so that the schema can reject them", () => {
    const found = config({ [`${project}:kafak`]: "3", [`${project}:kafka`]: "many", [`${project}:__proto__`]: "1" });
    assert.deepEqual(Object.entries(found), [
      ["kafak", 3],
      ["kafka", "many"],
      ["__proto__", 1],
    ]);
  });

  it("replace a secret with a placeholder", () => {
    const key = `${project}:labels`;
    assert.deepEqual(config({ [key]: '{"password":"hunter2"}' }, [key]), { labels: "[secret]" });
  });
});

describe("the command line for settings", function () {
  this.timeout(240_000);

  it("reads --set values as YAML", () => {
    assert.deepEqual(
      parseSetOverrides(["kafka.heap=2g", "kafka.replicas=3", "namespace.quota=null", 'a.b=["x=y"]', "c="]),
      [
        ["kafka.heap", "2g"],
        ["kafka.replicas", 3],
        ["namespace.quota", null],
        ["a.b", ["x=y"]],
        ["c", null],
      ],
    );
  });

  it("reads --set values as it reads stack files", () => {
    const [replicas, allow] = parseSetOverrides(["kafka.replicas=0_5", "allowUnsafe=[{ until: 2027-3-31 }]"]);
    assert.deepEqual([replicas?.[1], allow?.[1]], [5, [{ until: "2027-03-31" }]]);
  });

  it("merges a --set mapping with the earlier --set values", () => {
    const kafka = (...set: string[]) => {
      const { heap, replicas } = loadSettingsFromFlags({ preset: "none", env: "dev", set }).settings.kafka;
      return [heap, replicas];
    };
    assert.deepEqual(kafka("kafka.replicas=3", "kafka={heap: 300m}"), ["300m", 3]);
    assert.deepEqual(kafka("kafka={replicas: 3}", "kafka={heap: 300m}"), ["300m", 3]);
    assert.deepEqual(kafka("kafka.replicas=3", "kafka={replicas: 5}", "kafka.heap=300m"), ["300m", 5]);
    assert.deepEqual(kafka("kafka.replicas=3", "kafka={replicas: 5}", "kafka.replicas=3"), ["1g", 3]);
  });

  it("reports all malformed --set values at once with set-malformed", () => {
    const problems = refusal(() => parseSetOverrides(["kafka.heap", "kafka={", "kafka.replicas=3"]));
    assert.deepEqual(
      problems.map(({ rule, found }) => [rule, found]),
      [
        ["set-malformed", "kafka.heap"],
        ["set-malformed", "kafka={"],
      ],
    );
  });

  it("accepts a stack's fully qualified name, or the path of its file", () => {
    for (const stack of ["organization/kafka-platform/staging", "Pulumi.staging.yaml", resolve("Pulumi.staging.yaml")])
      assert.equal(loadSettingsFromFlags({ stack }).settings.environment, "staging", stack);
  });

  it("suggests existing stacks if the stack has no file", () => {
    const remedy = (stack: string) => refusal(() => loadSettingsFromFlags({ stack }))[0]?.remedy;
    assert.equal(remedy("stagin"), "use staging, or create the stack with `npx kafka-platform init stagin`");
    assert.match(remedy("warehouse") ?? "", /^use one of the stacks .*dev/);
  });

  it("loads a stack or a preset", () => {
    assert.equal(loadSettingsFromFlags({ stack: "staging" }).settings.kafka.replicas, 3);
    const preset = { preset: "voicecore", env: "prod", builtOnly: true, set: ["kafka.replicas=5"] };
    assert.equal(loadSettingsFromFlags(preset).settings.kafka.replicas, 5);
    assert.throws(() => loadSettingsFromFlags({ ...preset, set: ["kafka.replicas=0"] }), SettingsError);
  });

  const cli = (...args: string[]) => runCommandInProcess("config", args);

  it("exits config check with 0 for warnings and 1 for errors, and prints them as text or JSON", async () => {
    const fine = await cli("check", "prod");
    assert.equal(fine.status, 0, fine.stderr);
    assert.match(
      fine.stdout,
      /^warning: .*\n {2}\[prod-without-zones\] rackAwareness\.enabled .*\n {2}Found: +false\n/m,
    );
    assert.match(fine.stdout, /The settings are valid, with 3 warnings\.\n/);
    const bad = await cli(
      "check",
      "dev",
      "--set",
      "kafka.replicas=2",
      "--set",
      "topics.items.user.events.partitions=0",
      "--json",
    );
    assert.equal(bad.status, 1);
    const problems = JSON.parse(bad.stdout) as SettingsProblem[];
    assert.deepEqual(
      problems.map(({ rule }) => rule),
      ["even-quorum", "partitions-not-positive"],
    );
  });

  it("prints the path, value and layer of each setting under a prefix with config explain", async () => {
    const { stdout } = await cli("explain", "dev", "kafka.storage");
    assert.equal(
      stdout,
      [
        "kafka.storage.class  null  defaults",
        "kafka.storage.data   10Gi  stack file",
        "kafka.storage.logs   null  defaults",
        "kafka.storage.max    null  defaults",
        "",
      ].join("\n"),
    );
    const bad = await cli("explain", "dev", "--set", "kafka.replicas=0");
    assert.equal(bad.status, 1);
    assert.match(bad.stdout, /[1-9] errors? and /);
  });

  it("prints usage help for --help, and if no stack is given", async () => {
    assert.match((await cli("--help")).stdout, /check.*explain/s);
    const nothing = await cli("check");
    assert.notEqual(nothing.status, 0);
    assert.match(nothing.stderr, /name a stack, or use --preset/);
  });
});
