/** The settings with which all pods get their images from a private registry. */
import assert from "node:assert/strict";
import { ksqldbScheduling } from "../../../../components/ksqldb/objects.ts";
import { filterByKind } from "../../../../components/shared/objects.ts";
import type { JsonObject } from "../../../../components/shared/settings/path.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { stackImages } from "../../../../stacks/images.ts";
import { ALL_COMPONENTS_ENABLED } from "../../../support/settings/allComponents.ts";
import { loadTestSettings, type SetValues, settingsProblems, violatedRules } from "../../../support/settings/load.ts";

const imageRegistry = "mirror.example.com:5000/public";
const images = (input: JsonObject, set: SetValues): string[] =>
  stackImages(loadTestSettings(input, set).settings).map(({ image }) => image);

describe("imageRegistry", () => {
  const others = {
    coordination: { mode: "zookeeper" },
    kafka: { distribution: "confluent" },
    schemaRegistry: { enabled: true, distribution: "confluent" },
    ui: { enabled: true, product: "akhq" },
  };
  for (const [title, input] of Object.entries({
    "all components": ALL_COMPONENTS_ENABLED,
    "the alternative products": others,
  })) {
    it(`replaces the host of every default image of ${title}`, () => {
      const before = images(input, {});
      assert.ok(before.length >= 5, before.join());
      const expected = before.map((image) => image.replace(/^(?:docker|ghcr)\.io/, imageRegistry)).sort();
      assert.deepEqual(images(input, { imageRegistry }), expected);
    });
  }

  it("leaves an image that the stack specifies alone, even if it is the default one", () => {
    const { agent, kafka } = loadTestSettings({}).settings;
    const set = { imageRegistry, "agent.image": agent.image, "kafka.image": kafka.image };
    assert.deepEqual(images({}, set), images({}, {}));
  });

  it("keeps the architecture selector and the class check of the default images", () => {
    const { settings } = loadTestSettings({ ksqldb: { enabled: true }, imageRegistry });
    assert.equal(ksqldbScheduling(settings).nodeSelector["kubernetes.io/arch"], "amd64");
    const kafka = { config: { "metric.reporters": "com.example.Reporter" } };
    assert.ok(violatedRules({ kafka, imageRegistry }).includes("class-not-in-image"));
  });

  it("must start with a host, and is reported once if it does not", () => {
    for (const wrong of ["https://mirror.example.com", "mirror.example.com/", "mirror", "mirror/a.b"]) {
      const errors = settingsProblems({ imageRegistry: wrong }).filter(({ severity }) => severity === "error");
      assert.deepEqual(
        errors.map(({ path }) => path),
        ["imageRegistry"],
        wrong,
      );
    }
  });
});

describe("the list of a stack's images", () => {
  it("includes the images of init containers", () => {
    const connect = { enabled: true, plugins: { shop: { image: "example.com/shop:1" } } };
    const listed = stackImages(loadTestSettings({ connect }).settings);
    assert.deepEqual(listed.at(-1), { image: "example.com/shop:1", apps: ["kafka-connect"] });
  });
});

describe("namespace.imagePullSecrets", () => {
  it("are applied with force, because OpenShift manages the same list", () => {
    const forced = (secrets: readonly string[]): boolean[] => {
      const set = { "namespace.create": false, "namespace.imagePullSecrets": secrets };
      const specs = componentSpecsForSettings(loadTestSettings({}, set).settings);
      const accounts = filterByKind(specs, "ServiceAccount");
      return [...new Set(accounts.map(({ annotations }) => annotations?.["pulumi.com/patchForce"] === "true"))];
    };
    assert.deepEqual([forced(["mirror"]), forced([])], [[true], [false]]);
  });
});
