/**
 * Changes the cluster while a command waits for its answer. The command and the code of its Jobs are real, and Kafka,
 * the Connect workers and the API server are in-memory stand-ins.
 */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mock } from "node:test";
import { Command } from "commander";
import { SECTIONS } from "../../../../cli/definitions/index.ts";
import { type CommandNode, isGroup, isVisible } from "../../../../cli/parser/definition.ts";
import { restoreRecords } from "../../../../components/backup/job/archive/restore.ts";
import { restoreMetadata } from "../../../../components/backup/job/metadata/restore.ts";
import { rebalanceCluster } from "../../../../components/balance/job/balance.ts";
import type { BalanceInput } from "../../../../components/balance/job/input.ts";
import { type ConnectorOffsetsInput, runConnectorOffsets } from "../../../../components/connect/job/offsets.ts";
import {
  type ConnectorRestartInput,
  runConnectorRestart,
} from "../../../../components/connect/job/requestedRestart.ts";
import { runConsumerGroupAction } from "../../../../components/groups/job/groups.ts";
import type { ConsumerGroupsInput } from "../../../../components/groups/job/input.ts";
import { runFailback } from "../../../../components/mirrorMaker/job/failback.ts";
import { runFailover } from "../../../../components/mirrorMaker/job/failover.ts";
import { runSwitchover } from "../../../../components/mirrorMaker/job/switch.ts";
import {
  type ConfirmedEffectsOption,
  confirmedEffectsFlag,
} from "../../../../components/shared/runtime/confirmedEffects.ts";
import type { Reporter } from "../../../../components/shared/runtime/reporter.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { GIB, topicLayout } from "../../../support/agent/replicaCommands.ts";
import { replicaLayout, runAgentCommand } from "../../../support/agent/runCommand.ts";
import { emptyArchive } from "../../../support/fakes/archives.ts";
import { fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";
import { type FakeJobs, startFakeJobs } from "../../../support/fakes/fakeJobs.ts";
import { fakeKafka } from "../../../support/fakes/fakeKafka.ts";
import { mirroredClusters } from "../../../support/fakes/mirroredClusters.ts";
import { type CommandResult, runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";
import { createTerminalInput } from "../../../support/processes/question.ts";

/** The words after the name of an agent command, as the Job's code receives them. */
interface JobArguments {
  readonly input: unknown;
  readonly flags: ConfirmedEffectsOption & { readonly yes: boolean };
}

interface Platform {
  readonly runJob: (args: JobArguments, out: Reporter) => Promise<number>;
  /** What somebody else does while the question is open. */
  readonly interfere: () => void;
  /** Returns everything that the command could change. */
  readonly state: () => unknown;
  readonly close?: () => void;
}

interface Case {
  readonly line: string;
  readonly answer?: string;
  readonly refusal: RegExp;
  readonly setUp: () => Platform | Promise<Platform>;
}

const retry = () => ({ deadline: Date.now() + 5_000, say: () => undefined });

const printReport = (report: { readonly outcome: string }, out: Reporter): number => {
  out.document(report);
  return report.outcome === "refused" ? 3 : 0;
};

async function setUpMove(move: typeof runSwitchover) {
  const clusters = await mirroredClusters();
  const { old, here, workers, scene } = clusters;
  old.write("orders", "a", "b");
  workers.copy();
  return {
    ...clusters,
    runJob: ({ flags }: JobArguments, out: Reporter) => move({ ...scene, out }, { ...flags, within: 3_000 }),
    state: () => [old.entries, here.entries, here.groups, workers.found],
  };
}

const CASES: readonly Case[] = [
  {
    line: "rebalance shop",
    refusal: /the replica assignments or the rebalance settings are different now/,
    setUp: () => {
      const fake = fakeBrokers(
        3,
        topicLayout("orders", 6, () => [0]),
      );
      fake.volume = 100 * GIB;
      const settings = { replicas: 3, volumeBytes: fake.volume, within: 10, throttle: null, keepFree: 0.1 };
      const giveWay = () => Promise.resolve(undefined);
      return {
        runJob: ({ input }, out) =>
          rebalanceCluster(fake.cluster, { ...settings, ...(input as BalanceInput) }, { ...retry(), giveWay }, out),
        interfere: () => fake.partitions.set("payments-0", { replicas: [0], isr: [0], leader: 0 }),
        state: () => replicaLayout(fake),
      };
    },
  },
  {
    line: "restart shop --connector orders --failed",
    refusal: /would now also include task 1/,
    setUp: async () => {
      const [states, restarts] = [["FAILED", "RUNNING"], [] as string[]];
      const server = createServer(({ method, url = "" }, response) => {
        if (method === "POST") {
          restarts.push(url);
          states.fill("RUNNING");
        }
        const status = { connector: { state: "RUNNING" }, tasks: states.map((state, id) => ({ id, state })) };
        response.end(JSON.stringify({ orders: { info: { config: {} }, status } }));
      });
      await once(server.listen(0, "127.0.0.1"), "listening");
      const workers = [{ name: "connect", url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` }];
      return {
        runJob: async ({ input }, out) => {
          const request = { ...(input as ConnectorRestartInput), workers };
          return printReport(await runConnectorRestart(request, { ...retry(), steadyMs: 20 }), out);
        },
        interfere: () => states.fill("FAILED"),
        state: () => restarts,
        close: () => {
          server.close().closeAllConnections();
        },
      };
    },
  },
  {
    line: "connector reset shop orders --to earliest",
    refusal: /offsets of orders have changed since the plan was made/,
    setUp: async () => {
      const offsets = [{ partition: { table: "orders" }, offset: { row: 1 } }];
      const server = createServer(({ method, url = "" }, response) => {
        if (method === "DELETE") offsets.length = 0;
        const orders = { info: { config: {} }, status: { connector: { state: "STOPPED" }, tasks: [] } };
        response.end(JSON.stringify(url.endsWith("/offsets") ? { offsets } : { orders }));
      });
      await once(server.listen(0, "127.0.0.1"), "listening");
      const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
      return {
        runJob: async ({ input }, out) =>
          printReport(await runConnectorOffsets({ ...(input as ConnectorOffsetsInput), url }, retry()), out),
        interfere: () => offsets.push({ partition: { table: "refunds" }, offset: { row: 1 } }),
        state: () => offsets,
        close: () => {
          server.close().closeAllConnections();
        },
      };
    },
  },
  {
    line: "group reset shop billing --to earliest",
    refusal: /has committed new offsets since the plan was made/,
    setUp: async () => {
      const { old } = await mirroredClusters();
      old.write("orders", "a", "b");
      old.commit("billing", "orders", 1);
      return {
        runJob: async ({ input }, out) =>
          printReport(await runConsumerGroupAction(old.cluster, input as ConsumerGroupsInput), out),
        interfere: () => {
          old.commit("billing", "orders", 2);
        },
        state: () => old.groups,
      };
    },
  },
  {
    line: "backup restore shop",
    refusal: /would now also overwrite retention\.ms=3000 of topic orders/,
    setUp: () => {
      const orders = (retention: string) => ({
        partitions: 1,
        replicationFactor: 1,
        config: { "retention.ms": retention },
      });
      const kafka = fakeKafka({ orders: orders("2000") });
      const call = (target: never, name: string, ...args: never[]): Promise<unknown> =>
        name === "ListGroups"
          ? Promise.resolve({ errorCode: 0, groups: [] })
          : (kafka.cluster.call as (...all: unknown[]) => Promise<unknown>)(target, name, ...args);
      const topics = [{ name: "orders", id: null, ...orders("9000") }];
      const backup = { topics, rights: [], limits: [], users: [], groups: [] };
      const options = { id: "backup", declared: { topics: [], users: [] }, only: new Set(["topics"] as const) };
      return {
        runJob: ({ flags }, out) =>
          restoreMetadata(
            { call } as KafkaClusterClient,
            backup,
            { ...options, ...flags, registry: undefined, retry: retry() },
            out,
          ),
        interfere: () => kafka.topics.set("orders", orders("3000")),
        state: () => kafka.topics,
      };
    },
  },
  {
    line: "backup restore shop --topic orders --to copy",
    refusal: /would now also write into the existing topic copy/,
    setUp: async () => {
      const { log, store, append, run, valuesIn } = emptyArchive();
      append("a");
      await run();
      const options = { topic: "orders", zone: "UTC", to: "copy", retry };
      return {
        runJob: ({ flags }, out) => restoreRecords(log.cluster, store, { ...options, ...flags }, out),
        interfere: () => {
          log.make("copy", "second", 1);
        },
        state: () => valuesIn("copy"),
      };
    },
  },
  {
    line: "dr switchover shop",
    refusal: /would now also reject writes to payments/,
    setUp: async () => {
      const move = await setUpMove(runSwitchover);
      const interfere = (): void => {
        move.old.write("payments", "a");
        move.workers.copy();
      };
      return { ...move, interfere };
    },
  },
  {
    line: "dr failover shop",
    answer: "Pulumi.shop.yaml",
    refusal: /would now also give up the unreplicated records of payments/,
    setUp: async () => {
      const move = await setUpMove(runFailover);
      move.old.before = () => {
        throw new Error("connection refused");
      };
      const interfere = (): void => {
        move.old.write("payments", "a");
        move.workers.copy();
      };
      return { ...move, interfere };
    },
  },
  {
    line: "dr failback shop",
    refusal: /would now also leave refunds behind/,
    setUp: async () => {
      const connector = { name: "eu-to-old.Source", state: "running", config: {} } as const;
      const move = await setUpMove((scene, options) => runFailback(scene, { ...options, connector }));
      await runSwitchover(move.scene, { yes: true, within: 3_000 });
      const interfere = (): void => {
        move.here.write("refunds", "a");
      };
      return { ...move, interfere };
    },
  },
];

/** The other commands that accept `--yes`. `backup recover` never asks, and the others need the engine's stand-in. */
const TESTED_ELSEWHERE = ["up", "upgrade", "rotate", "migrate", "destroy", "cancel", "backup recover"];

function parseJobArguments(words: readonly string[]): JobArguments {
  const parser = new Command().addOption(confirmedEffectsFlag()).allowUnknownOption().allowExcessArguments();
  const { confirmed } = parser.parse(words, { from: "user" }).opts<ConfirmedEffectsOption>();
  const input: unknown = JSON.parse(words.find((word) => word.startsWith("{")) ?? "null");
  return { input, flags: { confirmed, yes: words.includes("--yes") } };
}

describe("a change while a command waits for its answer", function () {
  this.timeout(30_000);
  let folder: string;
  let api: FakeJobs;
  let platform: Platform | undefined;
  const podOf = (name: string, ...args: string[]) => ({
    containers: [{ name, command: ["node", "agent.mjs", name, ...args] }],
  });

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-question-"));
    api = await startFakeJobs();
    api.scheduled.push(podOf("balance", "{}"), ...["backup", "restore", "dr-switch"].map((name) => podOf(name)));
    const status = { conditions: [{ type: "Complete", status: "True" }] };
    const spec = { template: { spec: podOf("reconcile") } };
    api.jobs.push({ metadata: { name: "kafka-topics-init-1", labels: {} }, spec, status });
    const exitCodes = new Map<string, number | undefined>();
    api.pod = (name) => {
      const job = api.jobs.slice(1).at(-1);
      if (name !== job?.metadata.name) return undefined;
      if (!exitCodes.has(name)) {
        exitCodes.set(name, undefined);
        api.log = "";
        const args = parseJobArguments(job.spec.template.spec.containers[0]?.command.slice(3) ?? []);
        void runAgentCommand((out) => platform?.runJob(args, out) ?? assert.fail()).then(({ code, lines, report }) => {
          api.log = [...lines, JSON.stringify(report, null, 2)].join("\n");
          exitCodes.set(name, code);
        });
      }
      const exitCode = exitCodes.get(name);
      if (exitCode === undefined) return { phase: "Running" };
      job.status = status;
      const containerStatuses = [{ state: { terminated: { exitCode } } }];
      return { phase: exitCode === 0 ? "Succeeded" : "Failed", containerStatuses };
    };
    const config = {
      preset: "none",
      topics: { items: { orders: {} } },
      connect: { enabled: true },
      kubernetes: { kubeconfig: api.kubeconfig },
    };
    writeFileSync(join(folder, "Pulumi.shop.yaml"), JSON.stringify({ config }));
  });
  afterEach(() => {
    platform?.close?.();
    api.close();
    rmSync(folder, { recursive: true });
  });

  async function run({ line, answer = "y" }: Case, duringQuestion: () => void): Promise<CommandResult> {
    const stdin = createTerminalInput(answer, duringQuestion);
    const stub = mock.getter(process, "stdin", () => stdin);
    try {
      const [name = "", ...args] = line.replace("shop", join(folder, "Pulumi.shop.yaml")).split(" ");
      return await runCommandInProcess(name, args);
    } finally {
      stub.mock.restore();
    }
  }

  for (const entry of CASES) {
    it(`stops \`${entry.line}\` without a change`, async () => {
      const { interfere, state } = (platform = await entry.setUp());
      let before: unknown;
      const { status, stdout, stderr } = await run(entry, () => {
        interfere();
        before = structuredClone(state());
      });
      assert.match(stdout + stderr, entry.refusal);
      assert.deepEqual([status, state()], [3, before]);
    });
  }

  // The other commands get their cluster in the same way as one of these.
  for (const entry of CASES.filter(({ line }) => !/--topic|failover|failback/.test(line))) {
    it(`lets \`${entry.line}\` continue in its cluster if only the kubeconfig's current context changes`, async () => {
      const { state } = (platform = await entry.setUp());
      const before = structuredClone(state());
      const { status, stderr } = await run(entry, () => {
        const kubeconfig = readFileSync(api.kubeconfig, "utf8");
        writeFileSync(api.kubeconfig, kubeconfig.replace('"current-context":"fake"', '"current-context":"other"'));
      });
      assert.equal(status, 0, stderr);
      assert.notDeepEqual(state(), before);
    });
  }

  it("is tested for every command that accepts --yes", () => {
    const listAsking = (node: CommandNode): string[] => {
      if (!isVisible(node)) return [];
      if (isGroup(node)) return node.commands.flatMap(listAsking).map((name) => `${node.name} ${name}`);
      return node.options?.some(({ long }) => long === "--yes") ? [node.name] : [];
    };
    const tested = new Set([...CASES.map(({ line }) => line.split(" shop")[0]), ...TESTED_ELSEWHERE]);
    assert.deepEqual(SECTIONS.flatMap(({ commands }) => commands.flatMap(listAsking)).sort(), [...tested].sort());
  });
});
