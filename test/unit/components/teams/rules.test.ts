/** Tests that each rule for team requests rejects a bad entry with a remedy, and accepts the rest of the request. */
import assert from "node:assert/strict";
import { toStackUserEntry } from "../../../../components/teams/request/items.ts";
import { teamLimitProblems } from "../../../../components/teams/request/limits.ts";
import { parseTeamRequest } from "../../../../components/teams/request/request.ts";
import { validateTeamRequest } from "../../../../components/teams/request/rules.ts";
import { request, team, validationContext } from "./support.ts";

const SHOP = team("shop", { names: ["old_orders"], configs: ["segment.ms"] });
const BILLING = team("billing");
const TEAMS = [SHOP, BILLING];
const OTHERS = request(`
topics:
  billing.invoices: { purpose: Invoices, readers: [shop] }
  billing.secret: {}
users:
  audit: { reads: [shop.used] }
`);

function judged(text: string) {
  const own = request(text);
  const platform = { topics: ["shop.audit", "events"], users: ["shop.taken"] };
  return validateTeamRequest(SHOP, own, validationContext(TEAMS, { shop: own, billing: OTHERS }, platform));
}

const REFUSED = [
  ["team-name-outside", "topics: { orders: {} }", "rename it to shop.orders"],
  ["team-name-outside", "topics: { billing.x: {} }", "ask #billing"],
  [
    "team-name-outside",
    "topics: { shop.a: {} }\nusers: { app: { reads: [shop.a], streams: billing.app } }",
    "another application.id",
  ],
  ["topic-name-invalid", 'topics: { "shop.a b": {} }', "rename it"],
  ["team-topic-of-stack", "topics: { shop.audit: {} }", "ask #kafka to remove it from the stack file"],
  ["team-config-refused", "topics: { shop.a: { config: { min.insync.replicas: 1 } } }", "the platform sets it"],
  ["team-config-refused", "topics: { shop.a: { config: { retention.ms: 1 } } }", "use retention instead"],
  ["team-config-refused", "topics: { shop.a: { config: { max.compaction.lag.ms: 1 } } }", "600000 or more"],
  ["team-topic-undescribed", "topics: { shop.a: { readers: [all] } }", "describe the records"],
  ["team-topic-in-use", "topics: { shop.used: { state: absent } }", "ask #billing"],
  ["user-name-invalid", 'users: { "2": {} }', "rename it"],
  ["user-name-invalid", "users: { a.b: {} }", "rename it"],
  ["user-name-invalid", "users: { truststore: {} }", "rename it"],
  ["team-user-of-stack", "users: { taken: {} }", "ask #kafka"],
  ["role-without-topics", "users: { app: { streams: shop.app } }", "add reads"],
  ["team-topic-not-shared", "users: { app: { reads: [billing.secret] } }", "readers: [shop]"],
  ["team-topic-not-shared", "users: { app: { writes: [billing.invoices] } }", "writers: [shop]"],
  ["team-topic-not-shared", "users: { app: { reads: [events] } }", "ask #kafka"],
  [
    "user-topic-unknown",
    "topics: { shop.orders: {} }\nusers: { app: { reads: [shop.ordres] } }",
    "did you mean shop.orders?",
  ],
  [
    "user-topic-unknown",
    "topics: { shop.a: { state: absent } }\nusers: { app: { reads: [shop.a] } }",
    "remove the topic from reads",
  ],
] as const;

describe("the rules for team requests", () => {
  for (const [rule, text, remedy] of REFUSED) {
    it(`report ${rule} for ${text.replaceAll("\n", " ")}`, () => {
      const { problems } = judged(text);
      assert.deepEqual(
        problems.map((problem) => [problem.rule, problem.severity]),
        [[rule, remedy.endsWith("ers: [shop]") ? "warning" : "error"]],
      );
      assert.ok(problems[0]?.remedy.includes(remedy), problems[0]?.remedy);
    });
  }

  it("accept the team's own topics, and topics that another team shares with it", () => {
    const { problems, request: left } = judged(`
topics: { shop.a: { config: { segment.ms: 1000 } }, old_orders: { purpose: Orders, readers: [billing, all] } }
users: { app: { reads: [billing.invoices, old_orders], writes: [shop.a] } }`);
    assert.deepEqual(problems, []);
    assert.deepEqual(toStackUserEntry(TEAMS, SHOP, left.users["app"] ?? {}), {
      roles: [
        {
          role: "consumer",
          topics: ["billing.invoices", "old_orders"],
          groups: ["old_orders"],
          groupPrefixes: ["shop."],
        },
        { role: "producer", topics: ["shop.a"], transactionalIdPrefixes: ["shop."] },
      ],
      namespaces: ["shop"],
    });
  });

  it("warn about a reader that is not a known team, but keep the topic", () => {
    const { problems, request: left } = judged("topics: { shop.a: { purpose: A, readers: [biling] } }");
    assert.deepEqual(
      problems.map(({ rule, severity, remedy }) => [rule, severity, remedy]),
      [["team-unknown", "warning", "did you mean billing?"]],
    );
    assert.ok(left.topics["shop.a"]);
  });

  it("drop a rejected item and the access to it, and keep the rest of the request", () => {
    const { problems, request: left } = judged(
      "topics: { orders: {}, shop.a: {} }\nusers: { app: { writes: [orders, shop.a] }, bad.name: {} }",
    );
    assert.deepEqual(
      problems.map(({ rule }) => rule),
      ["team-name-outside", "user-name-invalid"],
    );
    assert.deepEqual([Object.keys(left.topics), left.users], [["shop.a"], { app: { reads: [], writes: ["shop.a"] } }]);
  });

  it("accept a ServiceAccount for only one user, and only if the brokers accept tokens", () => {
    const users = request(
      "users: { app: { account: orders }, job: { account: orders }, old: { account: orders, state: absent } }",
    );
    const found = (acceptsTokens: boolean) => {
      const surroundings = validationContext(TEAMS, { shop: users });
      const platform = { ...surroundings.platform, acceptsTokens };
      const { problems, request: left } = validateTeamRequest(SHOP, users, { ...surroundings, platform });
      return [problems.map(({ rule, at }) => `${rule} ${at.join(".")}`), Object.keys(left.users)];
    };
    assert.deepEqual(found(true), [["service-account-twice users.job.account"], ["app", "old"]]);
    assert.deepEqual(
      found(false)[0],
      ["app", "job", "old"].map((name) => `accounts-without-tokens users.${name}.account`),
    );
    const batch = team("shop", { namespaces: ["shop", "shop-batch"] });
    assert.deepEqual(toStackUserEntry([batch], batch, { account: "orders" }).serviceAccounts, [
      "shop/orders",
      "shop-batch/orders",
    ]);
    for (const account of ["default", "shop/orders"])
      assert.match(
        parseTeamRequest(`users: { app: { account: ${account} } }`).problems[0]?.expected ?? "",
        /ServiceAccount/,
      );
  });

  it("cap the quotas of users at their team's rate limit", () => {
    const limited = team("shop", { limits: { producerRate: "10Mi" } });
    const rate = (producerRate?: string) =>
      toStackUserEntry([limited], limited, producerRate ? { quotas: { producerRate } } : {}).quotas;
    assert.deepEqual(
      [rate(), rate("5Mi"), rate("unlimited")],
      [{ producerRate: "10Mi" }, { producerRate: "5Mi" }, { producerRate: "10Mi" }],
    );
  });
});

describe("team limits", () => {
  const topic = (name: string, partitions: number, config: Record<string, string> = {}) =>
    ({
      name,
      partitions,
      config: { "retention.ms": "1000", "retention.bytes": "1048576", ...config },
      state: "present",
    }) as const;
  const limits = { partitions: 10, storage: "10Mi", retention: 5000 };
  const found = (topics: ReturnType<typeof topic>[], applied: ReturnType<typeof topic>[] = []) =>
    teamLimitProblems(team("shop", { limits }), topics, applied, {
      retentionBytes: "unlimited",
      contact: "#kafka",
    }).map(({ rule, at, severity }) => `${severity} ${rule} ${at.slice(1).join(" ")}`);

  it("reject the topics that exceed them, and accept the other topics", () => {
    assert.deepEqual(found([topic("a", 6), topic("b", 5), topic("c", 4)]), [
      "error team-over-limit b partitions",
      "error team-over-limit b retentionBytes",
    ]);
    assert.deepEqual(found([topic("a", 1, { "retention.ms": "-1" })]), ["error team-over-limit a retention"]);
    assert.deepEqual(found([topic("a", 1, { "retention.bytes": "-1" })]), [
      "error team-topic-unbounded a retentionBytes",
    ]);
    assert.deepEqual(
      found([topic("a", 1, { "cleanup.policy": "compact", "retention.bytes": "-1", "retention.ms": "-1" })]),
      [],
    );
  });

  it("suggest a size that fits for a topic without retentionBytes", () => {
    const remedy = (partitions: number, storage: string) =>
      teamLimitProblems(
        team("shop", { limits: { storage } }),
        [topic("a", partitions, { "retention.bytes": "-1" })],
        [],
        {
          retentionBytes: "unlimited",
          contact: "#kafka",
        },
      ).map((problem) => problem.remedy);
    assert.deepEqual(remedy(12, "100Gi"), ["set it, for example to 1Gi: 12 partitions, 100 GiB left"]);
    assert.deepEqual(remedy(500, "100Gi"), ["set it, for example to 128Mi: 500 partitions, 100 GiB left"]);
    assert.deepEqual(remedy(12, "10Mi"), ["use fewer partitions, or ask #kafka: 12 partitions, 10 MiB left"]);
  });

  it("reserve the share of existing topics, regardless of the topics' order", () => {
    const before = [topic("b", 2), topic("c", 7)];
    assert.deepEqual(found([topic("a", 1), topic("b", 3), topic("c", 7)], before), [
      "error team-over-limit b partitions",
      "error team-over-limit b retentionBytes",
    ]);
    assert.deepEqual(found([topic("a", 3), topic("b", 2), topic("c", 5)], before), [], "of what c gives back");
  });

  it("reject only further growth after they were lowered", () => {
    const before = [topic("a", 20, { "retention.ms": "9000" })];
    assert.deepEqual(found(before, before), [
      "warning team-over-limit a partitions",
      "warning team-over-limit a retention",
      "warning team-over-limit a retentionBytes",
    ]);
    assert.deepEqual(found([topic("a", 21, { "retention.ms": "9000" })], before), [
      "error team-over-limit a partitions",
      "warning team-over-limit a retention",
      "error team-over-limit a retentionBytes",
    ]);
  });
});
