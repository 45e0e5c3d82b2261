/** Platforms with names, parents and providers, in a program of one's own. */
import assert from "node:assert/strict";
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import type { SettingsInput } from "../../components/schema.ts";
import { KafkaPlatform, kafkaPlatform } from "../../index.ts";
import { type World, world } from "../support/world.ts";

/** A cluster that the checks can't ask, so that none of these tests depends on one. */
const offline = (name: string) => new k8s.Provider(name, { renderYamlToDirectory: name });
const inNamespace = (name: string, more: SettingsInput = {}): SettingsInput => ({
  preset: "none",
  namespace: { name },
  ...more,
});

describe("two platforms in one program", function () {
  this.timeout(240_000);
  it("have no URN in common", async () => {
    const { resources }: World<unknown> = await world(async () => {
      const provider = offline("east");
      const parent = new pulumi.ComponentResource("shop:index:Shop", "shop", {}, { providers: [provider] });
      new KafkaPlatform("a", inNamespace("a"), { parent });
      new KafkaPlatform("b", inNamespace("b"), { parent });
      await kafkaPlatform(inNamespace("c"), { provider });
    });
    const urns = resources.map(({ urn }) => urn);
    assert.equal(new Set(urns).size, urns.length);
    assert.equal(resources.filter(({ type }) => type.endsWith(":StatefulSet")).length, 6);
  });
});
