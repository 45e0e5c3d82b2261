/** Tests that the preflight relies on a cordon only if the controller has it. */
import assert from "node:assert/strict";
import { cordonLeavingBrokers } from "../../../../../components/rollout/job/preflight/leaving.ts";
import type { KafkaClusterClient } from "../../../../../kafka/client/connection.ts";
import { metadataVersionLevel } from "../../../../../kafka/features.ts";
import { runAgentCommand } from "../../../../support/agent/runCommand.ts";
import { fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";

/**
 * Cordons all but the first `remaining` of five brokers. An administrator has cordoned broker 0, and the controller
 * learns of one new cordon after each validation of a topic.
 */
async function cordon(metadataVersion: string, remaining: number) {
  const fake = Object.assign(fakeBrokers(5, {}), { metadataLevel: metadataVersionLevel(metadataVersion) });
  fake.configs.set("broker:0", new Map([["cordoned.log.dirs", "*"]]));
  const usableAtValidation: number[] = [];
  const call = (...[target, name, ...args]: [unknown, string, ...unknown[]]): Promise<unknown> => {
    if (name !== "CreateTopics")
      return (fake.cluster.call as (...all: unknown[]) => Promise<unknown>)(target, name, ...args);
    assert.equal(args[2], true, "the topic must only be validated");
    const usable = 4 - usableAtValidation.length;
    usableAtValidation.push(usable);
    const topics = (args[0] as { replicationFactor: number }[]).map(({ replicationFactor }) => ({
      errorCode: replicationFactor > usable ? 38 : 0,
    }));
    return Promise.resolve({ topics });
  };
  const { lines } = await runAgentCommand(async (out) => {
    await cordonLeavingBrokers({ call } as unknown as KafkaClusterClient, remaining, out);
    out.document({});
    return 0;
  });
  return { log: lines.join("\n"), usableAtValidation };
}

describe("the cordons of a scale-down", () => {
  it("are waited for until the controller has all of them", async () => {
    const { log, usableAtValidation } = await cordon("4.3-IV0", 3);
    assert.deepEqual(usableAtValidation, [4, 3, 2]);
    assert.match(log, /^cordoned 2 brokers/m);
  });

  it("are reported as missing if the metadata version is too low for them, but only if brokers leave", async () => {
    assert.match((await cordon("4.2-IV1", 4)).log, /cannot cordon broker 4, because .* is below 4\.3-IV0/);
    assert.deepEqual(await cordon("4.2-IV1", 5), { log: "", usableAtValidation: [] });
  });

  it("are replaced by a mark below that version, which a broker loses if it stays after all", async () => {
    const fake = Object.assign(fakeBrokers(5, {}), { metadataLevel: metadataVersionLevel("4.2-IV1") });
    const markedWith = async (remaining: number) => {
      await runAgentCommand(async (out) => {
        await cordonLeavingBrokers(fake.cluster, remaining, out);
        out.document({});
        return 0;
      });
      return [0, 1, 2, 3, 4].filter((id) => fake.configs.get(`broker:${id}`)?.has("kafka.platform.leaving"));
    };
    assert.deepEqual(await markedWith(3), [3, 4]);
    assert.deepEqual(await markedWith(4), [4]);
  });
});
