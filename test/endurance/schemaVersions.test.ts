/** Checks with Apicurio Registry that each declared schema becomes the newest version, and that Java classes can use it. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import type { SettingsInput } from "../../components/schema.ts";
import { REGISTRY_KEY_FILE, REGISTRY_KEY_SECRET } from "../../components/shared/services.ts";
import { downloadMavenJars } from "../../local/build/maven.ts";
import { cacheFolder } from "../../local/cache.ts";
import { findKubectl } from "../../local/embedded.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { projectPath } from "../support/paths.ts";
import { withClusterNames } from "../support/processes/programs.ts";
import { INVALID_AVRO, VALID_AVRO } from "../support/schemas/avroSamples.ts";

type Schemas = NonNullable<NonNullable<SettingsInput["schemaRegistry"]>["schemas"]>;

const run = promisify(execFile);
const PAGE = readFileSync(projectPath("docs/schema-registry.md"), "utf8");
const TOPIC = "parcels";
const PARCEL = {
  type: "record",
  // Java writes this name in two parts, which must not count as a change.
  name: "post.Parcel",
  fields: [
    { name: "id", type: "string" },
    { name: "tags", type: { type: "map", values: ["string", "null"] }, default: {} },
  ],
};
const size = (more: object = {}) => ({ type: "enum", name: "Size", symbols: ["S", "M"], ...more });
const label = (more: object = {}) => ({
  schema: { type: "record", name: "Label", fields: [{ name: "size", type: "Size", ...more }] },
  references: [{ name: "Size", subject: "size" }],
});
const route = (fields = "") => `syntax = "proto3"; message Route { string from = 1; ${fields}}`;
const TERM = { $ref: "#/definitions/term" };
/** The recursive branches are inline, as the remedy of `schema-cannot-evolve` advises. */
const formula = (properties: object = {}) => ({
  $schema: "http://json-schema.org/draft-07/schema#",
  additionalProperties: false,
  properties: { root: TERM, ...properties },
  definitions: {
    term: {
      oneOf: [
        { type: "object", properties: { op: { const: "minus" }, of: TERM } },
        { type: "object", properties: { op: { const: "sum" }, all: { type: "array", items: TERM } } },
        { type: "object", properties: { op: { const: "one" } } },
      ],
    },
  },
});

describe("the versions of declared schemas", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let declared: Schemas = {};

  const settings = (change: Schemas): SettingsInput => ({ schemaRegistry: { schemas: { ...declared, ...change } } });
  const deploy = async (change: Schemas) => {
    await platform.up(settings(change));
    declared = { ...declared, ...change };
  };
  const url = () => String(platform.outputs["schemaRegistry"]);
  const get = async (path: string) => {
    const response = await fetch(url() + path, { headers: { connection: "close" } });
    return (await response.json()) as { id: number; version: number; schema: string; compatibilityLevel: string };
  };
  const newest = (subject: string) => get(`/subjects/${subject}/versions/latest`);
  const versionsOf = (...subjects: string[]) =>
    Promise.all(subjects.map(async (subject) => (await newest(subject)).version));

  before(async () => {
    platform = await PlatformUnderTest.open("schema-versions", {
      preset: "none",
      controllers: { mode: "combined" },
      kafka: { replicas: 1 },
      verify: { enabled: false },
      topics: { items: { [TOPIC]: { partitions: 1 } } },
      schemaRegistry: {
        enabled: true,
        resources: { requests: { cpu: "100m", memory: "512Mi" }, limits: { memory: "1Gi" } },
      },
    });
    await deploy({
      [`${TOPIC}-value`]: PARCEL,
      size: { schema: size(), compatibility: "FORWARD" },
      label: { ...label(), compatibility: "FORWARD" },
      route: route(),
      formula: formula(),
    });
  });
  after(() => platform.close());

  it("include a change of only a default, so that the remedy for a new enum symbol works", async () => {
    const forward = (schema: Record<string, unknown>) => ({ schema, compatibility: "FORWARD" });
    const symbols = ["S", "M", "L"];
    await assert.rejects(platform.preview(settings({ size: forward(size({ symbols })) })), /first add "default"/);
    await deploy({
      size: forward(size({ default: "S" })),
      route: route("string to = 2; "),
      formula: formula({ note: { type: "string" } }),
    });
    await deploy({ size: forward(size({ symbols, default: "S" })) });
    assert.deepEqual(await versionsOf("size", "label", "route", "formula"), [3, 3, 2, 2]);
    assert.equal((await get("/config/size")).compatibilityLevel, "FORWARD");
  });

  it("stay unchanged if an earlier version is incompatible, and the deployment gives a remedy", async () => {
    await assert.rejects(deploy({ route: route() }), /route: .*goes back to version 1.*compatibility: NONE/);
    assert.deepEqual(await versionsOf("route"), [2]);
  });

  it("include an earlier version under its old id, and a change of only the documentation", async () => {
    await deploy({
      route: { schema: route(), compatibility: "NONE" },
      label: { ...label({ doc: "Of the box", aliases: ["box"] }), compatibility: "FORWARD" },
    });
    assert.deepEqual(await versionsOf("route", "label", "size"), [3, 4, 3]);
    assert.equal((await newest("route")).id, (await get("/subjects/route/versions/1")).id);
    assert.match((await newest("label")).schema, /Of the box/);
  });

  it("are not added again by a later deployment, which can also return a subject to the registry's level", async () => {
    await deploy({ route: { schema: route(), compatibility: "BACKWARD" } });
    await deploy({ route: route() });
    assert.deepEqual(await versionsOf("route", "label", "size", "formula", `${TOPIC}-value`), [3, 4, 3, 2, 1]);
    assert.deepEqual(await get("/apis/registry/v3/groups/default/artifacts/route/rules"), []);
  });

  it("serve Java classes that were generated with stringType=String, with the properties in the manual", async () => {
    const { id } = await newest(`${TOPIC}-value`);
    // Producers keep their classes when the schema gets a new version.
    const fields = [...PARCEL.fields, { name: "weight", type: "int", default: 0 }];
    await deploy({ [`${TOPIC}-value`]: { ...PARCEL, fields } });
    const folder = mkdtempSync(join(tmpdir(), "avro-classes-"));
    try {
      const jars = [
        ["io.apicurio", "apicurio-registry-avro-serde-kafka", "3.1.7"],
        ["org.apache.avro", "avro-compiler", "1.12.2"],
      ] as const;
      await downloadMavenJars(jars, folder, join(folder, "maven.log"));
      // Flink's jar contains old copies of other libraries, so it comes last.
      const flink = join(folder, "flink");
      await downloadMavenJars(
        [["org.apache.flink", "flink-sql-avro-confluent-registry", "2.0.0"]],
        flink,
        join(folder, "maven.log"),
      );
      const classPath = ["-cp", `${folder}/*:${folder}:${flink}/*`];
      const source = (name: string) => projectPath("test/support/java", name);
      await run("java", [...classPath, source("GenerateClasses.java"), JSON.stringify(PARCEL), folder]);
      await run("javac", [...classPath, "-d", folder, join(folder, "post/Parcel.java"), source("WriteParcel.java")]);
      const [, manual = ""] = /```properties\n([^`]+)/.exec(PAGE) ?? [];
      const properties = manual.replace("http://schema-registry.kafka.svc.cluster.local:8081", url());
      const args = [
        "-Dorg.apache.avro.SERIALIZABLE_PACKAGES=post",
        "WriteParcel",
        platform.client.brokers.join(),
        url(),
        TOPIC,
        properties,
      ];
      const printed = await withClusterNames("java", [...classPath, ...args]);
      assert.equal(Number(printed), id);
      const [record] = await readTopic(platform.client, TOPIC, "read_committed");
      assert.equal(record?.value, `\0\0\0\0${String.fromCharCode(id)}\u0006p-1\0`);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it("can be deleted with the command in the manual, and stay readable by their id", async () => {
    const { id } = await newest("formula");
    const [, commands = ""] = /```sh\n(key=[^]+?)```/.exec(PAGE) ?? [];
    const script = commands
      .replaceAll("-n kafka", `-n ${platform.stack.namespace}`)
      .replace("user.events-value", "formula");
    const PATH = `${dirname(findKubectl(cacheFolder()))}:${process.env["PATH"] ?? ""}`;
    await run("bash", ["-c", script], {
      env: { ...process.env, PATH, KUBECONFIG: embeddedClusterPaths(cacheFolder()).kubeconfig },
    });
    await pollUntil("version 1 is the newest", 20, async () => (await newest("formula")).version === 1);
    assert.match((await get(`/schemas/ids/${id}`)).schema, /note/);
  });

  it("are valid for the registry exactly if they are valid for check", async () => {
    const { namespace } = platform.stack;
    const { data = {} } = await platform.pods.core.readNamespacedSecret({ name: REGISTRY_KEY_SECRET, namespace });
    const key = Buffer.from(data[REGISTRY_KEY_FILE] ?? "", "base64").toString();
    const accepted: string[] = [];
    for (const [index, [what, schema]] of [...VALID_AVRO, ...INVALID_AVRO].entries()) {
      const response = await fetch(`${url()}/subjects/sample-${index}/versions`, {
        method: "POST",
        headers: { authorization: `Bearer ${key}`, "content-type": "application/json", connection: "close" },
        body: JSON.stringify({ schema }),
      });
      if (response.ok) accepted.push(what);
    }
    assert.deepEqual(
      accepted,
      VALID_AVRO.map(([what]) => what),
    );
  });
});
