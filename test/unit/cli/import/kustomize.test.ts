/** An import refuses resources that Kustomize would change or select. */
import assert from "node:assert/strict";
import { type Files, fromStrimzi } from "./sources.ts";
import { cluster, resource } from "./strimziFixtures.ts";

const BASE: Files = { "base/all.yaml": cluster(), "base/kustomization.yaml": { resources: ["all.yaml"] } };
const overlay = (fields: object, name = "prod/kustomization.yaml"): Files => ({
  [name]: { resources: ["../base"], ...fields },
});
const topic = (name: string): string => resource("KafkaTopic", { partitions: 2 }, { name });
const topicsOf = (files: Files, paths?: string[]) =>
  Object.keys(fromStrimzi(files, paths).at("topics.items") as object);
const BUILD_PROD = /Run "kubectl kustomize \S+\/prod > strimzi.yaml"/;

describe("import --strimzi refuses a kustomization", () => {
  const changes = {
    patches: [{ path: "sizes.yaml" }],
    patchesStrategicMerge: ["sizes.yaml"],
    patchesJson6902: [{ path: "sizes.yaml" }],
    replacements: [{ path: "sizes.yaml" }],
    components: ["../base"],
    namePrefix: "eu-",
    nameSuffix: "-eu",
    namespace: "shop",
    commonLabels: { team: "shop" },
    configMapGenerator: [{ name: "sizes" }],
    transformers: ["sizes.yaml"],
    fieldOfALaterRelease: true,
  };
  for (const [field, value] of Object.entries(changes))
    it(`with ${field}, and prints the command that builds the overlay`, () => {
      const message = new RegExp(`found ${field}, .*${BUILD_PROD.source}`);
      assert.throws(() => fromStrimzi({ ...BASE, ...overlay({ [field]: value }) }), message);
    });

  it("under any file name that Kustomize accepts, or with Kustomize's apiVersion", () => {
    const { patches } = changes;
    for (const files of [
      overlay({ patches }, "prod/kustomization.yml"),
      overlay({ patches }, "prod/Kustomization"),
      overlay({ patches, apiVersion: "kustomize.config.k8s.io/v1beta1" }, "prod/eu.yaml"),
    ])
      assert.throws(() => fromStrimzi({ ...BASE, ...files }), BUILD_PROD);
  });

  it("whose base is outside the input, even if a patch looks like a Kafka resource", () => {
    for (const patch of [{}, { "prod/patch.yaml": resource("Kafka", { kafka: { version: "4.0.0" } }) }])
      assert.throws(
        () => fromStrimzi({ ...BASE, ...overlay({}), ...patch }, ["prod"]),
        /found \.\.\/base in its resources, .*kustomize \S+prod /,
      );
  });

  it("with remote resources, without printing their credentials", () => {
    const resources = ["../base", "https://pw-k1@git.shop.test/topics"];
    assert.throws(
      () => fromStrimzi({ ...BASE, ...overlay({ resources }) }),
      /found https:\/\/git.shop.test\/topics in its resources/,
    );
  });

  it("that changes the base, and recommends the overlays instead of the base", () => {
    const base = { "base/kustomization.yaml": { resources: ["all.yaml"], namespace: "shop" } };
    const files = { ...BASE, ...base, ...overlay({}), ...overlay({}, "dev/kustomization.yaml") };
    assert.throws(() => fromStrimzi(files), /with the overlay of your cluster \(\S+dev, \S+prod\)/);
  });

  it("and lists all overlays, even if only one of them has patches", () => {
    const files = { ...BASE, ...overlay({}), ...overlay({ patches: changes.patches }, "dev/kustomization.yaml") };
    assert.throws(() => fromStrimzi(files), /with the overlay of your cluster \(\S+dev, \S+prod\)/);
  });

  it("that lists a file which does not exist", () => {
    const files = { ...BASE, ...overlay({ resources: ["../base", "users.yaml"] }) };
    assert.throws(() => fromStrimzi(files), /found users.yaml in its resources, expected only paths that exist/);
  });

  it("that does not list a resource in its folder, unless the files are passed by name", () => {
    const files = { ...BASE, "base/old/clicks.yaml": topic("clicks") };
    assert.throws(() => fromStrimzi(files), /found no entry for \S+old\/clicks.yaml/);
    assert.deepEqual(topicsOf(files, ["base/all.yaml"]), ["orders"]);
  });

  it("that adds a resource which another overlay lacks", () => {
    const prod = { ...overlay({ resources: ["../base", "clicks.yaml"] }), "prod/clicks.yaml": topic("clicks") };
    assert.throws(
      () => fromStrimzi({ ...BASE, ...prod, ...overlay({}, "dev/kustomization.yaml") }),
      /one of several overlays/,
    );
  });

  it("that cannot be read", () => {
    assert.throws(
      () => fromStrimzi({ ...BASE, "prod/kustomization.yaml": "patches: [" }),
      /kustomization.yaml, line 1/,
    );
  });

  it("that Flux or Argo CD applies to the folder", () => {
    const flux = (path: string) => ({
      apiVersion: "kustomize.toolkit.fluxcd.io/v1",
      kind: "Kustomization",
      spec: { path, patches: [{}] },
    });
    const argo = {
      apiVersion: "argoproj.io/v1alpha1",
      kind: "Application",
      spec: { source: { path: "base", kustomize: { namePrefix: "eu-" } } },
    };
    assert.throws(() => fromStrimzi({ ...BASE, "sync.yaml": flux("./base") }), /found patches .* Flux does not change/);
    assert.throws(() => fromStrimzi({ ...BASE, "sync.yaml": argo }), /found namePrefix .* Argo CD does not change/);
    assert.deepEqual(topicsOf({ ...BASE, "sync.yaml": flux("./storefront") }), ["orders"]);
  });
});

describe("import --strimzi accepts a kustomization", () => {
  it("that only lists resources", () => {
    const prod = {
      ...overlay({ resources: ["../base", "clicks.yaml"], patches: [] }),
      "prod/clicks.yaml": topic("clicks"),
    };
    assert.deepEqual(topicsOf({ ...BASE, ...prod }), ["orders", "clicks"]);
  });

  it("of another application, and reports what it could not read", () => {
    const other = { "web/kustomization.yaml": { namespace: "web", resources: ["https://git.shop.test/web"] } };
    assert.match(fromStrimzi({ ...BASE, ...other }).report, /git.shop.test\/web, which \S+ lists/);
  });
});

describe("import --strimzi of only a base", () => {
  const patches = [{ path: "sizes.yaml" }];
  const errorsOf = (files: Files, path = "base") => fromStrimzi({ ...BASE, ...files }, [path]).errors.join("\n");

  for (const path of ["base", "base/all.yaml"])
    it(`reports the overlay that changes ${path}, and the command that builds it`, () => {
      assert.match(errorsOf(overlay({ patches }), path), /prod\/kustomization.yaml \(patches\)/);
      assert.match(errorsOf(overlay({ patches }), path), BUILD_PROD);
    });

  it("reports the kustomization next to a file, and one in a parent folder", () => {
    const own = { "base/kustomization.yaml": { resources: ["all.yaml"], patches } };
    assert.match(errorsOf(own, "base/all.yaml"), /kubectl kustomize \S+\/base /);
    assert.match(errorsOf({ Kustomization: { bases: ["base"], patches } }), /Kustomization \(patches\)/);
  });

  it("follows a chain of overlays, and recommends the last", () => {
    const files = {
      ...overlay({ patches }, "large/kustomization.yaml"),
      ...overlay({ resources: ["../../large"] }, "clusters/prod/kustomization.yaml"),
    };
    assert.match(errorsOf(files), BUILD_PROD);
  });

  it("searches the repository from a deep folder, but not beyond the repository", () => {
    const prod = overlay({ resources: ["../apps/data/kafka/all.yaml"], patches });
    const files = { ...prod, "apps/data/kafka/all.yaml": cluster() };
    assert.match(errorsOf({ ...files, ".git/HEAD": "" }, "apps/data/kafka"), BUILD_PROD);
    assert.equal(errorsOf({ ...files, "apps/data/.git/HEAD": "" }, "apps/data/kafka"), "");
  });

  it("ignores kustomizations that change nothing, belong to another application or cannot be read", () => {
    const others = { "web/kustomization.yaml": { resources: ["."], patches }, "old/kustomization.yaml": "patches: [" };
    assert.equal(errorsOf({ ...overlay({}), ...others }), "");
  });
});
