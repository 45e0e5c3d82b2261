/** Tests how a preview is completed with what Kafka has. */
import assert from "node:assert/strict";
import { mock } from "node:test";
import { Base, kGetApi } from "@platformatic/kafka";
import { exitCodeForError } from "../../../../cli/commands/failure.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { readActualTopics } from "../../../../components/topics/job/observe.ts";
import { BrokerConnections } from "../../../../deploy/cluster/direct/brokerConnections.ts";
import { RefusedByRuleError } from "../../../../deploy/engine/errors.ts";
import { preview } from "../../../../deploy/engine/operations.ts";
import type { OperationResult } from "../../../../deploy/engine/results.ts";
import { PLAN_FOLDER_ENV, type PlanRequest, readPlanRequest } from "../../../../stacks/plan/handover.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { type FakeKafka, fakeKafka } from "../../../support/fakes/fakeKafka.ts";
import { planOfChange } from "../../../support/plans.ts";
import { type LibraryProject, openLibraryProject } from "../../../support/releasedForms/library.ts";
import { inPlanFolder } from "../../../support/releasedForms/program.ts";
import { settings } from "../../../support/settings/deployments.ts";

const orders = (topic: object): SettingsInput => ({ preset: "none", topics: { items: { orders: topic } } });
const withOrders = (partitions: number, config = {}): FakeKafka =>
  fakeKafka({ orders: { partitions, replicationFactor: 3, config } });

/** Node's mocks cannot restore a method whose key is a symbol, so the tests replace and restore this one themselves. */
const originalGetApi: unknown = Reflect.get(Base.prototype, kGetApi);

/** Makes the library's client send its requests to the fake. */
function connectTo({ cluster }: FakeKafka): void {
  for (const method of ["any", "to"] as const)
    mock.method(BrokerConnections.prototype, method, () => Promise.resolve({}));
  const call = cluster.call.bind(cluster) as (target: string, name: string, ...args: unknown[]) => Promise<unknown>;
  Reflect.set(Base.prototype, kGetApi, (name: string, done: (error: null, api: object) => void) => {
    done(null, { async: (_connection: unknown, ...args: unknown[]) => call("any", name, ...args) });
  });
}

/** Returns the steps from which the library reads the settings, and learns that the reconcile Job runs. */
function stepsOf(before: SettingsInput, after: SettingsInput): object[] {
  const stash = (input: SettingsInput) => ({
    inputs: { input: { format: 2, settings: flattenAppliedSettings(settings(input)) } },
  });
  const step = (type: string, name: string) => ({ op: "update", type, urn: `urn:pulumi:shop::p::${type}::${name}` });
  return [
    { ...step("pulumi:index:Stash", "applied"), old: stash(before), new: stash(after) },
    step("kubernetes:batch/v1:Job", "topics-reconcile"),
  ];
}

describe("a preview that can read Kafka", () => {
  let project: LibraryProject;
  let requests: PlanRequest[];
  beforeEach(async () => {
    project = await openLibraryProject();
    requests = [];
  });
  afterEach(() => {
    project.close();
    mock.restoreAll();
    Reflect.set(Base.prototype, kGetApi, originalGetApi);
  });

  function previewChange(kafka: FakeKafka, before: SettingsInput, after: SettingsInput): Promise<OperationResult> {
    connectTo(kafka);
    project.useEngine({
      plans: () => [planOfChange(before, after)],
      onRun: ({ env, emit }) => {
        requests.push(inPlanFolder(env[PLAN_FOLDER_ENV], readPlanRequest));
        for (const metadata of stepsOf(before, after)) emit({ resourcePreEvent: { metadata } });
      },
    });
    return preview("shop", { ...project.options, lookupSeconds: 2 });
  }

  it("refuses a topic that the reconcile Job would fail on", async () => {
    const refused = previewChange(withOrders(12), orders({ partitions: 3 }), orders({ partitions: 6 }));
    await assert.rejects(refused, (error) => {
      assert.ok(error instanceof RefusedByRuleError, String(error));
      assert.deepEqual(
        error.problems.map(({ rule, path, found }) => [rule, path, found]),
        [["topic-differs", "topics.items.orders", "partitions 12 in Kafka"]],
      );
      assert.match(error.problems[0]?.remedy ?? "", /; set topics\.items\.orders\.partitions=12, or /);
      assert.equal(exitCodeForError(error), 3);
      return true;
    });
  });

  it("runs the program again with the value that Kafka has", async () => {
    const [raisedByHand] = settings(orders({ retention: "30d" })).topics.items;
    const kafka = withOrders(3, raisedByHand?.config);
    await previewChange(kafka, orders({ partitions: 3, retention: "7d" }), orders({ partitions: 3, retention: "1d" }));
    const corrections = ["orders: retention.ms 30d → 1d: older records are deleted"];
    assert.deepEqual(requests, [{ isStateReliable: true }, { isStateReliable: true, corrections }]);
  });

  it("records the id of a topic that the plan deletes", async () => {
    const kafka = withOrders(3);
    const { topicId } = (await readActualTopics(kafka.cluster, new Set())).topics.get("orders") ?? assert.fail();
    const { platformPlans } = await previewChange(kafka, orders({ partitions: 3 }), orders({ state: "absent" }));
    assert.deepEqual(
      platformPlans?.[0]?.losses.map((loss) => loss.topicId),
      [topicId ?? assert.fail()],
    );
  });
});
