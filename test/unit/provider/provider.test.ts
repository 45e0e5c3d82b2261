/**
 * Tests the schema of the package for other languages, and how it converts inputs. test/endurance/languages.test.ts
 * tests the package with an engine.
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { credentials } from "@grpc/grpc-js";
import * as pulumi from "@pulumi/pulumi";
import providerRpc from "@pulumi/pulumi/proto/provider_grpc_pb.js";
import providerPb from "@pulumi/pulumi/proto/provider_pb.js";
import sdkState from "@pulumi/pulumi/runtime/state.js";
import { enabledComponents } from "../../../components/enabled.ts";
import { SETTINGS_SECTIONS } from "../../../components/schema.ts";
import { isJsonObject } from "../../../components/shared/settings/path.ts";
import { formatProblem, SettingsError } from "../../../components/shared/settings/problem.ts";
import { parseProviderInputs } from "../../../provider/inputs.ts";
import { ensurePulumiOrganization } from "../../../provider/organization.ts";
import {
  buildPulumiPackageSchema,
  PLATFORM_INPUT_SCHEMA,
  PLATFORM_OUTPUT_SCHEMA,
  type PulumiTypeSpec,
} from "../../../provider/schema.ts";
import { PRESETS_BY_NAME } from "../../../stacks/presets/index.ts";
import { PLAN_OUTPUT_NAMES } from "../../../stacks/state/formats.ts";
import { writePluginLauncher } from "../../support/engine/languages.ts";
import { ALL_COMPONENTS_ENABLED } from "../../support/settings/allComponents.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

describe("the plugin", () => {
  it("starts from `main` of package.json as Pulumi starts it, prints its port and serves its schema", async () => {
    const folder = mkdtempSync(join(tmpdir(), "plugin-"));
    const plugin = spawn(writePluginLauncher(folder), { cwd: folder, stdio: ["ignore", "pipe", "inherit"] });
    try {
      const [port] = (await Promise.race([once(plugin.stdout, "data"), once(plugin, "exit")])) as unknown[];
      assert.ok(Number(String(port)) > 1, "it has ended without a port");
      const client = new providerRpc.ResourceProviderClient(`127.0.0.1:${Number(port)}`, credentials.createInsecure());
      const ask = promisify<providerPb.GetSchemaRequest, providerPb.GetSchemaResponse>(client.getSchema.bind(client));
      assert.equal(
        (await ask(new providerPb.GetSchemaRequest())).getSchema(),
        JSON.stringify(buildPulumiPackageSchema()),
      );
      client.close();
    } finally {
      plugin.kill();
      rmSync(folder, { recursive: true });
    }
  }).timeout(240_000);
});

describe("the schema of the Pulumi package", () => {
  const { types } = buildPulumiPackageSchema();
  const named = (name: string) => types[`kafka-platform:index:${name}`]?.properties ?? {};

  /** Returns the paths at which a typed language could not express this value. */
  function misfits(value: unknown, type: PulumiTypeSpec | undefined, path: string): string[] {
    if (type === undefined) return [path];
    if (value === null || value === undefined || type.$ref === "pulumi.json#/Any") return [];
    if (type.$ref) return misfits(value, types[type.$ref.replace("#/types/", "")], path);
    if (type.oneOf) return type.oneOf.some((one) => misfits(value, one, path).length === 0) ? [] : [path];
    if (Array.isArray(value)) return value.flatMap((item) => misfits(item, type.items, `${path}[]`));
    if (isJsonObject(value) && type.type === "object")
      return Object.entries(value).flatMap(([key, below]) =>
        misfits(below, type.additionalProperties ?? type.properties?.[key], `${path}.${key}`),
      );
    return type.type === typeof value || (type.type === "integer" && Number.isInteger(value)) ? [] : [path];
  }

  it("has every key of a stack file, with a description", () => {
    const described = Object.entries(named("Settings")).filter(([, { description }]) => description);
    assert.deepEqual(
      described.map(([key]) => key),
      SETTINGS_SECTIONS.map(({ key }) => key),
    );
  });

  it("has types for every value in the defaults, the presets and a stack with every component", () => {
    const defaults = Object.fromEntries(SETTINGS_SECTIONS.map(({ key, defaults: own }) => [key, own]));
    const presets = Object.values(PRESETS_BY_NAME).flatMap(({ base, environments }) => [
      base,
      ...Object.values(environments),
    ]);
    const all = [defaults, ALL_COMPONENTS_ENABLED, ...presets.map(({ always }) => always)];
    assert.deepEqual(
      all.flatMap((settings) => misfits(settings, PLATFORM_INPUT_SCHEMA.settings, "")),
      [],
    );
    const wrong = { kafka: { replicas: 1.5, repliicas: 3 }, topics: { items: { a: { retention: 7 } } } };
    assert.deepEqual(misfits(wrong, PLATFORM_INPUT_SCHEMA.settings, ""), [
      ".kafka.replicas",
      ".kafka.repliicas",
      ".topics.items.a.retention",
    ]);
  });

  it("names types by their paths, as programs in Go and Python spell them", () => {
    assert.equal(named("Topics")["items"]?.additionalProperties?.$ref, "#/types/kafka-platform:index:Topic");
    assert.equal(named("User")["acls"]?.items?.$ref, "#/types/kafka-platform:index:UserAcl");
    assert.equal(named("Kafka")["storage"]?.$ref, "#/types/kafka-platform:index:KafkaStorage");
  });

  it("accepts a size as a string or a number, has no type for null, and lists choices", () => {
    assert.deepEqual(named("KafkaStorage")["logs"]?.oneOf, [{ type: "string" }, { type: "number" }]);
    assert.equal(named("TopicsDrift")["schedule"]?.type, "string");
    assert.match(named("Settings")["environment"]?.description ?? "", /One of: dev, staging, prod$/);
  });

  it("has the outputs of every component and plan, and none with the name of an input", () => {
    const { settings } = loadTestSettings(ALL_COMPONENTS_ENABLED);
    const ofParts = enabledComponents(settings).flatMap((part) => Object.keys(part.outputs?.(settings) ?? {}));
    assert.ok(ofParts.includes("schemaRegistry"));
    assert.deepEqual(
      [...ofParts, ...PLAN_OUTPUT_NAMES, ...Object.keys(PLATFORM_INPUT_SCHEMA)].filter(
        (name) => !(name in PLATFORM_OUTPUT_SCHEMA),
      ),
      Object.keys(PLATFORM_INPUT_SCHEMA),
    );
  });
});

describe("the inputs of the component in other languages", () => {
  const refusalOf = (inputs: pulumi.Inputs): Promise<string> =>
    parseProviderInputs(inputs).then(
      () => assert.fail("not refused"),
      (error: unknown) => {
        assert.ok(error instanceof SettingsError, String(error));
        return error.problems.map(formatProblem).join("\n");
      },
    );

  it("may all be left out", async () => {
    assert.deepEqual(await parseProviderInputs({}), {});
    assert.deepEqual(await parseProviderInputs({ settings: null, nulls: null }), {});
  });

  it("may have Outputs at any depth, and keep their nulls", async () => {
    const settings = { kafka: { replicas: pulumi.output(3) }, topics: { deadLetter: null } };
    const plain = { kafka: { replicas: 3 }, topics: { deadLetter: null } };
    assert.deepEqual(await parseProviderInputs({ settings }), plain);
    assert.deepEqual(await parseProviderInputs({ settings: pulumi.output(settings) }), plain);
  });

  it("set the paths in `nulls` to null, in addition to the settings", async () => {
    const nulls = pulumi.output(["topics.drift.schedule", 'topics.items["user.events"]']);
    assert.deepEqual(await parseProviderInputs({ settings: { topics: { items: { orders: {} } } }, nulls }), {
      topics: { items: { orders: {}, "user.events": null }, drift: { schedule: null } },
    });
  });

  const refused: Readonly<Record<string, readonly [pulumi.Inputs, RegExp]>> = {
    "a misspelt input": [{ setings: {} }, /^\[unknown-key\] setings: .* did you mean settings\?$/],
    "a setting outside `settings`": [
      { environment: "dev" },
      /^\[unknown-key\] environment: .* move it under settings$/,
    ],
    "`settings` that is not a mapping": [{ settings: "dev" }, /^\[invalid-value\] settings: found "dev"/],
    "`nulls` that is not a list": [{ nulls: "topics" }, /^\[invalid-value\] nulls: found "topics", expected a list/],
    "an empty path in `nulls`": [{ nulls: ["a", ""] }, /^\[invalid-value\] nulls\[1\]: found ""/],
    "a path in `nulls` that also has a value in `settings`": [
      { settings: { topics: { deadLetter: "dead" } }, nulls: ["topics.deadLetter"] },
      /nulls\[0\]: .* no value in settings/,
    ],
    "a path in `nulls` that points into a list": [
      { settings: { allowUnsafe: [{ rule: "a" }] }, nulls: ["allowUnsafe[0].until"] },
      /nulls\[0\]: .* no value in settings/,
    ],
    "a secret": [
      { settings: { labels: { a: pulumi.secret("b") } } },
      /^\[setting-is-secret\] labels\.a: found a secret,/,
    ],
    "an unknown value": [
      { settings: { backup: { bucket: pulumi.unknown } } },
      /^\[setting-not-known\] backup\.bucket:/,
    ],
  };
  for (const [what, [inputs, message]] of Object.entries(refused)) {
    it(`refuse ${what}`, async () => {
      assert.match(await refusalOf(inputs), message);
    });
  }
});

describe("the organization of a component in another language", () => {
  // As in each `construct` call, the SDK's settings, including the mocks, apply only within the call.
  const { withLocalStorage } = sdkState as unknown as { withLocalStorage: <T>(run: () => T) => T };

  /** @param stacks the stacks that exist in the backend */
  const organizationIn = (told: string, ...stacks: string[]): Promise<string> =>
    withLocalStorage(async () => {
      const call = ({ inputs }: pulumi.runtime.MockCallArgs) => {
        if (!stacks.includes((inputs as { name: string }).name)) throw new Error("unknown stack");
        return { outputs: {} };
      };
      await pulumi.runtime.setMocks({ call, newResource: () => assert.fail("a resource") }, "shop", "dev", true, told);
      await ensurePulumiOrganization();
      return pulumi.getOrganization();
    });

  it("is the one that the engine reports", async () => {
    assert.equal(await organizationIn("acme", "acme/shop/dev"), "acme");
  });

  it("is that of a self-managed backend if the engine reports none", async () => {
    assert.equal(await organizationIn("", "organization/shop/dev"), "organization");
  });

  it("is never guessed in Pulumi Cloud, and the error shows which CLI version reports it", async () => {
    await assert.rejects(organizationIn("", "acme/shop/dev"), /Pulumi CLI 3\.233\.0 or later/);
  });
});
