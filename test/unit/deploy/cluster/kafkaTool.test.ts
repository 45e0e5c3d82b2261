/** Tests how `exec` runs Kafka's tools in a pod, with stand-ins for the tools in the image. */
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { V1Pod } from "@kubernetes/client-node";
import { resolveStackCluster } from "../../../../cli/commands/target/cluster.ts";
import {
  buildKafkaToolCommand,
  resolveKafkaToolTarget,
  selectToolPod,
  type ToolPodOptions,
} from "../../../../deploy/cluster/kafkaTool.ts";
import { createKafkaToolRunner } from "../../../../deploy/cluster/topicUsage.ts";
import { loadStackSettings } from "../../../../deploy/stackSettings.ts";
import { type FakeExec, startFakeExec } from "../../../support/fakes/fakeExec.ts";
import { itOnLinux } from "../../../support/linuxOnly.ts";

describe("deploy: tool", function () {
  this.timeout(180_000);
  const { settings } = loadStackSettings("dev");
  let api: FakeExec;
  const program = (name: string, script: string): void => {
    writeFileSync(join(api.folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  };
  /** Creates a tool that prints its arguments, or its supported flags if it is called with `--help`. */
  const tool = (name: string, flags = ""): void => {
    program(name, `case "$*" in *--help) echo "${flags}" >&2; exit 1;; esac; printf '%s|' "$@"`);
  };
  const run = async (words: readonly [string, ...string[]], choice?: ToolPodOptions) =>
    createKafkaToolRunner(await resolveKafkaToolTarget(api, settings, choice))(...words);
  const argumentsOf = async (...given: Parameters<typeof run>) =>
    (await run(...given)).stdout.replaceAll(`${api.folder}/`, "").replaceAll("|", " ").trim();
  const command = (...args: string[]) =>
    spawn(process.execPath, ["deploy/command.mjs", "deploy", "tool", "dev", ...args, "--kubeconfig", api.kubeconfig]);

  beforeEach(async () => {
    api = await startFakeExec({ kafka: ["kafka-0", "kafka-1"], "kafka-controller": ["kafka-controller-0"] });
    writeFileSync(join(api.folder, "admin.properties"), "# Where\nbootstrap.servers=localhost:9094\n");
  });
  afterEach(() => {
    api.close();
  });
  const SERVER = "--bootstrap-server localhost:9094";

  it("passes on arguments, input, output and exit code, but not the --pod and --kubeconfig flags", async () => {
    program("kafka-topics.sh", 'shift 4; printf "%s|" "$@"; cat; echo warning >&2; exit 7');
    const child = command("kafka-topics.sh", "--topic", "a b", "--pod", "kafka-1", "-1", "$HOME", "--help");
    child.stdin.end("héllo");
    const place = `Stack dev, context fake, namespace ${settings.namespace.name}.\nRunning kafka-topics.sh in pod kafka-1.`;
    const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
    assert.deepEqual([stdout, stderr, child.exitCode], ["--topic|a b|-1|$HOME|--help|héllo", `${place}\nwarning\n`, 7]);
    assert.deepEqual(api.execs, [`/api/v1/namespaces/${settings.namespace.name}/pods/kafka-1/exec`]);
  });

  it("runs a tool without the ports, agents and heap of the server, but with its system properties", () => {
    const names = ["JMX_PORT", "KAFKA_GC_LOG_OPTS", "KAFKA_JMX_OPTS", "_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS"];
    program("kafka-dump-log.sh", names.map((name) => `echo "\${${name}-unset}"`).join("\n"));
    const [shell = "", ...args] = buildKafkaToolCommand("kafka-dump-log.sh", [], false);
    const env = {
      PATH: `${api.folder}:${process.env["PATH"]}`,
      JMX_PORT: "5555",
      KAFKA_GC_LOG_OPTS: "-Xlog:gc:/tmp/gc.log",
      KAFKA_JMX_OPTS: "-Dcom.sun.management.jmxremote.port=5555 -Dcom.sun.management.jmxremote.ssl=false",
      _JAVA_OPTIONS: "-Xmx8g",
      JAVA_TOOL_OPTIONS: `-javaagent:/a.jar=7071:/a.yml -Da='b c' -XX:OnError="kill -9 %p" -XX:+UseZGC -Dd=e-X`,
    };
    const output = execFileSync(shell, args, { env, encoding: "utf8" });
    assert.equal(output, "unset\nunset\nunset\nunset\n -Da='b c' -Dd=e-X\n");
  });

  it("rejects brokers of another environment, unless the context is specified explicitly", async () => {
    const { kubeconfig } = api;
    await assert.rejects(
      resolveStackCluster("prod", { kubeconfig }),
      /Found brokers of environment dev in context fake, namespace \S+, expected prod for stack "prod"/,
    );
    assert.deepEqual((await resolveStackCluster("prod", { kubeconfig, context: "fake" })).access, {
      kubeconfig,
      context: "fake",
    });
  });

  // The tool is found through /proc.
  itOnLinux("stops the tool in the pod on Ctrl-C", async () => {
    const ended = join(api.folder, "ended");
    program("kafka-topics.sh", `trap 'touch ${ended}; exit' TERM; echo begun; for _ in $(seq 120); do sleep 1; done`);
    const child = command("kafka-topics.sh");
    await once(child.stdout, "data");
    child.kill("SIGINT");
    await once(child, "exit");
    assert.equal(child.exitCode, 130);
    while (!existsSync(ended)) await new Promise((resolve) => setTimeout(resolve, 50));
  });

  it("fails if the connection closes before the tool exits", async () => {
    program("kafka-topics.sh", "kill -9 $$");
    await assert.rejects(run(["kafka-topics.sh"]), /connection to pod kafka-0 ended before the command did/);
  });

  it("passes the login with the flag that the tool supports in the pod's Kafka release", async () => {
    for (const [name, former] of [
      ["kafka-console-consumer.sh", "--consumer.config"],
      ["kafka-console-producer.sh", "--producer.config"],
      ["kafka-leader-election.sh", "--admin.config"],
    ] as const) {
      tool(name, former);
      assert.equal(await argumentsOf([name, "-x"]), `${SERVER} ${former} admin.properties -x`);
      tool(name, `--command-config ${former}`);
      assert.equal(await argumentsOf([name, "-x"]), `${SERVER} --command-config admin.properties -x`);
    }
  });

  it("adapts the flags to each tool, and does not override an address or login that the user gives", async () => {
    for (const name of ["cluster", "dump-log", "producer-perf-test", "topics"]) tool(`kafka-${name}.sh`);
    for (const [words, expected] of [
      [["kafka-cluster.sh", "cluster-id"], `cluster-id ${SERVER} --config admin.properties`],
      [["kafka-dump-log.sh", "--files", "a"], "--files a"],
      [["kafka-producer-perf-test.sh"], "--producer.config admin.properties"],
      [["kafka-topics.sh", "--command-config=mine"], `${SERVER} --command-config=mine`],
      [["kafka-topics.sh", "--bootstrap-server", "b:1"], "--command-config admin.properties --bootstrap-server b:1"],
    ] as const)
      assert.equal(await argumentsOf(words), expected);
  });

  it("connects to a KRaft controller if the controller option is set", async () => {
    tool("kafka-features.sh");
    assert.match((await run(["kafka-features.sh"], { controller: true })).stderr, /it is no KRaft controller/);
    writeFileSync(join(api.folder, "admin-controller.properties"), "bootstrap.controllers=localhost:9093\n");
    assert.equal(
      await argumentsOf(["kafka-features.sh", "describe"], { controller: true }),
      "--bootstrap-controller localhost:9093 --command-config admin-controller.properties describe",
    );
    assert.match(api.execs[1] ?? "", /kafka-controller-0/);
  });

  it("finds tools in Confluent's image, reports a missing tool, and runs only Kafka's client tools", async () => {
    tool("kafka-topics");
    assert.match(await argumentsOf(["kafka-topics.sh", "--list"]), /--list$/);
    const stderr = "kafka-topic.sh: the image has no such tool\n";
    assert.deepEqual(await run(["kafka-topic.sh"]), { code: 127, stdout: "", stderr });
    for (const name of ["ls", "kafka-server-stop.sh"])
      await assert.rejects(run([name]), /expected one of Kafka's client tools/);
  });

  it("selects a ready broker, or a running controller even if it is not ready", () => {
    const pod = (name: string, status: string, more = {}) =>
      ({
        metadata: { name, ...more },
        status: { phase: "Running", conditions: [{ type: "Ready", status }] },
      }) as unknown as V1Pod;
    const unready = [pod("kafka-0", "True", { deletionTimestamp: new Date() }), pod("kafka-1", "False")];
    assert.equal(selectToolPod([...unready, pod("kafka-2", "True")], "kafka", {}), "kafka-2");
    assert.equal(selectToolPod(unready, "kafka", { controller: true }), "kafka-1");
    assert.throws(
      () => selectToolPod(unready, "kafka", {}),
      /No broker in namespace kafka is ready: kafka-0, kafka-1.*--pod/,
    );
    assert.throws(
      () => selectToolPod(unready, "kafka", { pod: "kafka-7" }),
      /found kafka-7, expected one of the brokers kafka-0, /,
    );
    assert.throws(() => selectToolPod([], "shop", {}), /Namespace shop has no broker.*--local/);
  });
});
