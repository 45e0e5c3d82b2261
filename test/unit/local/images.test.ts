import { strict as assert } from "node:assert";
import { execFileSync, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import {
  chmodSync,
  createWriteStream,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pipeline } from "node:stream/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { localClusterRequirements } from "../../../cli/start/local.ts";
import { renderZooKeeperJavaEnv } from "../../../components/zookeeper/zookeeper.ts";
import { ZOOKEEPER_START_COMMAND } from "../../../components/zookeeper/zookeeperScripts.ts";
import {
  buildImageLayer,
  type ContainerImage,
  imageFingerprint,
  streamImageArchive,
} from "../../../local/build/archive.ts";
import { kafkaVersionsInImages } from "../../../local/build/images.ts";
import { kafkaInstallationFiles } from "../../../local/build/launchers.ts";
import { ZOOKEEPER_LAUNCH_SCRIPTS, zookeeperMavenArtifacts } from "../../../local/build/zookeeper.ts";
import { importImagesIntoContainerd } from "../../../local/cluster/images.ts";
import type { EmbeddedClusterPaths } from "../../../local/layout.ts";
import { EMBEDDED_VERSIONS } from "../../../local/versions.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import { describeOnLinux } from "../../support/linuxOnly.ts";
import { projectPath } from "../../support/paths.ts";

/** The temporary folder of the current test. */
let root: string;
const inFolder = (): void => {
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "local-images-"));
  });
  afterEach(() => {
    rmSync(root, { recursive: true });
  });
};

describe("local images: the Kafka releases to build", () => {
  it("are the releases in the stack's images, or the default releases without a stack", () => {
    const named = ["apache/kafka:4.2.1", "docker.io/apache/kafka:3.9.1", "own.test/apache/kafka:4.1.0", "node:24"];
    assert.deepEqual(kafkaVersionsInImages(named), ["4.2.1", "3.9.1"]);
    const { settings } = loadSettings({ preset: "none", kafka: { version: "4.2.1" } }, { today: "2026-01-01" });
    assert.deepEqual(kafkaVersionsInImages(localClusterRequirements(settings)?.images), ["4.2.1"]);
    assert.deepEqual(kafkaVersionsInImages(undefined), EMBEDDED_VERSIONS.kafka);
  });
});

// Layers are packed with options of GNU tar.
describeOnLinux("local images: docker-archives", () => {
  inFolder();

  const layer = (name: string, files: Record<string, string>, exclude: string[] = []): Promise<string> =>
    buildImageLayer(
      join(root, name),
      (folder) => {
        for (const [file, content] of Object.entries(files)) {
          mkdirSync(dirname(join(folder, file)), { recursive: true });
          writeFileSync(join(folder, file), content);
        }
        return Promise.resolve();
      },
      exclude,
    );
  const names = (tar: string): string[] => execFileSync("tar", ["-tf", tar], { encoding: "utf8" }).trim().split("\n");

  it("reports containerd's error if the import fails, and leaves no child process running", async () => {
    const base = await layer("base", { "etc/large": "x".repeat(10 ** 6) });
    const ctr = join(root, "ctr");
    writeFileSync(ctr, '#!/bin/sh\ncase "$*" in *import*) echo "no space left" >&2; exit 1 ;; esac\n', { mode: 0o755 });
    const at = { root, imported: join(root, "imported") } as EmbeddedClusterPaths;
    const images: ContainerImage[] = [{ name: "docker.io/example/one:1", layers: [base], config: {} }];
    await assert.rejects(
      importImagesIntoContainerd(ctr, at, images, () => undefined),
      /no space left/,
    );
    const running = () => process.getActiveResourcesInfo().filter((name) => name === "ProcessWrap");
    for (let waited = 0; waited < 40 && running().length > 0; waited += 1) await sleep(50);
    assert.deepEqual(running(), []);
  });

  it("imports an image again after a different image was imported under its name", async () => {
    const name = "docker.io/example/one:1";
    const layers = [await layer("base", { "etc/os": "debian" })];
    const current: ContainerImage = { name, layers, config: { User: "current" } };
    const other: ContainerImage = { name, layers, config: { User: "other" } };
    const ctr = join(root, "ctr");
    writeFileSync(ctr, `#!/bin/sh\ncase "$*" in *import*) cat >/dev/null ;; *) echo ${name} ;; esac\n`, {
      mode: 0o755,
    });
    const at = { root, imported: join(root, "imported") } as EmbeddedClusterPaths;
    mkdirSync(at.imported);
    const imports = async (image: ContainerImage): Promise<boolean> => {
      const lines: string[] = [];
      await importImagesIntoContainerd(ctr, at, [image], (line) => lines.push(line));
      return lines.length > 0;
    };

    assert.deepEqual([await imports(current), await imports(current)], [true, false]);
    assert.deepEqual([await imports(other), await imports(current), await imports(current)], [true, true, false]);
    // Release 0.5.0 adds its marker, and leaves the others.
    writeFileSync(join(at.imported, imageFingerprint(other)), name);
    assert.deepEqual([await imports(current), await imports(current)], [true, false]);
  });

  it("packs a layer that several images share only once, with correct digests", async () => {
    const base = await layer("base", { "etc/os": "debian", "usr/share/doc/x": "left out" }, ["./usr/share/doc/*"]);
    const top = await layer("top", { "opt/app": "1" });
    const images: ContainerImage[] = [
      { name: "docker.io/example/one:1", layers: [base, top], config: { User: "app" } },
      { name: "docker.io/example/two:1", layers: [base], config: { Cmd: ["sh"] } },
    ];
    const stage = join(root, "stage");
    mkdirSync(stage);
    const archive = streamImageArchive(images, stage);
    assert.ok(archive.stdout);
    const file = join(root, "archive.tar");
    await pipeline(archive.stdout, createWriteStream(file));

    assert.equal(names(file).filter((name) => name.endsWith(".tar")).length, 2);
    const unpacked = join(root, "unpacked");
    mkdirSync(unpacked);
    execFileSync("tar", ["-C", unpacked, "-xf", file]);
    const index = JSON.parse(readFileSync(join(unpacked, "manifest.json"), "utf8")) as {
      Config: string;
      RepoTags: string[];
      Layers: string[];
    }[];
    assert.deepEqual(
      index.map(({ RepoTags }) => RepoTags),
      [["docker.io/example/one:1"], ["docker.io/example/two:1"]],
    );
    for (const { Config, Layers } of index) {
      const config = JSON.parse(readFileSync(join(unpacked, Config), "utf8")) as { rootfs: { diff_ids: string[] } };
      const digests = Layers.map((name) =>
        createHash("sha256")
          .update(readFileSync(join(unpacked, name)))
          .digest("hex"),
      );
      assert.deepEqual(
        config.rootfs.diff_ids,
        digests.map((digest) => `sha256:${digest}`),
      );
    }
    assert.deepEqual(names(join(unpacked, index[1]?.Layers[0] ?? "")), [
      "./",
      "./etc/",
      "./etc/os",
      "./usr/",
      "./usr/share/",
      "./usr/share/doc/",
    ]);
  });

  it("gives identical content the same fingerprint, and different content a different fingerprint", async () => {
    const one = await layer("one", { file: "same" });
    const two = await layer("two", { file: "same" });
    const three = await layer("three", { file: "other" });
    const key = (path: string): string => imageFingerprint({ name: "x:1", layers: [path], config: {} });
    assert.equal(key(one), key(two));
    assert.notEqual(key(one), key(three));
  });
});

describe("local images: Kafka's launchers read the environment as the official ones do", () => {
  inFolder();

  /** Installs a version's files with a `java` that prints its arguments, and runs one of the launchers. */
  const launch = (version: string, script: string, env: Record<string, string> = {}, args: string[] = ["--x"]) => {
    for (const [file, content] of Object.entries(kafkaInstallationFiles(version))) {
      mkdirSync(dirname(join(root, file)), { recursive: true });
      writeFileSync(join(root, file), content);
      chmodSync(join(root, file), 0o755);
    }
    writeFileSync(join(root, "java"), '#!/bin/sh\nprintf "%s\\n" "$@"\n', { mode: 0o755 });
    const path = `${root}:${process.env["PATH"] ?? ""}`;
    const result = spawnSync(join(root, "bin", script), args, { env: { PATH: path, ...env }, encoding: "utf8" });
    assert.equal(result.status, 0, result.stderr);
    return result.stdout.trim().split("\n");
  };

  it("start a broker with the official defaults", () => {
    const java = launch("3.9.2", "kafka-server-start.sh", { LOG_DIR: join(root, "log") });
    assert.ok(java.includes("-Xmx1G") && java.includes("-Xms1G"));
    assert.ok(java.some((option) => option.startsWith(`-Xlog:gc*:file=${root}/log/kafkaServer-gc.log`)));
    assert.ok(java.some((option) => /^-Dlog4j\.configuration=file:.*\/config\/log4j\.properties$/.test(option)));
    assert.deepEqual(java.slice(-2), ["kafka.Kafka", "--x"]);
  });

  it("take heap, JVM flags, logging, options and arguments from the environment", () => {
    const java = launch("4.3.1", "kafka-server-start.sh", {
      KAFKA_HEAP_OPTS: "-Xmx384m",
      KAFKA_JVM_PERFORMANCE_OPTS: "-XX:+UseZGC",
      KAFKA_LOG4J_OPTS: "-Dlog4j2.configurationFile=/etc/own.yaml",
      KAFKA_OPTS: "-Dmine=1",
      EXTRA_ARGS: "-name broker",
      LOG_DIR: join(root, "log"),
      JMX_PORT: "9999",
    });
    assert.deepEqual(java.slice(0, 2), ["-Xmx384m", "-XX:+UseZGC"]);
    for (const option of ["-Dlog4j2.configurationFile=/etc/own.yaml", "-Dmine=1", `-Dkafka.logs.dir=${root}/log`]) {
      assert.ok(java.includes(option), option);
    }
    assert.ok(java.includes("-Dcom.sun.management.jmxremote.port=9999"));
    assert.ok(!java.some((option) => option.startsWith("-Xlog:gc") || option === "-name"));
  });

  it("run each tool with the main class of its Kafka release, and with the logging config for tools", () => {
    const last = (version: string, script: string) => launch(version, script).at(-2);
    assert.equal(last("3.9.2", "kafka-acls.sh"), "kafka.admin.AclCommand");
    assert.equal(last("4.3.1", "kafka-acls.sh"), "org.apache.kafka.tools.AclCommand");
    assert.equal(last("4.3.1", "kafka-topics.sh"), "org.apache.kafka.tools.TopicCommand");
    assert.equal(last("4.3.1", "kafka-delete-records.sh"), "org.apache.kafka.tools.DeleteRecordsCommand");
    assert.ok(launch("4.3.1", "kafka-topics.sh").some((option) => option.endsWith("/config/tools-log4j2.yaml")));
    assert.ok(launch("4.3.1", "kafka-topics.sh").includes("-Xmx256M"));
  });

  it("exist for every tool that the docs mention", () => {
    const docs = projectPath("docs");
    const pages = readdirSync(docs, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".md"));
    const text = pages.map((page) => readFileSync(join(docs, page), "utf8")).join("\n");
    const named = new Set(text.match(/\b(?:kafka|connect|zookeeper)-[a-z-]+\.sh\b/g));
    const made = { ...kafkaInstallationFiles("3.9.2"), ...kafkaInstallationFiles("4.3.2") };
    assert.ok(named.size > 5);
    assert.deepEqual(
      [...named].filter((name) => !(`bin/${name}` in made)),
      [],
    );
  });

  it("include ZooKeeper in Kafka 3.9, but not in Kafka 4", () => {
    assert.ok("bin/zookeeper-server-start.sh" in kafkaInstallationFiles("3.9.2"));
    assert.ok(!("bin/zookeeper-server-start.sh" in kafkaInstallationFiles("4.3.1")));
    const zookeeper = launch("3.9.2", "zookeeper-server-start.sh", { EXTRA_ARGS: "" }).at(-2);
    assert.equal(zookeeper, "org.apache.zookeeper.server.quorum.QuorumPeerMain");
  });
});

describe("local images: ZooKeeper's launcher reads the same settings as the official one", () => {
  inFolder();

  it("starts java with the configuration and JVM settings from ZOOCFGDIR, including the heap size", () => {
    for (const [file, content] of Object.entries(ZOOKEEPER_LAUNCH_SCRIPTS)) {
      mkdirSync(dirname(join(root, "zookeeper", file)), { recursive: true });
      writeFileSync(join(root, "zookeeper", file), content, { mode: 0o755 });
    }
    mkdirSync(join(root, "conf"));
    writeFileSync(join(root, "conf/java.env"), renderZooKeeperJavaEnv("96m"));
    writeFileSync(join(root, "java"), '#!/bin/sh\nprintf "%s\\n" "$@"\n', { mode: 0o755 });
    const [script = "", ...args] = ZOOKEEPER_START_COMMAND;
    const env = { PATH: `${root}:${process.env["PATH"] ?? ""}`, ZOOCFGDIR: join(root, "conf"), ZOO_LOG_DIR: "/tmp" };
    const { status, stdout } = spawnSync(join(root, "zookeeper/bin", script), args, { env, encoding: "utf8" });
    assert.equal(status, 0);
    const java = stdout.trim().split("\n");
    assert.ok(java.lastIndexOf("-Xmx96m") > 0 && !java.includes("-Xmx1000m"));
    assert.ok(java.includes("-XX:+UseG1GC") && !java.some((option) => option.includes("jmxremote")));
    assert.deepEqual(java.slice(-2), ["org.apache.zookeeper.server.quorum.QuorumPeerMain", join(root, "conf/zoo.cfg")]);
  });

  it("includes the Prometheus metrics module in each release", () => {
    for (const version of ["3.8.3", "3.8.4"]) {
      assert.ok(zookeeperMavenArtifacts(version).some(([, name]) => name === "zookeeper-prometheus-metrics"));
    }
  });
});
