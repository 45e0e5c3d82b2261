/** What happens to a team's storage limit while Kafka keeps more records than the team's request specifies. */
import assert from "node:assert/strict";
import { TeamRequestServer } from "../../../../components/teams/job/serve.ts";
import { fakeKafka } from "../../../support/fakes/fakeKafka.ts";
import { namespacesInMemory, singleBrokerPlatform } from "../../../support/fakes/manyTeams.ts";
import { team } from "./support.ts";

const ENDPOINT = { brokers: [], security: { protocol: "SASL_PLAINTEXT" } } as const;
const GIB = 2 ** 30;
const NEW_TOPIC = "shop.new: { retentionBytes: 5Gi }";

function setUp() {
  const platform = { ...singleBrokerPlatform(["shop"]), teams: [team("shop", { limits: { storage: "10Gi" } })] };
  const kafka = fakeKafka({}, 1);
  const { api: objects, ask, data } = namespacesInMemory(platform);
  /** Returns the answer. Each request gets a new server, which knows only what the previous server has stored. */
  const request = async (...topics: readonly string[]): Promise<string> => {
    ask("shop", "all", `topics: { ${topics.join(", ")} }`);
    const options = { key: () => "key", objects, clusterId: undefined, interval: 0, say: () => undefined };
    const server = new TeamRequestServer({ ...options, platform: () => platform });
    while (!(await server.round(kafka.cluster, ENDPOINT)));
    return data("configmaps", "kafka-answer", "shop")["all"] ?? "";
  };
  const setSizeByHand = (bytes: number): void => {
    Object.assign(kafka.topics.get("shop.orders")?.config ?? {}, { "retention.bytes": String(bytes) });
  };
  return { platform, kafka, request, setSizeByHand };
}

describe("the storage of a team's topic that keeps more records than requested", () => {
  it("is not freed by a lower default, until Kafka has the lower size", async () => {
    const { platform, kafka, request, setSizeByHand } = setUp();
    platform.defaults = { ...platform.defaults, retentionBytes: "8Gi" };
    await request("shop.orders: {}");
    platform.defaults = { ...platform.defaults, retentionBytes: "1Gi" };
    assert.match(await request("shop.orders: {}"), /topic-keeps-records/);
    assert.match(await request("shop.orders: {}", NEW_TOPIC), /^refused .*shop\.new.*team-over-limit/m);
    setSizeByHand(GIB);
    assert.match(await request("shop.orders: {}", NEW_TOPIC), /: 2 done\n$/);
    assert.ok(kafka.topics.has("shop.new"));
  });

  it("is not freed by an edit that Kafka has not applied, until the team follows the advice", async () => {
    const { request, setSizeByHand } = setUp();
    const orders = (size: string): string => `shop.orders: { retentionBytes: ${size} }`;
    await request(orders("7Gi"));
    setSizeByHand(8 * GIB);
    assert.match(await request(orders("1Gi"), NEW_TOPIC), /^refused .*shop\.new.*team-over-limit/m);
    await request(orders("8Gi"));
    assert.match(await request(orders("1Gi"), NEW_TOPIC), /: 2 done\n$/);
  });

  it("stays limited if somebody removes the size limit by hand", async () => {
    const { request, setSizeByHand } = setUp();
    await request("shop.orders: { retentionBytes: 7Gi }");
    setSizeByHand(-1);
    await request("shop.orders: { retentionBytes: 7Gi }");
    assert.match(await request("shop.orders: { retentionBytes: 70Gi }"), /^refused .*team-over-limit/m);
  });
});
