/** Checks on the program's real resources that the deploy library can tell to which platform a step belongs. */
import "../../support/mocks/fastSdk.ts";
import assert from "node:assert/strict";
import { mock } from "node:test";
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { SettingsInput } from "../../../components/schema.ts";
import { findPlatformOfStep } from "../../../deploy/plan/stepPlatform.ts";
import { KafkaPlatform, kafkaPlatform } from "../../../index.ts";
import { runWithMocks } from "../../support/mocks/world.ts";
import { planWith } from "../../support/plans.ts";

const SETTINGS: SettingsInput = {
  preset: "none",
  environment: "dev",
  kafka: { replicas: 1 },
  security: { mode: "scram-tls" },
  certificates: { certManager: "install" },
  backup: { enabled: true, region: "eu-west-1", secret: "keys" },
};

describe("the platform of a step", function () {
  // The first run bundles the agent.
  this.timeout(240_000);

  // Without an engine, the Pulumi SDK prints the program's warnings to the console.
  beforeEach(() => mock.method(console, "warn", () => undefined));
  afterEach(() => {
    mock.restoreAll();
  });

  it("is found for every resource of a platform, and for none of the user's resources", async () => {
    const { resources } = await runWithMocks(async () => {
      const provider = new k8s.Provider("cluster", { renderYamlToDirectory: "cluster" });
      const region = new pulumi.ComponentResource("test:index:Region", "region");
      const parent = new KafkaPlatform(
        "eu",
        { ...SETTINGS, namespace: { name: "eu" } },
        { parent: region, providers: [provider] },
      );
      new k8s.core.v1.ConfigMap("eu-application", {}, { parent });
      new pulumi.Stash("notes", { input: "" });
      await kafkaPlatform(SETTINGS, { provider: new k8s.Provider("other", { renderYamlToDirectory: "other" }) });
    });
    const platforms = [planWith(), planWith({ name: "eu" })];
    const namesOf = (platform: unknown): string[] =>
      resources.flatMap(({ urn, type, name }) =>
        findPlatformOfStep({ op: "update", urn, type, name, diff: [], replaceKeys: [] }, platforms) === platform
          ? name
          : [],
      );
    assert.deepEqual(namesOf(undefined).sort(), ["cluster", "eu-application", "notes", "other", "region"]);
    assert.deepEqual(
      platforms.map((platform) => namesOf(platform).filter((name) => name.endsWith("brokers-nodes"))),
      [["brokers-nodes"], ["eu-brokers-nodes"]],
    );
  });
});
