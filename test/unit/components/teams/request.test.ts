/** Tests that any request text is either parsed completely, or rejected with a line, a key and a remedy. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { mergeTeamRequests, parseTeamRequest } from "../../../../components/teams/request/request.ts";
import { requestValueProblems } from "../../../../components/teams/request/valueRules.ts";
import { anyCharacter } from "../../../support/generators/anyCharacter.ts";
import { request } from "./support.ts";

const TEXT = `
topics:
  shop.orders: { purpose: "Paid orders, one record each", partitions: 12, retention: 7d, readers: [billing] }
  shop.1.10: { retentionBytes: 1073741824, config: { max.message.bytes: 2000000 } }
users:
  checkout: { writes: [shop.orders], quotas: { producerRate: 5Mi }, credential: { generation: 2, keepPrevious: true } }
`;

const problemsOf = (text: string) => {
  const { problems, lineOf } = parseTeamRequest(text);
  return problems.map(({ rule, at, line = lineOf(at), ...said }) => ({ rule, line, at: at.join(" "), ...said }));
};
const firstOf = (text: string) => {
  const [first] = problemsOf(text);
  assert.ok(first, `nothing is wrong with ${text.slice(0, 80)}`);
  return first;
};

describe("team requests", () => {
  it("are parsed into topics and users", () => {
    assert.deepEqual(request(TEXT), {
      topics: {
        "shop.orders": {
          purpose: "Paid orders, one record each",
          partitions: 12,
          retention: "7d",
          readers: ["billing"],
        },
        "shop.1.10": { retentionBytes: "1073741824", config: { "max.message.bytes": "2000000" } },
      },
      users: {
        checkout: {
          writes: ["shop.orders"],
          quotas: { producerRate: "5Mi" },
          credential: { generation: 2, keepPrevious: true },
        },
      },
    });
    assert.deepEqual(request(""), { topics: {}, users: {} });
  });

  it("report all errors at once, each with its line", () => {
    const text = `topics:
  shop.orders: { partitions: many, replicationFactor: 2 }
  shop.returns:
user:
  a: {}
users:
  b: { acls: [], reads: shop.orders }
`;
    assert.deepEqual(
      problemsOf(text).map(({ rule, line, at, remedy }) => [rule, line, at, remedy]),
      [
        ["unknown-key", 4, "user", "did you mean users?"],
        ["unknown-key", 2, "topics shop.orders replicationFactor", "remove it, because the platform sets it"],
        [
          "invalid-value",
          2,
          "topics shop.orders partitions",
          'give topics["shop.orders"].partitions a value of that form',
        ],
        ["invalid-value", 3, "topics shop.returns", "write shop.returns: {}, with its keys between the braces"],
        ["unknown-key", 7, "users b acls", "list the topics in reads and writes"],
        ["invalid-value", 7, "users b reads", "write reads: [shop.orders]"],
      ],
    );
  });

  it("get the corrected value as a remedy if a value is misspelt or has the wrong format", () => {
    const remedies = (text: string) => problemsOf(`topics: { shop.a: { ${text} } }`).map(({ remedy }) => remedy);
    assert.deepEqual(remedies('partitions: "6", cleanupPolicy: COMPACT, retention: 7 days, retentionBytes: 10GB'), [
      "write partitions: 6",
      "write retention: 7d",
      "write retentionBytes: 10G",
      "write cleanupPolicy: compact",
    ]);
    assert.deepEqual(remedies("cleanupPolicy: compatc"), ["write cleanupPolicy: compact"]);
  });

  it("get the equivalent request as a remedy if they contain a Strimzi KafkaTopic", () => {
    const topic = `apiVersion: kafka.strimzi.io/v1
kind: KafkaTopic
metadata: { name: orders, labels: { strimzi.io/cluster: kafka } }
spec:
  topicName: shop.orders
  partitions: 12
  replicas: 3
  config: { retention.ms: 604800000, cleanup.policy: "compact,delete", max.message.bytes: 2000000, min.insync.replicas: 2 }
`;
    const [problem, ...others] = problemsOf(topic);
    assert.deepEqual(others, []);
    const meant =
      'topics: { shop.orders: { partitions: 12, retention: 7d, cleanupPolicy: "compact,delete", config: { max.message.bytes: 2000000 } } }';
    assert.equal(problem?.remedy, `write ${meant}, which is the same topic`);
    assert.deepEqual(problemsOf(meant), []);
    assert.match(firstOf("apiVersion: v1\nkind: ConfigMap\ndata: {}").remedy, /kafka\.yaml/);
  });

  it("get an error for values that Kafka rejects, and a warning for likely unit mistakes", () => {
    const text = `topics:
  shop.orders: { retention: 1m, retentionBytes: 100, config: { max.message.bytes: 2MB, delete.retention.ms: 1d } }
  shop.small: { retention: 5m, retentionBytes: 1Gi, config: { max.message.bytes: 10, min.cleanable.dirty.ratio: 0.5 } }
users:
  checkout: { quotas: { producerRate: 10, consumerRate: 10Mi } }
`;
    assert.deepEqual(
      requestValueProblems(request(text)).map(
        ({ rule, severity, at }) => `${severity} ${rule} ${at.slice(1).join(" ")}`,
      ),
      [
        "warning retention-under-check shop.orders retention",
        "warning bytes-without-unit shop.orders retentionBytes",
        "error property-value-invalid shop.orders config max.message.bytes",
        "error property-value-invalid shop.orders config delete.retention.ms",
        "warning bytes-without-unit shop.small config max.message.bytes",
        "warning bytes-without-unit checkout quotas producerRate",
      ],
    );
  });

  it("get a warning if a record cannot fit into a segment", () => {
    const text = "topics:\n  shop.films: { config: { max.message.bytes: 30000000, segment.bytes: 20000000 } }\n";
    assert.deepEqual(
      requestValueProblems(request(text)).map(({ rule, severity, remedy }) => [rule, severity, remedy]),
      [["property-over-another", "warning", "raise segment.bytes to 30000000, or lower max.message.bytes"]],
    );
  });

  it("are rejected if they are too large or are not a single plain YAML document", () => {
    const anchors = `a: &a [x, x]\nb: &b [*a, *a]\ntopics: *b\n`;
    assert.match(firstOf(anchors).found, /anchor/);
    assert.match(firstOf(`topics: ${"[".repeat(9_000)}`).found, /nested too deeply/);
    assert.match(firstOf("topics: !!binary aGk=").found, /tag/);
    assert.match(firstOf("topics:\n\tshop.a: {}").remedy, /with spaces/);
    assert.equal(firstOf("topics:\n  a: {}\n\tshop.a: {}").line, 3);
    assert.match(firstOf(`# ${"x".repeat(300_000)}`).found, /KiB/);
    assert.equal(firstOf("topics: {}\n---\ntopics: {}").rule, "request-unreadable");
    assert.equal(firstOf("[topics]").rule, "request-unreadable");
    assert.equal(firstOf("topics:\n  shop.a: {}\n  shop.a: {}").line, 3);
    assert.equal(firstOf(`topics: ${"[".repeat(100_000)}`).rule, "request-unreadable");
    assert.match(firstOf('topics:\n  shop.a: { purpose: "one\\nand two" }').expected, /one line/);
  });

  it("are parsed within the time limit even with 15,000 topics", function () {
    this.timeout(10_000);
    const many = Array.from({ length: 15_000 }, (_, index) => `  s.${index}: {}`).join("\n");
    assert.equal(Object.keys(request(`topics:\n${many}`).topics).length, 15_000);
  });

  it("never make the parser throw, and may use names such as __proto__", async () => {
    await fc.assert(
      fc.property(
        fc.string({ unit: anyCharacter, maxLength: 60 }),
        (text) => parseTeamRequest(text).problems.length >= 0,
      ),
    );
    const { topics } = request("topics: { __proto__: { partitions: 3 }, constructor: {} }");
    assert.deepEqual(Object.keys(topics), ["__proto__", "constructor"]);
  });

  it("for one stack override the request for all stacks, key by key", () => {
    const above = request(
      "topics: { shop.orders: { partitions: 24 }, shop.new: {} }\nusers: { checkout: { quotas: { consumerRate: 1Mi } } }",
    );
    const merged = mergeTeamRequests(request(TEXT), above);
    assert.equal(merged.topics["shop.orders"]?.partitions, 24);
    assert.equal(merged.topics["shop.orders"].retention, "7d");
    assert.deepEqual(merged.topics["shop.new"], {});
    assert.deepEqual(merged.users["checkout"]?.quotas, { producerRate: "5Mi", consumerRate: "1Mi" });
  });
});
