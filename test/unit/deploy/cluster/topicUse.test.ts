/** The fallback of `deploy who`, which reads what Kafka's tools print. */
import assert from "node:assert/strict";
import { formatTopicUsage } from "../../../../deploy/cluster/topics/format.ts";
import { type KafkaToolRunner, readTopicUsage } from "../../../../deploy/cluster/topicUsage.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";

const { settings } = loadSettings(
  {
    preset: "none",
    security: { mode: "scram" },
    teams: { defaults: { contact: "#kafka" }, items: { shop: { contact: "#shop" }, billing: {} } },
  },
  { today: "2027-01-01" },
);

const acl = (login: string, operation: string, type = "ALLOW", host = "*") =>
  `\t(principal=User:${login}, host=${host}, operation=${operation}, permissionType=${type})`;
const GROUPS = `
GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID     HOST            CLIENT-ID
billing.app     shop.orders     0          5               8               3               c-1             /10.0.0.1       c
billing.app     shop.orders     1          -               2               -               c-2             /10.0.0.2       c
billing.app     shop.orders     2          1               5               4               c-2             /10.0.0.2       c
billing.app     shop.orders2    0          0               9               9               c-3             /10.0.0.3       c

GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID     HOST            CLIENT-ID
night report    shop.orders     0          8               8               0               -               -               -
`;

const kafka =
  (answers: Readonly<Record<string, string>>, failing = ""): KafkaToolRunner =>
  (tool) =>
    Promise.resolve({ code: tool === failing ? 1 : 0, stdout: answers[tool] ?? "", stderr: "" });

describe("deploy: who", () => {
  it("lists the topic's team, the users from its ACLs, and its groups with members and lag", async () => {
    const acls = [
      ...["shop.api", "shop.api.2"].map((login) => acl(login, "WRITE")),
      acl("billing.app.2", "READ"),
      acl("billing.app.2", "READ", "DENY", "10.0.0.9"),
      acl("watcher", "DESCRIBE"),
      ...["partner", "partner.2"].flatMap((login) => [acl(login, "READ"), acl(login, "ALL", "DENY")]),
      // The second login of the user `half` still works.
      ...[acl("half", "ALL"), acl("half.2", "ALL"), acl("half", "ALL", "DENY")],
    ];
    const answers = { "kafka-acls.sh": acls.join("\n"), "kafka-consumer-groups.sh": GROUPS };
    assert.deepEqual(formatTopicUsage(await readTopicUsage("shop.orders", settings, kafka(answers))).split("\n"), [
      "Topic shop.orders belongs to team shop; contact: #shop.",
      "",
      "USER         WRITE    READ     TEAM",
      "billing.app  -        allowed  billing",
      "half         allowed  allowed  -",
      "partner      denied   denied   -",
      "shop.api     allowed  -        shop",
      "",
      "CONSUMER GROUP  MEMBERS  LAG",
      "billing.app     2        7",
      "night report    0        0",
    ]);
  });

  it("reports anonymous access if Kafka has no authorizer", async () => {
    const answers = { "kafka-topics.sh": "logs\n", "kafka-acls.sh": "errors.SecurityDisabledException: No Authorizer" };
    const use = await readTopicUsage("logs", settings, kafka(answers, "kafka-acls.sh"));
    assert.deepEqual(use, { topic: "logs", team: null, contact: "#kafka", anonymous: true, users: [], groups: [] });
    assert.match(formatTopicUsage(use), /Every client .* without a login\.\n\nNo consumer group reads this topic\./);
  });

  it("fails for a misspelt topic or a failed tool, instead of reporting an unused topic", async () => {
    const answers = { "kafka-topics.sh": "logs\n" };
    await assert.rejects(readTopicUsage("log", settings, kafka(answers)), /Topic "log" not found/);
    await assert.rejects(readTopicUsage("logs", settings, kafka(answers, "kafka-acls.sh")), /kafka-acls\.sh .* failed/);
    const timedOut = { ...answers, "kafka-consumer-groups.sh": "\nError: Executing consumer group command failed" };
    await assert.rejects(readTopicUsage("logs", settings, kafka(timedOut)), /kafka-consumer-groups\.sh .* failed/);
  });
});
