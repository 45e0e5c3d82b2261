/** How a scale-up keeps partitions off brokers whose load balancers have no address. */
import assert from "node:assert/strict";
import {
  type BrokerLoadBalancers,
  waitBeforeBrokersStart,
  waitForNewLoadBalancers,
} from "../../../../components/rollout/job/settle/loadBalancers.ts";
import { runPostRolloutTasks } from "../../../../components/rollout/job/settle/settle.ts";
import type { ApiServerClient } from "../../../../components/shared/runtime/apiServer.ts";
import { testRetryOptions } from "../../../support/agent/replicaCommands.ts";
import { replicaLayout, runAgentCommand } from "../../../support/agent/runCommand.ts";
import { type FakeBrokers, fakeBrokers } from "../../../support/fakes/fakeBrokers.ts";

const SERVICES = [0, 1, 2, 3].map((id) => `kafka-${id}-external`);
const NEW_SERVICE = "kafka-3-external";
const ON_THREE_BROKERS = Object.fromEntries(
  Array.from({ length: 8 }, (_, n) => [`a-${n}`, [n % 3, (n + 1) % 3, (n + 2) % 3]]),
);

function apiWithAddresses(hasAddress: (service: string) => boolean): ApiServerClient {
  const send = (_: string, { name = "" }: { name?: string }) => {
    const ingress = hasAddress(name) ? [{ hostname: `${name}.invalid` }] : [];
    return Promise.resolve({ code: 200, body: { status: { loadBalancer: { ingress } } } });
  };
  return { namespace: "kafka", send } as ApiServerClient;
}

function settle(
  fake: FakeBrokers,
  hasAddress: (service: string) => boolean,
  timeout: number,
  joinedFrom = 3,
  additional: readonly BrokerLoadBalancers[] = [],
) {
  const api = apiWithAddresses(hasAddress);
  return runAgentCommand((out) =>
    runPostRolloutTasks(
      fake.cluster,
      {
        replicas: 4,
        joinedFrom,
        spread: true,
        throttle: null,
        deadline: Date.now() + 30_000,
        waitUntilReachable: (brokers, retry) =>
          waitForNewLoadBalancers(api, [{ services: SERVICES, timeout }, ...additional], brokers, retry),
      },
      out,
    ),
  );
}

const countOnNewBroker = (fake: FakeBrokers): number =>
  Object.values(replicaLayout(fake)).filter((replicas) => replicas.includes(3)).length;

describe("the wait before a new broker starts", () => {
  const wait = (mayNeedPod: boolean, hasAddress: (service: string) => boolean) =>
    waitBeforeBrokersStart(
      apiWithAddresses(hasAddress),
      { listeners: [{ services: SERVICES, timeout: 50, mayNeedPod }], newBrokers: [3] },
      testRetryOptions(),
    );

  it("fails without an address, unless the controller may be waiting for the pod", async () => {
    const allButNew = (name: string) => name !== NEW_SERVICE;
    await assert.rejects(wait(false, allButNew), /kafka-3-external, so the new brokers were not started/);
    assert.equal(await wait(true, allButNew), 0);
  });

  it("ends if the address is there, or if no broker has one", async () => {
    for (const answer of [true, false]) assert.equal(await wait(false, () => answer), 0);
  });
});

describe("settle: the load balancer of a new broker", () => {
  it("moves partitions only after the address has appeared", async () => {
    const fake = fakeBrokers(4, ON_THREE_BROKERS);
    const heldWhileWaiting: number[] = [];
    await settle(fake, (name) => name !== NEW_SERVICE || heldWhileWaiting.push(countOnNewBroker(fake)) > 2, 30_000);
    assert.deepEqual([heldWhileWaiting, countOnNewBroker(fake)], [[0, 0, 0], 6]);
  });

  it("fails with a remedy and moves nothing if only the new broker has no address", async () => {
    const fake = fakeBrokers(4, ON_THREE_BROKERS);
    await assert.rejects(
      settle(fake, (name) => name !== NEW_SERVICE, 1),
      /for Service kafka-3-external, .*`kubectl -n kafka describe service kafka-3-external`.*addressTimeout=null/,
    );
    assert.equal(countOnNewBroker(fake), 0);
  });

  it("finds the Service of a new broker in a pool by its id", async () => {
    const api = apiWithAddresses((name) => name !== "kafka-a-0-external");
    const listener = { services: ["kafka-0-external", "kafka-a-0-external"], brokerIds: [0, 10], timeout: 1 };
    await assert.rejects(
      waitForNewLoadBalancers(api, [listener], [10], testRetryOptions()),
      /for Service kafka-a-0-external,/,
    );
  });

  it("does not wait on a cluster that reports no addresses", async () => {
    const fake = fakeBrokers(4, ON_THREE_BROKERS);
    await settle(fake, () => false, 1);
    assert.equal(countOnNewBroker(fake), 6);
  });

  it("waits for each listener, unless that listener's controller reports no addresses", async () => {
    const services = SERVICES.map((name) => `${name}-office`);
    const office = [{ services, timeout: 1, setting: "listeners.additional.office.addressTimeout" }];
    const fake = fakeBrokers(4, ON_THREE_BROKERS);
    await assert.rejects(
      settle(fake, (name) => name !== `${NEW_SERVICE}-office`, 30_000, 3, office),
      /for Service kafka-3-external-office, .* set listeners\.additional\.office\.addressTimeout=null$/,
    );
    assert.equal(countOnNewBroker(fake), 0);
    await settle(fake, (name) => !services.includes(name), 30_000, 3, office);
    assert.equal(countOnNewBroker(fake), 6);
  });

  it("does not fail for a broker that already has its partitions, or that this deployment did not add", async () => {
    const fake = fakeBrokers(4, ON_THREE_BROKERS);
    await settle(fake, (name) => name !== NEW_SERVICE, 1, 4);
    assert.equal(countOnNewBroker(fake), 6);
    assert.equal((await settle(fake, (name) => name !== NEW_SERVICE, 1)).code, 0);
  });
});
