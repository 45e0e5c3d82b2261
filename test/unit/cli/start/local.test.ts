/** Tests how `--local` and `npm start` adapt a stack file, and what they require to run it. */
import { strict as assert } from "node:assert";
import { parse } from "yaml";
import { localClusterRequirements, tryLoadLocalSettings } from "../../../../cli/start/local.ts";
import {
  disableComponentsInYaml,
  selectOmittedComponents,
  selectOmittedOnSmallMachine,
} from "../../../../cli/start/omittedComponents.ts";
import { buildStackWorkingCopy } from "../../../../cli/start/workingCopy.ts";
import { loadStackSettings } from "../../../../deploy/stackSettings.ts";
import { defaultKafkaVersion } from "../../../../kafka/versions.ts";

describe("deploy: components that the local cluster leaves out", () => {
  const SELFMONITOR = { preset: "selfmonitor", environment: "dev" };
  const GI = 2 ** 30;

  it("are those without a local image, and memory-heavy ones on a small machine, unless the stack file enables them", () => {
    assert.deepEqual(selectOmittedComponents(SELFMONITOR, true, 32 * GI), ["ksqldb", "ui"]);
    assert.deepEqual(selectOmittedComponents(SELFMONITOR, true, 8 * GI), ["ksqldb", "ui", "schemaRegistry", "connect"]);
    assert.deepEqual(selectOmittedComponents({ ...SELFMONITOR, connect: { enabled: true } }, true, 8 * GI), [
      "ksqldb",
      "ui",
      "schemaRegistry",
    ]);
    assert.deepEqual(selectOmittedComponents({ preset: "none" }, true, 8 * GI), []);
  });

  it("are all optional components on two cores or with 4 GiB, so that only Kafka has to start", () => {
    const all = ["schemaRegistry", "connect", "ksqldb", "ui"];
    assert.deepEqual(selectOmittedOnSmallMachine(SELFMONITOR, { cpus: 2, memory: 32 * GI }, ""), all);
    assert.deepEqual(selectOmittedOnSmallMachine(SELFMONITOR, { cpus: 8, memory: 4 * GI }, ""), all);
    assert.deepEqual(selectOmittedOnSmallMachine(SELFMONITOR, { cpus: 4, memory: 8 * GI }, ""), []);
  });

  it("never include a component that the stack already runs on a small machine, or that the stack file enables", () => {
    const deployed = disableComponentsInYaml("config:\n  kafka-platform:preset: selfmonitor\n", ["ksqldb", "connect"]);
    const machine = { cpus: 2, memory: 4 * GI };
    assert.deepEqual(selectOmittedOnSmallMachine(SELFMONITOR, machine, deployed), ["connect", "ksqldb"]);
    assert.ok(!selectOmittedOnSmallMachine({ ...SELFMONITOR, ui: { enabled: true } }, machine, "").includes("ui"));
  });

  it("are disabled in the working copy of the stack file, and keep their other settings", () => {
    const source = "config:\n  kafka-platform:ui:\n    image: akhq\n";
    const { config } = parse(disableComponentsInYaml(source, ["ui", "ksqldb"])) as { config: unknown };
    assert.deepEqual(config, {
      "kafka-platform:ui": { image: "akhq", enabled: false },
      "kafka-platform:ksqldb": { enabled: false },
    });
  });
});

describe("deploy: a stack's requirements for the embedded cluster", () => {
  const KAFKA = `docker.io/apache/kafka:${defaultKafkaVersion("kraft")}`;
  const has = (name: string, part: string) => name.includes(part);

  it("include only the Kafka and agent images while the optional components are left out", () => {
    const first = localClusterRequirements(tryLoadLocalSettings("dev", ["schemaRegistry", "connect"]));
    assert.equal(first?.images.length, 2);
    assert.ok(first.images.includes(KAFKA) && first.images.some((name) => has(name, "node:")));
    assert.equal(first.certManager, false);
    assert.ok(
      localClusterRequirements(loadStackSettings("dev", {}).settings)?.images.some((name) => has(name, "apicurio")),
    );
  });

  it("include cert-manager if the stack uses TLS", () => {
    assert.equal(localClusterRequirements(tryLoadLocalSettings("prod"))?.certManager, true);
  });
});

describe("deploy: the working copy of a stack file", () => {
  const SOURCE = "# the dev stack\nconfig:\n  kafka-platform:preset: selfmonitor\n";

  it("keeps the salt that the engine wrote, and the comments", () => {
    const copy = buildStackWorkingCopy(SOURCE, "encryptionsalt: v1:abc=\n");
    assert.match(copy, /^# the dev stack$/m);
    assert.match(copy, /^encryptionsalt: v1:abc=$/m);
  });

  it("prefers the stack file's own salt to the engine's salt", () => {
    assert.match(
      buildStackWorkingCopy(`${SOURCE}encryptionsalt: v1:own=\n`, "encryptionsalt: v1:abc=\n"),
      /salt: v1:own=$/m,
    );
  });

  it("drops the stack file's salt if the passphrase is different", () => {
    const source = `${SOURCE}encryptionsalt: v1:own=\n`;
    assert.match(buildStackWorkingCopy(source, "encryptionsalt: v1:abc=\n", undefined, true), /salt: v1:abc=$/m);
    assert.doesNotMatch(buildStackWorkingCopy(source, source, undefined, true), /encryptionsalt/);
  });

  it("targets the cluster that the command selects, regardless of the cluster in the stack file", () => {
    for (const key of ["kafka-platform:kubernetes", "kubernetes"]) {
      const source = `${SOURCE}  ${key}:\n    kubeconfig: /prod\n    context: prod\n`;
      assert.equal(buildStackWorkingCopy(source, ""), SOURCE);
      assert.equal(
        buildStackWorkingCopy(source, "", "lab"),
        `${SOURCE}  kafka-platform:kubernetes:\n    context: lab\n`,
      );
    }
  });
});
