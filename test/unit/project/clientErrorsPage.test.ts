/** The most common errors of Kafka clients can be found by their names in docs/runbooks/client-errors.md. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { projectPath } from "../../support/paths.ts";

const SECTIONS = readFileSync(projectPath("docs/runbooks/client-errors.md"), "utf8").split(/^## /m);

/** The name of each error in Java and in librdkafka. */
const COMMON_ERRORS = {
  ClusterAuthorizationException: "CLUSTER_AUTHORIZATION_FAILED",
  CommitFailedException: "_MAX_POLL_EXCEEDED",
  GroupAuthorizationException: "GROUP_AUTHORIZATION_FAILED",
  NetworkException: "_TRANSPORT",
  NotEnoughReplicasException: "NOT_ENOUGH_REPLICAS",
  NotLeaderOrFollowerException: "NOT_LEADER_FOR_PARTITION",
  OffsetOutOfRangeException: "OFFSET_OUT_OF_RANGE",
  ProducerFencedException: "_FENCED",
  RecordTooLargeException: "MSG_SIZE_TOO_LARGE",
  SaslAuthenticationException: "_AUTHENTICATION",
  SslAuthenticationException: "_SSL",
  TimeoutException: "_MSG_TIMED_OUT",
  TopicAuthorizationException: "TOPIC_AUTHORIZATION_FAILED",
  TransactionalIdAuthorizationException: "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
  UnknownTopicOrPartitionException: "UNKNOWN_TOPIC_OR_PART",
};

describe("the page on client errors", () => {
  for (const [exception, code] of Object.entries(COMMON_ERRORS)) {
    it(`has a section on ${exception}, with its code in librdkafka, a cause and a remedy`, () => {
      const section = SECTIONS.find((text) => text.startsWith(`${exception}\n`)) ?? "";
      assert.ok(section.includes(`\`${code}\``), `found no section that mentions ${code}`);
      assert.match(section, /^\*\*Cause:\*\* \S[^]*^\*\*Remedy:\*\* \S/m);
    });
  }
});
