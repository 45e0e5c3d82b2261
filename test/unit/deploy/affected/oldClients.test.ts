import assert from "node:assert/strict";
import { type BrokerEvidence, summarizeOldClients } from "../../../../deploy/affected/oldClients.ts";
import type { OwnerLookup } from "../../../../deploy/affected/owners.ts";
import { parseOldRequestCounts } from "../../../../deploy/affected/requestCounters.ts";
import { describeOldClients, parseOldRequests } from "../../../../deploy/affected/requestLog.ts";

const TIME = "2026-05-04T10:00:00.123456789Z";
const ownerOf: OwnerLookup = ({ user }) => ({ team: user?.split(".")[0] ?? null, contact: "#kafka" });

const produceLine = (version: number, connection = "10.1.0.2:9092-10.1.0.9:50732-0-9"): string =>
  `${TIME} [2026-05-04 10:00:00,123] INFO Completed request:${JSON.stringify({
    requestHeader: { requestApiKey: 0, requestApiVersion: version, clientId: "batch" },
    request: { topicData: [{ name: "invoices" }] },
    connection,
    principal: "User:billing.batch",
  })} (kafka.request.logger)`;

describe("old clients in a broker's log", () => {
  it("are listed once each, with pod, user, team and age", () => {
    const requests = parseOldRequests([produceLine(2), produceLine(2), produceLine(3)].join("\n"));
    const podAt = (address: string) => (address === "10.1.0.9" ? "billing/batch-0" : undefined);
    assert.deepEqual(describeOldClients(requests, podAt, ownerOf, Date.parse("2026-05-04T13:30:00Z")), [
      {
        kind: "client",
        name: "billing/batch-0",
        effect: 'user billing.batch, client id "batch", sent Produce v2 for invoices 3h ago',
        team: "billing",
        contact: "#kafka",
      },
    ]);
  });

  it("have their IPv6 address in the compressed form that Kubernetes uses", () => {
    const [request] = parseOldRequests(produceLine(2, "fd00:0:0:0:0:0:0:1:9092-fd00:0:0:0:0:0:0:2a:50732-9"));
    assert.equal(request?.address, "fd00::2a");
  });

  it("do not come from a damaged line, or from text inside another line", () => {
    const damaged = produceLine(2).replace('"request":', "");
    assert.deepEqual(parseOldRequests(`${damaged}\n${TIME} [now] INFO Group ${produceLine(2)}`), []);
  });
});

describe("the counters of old requests", () => {
  const series = (labels: string, count: string) =>
    `kafka_network_requestmetrics_requestspersec_total{${labels}} ${count}`;

  it("include only rejected versions, and each fetch once", () => {
    const metrics = [
      series('request="Produce",version="2"', "1.2E7"),
      series('request="Produce",version="3"', "5.0"),
      series('version="3",request="Fetch",', "7.0"),
      series('request="FetchConsumer",version="3"', "7.0"),
      series('request="Metadata",version="0"', "1.0"),
    ];
    assert.deepEqual(parseOldRequestCounts(metrics.join("\n")), [
      ["Produce v2", 12_000_000],
      ["Fetch v3", 7],
    ]);
  });

  it("are not taken as zero if the metric is missing", () => {
    assert.throws(() => parseOldRequestCounts("jvm_threads_current 80.0"), /do not include/);
  });
});

describe("the summary of old clients", () => {
  const context = { ownerOf, command: (...words: string[]) => words.join(" ") };
  const broker = (evidence: Partial<BrokerEvidence> = {}): BrokerEvidence => ({
    pod: "kafka-0",
    uptimeMs: 40 * 86_400_000,
    counts: [],
    logged: [],
    ...evidence,
  });

  it("is complete without clients, for the time since the latest restart", () => {
    const { clients, isComplete, notes } = summarizeOldClients(
      [broker(), broker({ uptimeMs: 7_200_000 })],
      [],
      context,
    );
    assert.deepEqual([clients, isComplete, notes.length], [[], true, 1]);
    assert.match(notes[0] ?? "", /the last 2h/);
  });

  it("adds up the requests of unidentified clients, and suggests the command that identifies them", () => {
    const counts = [
      ["Produce v2", 600],
      ["Fetch v3", 700],
    ] as const;
    const brokers = [broker({ counts }), broker({ counts, logged: parseOldRequests(produceLine(2)) })];
    const { clients, notes } = summarizeOldClients(brokers, [], context);
    assert.deepEqual(
      clients.map(({ name, effect }) => [name, effect]),
      [["unknown", "sent 1,400 Fetch v3 requests"]],
    );
    assert.match(notes.at(-1) ?? "", /run: connections --old-clients$/);
  });

  it("does not claim that the logged clients are the only old clients", () => {
    const logged = parseOldRequests(produceLine(2));
    const named = describeOldClients(logged, () => undefined, ownerOf);
    const { clients, notes } = summarizeOldClients([broker({ counts: [["Produce v2", 600]], logged })], named, context);
    assert.deepEqual(clients, named);
    assert.match(notes.join(), /Other clients may send the same requests/);
  });

  it("is incomplete without monitoring, or without one broker's counters", () => {
    const unmonitored = summarizeOldClients([broker({ counts: undefined })], [], context);
    assert.deepEqual([unmonitored.isComplete, /monitoring\.enabled/.test(unmonitored.notes.join())], [false, true]);
    const partial = summarizeOldClients([broker(), broker({ pod: "kafka-1", counts: "it is down" })], [], context);
    assert.equal(partial.isComplete, false);
    assert.ok(partial.notes.includes("The counters of kafka-1 are missing: it is down."));
  });
});
