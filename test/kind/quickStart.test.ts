/**
 * Runs the documented commands on a real Docker engine and a real kind cluster, as a user without root. The user has a
 * clone of HEAD, so commit a change before you test it. The tests share one cluster, and depend on their order.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { KIND_NODE_IMAGE } from "../../local/versions.ts";
import { KindMachine } from "../support/kind/machine.ts";
import { NODE_REPOSITORY } from "../support/kind/nodeImage.ts";
import { KAFKA_VERSION } from "../support/kind/podImages.ts";
import { KIND_CALLS_FILE } from "../support/kind/user.ts";
import { findCodeBlocks, findSection } from "../support/pages/codeBlocks.ts";
import { projectPath } from "../support/paths.ts";

const KAFKA_REPOSITORY = "apache/kafka";
/** Longer than the 10 s for which a first deployment waits for an image that is not being downloaded. */
const DOWNLOAD_SECONDS = 25;
const RECORDS_READ_BACK = /Wrote \d+ records to topic \S+, and read them back/;
const GO_STACK_FRAME = /\.(?:go|s):\d+$|runtime\.goexit|spf13\/cobra/m;

const USE_LOCAL_CLUSTER = 'eval "$(npx kafka-platform local env)"';

/** Makes `kubeadm init` fail at once, with a stack trace after its error. */
const INVALID_KIND_CONFIG = {
  apiVersion: "kind.x-k8s.io/v1alpha4",
  kind: "Cluster",
  kubeadmConfigPatches: ["kind: ClusterConfiguration\nkubernetesVersion: not-a-version"],
};

const readSection = (page: string, heading: string): string =>
  findSection(readFileSync(projectPath(page), "utf8"), heading);

const [FIRST_BLOCK = "", OWN_STACK_BLOCK = ""] = findCodeBlocks(readSection("README.md", "Quick start"), "sh");
const [FIRST_COMMAND = ""] = FIRST_BLOCK.split("\n");

describe("the quick start on Docker and kind", function () {
  this.bail(true);
  const machine = new KindMachine();
  before(() => machine.start());
  after(() => machine.stop());
  afterEach(() => {
    machine.registry.faults.clear();
  });

  /** Runs a script that must end with this exit code, and returns its output. */
  async function run(script: string, expectedCode = 0): Promise<string> {
    const { code, output } = await machine.shell(script);
    assert.equal(code, expectedCode, `\`${script}\` exited with ${String(code)}:\n${output}`);
    return output;
  }

  const listContainers = (): Promise<string> => run("docker ps --all --format '{{.Names}}'");

  /** @returns the content of the log that the command refers to */
  async function assertKindFailsWith(cause: RegExp, script: string): Promise<string> {
    const output = await run(script, 1);
    assert.match(output, cause);
    assert.doesNotMatch(output, GO_STACK_FRAME);
    assert.doesNotMatch(output, /sudo|Install Go/);
    const [log] = /\/\S+\.log\b/.exec(output) ?? assert.fail(`The output has no path of a log:\n${output}`);
    assert.equal(await listContainers(), "");
    const logged = await run(`cat ${log}`);
    assert.match(logged, cause);
    return logged;
  }

  it("shows the registry's answer and a log if kind cannot pull its node image", async () => {
    machine.registry.faults.set(NODE_REPOSITORY, { refusal: "this account may not pull node images" });
    await assertKindFailsWith(/this account may not pull node images/, FIRST_COMMAND);
  });

  it("shows kubeadm's error without its stack trace if kind cannot start Kubernetes", async () => {
    await run(`echo '${JSON.stringify(INVALID_KIND_CONFIG)}' > ~/invalid.json`);
    const script = `TEST_KIND_CONFIG=~/invalid.json ${FIRST_COMMAND}`;
    assert.match(await assertKindFailsWith(/version "not-a-version" doesn't match/, script), GO_STACK_FRAME);
  });

  it("writes and reads records with README's first command, and reports a slow download of Kafka's image", async () => {
    machine.registry.faults.set(KAFKA_REPOSITORY, { seconds: DOWNLOAD_SECONDS });
    const output = await run(FIRST_COMMAND);
    assert.match(output, RECORDS_READ_BACK);
    assert.deepEqual([...machine.registry.slowedRepositories], [KAFKA_REPOSITORY]);
    assert.match(output, new RegExp(`download.*${KAFKA_REPOSITORY}|${KAFKA_REPOSITORY}.*download`, "i"));
    const preflightLog = await run(
      `${USE_LOCAL_CLUSTER}\nkubectl -n kafka logs "$(kubectl -n kafka get jobs -o name | grep kafka-preflight)"`,
    );
    assert.match(preflightLog, /finish downloading/);
    assert.doesNotMatch(preflightLog, /Continuing without the result of the image check/);
    assert.equal(await listContainers(), "kafka-platform-control-plane\n");
  });

  it("asks kind for the pinned node image", async () => {
    const creation = await run(`grep '^create cluster' ${KIND_CALLS_FILE} | tail -n 1`);
    assert.equal(/--image[ =](\S+)/.exec(creation)?.[1], KIND_NODE_IMAGE);
  });

  it("starts the user's own stack with README's commands, and installs cert-manager for its TLS", async () => {
    const output = await run(OWN_STACK_BLOCK);
    assert.match(output, /installing cert-manager/i);
    assert.match(output, RECORDS_READ_BACK);
  });

  it("writes and reads records through a port-forward, with every command of the tutorial in docs/clients.md", async () => {
    const tutorial = readSection("docs/clients.md", "Your first record");
    const [program = ""] = findCodeBlocks(tutorial, "python");
    const saveProgram = `mkdir ~/shop-app\ncat > ~/shop-app/first.py <<'END'\n${program}END\n`;
    const output = await run([saveProgram, ...findCodeBlocks(tutorial, "sh")].join(""));
    assert.match(output, /^Forwarding from 127\.0\.0\.1:\d+ -> 9094$/m);
    assert.match(output, /^written at offset 0\nread b'hello'$/m);
    assert.match(output, /^read back from orders/m);
  });

  it("stops a deployment with the registry's answer if it refuses an image, and restarts no pod", async () => {
    const columns = "NAME:.metadata.name,UID:.metadata.uid,RESTARTS:.status.containerStatuses[*].restartCount";
    const listNodePods = (): Promise<string> =>
      run(
        `${USE_LOCAL_CLUSTER}\nkubectl -n kafka-shop get pod kafka-0 kafka-controller-0 -o 'custom-columns=${columns}'`,
      );
    const pods = await listNodePods();
    machine.registry.faults.set("private/kafka", { refusal: "this account may not pull Kafka" });
    await run(
      `sed -i.original 's|{ replicas: 1 }|{ replicas: 1, image: "private/kafka:${KAFKA_VERSION}" }|' Pulumi.shop.yaml`,
    );
    const { code, output } = await machine.shell("npx kafka-platform up shop --local --yes");
    assert.notEqual(code, 0, output);
    assert.match(output, /kafka\.image: found "private\/kafka[^]*403\s+Forbidden/);
    assert.doesNotMatch(output, /kubeconfig's account/);
    assert.equal(await listNodePods(), pods);

    await run("mv Pulumi.shop.yaml.original Pulumi.shop.yaml\nnpx kafka-platform up shop --local --yes");
    assert.equal(await listNodePods(), pods);
  });

  it("notices a stopped node, resumes it, and still has the records", async () => {
    await run("npx kafka-platform local status");
    await run("docker stop kafka-platform-control-plane");
    assert.match(await run("npx kafka-platform local status", 1), /stopped/);
    assert.match(await run("npx kafka-platform status shop --local"), /Stack shop is healthy/);
    // The tutorial's two programs have written one record each.
    const consumer = "kafka-console-consumer.sh --topic orders --from-beginning --max-messages 2 --timeout-ms 60000";
    const records = await run(`npx kafka-platform exec shop --local -- ${consumer}`);
    assert.match(records, /^hello$/m);
    assert.match(records, /^from Node at /m);
  });

  it("deletes the cluster and its volume with `local down`", async () => {
    assert.match(await run("npx kafka-platform local down"), /Deleted the cluster and its data/);
    assert.equal(await listContainers(), "");
    assert.equal(await run("docker volume ls --quiet"), "");
    assert.doesNotMatch(await run("npx kafka-platform local status", 1), /cluster of kind/);
  });
});
