/**
 * A user's machine on which every command can run without a real cluster or engine. The user is logged in to a Pulumi
 * backend, has a kind cluster as the local cluster, and has two kubeconfigs:
 *
 * | kubeconfig   | current context | other context |
 * |--------------|-----------------|---------------|
 * | $KUBECONFIG  | current         | second        |
 * | `other.yaml` | other           | second        |
 */

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import fs, { mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { mock } from "node:test";
import { parse, stringify } from "yaml";
import { FakeLaptop } from "../fakes/laptop.ts";
import { projectPath } from "../paths.ts";
import { type CommandResult, runCommandInProcess } from "../processes/inProcessCommand.ts";
import { createTerminalInput } from "../processes/question.ts";
import { type ClusterScenario, RecordingClusters } from "./clusters.ts";
import { type EngineScenario, replaceEngine, SHOP_SETTINGS } from "./engine.ts";

export interface Scenario extends ClusterScenario, EngineScenario {
  /** What the user types on a terminal. Without it, standard input is not a terminal. */
  readonly answer?: string;
  /** Is called while the command waits for the answer. */
  readonly duringQuestion?: () => unknown;
  readonly env?: Readonly<Record<string, string>>;
  /** Lines to append to Pulumi.shop.yaml. */
  readonly moreSettings?: string;
}

export interface WorkstationResult extends CommandResult {
  /** The Jobs, the commands in pods, the engine's operations and the new files. */
  readonly effects: readonly string[];
  /** The folder in which the command ran. */
  readonly folder: string;
}

const strimziKafka = (name: string, replicas: number): string =>
  stringify({
    apiVersion: "kafka.strimzi.io/v1beta2",
    kind: "Kafka",
    metadata: { name },
    spec: {
      kafka: {
        replicas,
        storage: { type: "persistent-claim", size: "20Gi" },
        listeners: [{ name: "plain", port: 9092, type: "internal", tls: false }],
      },
    },
  });

/** This is what `request rules` printed in 7152b08. Teams keep such files in their repositories. */
const TEAM_RULES = {
  team: "shop",
  teams: [
    {
      name: "shop",
      contact: null,
      namespaces: ["shop"],
      prefixes: ["shop."],
      names: [],
      limits: { partitions: 4 },
      configs: [],
    },
  ],
  topics: {},
  platform: { contact: null, topics: ["orders"], users: [] },
  defaults: { partitions: 1, retention: 604_800_000, retentionBytes: "unlimited", contact: null },
  applied: [],
};

const FILES: Readonly<Record<string, string>> = {
  "Pulumi.yaml": "name: kafka-platform\nruntime: nodejs\n",
  "Pulumi.shop.yaml": stringify({
    config: Object.fromEntries(Object.entries(SHOP_SETTINGS).map(([key, value]) => [`kafka-platform:${key}`, value])),
  }),
  "team.yaml": "topics: { shop.orders: { partitions: 5 } }\n",
  "rules.yaml": JSON.stringify(TEAM_RULES),
  "strimzi.yaml": strimziKafka("main", 3),
  "two-clusters.yaml": [strimziKafka("main", 3), strimziKafka("large", 5)].join("---\n"),
};

const STAND_INS = [
  "pulumi",
  "pulumi-language-nodejs",
  "pulumi-resource-kubernetes",
  "pulumi-resource-random",
  "kubectl",
];
const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

function setEnvironment(variables: NodeJS.ProcessEnv): () => void {
  const before = Object.keys(variables).map((name) => [name, process.env[name]] as const);
  const assign = (entries: readonly (readonly [string, string | undefined])[]): void => {
    for (const [name, value] of entries) {
      if (value === undefined) Reflect.deleteProperty(process.env, name);
      else process.env[name] = value;
    }
  };
  assign(Object.entries(variables));
  return () => {
    assign(before);
  };
}

/**
 * Makes the folder's Pulumi.shop.yaml appear in the checkout, where most commands look for stack files. A real file
 * there would be seen by the tests that run at the same time.
 */
function overlayStackFile(folder: string): () => void {
  const [virtual, real] = [projectPath("Pulumi.shop.yaml"), join(folder, "Pulumi.shop.yaml")];
  const { existsSync, openSync, readFileSync: read, statSync, writeFileSync: write } = fs;
  const originals = { existsSync, openSync, readFileSync: read, statSync, writeFileSync: write };
  for (const [name, original] of Object.entries(originals)) {
    const redirected = (path: unknown, ...args: unknown[]): unknown =>
      Reflect.apply(original, fs, [path === virtual ? real : path, ...args]);
    Object.assign(fs, { [name]: redirected });
  }
  syncBuiltinESMExports();
  return () => {
    Object.assign(fs, originals);
    syncBuiltinESMExports();
  };
}

async function runAsProcess(program: string, args: readonly string[], cwd: string): Promise<CommandResult> {
  const child = spawn(process.execPath, [projectPath(program), ...args], { cwd, stdio: ["ignore", "pipe", "pipe"] });
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
  return { status: child.exitCode ?? -1, stdout, stderr };
}

export class Workstation {
  private readonly laptop = new FakeLaptop();
  private readonly effects: string[] = [];
  private clusters: RecordingClusters | undefined;
  private restoreEnvironment: (() => void) | undefined;

  async open(): Promise<void> {
    const { laptop } = this;
    await laptop.open();
    const kindKubeconfig = join(laptop.root, "kubeconfig");
    const { users } = parse(readFileSync(kindKubeconfig, "utf8")) as { users: [{ user: Record<string, string> }] };
    const [key = "", cert = ""] = ["key", "certificate"].map((part) =>
      atob(users[0].user[`client-${part}-data`] ?? ""),
    );
    this.clusters = new RecordingClusters({ key, cert }, (effect) => this.effects.push(effect));
    await this.clusters.open();
    writeFileSync(kindKubeconfig, this.clusters.kubeconfig("local"));
    const [KUBECONFIG, PULUMI_HOME] = [join(laptop.root, "config"), join(laptop.root, "pulumi")];
    writeFileSync(KUBECONFIG, this.clusters.kubeconfig("current", "second"));
    mkdirSync(PULUMI_HOME);
    writeFileSync(join(PULUMI_HOME, "credentials.json"), JSON.stringify({ current: "s3://state" }));
    this.restoreEnvironment = setEnvironment({
      KUBECONFIG,
      PULUMI_HOME,
      PULUMI_BACKEND_URL: undefined,
      PULUMI_CREDENTIALS_PATH: undefined,
      npm_lifecycle_event: undefined,
    });
    for (const name of STAND_INS) laptop.install(name);
    laptop.installDocker();
    laptop.installClusterTool("kind");
  }

  close(): void {
    this.restoreEnvironment?.();
    this.clusters?.close();
    this.laptop.close();
  }

  /**
   * Runs a command in a new folder that contains the files above.
   * @param line the words after `kafka-platform`, or the path of a program in the checkout followed by its words
   */
  async run(line: string, scenario: Scenario = {}): Promise<WorkstationResult> {
    const { laptop, clusters = assert.fail("The workstation is not open.") } = this;
    // Without the stand-in's cluster, `--local` and `local down` would turn to the embedded cluster of this machine.
    assert.equal((await laptop.start()).origin, "kind");
    laptop.takeCalls();
    const folder = mkdtempSync(join(laptop.root, "project-"));
    const files = { ...FILES, "other.yaml": clusters.kubeconfig("other", "second") };
    for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
    fs.appendFileSync(join(folder, "Pulumi.shop.yaml"), scenario.moreSettings ?? "");
    clusters.scenario = scenario;
    const restoreEnvironment = setEnvironment(scenario.env ?? {});
    const result = await this.runIn(folder, line, scenario).finally(restoreEnvironment);
    const effects = [
      ...this.effects.splice(0),
      ...laptop.takeCalls().flatMap((call) => /^kind delete cluster/.exec(call) ?? []),
      ...readdirSync(folder).flatMap((name) => (name in files ? [] : [`wrote ${name}`])),
    ];
    return { ...result, effects, folder };
  }

  private async runIn(folder: string, line: string, scenario: Scenario): Promise<CommandResult> {
    const [name = "", ...args] = line.split(" ");
    if (name.includes("/")) return runAsProcess(name, args, folder);
    // The `local` commands read the cache folder's path when they are loaded, which another test may have done.
    if (name === "local") return runAsProcess("deploy/command.mjs", [name, ...args], folder);
    const stdin = createTerminalInput(scenario.answer, scenario.duringQuestion);
    const stdinStub = mock.getter(process, "stdin", () => stdin);
    const restoreEngine = replaceEngine(scenario, (effect) => this.effects.push(effect));
    const removeOverlay = overlayStackFile(folder);
    const listeners = SIGNALS.map((signal) => [signal, process.listeners(signal)] as const);
    try {
      return await runCommandInProcess(name, args, folder);
    } finally {
      removeOverlay();
      restoreEngine();
      stdinStub.mock.restore();
      // Commands keep their signal handlers until the process exits.
      for (const [signal, before] of listeners) {
        process.removeAllListeners(signal);
        for (const listener of before) process.on(signal, listener);
      }
    }
  }
}
