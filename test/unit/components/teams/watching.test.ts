/** Tests how the request server reacts to watches, with in-memory namespaces and an in-memory Kafka. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { ChangedNamespaces } from "../../../../components/teams/job/changedNamespaces.ts";
import type { TeamObjectsClient } from "../../../../components/teams/job/objects.ts";
import { RequestWatches } from "../../../../components/teams/job/requestWatches.ts";
import { serveTeamRequests, TeamRequestServer } from "../../../../components/teams/job/serve.ts";
import { fakeKafka } from "../../../support/fakes/fakeKafka.ts";
import { namespacesInMemory, singleBrokerPlatform, teamNames } from "../../../support/fakes/manyTeams.ts";

const ENDPOINT = { brokers: [], security: { protocol: "SASL_PLAINTEXT" } } as const;
const NEVER_MS = 3_600_000;

async function until(isDone: () => boolean): Promise<void> {
  const deadline = Date.now() + 10_000;
  while (!isDone()) {
    assert.ok(Date.now() < deadline, `timed out waiting for ${isDone.toString()}`);
    await sleep(5);
  }
}

function createWorld(interval: number) {
  const config = { platform: singleBrokerPlatform(teamNames(3)) };
  const kafka = fakeKafka({}, 1);
  const namespaces = namespacesInMemory(config.platform);
  const watchers = new Map<string, () => void>();
  const listed: string[] = [];
  const objects: TeamObjectsClient = {
    ...namespaces.api,
    list: (namespace) => {
      listed.push(namespace);
      return namespaces.api.list(namespace);
    },
    watch: async (namespace, _, { onChange, signal }) => {
      watchers.set(namespace, onChange);
      await once(signal, "abort");
      watchers.delete(namespace);
    },
  };
  const platform = () => config.platform;
  const options = { platform, key: () => "key", objects, clusterId: undefined, interval, say: () => undefined };
  const ask = (team: string, topic: string, isWatched = true): void => {
    namespaces.ask(team, "all", `topics: { ${team}.${topic}: {} }`);
    if (isWatched) watchers.get(team)?.();
  };
  return { config, kafka, watchers, listed, options, ask };
}

async function withServer(interval: number, body: (world: ReturnType<typeof createWorld>) => Promise<void>) {
  const world = createWorld(interval);
  const stopped = new AbortController();
  const login = () => "";
  const serving = serveTeamRequests(world.options, login, stopped.signal, (run) => run(world.kafka.cluster, ENDPOINT));
  try {
    await until(() => world.listed.length >= 3);
    await body(world);
  } finally {
    stopped.abort();
    await serving;
  }
  await until(() => world.watchers.size === 0);
}

describe("the request server with watches", function () {
  this.timeout(30_000);

  it("creates a topic without waiting for the periodic round, and reads only that team's namespace", () =>
    withServer(NEVER_MS, async ({ kafka, listed, ask }) => {
      ask("team1", "orders");
      await until(() => kafka.topics.has("team1.orders"));
      assert.deepEqual(listed.slice(3), ["team1"]);
    }));

  it("finds a change that the watch has missed, even while another team keeps waking it", () =>
    withServer(100, async ({ kafka, ask }) => {
      ask("team1", "orders", false);
      await until(() => {
        ask("team0", "busy");
        return kafka.topics.has("team1.orders");
      });
    }));

  it("limits the rounds for a team that changes constantly, and serves another team meanwhile", () =>
    withServer(NEVER_MS, async ({ kafka, listed, ask }) => {
      const start = Date.now();
      for (let edit = 0; edit < 60; edit += 1) {
        ask("team0", `edit${edit}`);
        await sleep(5);
      }
      ask("team1", "orders");
      await until(() => kafka.topics.has("team1.orders"));
      const rounds = listed.slice(3).filter((namespace) => namespace === "team0").length;
      assert.ok(rounds <= 10 + (Date.now() - start) / 5_000, `${rounds} rounds`);
    }));

  it("ends the watch of a team that no longer uses requests", () =>
    withServer(20, async ({ config, watchers }) => {
      assert.equal(watchers.size, 3);
      config.platform = { ...config.platform, asking: ["team2"] };
      await until(() => [...watchers.keys()].join() === "team2");
    }));

  it("does not make a changed team wait for the retry of another team", async () => {
    const { kafka, options, ask } = createWorld(NEVER_MS);
    const server = new TeamRequestServer(options);
    await server.round(kafka.cluster, ENDPOINT);
    let attempts = 0;
    kafka.answer = (_, name) => {
      if (name !== "team0.broken") return 0;
      attempts += 1;
      throw new Error("cut off");
    };
    ask("team0", "broken");
    await server.round(kafka.cluster, ENDPOINT, new Set(["team0"]));
    ask("team1", "orders");
    await server.round(kafka.cluster, ENDPOINT, new Set(["team1"]));
    assert.deepEqual([attempts, kafka.topics.has("team1.orders")], [1, true]);
    await server.round(kafka.cluster, ENDPOINT);
    assert.equal(attempts, 2);
  });

  it("reads all namespaces again after a deployment has changed the teams", async () => {
    const { config, kafka, options, ask } = createWorld(NEVER_MS);
    const server = new TeamRequestServer(options);
    await server.round(kafka.cluster, ENDPOINT);
    ask("team2", "orders");
    config.platform = { ...config.platform, asking: ["team1", "team2"] };
    await server.round(kafka.cluster, ENDPOINT, new Set(["team1"]));
    assert.ok(kafka.topics.has("team2.orders"));
  });
});

describe("the changed namespaces", () => {
  it("keep a change that exceeds the limit until its turn", async () => {
    const changes = new ChangedNamespaces({ burst: 1, period: 200 });
    const take = () => changes.take(performance.now() + 1_500, new AbortController().signal);
    const start = performance.now();
    changes.add("busy");
    await take();
    for (const namespace of ["busy", "quiet"]) changes.add(namespace);
    assert.deepEqual([await take(), await take()], [new Set(["quiet"]), new Set(["busy"])]);
    assert.ok(performance.now() - start >= 200);
  });
});

describe("a watch that keeps failing", () => {
  it("is retried with growing delays, and its reason is logged once", async function () {
    this.timeout(30_000);
    const attempts: number[] = [];
    const said: string[] = [];
    const watch = () => {
      attempts.push(performance.now());
      return Promise.reject(new Error("forbidden"));
    };
    const times = { first: 2, longest: 1_000, healthy: NEVER_MS };
    const say = (line: string) => said.push(line);
    const watches = new RequestWatches({ objects: { watch }, onChange: () => undefined, say, times });
    watches.follow(singleBrokerPlatform(["shop"]));
    try {
      await until(() => attempts.length >= 7);
    } finally {
      watches.stop();
    }
    assert.ok((attempts[6] ?? 0) - (attempts[5] ?? 0) >= 60);
    assert.deepEqual(said, ["namespace shop: requests are only read periodically, because the watch fails: forbidden"]);
  });
});
