import assert from "node:assert/strict";
import { execFile, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import * as k8s from "@pulumi/kubernetes";
import * as pulumi from "@pulumi/pulumi";
import { parse } from "yaml";
import { addClusterIdGuard } from "../../../cli/render/clusterId.ts";
import { writeManifests } from "../../../cli/render/folder.ts";
import { formatManifestYaml, REDACTED_SECRET_VALUE } from "../../../cli/render/manifests.ts";
import { dataDirectories, KAFKA_NODE_PATHS } from "../../../kafka/paths.ts";
import { itOnLinux } from "../../support/linuxOnly.ts";
import { recordedManifests } from "../../support/mocks/recordedManifests.ts";
import { GOLDEN_STACKS, renderedManifests } from "../../support/mocks/stacks.ts";
import { runWithMocks } from "../../support/mocks/world.ts";
import { nodePathsUnder } from "../../support/nodes/nodePaths.ts";
import { runCommandInProcess } from "../../support/processes/inProcessCommand.ts";

const run = promisify(execFile);
const made: string[] = [];
function folder(): string {
  const path = mkdtempSync(join(tmpdir(), "render-"));
  made.push(path);
  return path;
}
const configMap = (name: string, opts?: pulumi.CustomResourceOptions) =>
  new k8s.core.v1.ConfigMap(name, { metadata: { name, namespace: "ns" }, data: { on: "yes" } }, opts);

describe("render", () => {
  after(() => {
    for (const path of made) rmSync(path, { recursive: true });
  });

  describe("objects", () => {
    it("R-PRG-12 get lower-case file names made of kind, namespace and name", async () => {
      const { resources } = await runWithMocks(() => {
        configMap("settings");
        new k8s.core.v1.Namespace("ns", { metadata: { name: "ns" } });
      });
      assert.deepEqual(
        recordedManifests(resources).map(({ file }) => file),
        ["namespace-ns.yaml", "configmap-ns-settings.yaml"],
      );
    });

    it("come after their dependencies, whatever their kind", async () => {
      const { resources } = await runWithMocks(() => {
        const last = configMap("a-last", {
          dependsOn: new k8s.batch.v1.Job("job", { metadata: { name: "job", namespace: "ns" } }),
        });
        configMap("b-first");
        return last;
      });
      assert.deepEqual(
        recordedManifests(resources).map(({ file }) => file),
        ["configmap-ns-b-first.yaml", "job-ns-job.yaml", "configmap-ns-a-last.yaml"],
      );
    });

    it("exclude resources that are only read, providers, and Pulumi's annotations", async () => {
      const { resources } = await runWithMocks(() => {
        k8s.core.v1.Namespace.get("existing", "existing");
        new k8s.Provider("cluster", {});
        const annotations = { "pulumi.com/skipAwait": "true", team: "data" };
        new k8s.core.v1.Service("service", { metadata: { name: "service", namespace: "ns", annotations } });
        const onlyPulumis = { "pulumi.com/skipAwait": "true" };
        new k8s.core.v1.Service("other", { metadata: { name: "other", namespace: "ns", annotations: onlyPulumis } });
      });
      const objects = recordedManifests(resources).map(({ object }) => object["metadata"]);
      assert.deepEqual(objects, [
        { name: "other", namespace: "ns" },
        { name: "service", namespace: "ns", annotations: { team: "data" } },
      ]);
    });

    it("contain no secret values, only the keys that must be filled in", async () => {
      const { resources } = await runWithMocks(() => {
        new k8s.core.v1.Secret("credentials", {
          metadata: { name: "credentials", namespace: "ns" },
          stringData: { password: pulumi.secret("hunter2") },
        });
        new k8s.core.v1.ConfigMap("leak", {
          metadata: { name: "leak", namespace: "ns" },
          data: { list: pulumi.secret("hunter2") },
        });
      });
      const text = recordedManifests(resources)
        .map(({ object }) => formatManifestYaml(object))
        .join("---\n");
      assert.ok(!text.includes("hunter2"));
      assert.match(text, new RegExp(`password: ${REDACTED_SECRET_VALUE}`));
    });

    it("are written as YAML 1.1, with the identifying fields first and multi-line text as blocks", () => {
      const text = formatManifestYaml({
        spec: { b: "yes", a: "12:30:00", list: [{ value: 1, name: "x" }] },
        kind: "K",
        metadata: { labels: {}, name: "first" },
        apiVersion: "v1",
        data: { "file.txt": "one\ntwo\n" },
      });
      assert.equal(
        text,
        `apiVersion: v1
kind: K
metadata:
  name: first
  labels: {}
data:
  file.txt: |
    one
    two
spec:
  a: "12:30:00"
  b: "yes"
  list:
    - name: x
      value: 1
`,
      );
    });

    itOnLinux(
      "without a cluster id make new nodes refuse to start, but not nodes that were formatted with the placeholder",
      async () => {
        const [dev] = GOLDEN_STACKS;
        assert.ok(dev);
        const config = (await renderedManifests(dev)).find(({ file }) => file === "configmap-kafka-kafka-config.yaml");
        assert.ok(config);
        const manifest = formatManifestYaml(addClusterIdGuard(config).object);
        const root = folder();
        const paths = nodePathsUnder(root);
        for (const path of Object.values(paths) as string[]) mkdirSync(path);
        writeFileSync(join(paths.config, "server.properties"), "");
        const start = (clusterId: string, text = manifest) => {
          const { data } = parse(text) as { data: Record<string, string> };
          const script = (["data", "config", "rendered"] as const).reduce(
            (all, name) => all.replaceAll(KAFKA_NODE_PATHS[name], paths[name]),
            data["init.sh"] ?? "",
          );
          const env = {
            PATH: process.env["PATH"],
            HOSTNAME: "kafka-0",
            CLUSTER_ID: clusterId,
            TERMINATION_LOG: join(root, "why"),
          };
          return spawnSync("sh", ["-c", script], { encoding: "utf8", env }).stderr;
        };
        const placeholder = "REPLACE-WITH-CLUSTER-ID";
        const id = "MkU3OEVBNTcwNTJENDM2Qk";
        assert.match(
          start(placeholder),
          /^refused: CLUSTER_ID is a placeholder\. Render again with --cluster-id <id>/m,
        );
        assert.deepEqual(readdirSync(paths.data), [], "nothing was begun");
        // Kafka is not installed here, so a script that fails at formatting has passed the check of the cluster id.
        const formats = /refused: formatting the storage failed/;
        assert.match(start(id, manifest.replaceAll(placeholder, id)), formats);
        for (const directory of Object.values(dataDirectories(paths))) {
          mkdirSync(directory);
          writeFileSync(join(directory, "meta.properties"), `cluster.id=${placeholder}\nnode.id=0\n`);
        }
        assert.doesNotMatch(start(placeholder), /refused/);
      },
    );
  });

  describe("folder", () => {
    const [dev] = GOLDEN_STACKS;
    const write = async (path: string) => {
      assert.ok(dev);
      return writeManifests(path, await renderedManifests(dev), "The dev stack.");
    };

    it("contains one file per object, and a kustomization that lists all but the Secrets and the voters' ConfigMap", async () => {
      const path = folder();
      const files = await write(path);
      assert.deepEqual([...files, ".rendered"].sort(), readdirSync(path).sort());
      const text = readFileSync(join(path, "kustomization.yaml"), "utf8");
      const { resources } = parse(text) as { resources: string[] };
      const secrets = files.filter((file) => file.startsWith("secret-"));
      const later = "configmap-kafka-kafka-voters.yaml";
      assert.match(text, new RegExp(`Once all are Ready, apply it[^]*^# {3}${later}$`, "m"));
      assert.deepEqual(
        resources,
        files.filter((file) => ![later, "kustomization.yaml", ...secrets].includes(file)),
      );
      assert.ok(secrets.length > 0);
      for (const secret of secrets) assert.ok(text.includes(`#   ${secret}`), secret);
    });

    it("omits objects that need values from the cluster, such as the trusted CA, from the kustomization", async () => {
      const stack = GOLDEN_STACKS.find(({ file }) => file === "llm-analytics-hub-prod.yaml");
      assert.ok(stack);
      const path = folder();
      writeManifests(path, await renderedManifests(stack), "Certificates.");
      const text = readFileSync(join(path, "kustomization.yaml"), "utf8");
      assert.match(text, /^# {3}configmap-llm-analytics-hub-kafka-trust-1\.yaml$/m);
      assert.doesNotMatch(text, /^ *- configmap-llm-analytics-hub-kafka-trust-1\.yaml$/m);
    });

    it("is the same when rendered again, and loses files that are no longer rendered", async () => {
      const path = folder();
      const files = await write(path);
      const before = files.map((file) => readFileSync(join(path, file), "utf8"));
      assert.ok(dev);
      writeManifests(path, (await renderedManifests(dev)).slice(0, 3), "Less.");
      assert.equal(readdirSync(path).length, 5);
      await write(path);
      assert.deepEqual(
        files.map((file) => readFileSync(join(path, file), "utf8")),
        before,
      );
    });

    it("is refused and left unchanged if it contains only files that were not rendered", async () => {
      const path = folder();
      writeFileSync(join(path, "mine.txt"), "mine");
      await assert.rejects(write(path), /found a folder with other files/);
      assert.deepEqual(readdirSync(path), ["mine.txt"]);
    });

    it("keeps files that were added later, and deletes nothing outside of it", async () => {
      const outer = folder();
      const path = join(outer, "out");
      mkdirSync(path);
      await write(path);
      writeFileSync(join(path, "mine.txt"), "mine");
      writeFileSync(join(outer, "outside.txt"), "outside");
      writeFileSync(join(path, ".rendered"), "../outside.txt\nnamespace-kafka.yaml\n");
      await write(path);
      assert.ok(readdirSync(path).includes("mine.txt"));
      assert.equal(readFileSync(join(outer, "outside.txt"), "utf8"), "outside");
    });
  });

  describe("command", function () {
    this.timeout(240_000);
    const command = (...args: string[]) => runCommandInProcess("render", args);

    it("writes a stack with the real agent, and a placeholder where the cluster id belongs", async () => {
      const path = join(folder(), "out");
      const { stdout } = await run(process.execPath, ["deploy/command.mjs", "render", "--stack", "dev", "--out", path]);
      assert.match(stdout, /^Wrote \d+ files to /);
      assert.match(stdout, /^The quorum is static.*coordination\.quorum=dynamic/m);
      assert.match(stdout, /^Once all nodes are Ready: kubectl apply .*\/configmap-kafka-kafka-voters\.yaml$/m);
      const agent = readdirSync(path).find((file) => file.startsWith("configmap-kafka-kafka-agent-"));
      assert.ok(readFileSync(join(path, agent ?? ""), "utf8").length > 100_000);
      assert.match(readFileSync(join(path, "statefulset-kafka-kafka.yaml"), "utf8"), /value: REPLACE-WITH-CLUSTER-ID/);
      assert.match(readFileSync(join(path, "kustomization.yaml"), "utf8"), /# Before the first apply, replace/);
      assert.match(readFileSync(join(path, "configmap-kafka-kafka-config.yaml"), "utf8"), /is a placeholder/);
    });

    it("accepts settings and a cluster id on the command line", async () => {
      const path = join(folder(), "out");
      const id = "MkU3OEVBNTcwNTJENDM2Qk";
      const { status } = await command(
        "--stack",
        "dev",
        "--set",
        "namespace.name=other",
        "--cluster-id",
        id,
        "--out",
        path,
      );
      assert.equal(status, 0);
      assert.match(readFileSync(join(path, "statefulset-other-kafka.yaml"), "utf8"), new RegExp(`value: ${id}`));
      assert.doesNotMatch(readFileSync(join(path, "kustomization.yaml"), "utf8"), /cluster id/);
      assert.doesNotMatch(readFileSync(join(path, "configmap-other-kafka-config.yaml"), "utf8"), /is a placeholder/);
    });

    it("writes a stack with pools", async () => {
      const parent = folder();
      const sets = ["controllers.mode=dedicated", "kafka.pools.a.firstId=10", "kafka.pools.a.replicas=1"];
      const flags = sets.flatMap((set) => ["--set", set]);
      const { status, stderr } = await command("--stack", "dev", ...flags, "--out", join(parent, "out"));
      assert.equal(status, 0, stderr);
      const kustomization = readFileSync(join(parent, "out", "kustomization.yaml"), "utf8");
      assert.match(kustomization, /^ *- statefulset-kafka-kafka-a\.yaml$/m);
      assert.match(kustomization, /^ *- job-kafka-kafka-rollout-[0-9a-f]{8}\.yaml$/m);
    });

    it("suggests the settings that a first deployment would choose, until the stack has them", async () => {
      const render = async (...sets: string[]) =>
        (await command("--stack", "dev", ...sets.flatMap((set) => ["--set", set]), "--out", join(folder(), "out")))
          .stdout;
      assert.match(
        await render("rackAwareness.enabled=true"),
        /For a new cluster, set podDefaults=2, rackAwareness\.strict=true, namespace\.podUser=assigned on OpenShift/,
      );
      assert.doesNotMatch(await render("podDefaults=2", "namespace.podUser=1000"), /The pods are rendered/);
    });

    it("refuses invalid settings with the rule's name, and does not guess which stack is meant", async () => {
      const path = join(folder(), "out");
      const fails = async (expected: RegExp, ...args: string[]) => {
        const { status, stderr } = await command(...args, "--out", path);
        assert.equal(status, 1);
        assert.match(stderr, expected);
      };
      // The placeholder is a valid id, because a cluster may already have been started with it.
      const id = ["--cluster-id", "REPLACE-WITH-CLUSTER-ID"];
      await fails(/^error: .*\n +\[[\w-]+\] /m, "--stack", "dev", "--set", "kafka.replicas=0", ...id);
      await fails(/name a stack, or use --preset/);
      assert.throws(() => readdirSync(path), /ENOENT/);
    });
  });
});
