/** Rebalancing a stack with pools, with the inputs that its CronJob and its exporter get. */
import assert from "node:assert/strict";
import { readDeclaredVolumeBytes } from "../../../../components/balance/job/brokerVolumes.ts";
import { balanceCommand } from "../../../../components/balance/job/index.ts";
import { DiskMetrics } from "../../../../components/balance/job/metrics.ts";
import { exportMetricsCommand } from "../../../../components/monitoring/job/index.ts";
import type { JsonAgentCommand } from "../../../../components/shared/runtime/agentCommand.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { readCommandInput } from "../../../support/agent/commandInputs.ts";
import { GIB, runBalanceCommand, topicLayout } from "../../../support/agent/replicaCommands.ts";
import { type FakeBrokers, fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";
import { UNEVEN_POOLS } from "../../../support/settings/unevenPools.ts";

const IDS = [0, 1, 10, 11, 30];

function inputOf<Input>(command: JsonAgentCommand<Input>): Input {
  const specs = componentSpecsForSettings(uncheckedSettings({ ...UNEVEN_POOLS, monitoring: { enabled: true } }));
  return readCommandInput(command, { inputs: specs });
}

/**
 * Returns brokers that share one large disk, so that only the declared sizes tell them apart.
 * @param gibibytes the data of each broker, in the order of {@link IDS}
 */
function brokersWith(gibibytes: readonly number[]): FakeBrokers {
  const owners = IDS.flatMap((id, at) => Array<number>(gibibytes[at] ?? 0).fill(id));
  const fake = fakeBrokers(
    IDS,
    topicLayout("t", owners.length, (partition) => owners.slice(partition, partition + 1)),
  );
  const call = async (target: never, name: string, ...args: never) => {
    if (name === "DescribeClientQuotas") return { errorCode: 0, entries: [] };
    const answer: object = await fake.cluster.call(target, name as never, ...args);
    if (name !== "DescribeLogDirs") return answer;
    const [directory] = (answer as { results: object[] }).results;
    return { results: [{ ...directory, totalBytes: BigInt(9_000 * GIB), usableBytes: BigInt(4_000 * GIB) }] };
  };
  return { ...fake, cluster: { call } as unknown as KafkaClusterClient };
}

const plan = (fake: FakeBrokers) => runBalanceCommand(fake, { ...inputOf(balanceCommand), action: "plan" });

async function percentOverAverage({ cluster }: FakeBrokers): Promise<number[] | undefined> {
  const metrics = new DiskMetrics((line) => assert.fail(line), readDeclaredVolumeBytes(inputOf(exportMetricsCommand)));
  await metrics.look(cluster);
  const family = metrics.families().find(({ name }) => name === "kafka_broker_over_average_percent");
  return family?.samples.map(([, percent]) => percent);
}

describe("a rebalance with pools", () => {
  const HALF_FULL = [50, 50, 200, 200, 25];

  it("leaves brokers alone that are equally full, although they hold different amounts", async () => {
    assert.equal((await plan(brokersWith(HALF_FULL))).report.outcome, "even");
    assert.deepEqual(await percentOverAverage(brokersWith(HALF_FULL)), [0, 0, 0, 0, 0]);
  });

  it("relieves a small broker that holds as much as the large brokers", async () => {
    const fake = brokersWith([42, 42, 42, 42, 42]);
    const { after = [] } = (await plan(fake)).report.plan ?? {};
    assert.deepEqual(
      after.map(({ id, disk }) => [id, disk <= 0.22]),
      IDS.map((id) => [id, true]),
    );
    assert.deepEqual(await percentOverAverage(fake), [5, 5, 0, 0, 110]);
  });

  it("accepts that brokers with larger volumes get more of the writes", async () => {
    const fake = brokersWith(HALF_FULL);
    for (const name of fake.partitions.keys()) fake.writes.set(name, 100_000);
    const { outcome, plan: figures } = (await plan(fake)).report;
    assert.deepEqual([outcome, figures?.unbalanced], ["even", []]);
    assert.ok(figures?.before.every(({ write }) => write > 2 ** 20));
    assert.deepEqual(await percentOverAverage(fake), [0, 0, 0, 0, 0]);
  });

  it("refers to the setting of each pool that stays nearly full", async () => {
    const { log } = await plan(brokersWith([90, 90, 360, 360, 45]));
    assert.match(log, /broker 1 stays nearly full.* Raise kafka\.storage\.data,/);
    assert.match(log, /broker 30 stays nearly full.* Raise kafka\.pools\.b\.storage\.data,/);
  });
});
