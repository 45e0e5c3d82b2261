/** Tests that realistic stack files are either read as the engine reads them, or rejected with the cause. */
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import * as pulumi from "@pulumi/pulumi";
import { readPulumiConfig } from "../../../../../stacks/settings/files/source.ts";
import { readStackFileSettings } from "../../../../../stacks/settings/files/stackFile.ts";
import { SettingsError, type SettingsProblem } from "../../../../../stacks/settings/load.ts";

describe("stack files", () => {
  let dir: string;
  before(() => {
    dir = mkdtempSync(join(tmpdir(), "stack-files-"));
    writeFileSync(join(dir, "Pulumi.yaml"), readFileSync("Pulumi.yaml"));
  });
  after(() => {
    rmSync(dir, { recursive: true });
  });

  const read = (content: string | Uint8Array) => {
    writeFileSync(join(dir, "Pulumi.x.yaml"), content);
    return readStackFileSettings(dir, "x", undefined, true);
  };
  const refusal = (content: string | Uint8Array): readonly SettingsProblem[] => {
    try {
      read(content);
    } catch (error) {
      if (error instanceof SettingsError) return error.problems;
      throw error;
    }
    assert.fail(`taken: ${String(content)}`);
  };
  const GOOD = "config:\n  kafka-platform:preset: voicecore\n  kafka-platform:environment: staging\n";
  const SHARED = "environment:\n  - shared/dev\n";
  const isGood = (content: string | Uint8Array) => {
    const { preset, environment } = read(content);
    assert.deepEqual([preset, environment], ["voicecore", "staging"]);
  };

  describe("whose settings would all be ignored", () => {
    const cases: Readonly<Record<string, readonly [text: string, found: RegExp, remedy: RegExp]>> = {
      "the line config: is missing": [
        "kafka-platform:preset: voicecore\n",
        /^kafka-platform:preset outside/,
        /add the line config: above/,
      ],
      "both the line config: and the prefixes are missing": [
        "preset: none\nenvironment: prod\n",
        /^preset, environment outside/,
        /add the line config:/,
      ],
      "the keys are not indented": [GOOD.replaceAll("  ", ""), /^kafka-platform:preset, .* outside/, /indent them/],
      "config: is written with a capital letter": [
        GOOD.replace("config", "Config"),
        /^Config: /,
        /did you mean config\?/,
      ],
      "config: contains a list": ["config:\n  - kafka-platform:preset: voicecore\n", /^config: \[/, /without a dash/],
      "config: contains text": ["config: voicecore\n", /^config: "voicecore"/, /kafka-platform:<key>/],
      "the settings are nested under the project's name": [
        "config:\n  kafka-platform:\n    kafka: { replicas: 5 }\n",
        /^kafka-platform: \{"kafka"/,
        /as in kafka-platform:kafka:/,
      ],
      "the file is an HTML error page": ["<html><body>Not found</body></html>\n", /^"<html>/, /begins with config:/],
      "the file is a Kubernetes manifest": [
        "apiVersion: v1\nkind: ConfigMap\n",
        /^only apiVersion, kind$/,
        /below config:/,
      ],
      "the file contains a Helm chart's values": [
        "replicaCount: 3\nheapOpts: -Xmx1g\n",
        /^only replicaCount, heapOpts$/,
        /import --bitnami/,
      ],
      "the file contains a Helm chart's values, one of which is named like a setting": [
        "replicaCount: 3\nheapOpts: -Xmx1g\nlisteners: {}\n",
        /^only replicaCount, heapOpts, listeners$/,
        /import --bitnami/,
      ],
      "all keys belong to another project": [
        "config:\n  webshop:preset: large\n",
        /^only webshop:preset$/,
        /kafka-platform:<key>/,
      ],
    };
    for (const [name, [text, found, remedy]] of Object.entries(cases)) {
      it(`are refused if ${name}`, () => {
        const [problem, ...others] = refusal(text);
        assert.deepEqual(others, []);
        assert.match(problem?.found ?? "", found);
        assert.match(problem?.remedy ?? "", remedy);
      });
    }

    it("are refused if they contain no settings, because a deployment would use only defaults", () => {
      for (const text of [
        "",
        "# nothing yet\n",
        "config:\n",
        "config: {}\n",
        "encryptionsalt: v1:abc=:v1:def\n",
        "secretsprovider: awskms://alias/x\nencryptedkey: abc\n",
        "config:\n  pulumi:disable-default-providers: [kubernetes]\n  aws:region: eu-central-1\n",
      ]) {
        const [problem, ...others] = refusal(text);
        assert.deepEqual([problem?.path, problem?.found, others], ["Pulumi.x.yaml", "no settings", []], text);
        assert.match(problem?.remedy ?? "", /kafka-platform:preset: none/);
      }
      assert.equal(read("config:\n  kafka-platform:preset: none\n")["preset"], "none");
    });

    it("are still accepted for a stack that is already deployed", () => {
      const [empty, template] = ["# nothing yet\n", `${GOOD}  kafka-platform:profile: ""\n`.replace("staging", '""')];
      for (const text of [empty, template, `${GOOD}  my-kafka:kafka: { replicas: 5 }\n`]) {
        assert.ok(refusal(text).length > 0);
        assert.doesNotThrow(() => readStackFileSettings(dir, "x"));
      }
    });

    it("are accepted if they import shared settings from a Pulumi environment", () => {
      const { preset, kafka } = read(SHARED);
      assert.deepEqual([preset, kafka], ["none", {}]);
      assert.deepEqual(read(`${SHARED}config:\n  aws:region: eu-central-1\n  webshop:size: large\n`)["preset"], "none");
    });
  });

  describe("with one key that would be ignored", () => {
    for (const [wrong, right] of [
      ["kafka_platform:kafka", "kafka-platform:kafka"],
      ["Kafka-Platform:kafka", "kafka-platform:kafka"],
      ["kafka-plattform:kafka", "kafka-platform:kafka"],
    ] as const) {
      it(`are refused if the key is ${wrong}`, () => {
        const problems = refusal(`${GOOD}  ${wrong}: { replicas: 5 }\n`);
        assert.deepEqual(
          problems.map(({ rule, path, remedy }) => [rule, path, remedy]),
          [["unknown-key", wrong, `did you mean ${right}?`]],
        );
      });
    }

    it("are refused if a section has another project's prefix, unless this project sets the same section", () => {
      const foreign = "  my-kafka:kafka: { replicas: 5 }\n";
      const [problem, ...others] = refusal(GOOD + foreign);
      assert.deepEqual([problem?.path, others], ["my-kafka:kafka", []]);
      assert.match(problem?.remedy ?? "", /kafka-platform:kafka/);
      isGood(`${GOOD}${foreign}  kafka: { replicas: 3 }\n`);
      isGood(`${GOOD}  webshop:kafka: { brokers: a }\n  vault:namespace: b\n  aws:profile: c\n`);
    });

    it("are refused if the key is not indented under config:", () => {
      const [problem] = refusal(`${GOOD}kafka: { replicas: 5 }\n`);
      assert.equal(problem?.found, "kafka outside of config:");
      assert.match(problem.remedy, /^move them below the existing line config:/);
    });

    it("are refused with the cause if they were appended after the line that `pulumi stack init` adds", () => {
      const problems = refusal(`${GOOD}encryptionsalt: v1:abc=:v1:def\n  kafka-platform:kubernetes: { context: eu }\n`);
      assert.deepEqual(
        problems.map(({ path, remedy }) => [path, remedy]),
        [["Pulumi.x.yaml:4", "move the settings above the line encryptionsalt:, so that they are under config:"]],
      );
    });

    it("are not to be removed if they are below a second config:", () => {
      const [problem] = refusal(`${GOOD}config:\n  kafka-platform:kubernetes: { context: eu }\n`);
      assert.equal(problem?.remedy, "move all settings below the first config:, and remove the second");
    });

    it("are accepted if the key defines an anchor that is used, or belongs to a provider", () => {
      isGood(`topics: &shared { items: { a: {} } }\n${GOOD}  kubernetes:context: lab\n  topics: *shared\n`);
    });
  });

  it("are refused by duplicate-key if a key appears both with and without the project's prefix", () => {
    for (const second of ["environment", "kafka-platform:config:environment"]) {
      const problems = refusal(`${GOOD}  ${second}: prod\n`);
      assert.deepEqual(
        problems.map(({ rule, path }) => [rule, path]),
        [["duplicate-key", "environment"]],
      );
    }
  });

  it("are refused by duplicate-key if config: appears twice", () => {
    assert.deepEqual(
      refusal(`${GOOD}config: {}\n`).map(({ rule, path }) => [rule, path]),
      [["duplicate-key", "config"]],
    );
  });

  describe("with anchors", () => {
    const topics = (lines: string) => `config:\n  topics:\n    items:\n      a: &a { partitions: 6 }\n${lines}`;
    it("are accepted even if hundreds of topics share an anchor", () => {
      const names = Array.from({ length: 300 }, (_, i) => `t${i}`);
      const found = read(topics(names.map((name) => `      ${name}: { <<: *a, retention: 1d }\n`).join("")));
      const { items } = found["topics"] as { items: Record<string, unknown> };
      assert.deepEqual([Object.keys(items).length, items["t299"]], [301, { partitions: 6, retention: "1d" }]);
    });

    const cases: Readonly<Record<string, readonly [text: string, path: string, found: RegExp]>> = {
      "an alias refers to a missing anchor": [topics("      b: *c\n"), "Pulumi.x.yaml:5", /^\*c, and no &c above/],
      "an anchor contains its own alias": ["config: &a\n  topics: *a\n", "Pulumi.x.yaml:2", /^\*a within &a/],
      "a merge key refers to an anchor that is not a mapping": [
        topics("      b: &b 3\n      c: { <<: *b }\n"),
        "Pulumi.x.yaml:6",
        /^<< without/,
      ],
      "a merge key has a scalar value": [topics("      b: { <<: 3 }\n"), "Pulumi.x.yaml:5", /^<< without/],
      "nested aliases expand to more than a million values": [
        `config:\n  labels:\n    l0: &l0 [a, a]\n${Array.from({ length: 30 }, (_, i) => `    l${i + 1}: &l${i + 1} [*l${i}, *l${i}]\n`).join("")}`,
        "Pulumi.x.yaml:20",
        /^more than 1,000,000 keys and values once all anchors/,
      ],
    };
    for (const [name, [text, path, found]] of Object.entries(cases)) {
      it(`are refused if ${name}`, () => {
        const [problem, ...others] = refusal(text);
        assert.deepEqual([problem?.rule, problem?.path, others], ["stack-file-unreadable", path, []]);
        assert.match(problem?.found ?? "", found);
      });
    }
  });

  describe("that are not a single valid YAML document", () => {
    const cases: Readonly<Record<string, readonly [text: string, line: number, remedy: RegExp]>> = {
      "a key without a space after its colon": [
        "config:\n  preset:none\n  environment: dev\n",
        2,
        /space after the colon/,
      ],
      "a second document": [`${GOOD}---\n${GOOD}`, 4, /remove the line ---/],
      "a template": [
        "config:\n  kafka: { heap: {{ .Values.heap }}, replicas: 3 }\n",
        2,
        /render (?:the template|it) first/,
      ],
      "an unsupported tag": ["config:\n  kafka: !include kafka.yaml\n", 2, /write the value itself/],
    };
    for (const [name, [text, line, remedy]] of Object.entries(cases)) {
      it(`are refused with a single error if they contain ${name}`, () => {
        const [problem, ...others] = refusal(text);
        assert.deepEqual([problem?.path, others], [`Pulumi.x.yaml:${line}`, []]);
        assert.match(problem?.remedy ?? "", remedy);
      });
    }
  });

  describe("in other encodings", () => {
    const text = `# Größe\r\n${GOOD}`;
    const utf16 = Buffer.from(`\uFEFF${text}`, "utf16le");
    it("are accepted with a byte-order mark in UTF-8, UTF-16LE and UTF-16BE", () => {
      isGood(Buffer.from(`\uFEFF${text}`));
      isGood(utf16);
      isGood(Buffer.from(utf16).swap16());
    });

    it("are accepted with CRLF or CR line endings", () => {
      for (const end of ["\r\n", "\r"]) isGood(`# Größe\n${GOOD}`.replaceAll("\n", end));
    });

    it("are refused in Windows-1252, and in UTF-16 without a byte-order mark", () => {
      const [ansi] = refusal(Buffer.from(`${GOOD}# Größe\n`, "latin1"));
      assert.equal(ansi?.path, "Pulumi.x.yaml:4");
      assert.equal(ansi.found, "bytes that are not UTF-8");
      assert.match(ansi.remedy, /save the file as UTF-8/);
      assert.equal(refusal(utf16.subarray(2))[0]?.rule, "stack-file-unreadable");
    });
  });

  describe("with numbers and dates", () => {
    const VALUES: readonly (readonly [written: string, value: unknown])[] = [
      ["012", 10],
      ["-012", -10],
      ["08", 8],
      ["1_000", 1000],
      ["0x1F", 31],
      ["0b11", 3],
      ["0o17", 15],
      ["1_0.5", 10.5],
      ["1e3", 1000],
      [".5", 0.5],
      ["4.3.1", "4.3.1"],
      ["1:30", "1:30"],
      ["10Gi", "10Gi"],
      ["'012'", "012"],
      ["yes", "yes"],
      ["2027-3-31", "2027-03-31"],
      ["2027-02-30", "2027-02-30"],
      ["2027-03-31T10:00:00.50Z", "2027-03-31 10:00:00.5 +0000 UTC"],
      ["2027-03-31T10:00:00+02:00", "2027-03-31 10:00:00 +0200 +0200"],
    ];
    it("yield the same values as in the Pulumi engine", () => {
      const found = read(`config:\n  labels:\n${VALUES.map(([text], i) => `    l${i}: ${text}\n`).join("")}`);
      assert.deepEqual(
        Object.values(found["labels"] as object),
        VALUES.map(([, value]) => value),
      );
    });

    it("are refused if a key is a number, boolean or date, or a value is infinite", () => {
      const problems = refusal("config:\n  labels: { 1: a, true: b, 2027-03-31: c, 'x': d, y: .inf }\n");
      assert.deepEqual(
        problems.map(({ path, found }) => [path, found]),
        [
          ["Pulumi.x.yaml:2", ".inf is not a valid number for a setting"],
          ["Pulumi.x.yaml:2", "the key 1"],
          ["Pulumi.x.yaml:2", "the key true"],
          ["Pulumi.x.yaml:2", "the key 2027-03-31"],
        ],
      );
    });
  });

  it("yield an empty string for a string setting without a value, and keep quoted JSON as a string", () => {
    const found = read('config:\n  profile:\n  kafka:\n  labels: \'{ "a": "b" }\'\n');
    assert.deepEqual([found["profile"], found["kafka"], found["labels"]], ["", null, '{ "a": "b" }']);
  });

  it("hide a whole section if it contains an encrypted value", () => {
    assert.equal(read("config:\n  kafka: { config: { a: { secure: v1:abc } } }\n")["kafka"], "[secret]");
  });

  describe("in a running Pulumi program", () => {
    after(() => {
      pulumi.runtime.setAllConfig({});
    });
    /** Returns the config that the engine passes on, which is the project's defaults plus the values in `taken`. */
    const config = (taken: Readonly<Record<string, string>>) => {
      const defaults = Object.entries(read(SHARED)).map(([key, value]) => [
        key,
        typeof value === "string" ? value : JSON.stringify(value),
      ]);
      const all = { ...Object.fromEntries(defaults), ...taken } as Record<string, string>;
      const project = pulumi.getProject();
      return Object.fromEntries(Object.entries(all).map(([key, value]) => [`${project}:${key}`, value]));
    };
    const run = (text: string, taken: Readonly<Record<string, string>>) => {
      pulumi.runtime.setAllConfig(config(taken));
      writeFileSync(join(dir, `Pulumi.${pulumi.getStack()}.yaml`), text);
      return readPulumiConfig(true, dir);
    };

    it("are refused if the engine ignored a key outside config:, or picked one of two duplicate keys", () => {
      assert.throws(() => run("kafka-platform:preset: voicecore\n", {}), /outside of config:/);
      const twice = "config:\n  preset: voicecore\n  kafka-platform:environment: staging\n  environment: prod\n";
      for (const environment of ["staging", "prod"]) {
        assert.throws(() => run(twice, { preset: "voicecore", environment }), /\[duplicate-key\] environment/);
      }
    });

    it("are refused if they are empty or missing and the engine provides no settings either", () => {
      assert.throws(() => run("encryptionsalt: v1:abc=:v1:def\n", {}), /Found: +no settings/);
      assert.throws(() => {
        run(GOOD, { preset: "voicecore", environment: "staging" });
        rmSync(join(dir, `Pulumi.${pulumi.getStack()}.yaml`));
        pulumi.runtime.setAllConfig(config({}));
        readPulumiConfig(true, dir);
      }, /Found: +no settings/);
      assert.equal(run("", { preset: "voicecore" })["preset"], "voicecore");
    });

    it("are accepted if they are valid, and ignored if the engine was given another file", () => {
      assert.equal(run(GOOD, { preset: "voicecore", environment: "staging" })["preset"], "voicecore");
      assert.equal(run("kafka-platform:preset: voicecore\n", { preset: "amazon-api" })["preset"], "amazon-api");
    });
  });
});
