/**
 * Runs the YAML, Python and Go examples on the real Pulumi engine. test/support/engine/languages.ts defines how each
 * example is started.
 */
import assert from "node:assert/strict";
import { globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CoreV1Api, KubeConfig } from "@kubernetes/client-node";
import { Admin } from "@platformatic/kafka";
import { parse, stringify } from "yaml";
import { cacheFolder } from "../../local/cache.ts";
import { EMBEDDED_NETWORK, embeddedClusterPaths } from "../../local/layout.ts";
import { useClusterDns } from "../support/cluster/clusterDns.ts";
import { ExampleUnderTest, type Language } from "../support/engine/languages.ts";
import { SMALL_STACK_SETTINGS } from "../support/engine/stackUnderTest.ts";

const CREATES = /\+ \d\d+ to create/;
const NO_CHANGES = /Resources:\s+\d+ unchanged\n/;
const FEWER_PARTITIONS =
  /\[partitions-decreased\] topics\.items\.orders\.partitions\s+Found: +3\b.*6.*\s+Expected: .*\s+Fix: /;

/** Opens the example for the tests of a `describe` block, and gives it namespaces that only this test uses. */
function exampleIn(language: Language, namespaces: string): () => ExampleUnderTest {
  let example: ExampleUnderTest | undefined;
  before(async () => {
    example = await ExampleUnderTest.open(language);
    example.edit("shop-", `${namespaces}-`);
  });
  after(() => example?.remove());
  return () => example ?? assert.fail("not opened");
}

/**
 * Returns the engine's output for an operation that must fail, and asserts that it has no stack trace of the plugin.
 */
async function refusal(example: ExampleUnderTest, operation: "preview" | "up"): Promise<string> {
  const said = await example.operate(operation).then(
    (output) => assert.fail(`not refused:\n${output}`),
    (error: unknown) => String(error),
  );
  assert.doesNotMatch(said, /^\s+at .*\.[jt]s:\d+/m);
  return said;
}

const rendered = (example: ExampleUnderTest, files: string): string =>
  globSync(join(example.folder, files))
    .map((file) => readFileSync(file, "utf8"))
    .join("---\n");

describe("the YAML example, on pods", function () {
  this.timeout(900_000);
  const example = exampleIn("yaml", "test-yaml");
  before(() => {
    example().edit(
      "environment: dev",
      `environment: dev\n        kafka: ${JSON.stringify({ ...SMALL_STACK_SETTINGS.kafka, replicas: 1 })}`,
    );
  });
  after(async () => {
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromFile(embeddedClusterPaths(cacheFolder()).kubeconfig);
    const core = kubeconfig.makeApiClient(CoreV1Api);
    for (const name of ["test-yaml-kafka", "test-yaml-apps"])
      await core.deleteNamespace({ name }).catch(() => undefined);
  });

  it("previews the whole platform", async () => {
    assert.match(await example().operate("preview"), CREATES);
  });

  it("deploys a broker with the topic, at the address that the program exports", async () => {
    await example().operate("up");
    const { brokers, clientConfigMap } = await example().outputs();
    assert.equal(clientConfigMap, "test-yaml-apps/kafka-client");
    const restoreDns = useClusterDns(EMBEDDED_NETWORK.node);
    const admin = new Admin({ clientId: "languages", bootstrapBrokers: String(brokers).split(",") });
    try {
      const { topics } = await admin.metadata({ topics: ["orders"] });
      assert.equal(topics.get("orders")?.partitionsCount, 6);
    } finally {
      await admin.close();
      restoreDns();
    }
  });

  it("changes nothing in a second deployment", async () => {
    assert.match(await example().operate("up"), NO_CHANGES);
  });

  it("fails with the rule's message if the partition count is lowered", async () => {
    example().edit("partitions: 6", "partitions: 3");
    assert.match(await refusal(example(), "up"), FEWER_PARTITIONS);
  });

  it("still refuses that change in the next preview, and keeps its outputs", async () => {
    assert.match(await refusal(example(), "preview"), FEWER_PARTITIONS);
    assert.match(String((await example().outputs())["brokers"]), /^kafka-0\./);
  });

  it("can be destroyed", async () => {
    assert.match(await example().pulumi("destroy", "--yes", "--skip-preview"), /- \d\d+ deleted/);
  });
});

const WRITING_FILES = [
  { language: "python", six: '"partitions": 6', three: '"partitions": 3' },
  { language: "go", six: "pulumi.Int(6)", three: "pulumi.Int(3)" },
] as const;

for (const { language, six, three } of WRITING_FILES) {
  describe(`the ${language} example, rendering manifests to files`, function () {
    this.timeout(900_000);
    const example = exampleIn(language, `test-${language}`);

    it("previews the whole platform", async () => {
      assert.match(await example().operate("preview"), CREATES);
    });

    it("renders the objects for its settings, including a setting that is null", async () => {
      await example().operate("up");
      assert.match(String((await example().outputs())["brokers"]), new RegExp(`^kafka-0\\..*test-${language}-kafka`));
      const objects = rendered(example(), "rendered/*/*.yaml");
      assert.match(objects, /orders: \|\s+partitions=6\n/);
      assert.doesNotMatch(objects, /23 \* \* \* \*/, "the default schedule of the drift check");
      if (language === "python") assert.match(objects, /"name\\*":\\*"Order\\*"/, "the text of order.avsc");
    });

    it("changes nothing in a second deployment", async () => {
      assert.match(await example().operate("up"), NO_CHANGES);
    });

    it("fails with the rule's message if the partition count is lowered", async () => {
      example().edit(six, three);
      assert.match(await refusal(example(), "up"), FEWER_PARTITIONS);
    });

    if (language === "python")
      it("suggests the correct key for a misspelt key", async () => {
        example().edit('"retention"', '"retension"');
        assert.match(await refusal(example(), "preview"), /\[unknown-key\] .*retension[^]* did you mean retention\?/);
      });
  });
}

describe("other programs in YAML", function () {
  this.timeout(900_000);
  const example = exampleIn("yaml", "test-other");

  /** Replaces the example's resources with the given resources. */
  function program(resources: object, more: object = {}): void {
    const path = join(example().folder, "Pulumi.yaml");
    const { name, runtime, packages } = parse(readFileSync(path, "utf8")) as Record<string, unknown>;
    writeFileSync(path, stringify({ name, runtime, packages, resources, ...more }, { aliasDuplicateObjects: false }));
  }
  const platform = (settings: object, options: object = {}, nulls: string[] = []) => ({
    type: "kafka-platform:KafkaPlatform",
    properties: { settings, nulls },
    options,
  });
  const stash = (input: string) => ({ type: "pulumi:index:Stash", properties: { input } });
  const writingTo = (folder: string) => ({
    type: "pulumi:providers:kubernetes",
    properties: { renderYamlToDirectory: folder },
  });

  it("are refused if a setting is a secret, and the error does not show its value", async () => {
    program(
      { kafka: platform({ labels: { of: "${token}" } }) },
      { config: { token: { type: "string", secret: true } } },
    );
    await example().pulumi("config", "set", "--secret", "token", "not-for-manifests");
    const said = await refusal(example(), "preview");
    assert.match(said, /\[setting-is-secret\]/);
    assert.doesNotMatch(said, /not-for-manifests/);
  });

  it("are refused in a preview if the value of a setting is not known yet", async () => {
    program({ files: writingTo("files"), kafka: platform({ labels: { of: "${files.id}" } }) });
    assert.match(await refusal(example(), "preview"), /\[setting-not-known\] labels\.of$/m);
  });

  it("are refused if two platforms share a namespace", async () => {
    const same = platform({ namespace: { name: "test-other-kafka" } });
    program({ one: same, two: same });
    assert.match(await refusal(example(), "preview"), /\[platforms-collide\] namespace\.name/);
  });

  it("can contain two platforms, each with a separate provider, settings and deployment history", async () => {
    mkdirSync(join(example().folder, "teams"));
    writeFileSync(join(example().folder, "teams", "shop.yaml"), "topics:\n  shop.carts: { partitions: 2 }\n");
    const both = (partitions: number) => ({
      name: stash("test-other-b"),
      filesOfA: writingTo("a"),
      filesOfB: writingTo("b"),
      a: platform(
        {
          namespace: { name: "test-other-a" },
          topics: { items: { orders: { partitions: 6 } } },
          teams: { items: { shop: {} } },
          security: { mode: "scram" },
        },
        { providers: ["${filesOfA}"] },
      ),
      b: platform(
        {
          namespace: { name: "${name.output}" },
          topics: { items: { orders: { partitions } } },
          teams: { folder: "none" },
        },
        { providers: ["${filesOfB}"] },
        ["topics.drift.schedule"],
      ),
    });
    program(both(4));
    await example().operate("up");
    const [a, b] = ["a", "b"].map((folder) => rendered(example(), `${folder}/*/*.yaml`)) as [string, string];
    assert.deepEqual(
      [a, b].map((text) =>
        [/test-other-a/, /test-other-b/, /shop\.carts/, /23 \* \* \* \*/].map((one) => one.test(text)),
      ),
      [
        [true, false, true, true],
        [false, true, false, false],
      ],
    );
    assert.match(await example().operate("up"), NO_CHANGES);
    const { deployment } = JSON.parse(await example().pulumi("stack", "export")) as {
      deployment: { resources: { urn: string; dependencies?: string[] }[] };
    };
    const second = deployment.resources.find(({ urn }) => urn.endsWith(":KafkaPlatform::b"));
    assert.match(String(second?.dependencies), /::name$/, "it depends on where its namespace's name comes from");
    program(both(3));
    const said = await refusal(example(), "preview");
    assert.match(
      said,
      /Platform "b" is refused:\s+1 problem with the change\s+error: .*\s+\[partitions-decreased\] .*\s+Found: .* 4\b/,
    );
  });
});
