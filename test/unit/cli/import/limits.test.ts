/** An import ends quickly, whatever its files contain. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { symlinkSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { readClusterFromBitnami } from "../../../../cli/import/bitnami/index.ts";
import { readClusterFromBrokers } from "../../../../cli/import/brokers.ts";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import { itOnLinux } from "../../../support/linuxOnly.ts";
import { importedFile } from "./importedFile.ts";
import { cluster, documents, inFolder, resource } from "./strimziFixtures.ts";

/** Each level multiplies the size by five. */
const aliases = (levels: number): string =>
  Array.from({ length: levels }, (_, level) => {
    const item = level === 0 ? "x" : `*l${level - 1}`;
    return `l${level}: &l${level} [${Array(5).fill(item).join(", ")}]`;
  }).join("\n");

const READERS = {
  "--strimzi": (file: string) => readClusterFromStrimzi(file),
  "--bitnami": (file: string) => readClusterFromBitnami([file]),
};

for (const [flag, read] of Object.entries(READERS))
  describe(`import ${flag} rejects`, () => {
    const texts: readonly (readonly [string, string, RegExp])[] = [
      ["aliases that expand exponentially", aliases(20), /once all anchors are written out/],
      ["a mapping that merges itself", "a: &a { <<: *a }", /\*a within &a itself/],
      ["deep nesting", `a: ${"[".repeat(500)}${"]".repeat(500)}`, /nested too deeply/],
    ];
    for (const [what, text, message] of texts)
      it(what, () => {
        inFolder({ "a.yaml": documents(cluster(), text) }, (folder) => {
          assert.throws(() => read(join(folder, "a.yaml")), message);
        });
      });

    it("a huge file", () => {
      inFolder({ "a.yaml": "" }, (folder) => {
        truncateSync(join(folder, "a.yaml"), 2 ** 26);
        assert.throws(() => read(join(folder, "a.yaml")), /found a file of 64 MiB/);
      });
    });

    itOnLinux("an endless device such as /dev/zero", () => {
      assert.throws(() => read("/dev/zero"), /found more than 16 MiB/);
    });
  });

describe("import terminates", () => {
  itOnLinux("in a folder with link loops and a pipe", () => {
    inFolder({ "sub/all.yaml": cluster() }, (folder) => {
      for (const name of ["up", "again"]) symlinkSync(folder, join(folder, "sub", name));
      symlinkSync("self.yaml", join(folder, "self.yaml"));
      execFileSync("mkfifo", [join(folder, "pipe.yaml")]);
      assert.equal(readClusterFromStrimzi(folder).topics.length, 1);
    });
  });

  it("when many files each stay below the limit on aliases", () => {
    inFolder({ "a.yaml": aliases(8), "b.yaml": aliases(8), "c.yaml": cluster() }, (folder) => {
      assert.throws(() => readClusterFromStrimzi(folder), /b.yaml: found aliases that add more than/);
    });
  });

  it("with an error for thousands of entries for pods", () => {
    const podLabels = Object.fromEntries(Array.from({ length: 2001 }, (_, index) => [`l${index}`, "x"]));
    const source = inFolder({ "a.yaml": JSON.stringify({ podLabels }) }, (folder) =>
      readClusterFromBitnami([join(folder, "a.yaml")]),
    );
    assert.throws(() => importedFile(source), /found 2001 labels/);
  });

  it("with an error for hundreds of node pools", () => {
    const pools = Array.from({ length: 200 }, (_, index) => resource("KafkaNodePool", {}, { name: `p${index}` }));
    assert.throws(
      () => inFolder({ "a.yaml": documents(cluster(), ...pools) }, readClusterFromStrimzi),
      /found 202 KafkaNodePools/,
    );
  });

  it("with an error for a huge number of brokers", () => {
    const source = inFolder({ "a.yaml": "controller: { replicaCount: 1e9 }" }, (folder) =>
      readClusterFromBitnami([join(folder, "a.yaml")]),
    );
    assert.match(importedFile(source).errors.join("\n"), /kafka.replicas: found 1000000000/);
  });

  itOnLinux("when the client properties are a device", () =>
    assert.rejects(readClusterFromBrokers(["127.0.0.1:1"], "/dev/zero"), /found a device/),
  );
});
