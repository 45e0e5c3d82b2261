/** Tests the decisions and replies for requests in teams' namespaces, without Kafka or an API server. */
import assert from "node:assert/strict";
import { buildTeamRequestReply } from "../../../../components/teams/job/answer.ts";
import {
  deriveTeamPasswords,
  teamSecretEntries,
  teamSecretPatch,
} from "../../../../components/teams/job/credentials.ts";
import type { SubmittedRequest, SubmittedTeamRequests } from "../../../../components/teams/job/draft.ts";
import { planTeamChanges, type TeamPlan } from "../../../../components/teams/job/plan.ts";
import { teamStateAfterApply } from "../../../../components/teams/job/serve.ts";
import { type AppliedTeamState, teamStateFromCatalogue } from "../../../../components/teams/job/state.ts";
import { requestProblem } from "../../../../components/teams/request/problem.ts";
import { parseTeamRequest } from "../../../../components/teams/request/request.ts";
import type { RequestServerConfig } from "../../../../components/teams/request/serving.ts";
import { planAccessChanges } from "../../../../components/users/job/plan.ts";
import { type Acl, formatAcl } from "../../../../kafka/access/acl.ts";
import { parseUserFile, renderUserFile } from "../../../../kafka/access/userFile.ts";
import { buildJavaTrustStore } from "../../../../kafka/security/trustStore.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";
import { CA_CERTIFICATE } from "../../../support/security/caCertificate.ts";
import { TODAY } from "../../../support/settings/load.ts";
import { team } from "./support.ts";

const HOUR = 3_600_000;
const INVOICES: Acl = {
  permission: "allow",
  operation: "Read",
  resource: "topic",
  pattern: "literal",
  name: "billing.invoices",
  host: "*",
};
const DESK = { user: "office.desk", team: "office", logins: ["office.desk"] };
const PLATFORM: RequestServerConfig = {
  namespace: "kafka",
  prefix: "kafka",
  contact: "#kafka",
  grace: 24 * HOUR,
  teams: [team("shop", { limits: { partitions: 10 } }), team("billing"), team("office")],
  asking: ["shop", "billing"],
  topics: ["audit"],
  users: ["auditor"],
  loans: [{ ...DESK, acls: [INVOICES] }],
  shared: { "office.news": { team: "office", readers: ["shop"], writers: [], usedBy: [] } },
  defaults: {
    defaultPartitions: 3,
    replicationFactor: 3,
    minInSyncReplicas: 2,
    retention: 7 * 24 * HOUR,
    compression: "producer",
    config: {},
    retentionBytes: "unlimited",
  },
};

const asked = (id: string, text: string, created = "2026-01-01T00:00:00Z"): SubmittedRequest => {
  const [namespace = "", name = ""] = id.split("/");
  return { ...parseTeamRequest(text), id, namespace, name, uid: id, digest: "0123abcd", created };
};
const heard = (...requests: SubmittedRequest[]): SubmittedTeamRequests => ({ requests, isWhole: true });

const REFUSED = { found: "this", expected: "that", remedy: "correct it" };

/**
 * Returns a function that plans one round and keeps the state for the next round, as the request server does. The
 * brokers reject the topics in `refused`.
 */
function rounds(before: Readonly<Record<string, AppliedTeamState>> = {}, platform = PLATFORM) {
  const memories = new Map(Object.entries(before));
  return (
    said: Readonly<Record<string, SubmittedTeamRequests>>,
    hours = 0,
    of = "shop",
    refused: readonly string[] = [],
  ): TeamPlan => {
    const all = planTeamChanges(
      platform,
      new Map(Object.entries({ shop: heard(), billing: heard(), ...said })),
      memories,
      hours * HOUR,
    );
    const problems = refused.map((name) => requestProblem("refused-by-brokers", ["topics", name], REFUSED));
    for (const one of all) {
      const { name } = one.team;
      memories.set(name, teamStateAfterApply(one, { problems, others: new Set(one.left) }, memories.get(name)));
    }
    const found = all.find((one) => one.team.name === of);
    assert.ok(found);
    return found;
  };
}
const names = ({ topics, users }: TeamPlan) => [
  topics.map(({ name }) => name),
  users.map(({ name, state }) => `${name} ${state}`),
];
const rules = ({ problems }: TeamPlan, id: string) => (problems.get(id) ?? []).map(({ rule }) => rule);
const aclsOf = ({ users }: TeamPlan, name: string) =>
  (users.find((user) => user.name === name)?.acls ?? []).map(formatAcl).sort();

const ORDERS = "topics: { shop.orders: { partitions: 2 } }\nusers: { app: { reads: [shop.orders] } }";

describe("requests in a team's namespace", () => {
  it("become topics with the platform's defaults, and users with minimal ACLs", () => {
    const decision = rounds()({ shop: heard(asked("shop/a", ORDERS)) });
    assert.deepEqual(names(decision), [["shop.orders"], ["shop.app present"]]);
    const [topic] = decision.topics;
    assert.deepEqual(
      [
        topic?.partitions,
        topic?.replicationFactor,
        topic?.config["min.insync.replicas"],
        topic?.config["retention.ms"],
      ],
      [2, 3, "2", String(7 * 24 * HOUR)],
    );
    assert.deepEqual(aclsOf(decision, "shop.app"), [
      'allow Read on prefixed group "shop." from "*"',
      'allow Read on topic "shop.orders" from "*"',
    ]);
    const outcome = { problems: [] };
    const [request] = decision.requests;
    assert.ok(request);
    assert.equal(buildTeamRequestReply(request, decision, outcome, 0).text, "text 0123abcd: 2 done\n");
  });

  it("have invalid items rejected with a reason, while the valid items are applied", () => {
    const request = asked(
      "shop/a",
      `topics:
  shop.orders: { partitions: 2 }
  billing.x: {}
  shop.long: { retention: forever }
  shop.wide: { partitions: 9 }
users:
  app: { reads: [shop.orders, audit, billing.secret] }
  admin: { acls: [] }`,
    );
    const decision = rounds()({ shop: heard(request) });
    assert.deepEqual(names(decision), [["shop.orders"], ["shop.app present"]]);
    assert.deepEqual(aclsOf(decision, "shop.app").length, 2, "its group and its own topic");
    const { text, isRefused } = buildTeamRequestReply(request, decision, { problems: [] }, 0);
    assert.ok(isRefused);
    assert.match(text, /^text 0123abcd: 1 done, 5 refused\n/);
    assert.match(text, /refused {2}topics\["billing\.x"\] \(line 3\) \[team-name-outside\]: found "billing\.x", which/);
    assert.match(text, /shop\.wide.*\[team-over-limit\]/);
    assert.match(text, /shop\.long.*retention.*\[invalid-value\]/);
  });

  it("get replies that never truncate a value in the middle of a Unicode character", () => {
    const request = asked("shop/a", `topics: { shop.a: { retention: "${"x".repeat(75)}${"\u{1f600}".repeat(9)}" } }`);
    const { text } = buildTeamRequestReply(request, rounds()({ shop: heard(request) }), { problems: [] }, 0);
    assert.match(text, /xxx/);
    assert.equal(Buffer.from(text).toString(), text);
  });

  it("grant access to another team's topic only if its owner shares it, even if the owner uses a team file", () => {
    const next = rounds();
    const reads = (...topics: string[]) => heard(asked("shop/a", `users: { app: { reads: [${topics.join(", ")}] } }`));
    const invoices = (readers: string) =>
      heard(asked("billing/a", `topics: { billing.invoices: { purpose: Invoices${readers} } }`));
    const shop = reads("billing.invoices", "office.news");
    const has = (decision: TeamPlan, topic: string) => aclsOf(decision, "shop.app").some((acl) => acl.includes(topic));
    const refused = next({ shop, billing: invoices("") });
    assert.deepEqual([has(refused, "invoices"), has(refused, "news")], [false, true]);
    const [request] = refused.requests;
    assert.ok(request);
    assert.match(
      buildTeamRequestReply(request, refused, { problems: [] }, 0).text,
      /1 waits\nwaits .*readers: \[shop\].*#billing/,
    );
    next({ shop, billing: invoices(", readers: [shop]") });
    assert.ok(has(next({ shop }), "invoices"), "the topic stays as it was when its request vanishes");
    next({ shop, billing: invoices("") });
    assert.ok(!has(next({ shop }), "invoices"), "the owner's word wins");
  });

  it("control whether users from a team file may access the requested topics", () => {
    const next = rounds();
    const says = (more: string) => ({
      billing: heard(asked("billing/a", `topics: { billing.invoices: { purpose: Invoices${more} } }`)),
    });
    const lent = (more: string) => {
      next(says(more));
      return next(says(more), 0, "billing").lent;
    };
    assert.deepEqual(lent(""), [{ login: "office.desk", acl: INVOICES, isGranted: false }]);
    assert.deepEqual(lent(", readers: [office]"), [{ login: "office.desk", acl: INVOICES, isGranted: true }]);
    assert.deepEqual(rules(next(says(", state: absent"), 0, "billing"), "billing/a"), ["team-topic-in-use"]);
  });

  it("keep a topic's last applied readers if the brokers reject a change to the topic", () => {
    const next = rounds();
    const shop = heard(asked("shop/a", "users: { app: { reads: [billing.invoices] } }"));
    const readers = (list: string, refused: readonly string[] = []) => {
      const billing = heard(
        asked("billing/a", `topics: { billing.invoices: { purpose: Invoices, readers: [${list}] } }`),
      );
      const all = [0, 1].map(() => {
        const { lent } = next({ shop, billing }, 0, "billing", refused);
        const acls = aclsOf(next({ shop, billing }, 0, "shop", refused), "shop.app");
        return [acls.some((acl) => acl.includes("invoices")), ...lent.map(({ isGranted }) => isGranted)];
      });
      return all.at(-1);
    };
    const refused = ["billing.invoices"];
    assert.deepEqual(readers("shop, office", refused), [false, false], "a topic that was never made");
    assert.deepEqual(readers("shop"), [true, false]);
    assert.deepEqual(readers("office", refused), [true, false]);
    assert.deepEqual(readers("office"), [false, true]);
  });

  it("keep their topics after removal and their users for the grace period, and get the same passwords if restored", () => {
    const next = rounds();
    const request = asked("shop/a", ORDERS);
    const first = next({ shop: heard(request) });
    assert.deepEqual(names(next({}, 1)), [[], ["shop.app present"]]);
    assert.deepEqual(next({}, 2).left, ["shop.orders"]);
    assert.deepEqual(names(next({}, 26)), [[], ["shop.app absent"]]);
    const back = next({ shop: heard(request) }, 27);
    assert.deepEqual([names(back), back.left], [names(first), []]);
    assert.deepEqual(deriveTeamPasswords("key", back.logins), deriveTeamPasswords("key", first.logins));
  });

  it("are not treated as removed while they cannot be read or parsed", () => {
    const next = rounds();
    next({ shop: heard(asked("shop/a", ORDERS)) });
    for (const unread of [{ requests: [], isWhole: false }, heard(asked("shop/a", "topics: {\n"))]) {
      const decision = next({ shop: unread }, 100);
      assert.deepEqual([decision.left, names(decision)[1]], [[], ["shop.app present"]]);
    }
  });

  it("take over from a team file, keeping omitted topics and removing omitted users after the grace period", () => {
    const next = rounds({
      shop: teamStateFromCatalogue({
        team: team("shop"),
        platform: null,
        users: ["app", "old"],
        topics: { "shop.orders": { schemas: [] }, "shop.older": { schemas: [] } },
      }),
    });
    const shop = heard(asked("shop/a", ORDERS));
    assert.deepEqual(names(next({ shop })), [["shop.orders"], ["shop.app present"]]);
    const later = next({ shop }, 25);
    assert.deepEqual([names(later)[1], later.left], [["shop.app present", "shop.old absent"], ["shop.older"]]);
  });

  it("leave a user from a team file unchanged while the user's entry is invalid", () => {
    const file = teamStateFromCatalogue({ team: team("shop"), platform: null, users: ["app"], topics: {} });
    const shop = heard(asked("shop/a", "users: { app: { reads: none } }"));
    assert.deepEqual(names(rounds({ shop: file })({ shop }))[1], []);
  });

  it("grant ACLs to ServiceAccounts, and revoke them from ServiceAccounts that no user lists any more", () => {
    const account = (name: string) => `system:serviceaccount:shop:${name}`;
    const tokens = { ...PLATFORM, acceptsTokens: true } as const;
    const next = rounds({}, tokens);
    const shop = (user: string) => ({ shop: heard(asked("shop/a", `users: { app: { account: ${user} } }`)) });
    const first = next(shop("one"));
    assert.deepEqual(first.users[0]?.accounts, [account("one")]);
    assert.equal(first.logins[0]?.byToken, true);
    const { accounts, users } = next(shop("two"));
    assert.ok(accounts);
    const acls = ["one", "two", "three"].map((name) => [account(name), [INVOICES]] as const);
    const actual = {
      credentials: new Map(),
      fitting: new Set<string>(),
      others: [],
      quotas: new Map(),
      acls: new Map([...acls, ["system:serviceaccount:office:desk", [INVOICES]]]),
    };
    const changed = (kept: readonly string[]) =>
      planAccessChanges(users, actual, new Set(kept), accounts.owned).actions.flatMap((action) =>
        action.kind === "rights" && action.remove.length > 0 ? [action.login] : [],
      );
    assert.deepEqual(changed(accounts.kept), ["two", "one", "three"].map(account));
    assert.deepEqual(changed([account("one")]), ["two", "three"].map(account));
    // The reconcile Job leaves the accounts in the team's namespace to the request server.
    const ofJob = planAccessChanges([], actual, new Set([account("")]), ["system:serviceaccount:"]);
    assert.deepEqual(
      ofJob.actions.map((action) => action.login),
      ["system:serviceaccount:office:desk"],
    );
    const refused = next({ shop: heard(asked("shop/a", "users: { app: { account: two, streams: other } }")) });
    assert.deepEqual([refused.users, refused.accounts?.kept], [[], [account("two")]]);
    const unknown = rounds(
      { shop: teamStateFromCatalogue({ team: team("shop"), platform: null, users: ["old"], topics: {} }) },
      tokens,
    );
    assert.deepEqual(unknown(shop("one")).accounts, { owned: [], kept: [] });
  });

  it("delete a topic only after the grace period, and not while another team reads it", () => {
    const next = rounds();
    const text = (more: string) =>
      heard(asked("shop/a", `topics: { shop.old: { purpose: Old, readers: [billing]${more} } }`));
    const billing = heard(asked("billing/a", "users: { app: { reads: [shop.old] } }"));
    next({ shop: text(""), billing });
    assert.deepEqual(rules(next({ shop: text(", state: absent"), billing }), "shop/a"), ["team-topic-in-use"]);
    const free = heard(asked("billing/a", "users: { app: { state: absent } }"));
    next({ shop: text(", state: absent"), billing: free }, 1);
    const waits = next({ shop: text(", state: absent"), billing: free }, 2);
    assert.deepEqual(waits.topics, []);
    const [request] = waits.requests;
    assert.ok(request);
    assert.match(
      buildTeamRequestReply(request, waits, { problems: [] }, 2 * HOUR).text,
      /waits .*all its records; remove state: absent/,
    );
    assert.deepEqual(
      next({ shop: text(", state: absent"), billing: free }, 30).topics.map(({ name, state }) => [name, state]),
      [["shop.old", "absent"]],
    );
  });

  it("keep a topic's ACLs and its share of the limits if a change to the topic is rejected", () => {
    const next = rounds();
    const text = (more: string, others = "") =>
      heard(
        asked(
          "shop/a",
          `topics:
  shop.orders: { purpose: Orders, partitions: 6, readers: [office]${more} }
${others}users: { app: { reads: [shop.orders] } }`,
        ),
      );
    const platform = { ...PLATFORM, loans: [{ ...DESK, acls: [{ ...INVOICES, name: "shop.orders" }] }] };
    const lent = rounds({}, platform);
    const first = next({ shop: text("") });
    lent({ shop: text("") });
    const refused = text(", config: { segment.ms: 1 }", "  shop.more: { partitions: 6 }\n");
    const decision = next({ shop: refused });
    assert.deepEqual(aclsOf(decision, "shop.app"), aclsOf(first, "shop.app"));
    assert.deepEqual(rules(decision, "shop/a"), ["team-config-refused", "team-over-limit"]);
    assert.deepEqual(
      lent({ shop: refused }).lent.map(({ isGranted }) => isGranted),
      [true],
    );
  });

  it("count partitions that Kafka cannot remove, and topics that await deletion, towards the limits", () => {
    for (const [less, hours, refused] of [
      ["partitions: 1", 99, ["shop.a"]],
      ["state: absent", 2, []],
    ] as const) {
      const next = rounds();
      next({ shop: heard(asked("shop/a", "topics: { shop.a: { partitions: 8 } }")) });
      const both = heard(asked("shop/a", `topics: { shop.a: { ${less} }, shop.b: { partitions: 8 } }`));
      for (const hour of [1, hours])
        assert.deepEqual(rules(next({ shop: both }, hour, "shop", refused), "shop/a"), ["team-over-limit"], less);
      if (less === "state: absent") next({ shop: both }, 26);
      assert.equal(rules(next({ shop: both }, 27), "shop/a").length, less === "state: absent" ? 0 : 1, less);
    }
  });

  it("count a topic's old size until the brokers have accepted the smaller size, regardless of the topics' order", () => {
    const teams = [team("shop", { limits: { storage: "10Gi" } })];
    const size = (name: string, bytes: string) => `shop.${name}: { partitions: 1, retentionBytes: ${bytes} }`;
    const text = (...topics: string[]) => ({ shop: heard(asked("shop/a", `topics: { ${topics.join(", ")} }`)) });
    for (const less of [size("a", "1Gi"), "shop.a: { partitions: 1, cleanupPolicy: compact }"])
      for (const both of [text(less, size("b", "8Gi")), text(size("b", "8Gi"), less)]) {
        const next = rounds({}, { ...PLATFORM, teams });
        const found = (refused: readonly string[]) => rules(next(both, 0, "shop", refused), "shop/a");
        next(text(size("a", "8Gi")));
        assert.deepEqual([found(["shop.a"]), found(["shop.a"])], [["team-over-limit"], ["team-over-limit"]]);
        assert.deepEqual([found([]), found([])], [["team-over-limit"], []], "there is room once it is smaller");
      }
  });

  it("remove a user that is no longer requested, even if a rule would now reject its old entry", () => {
    const tokens = { ...PLATFORM, acceptsTokens: true } as const;
    const before = rounds({}, tokens)({ shop: heard(asked("shop/a", "users: { app: { account: web } }")) });
    const next = rounds({ shop: before.memory });
    next({}, 1);
    assert.deepEqual(names(next({}, 26))[1], ["shop.app absent"]);
  });

  it("move a ServiceAccount from a removed user to the user that now lists it", () => {
    const next = rounds({}, { ...PLATFORM, acceptsTokens: true });
    const text = (user: string) => ({ shop: heard(asked("shop/a", `users: { ${user}: { account: web } }`)) });
    next(text("old"));
    const decision = next(text("new"), 1);
    assert.deepEqual(rules(decision, "shop/a"), []);
    assert.deepEqual(
      decision.users.map(({ name, accounts }) => [name, accounts]),
      [
        ["shop.old", undefined],
        ["shop.new", ["system:serviceaccount:shop:web"]],
      ],
    );
  });

  it("can rotate a password only if keepPrevious keeps the current password valid", () => {
    const next = rounds();
    const text = (credential: string) => ({ shop: heard(asked("shop/a", `users: { app: { ${credential} } }`)) });
    const login = (credential: string) => {
      const decision = next(text(credential));
      return [rules(decision, "shop/a"), decision.logins.map((one) => one.login)];
    };
    assert.deepEqual(login(""), [[], ["shop.app"]]);
    assert.deepEqual(login("credential: { generation: 2 }"), [["password-replaced-at-once"], []], "it stays as it was");
    assert.deepEqual(login("credential: { generation: 2, keepPrevious: true }"), [[], ["shop.app.2", "shop.app"]]);
    assert.deepEqual(login("credential: { generation: 2 }"), [[], ["shop.app.2"]]);
  });

  it("assign an item that is declared twice to the older request", () => {
    const next = rounds();
    const [old, young] = [asked("shop/b", ORDERS), asked("shop/a", ORDERS, "2026-02-01T00:00:00Z")];
    const decision = next({ shop: heard(young, old) });
    assert.deepEqual(
      [rules(decision, "shop/b"), rules(decision, "shop/a")],
      [[], ["team-item-twice", "team-item-twice"]],
    );
  });

  it("produce the same plan digest until a request changes", () => {
    const next = rounds();
    const shop = heard(asked("shop/a", ORDERS));
    assert.equal(next({ shop }, 0).digest, next({ shop }, 50).digest);
    assert.notEqual(
      next({ shop }).digest,
      next({ shop: heard(asked("shop/a", `${ORDERS}\n#`), asked("shop/b", "")) }).digest,
    );
  });
});

describe("a team that uses requests", () => {
  it("must not have a team file as well", () => {
    const text = "users: { app: { state: absent } }";
    const teamFiles = () => [{ path: "teams/shop.yaml", team: "shop", ofStack: false, text }];
    const load = (requests: boolean) =>
      loadSettings(
        { security: { mode: "scram" }, teams: { items: { shop: { requests } } } },
        { today: TODAY, teamFiles },
      );
    load(false);
    assert.throws(() => load(true), /team-in-two-places.*teams\.items\.shop\.requests/s);
  });
});

describe("a team with a team file", () => {
  it("may use a topic from another team's request, and a deployment neither creates nor removes that ACL", () => {
    const text = "users: { stock: { reads: [billing.invoices] } }";
    const { settings } = loadSettings(
      { security: { mode: "scram" }, teams: { items: { shop: {}, billing: { requests: true } } } },
      { today: TODAY, teamFiles: () => [{ path: "teams/shop.yaml", team: "shop", ofStack: false, text }] },
    );
    const found = settings.users.items["shop.stock"];
    assert.ok(found);
    assert.deepEqual([found.lent, found.acls.map(({ resource }) => resource)], [[INVOICES], ["group"]]);
    const name = "shop.stock";
    const written = renderUserFile({ ...found, name, logins: [name] });
    const spec = parseUserFile(name, written);
    for (const acls of [spec.acls, [...spec.acls, INVOICES]]) {
      const actual = {
        credentials: new Map([[name, "open" as const]]),
        fitting: new Set([name]),
        others: [],
        acls: new Map([[name, acls]]),
        quotas: new Map(),
      };
      assert.deepEqual(planAccessChanges([spec], actual).actions, []);
      const former = parseUserFile(name, written.replace(/^lent .*\n/m, ""));
      assert.equal(
        planAccessChanges([former], actual).actions.length,
        acls.length - 1,
        "a user that no longer names it",
      );
    }
  });
});

describe("the Secret with a team's credentials", () => {
  const endpoint = { brokers: ["kafka-0:9092"], security: { protocol: "SASL_SSL", tls: { ca: "PEM" } } } as const;
  const logins = [
    { user: "app", login: "shop.app.2", generation: 2 },
    { user: "app", login: "shop.app", generation: 1 },
  ];

  it("contains the newest credentials of each user, and the connection settings", () => {
    const keys = teamSecretEntries(logins, deriveTeamPasswords("key", logins), endpoint);
    assert.deepEqual(Object.keys(keys).sort(), [
      ...["app.password", "app.properties", "app.username", "bootstrap.servers", "ca.crt"],
    ]);
    assert.equal(keys["app.username"], "shop.app.2");
    assert.match(keys["app.properties"] ?? "", /^bootstrap\.servers=kafka-0:9092\nsecurity\.protocol=SASL_SSL\n/);
  });

  it("contains OAUTHBEARER properties for pods that authenticate with tokens", () => {
    const byToken = logins.map((login) => ({ ...login, byToken: true as const }));
    const text = teamSecretEntries(byToken, new Map(), endpoint)["app.token.properties"] ?? "";
    assert.match(text, /^bootstrap\.servers=kafka-0:9092\n(?:.*\n)*sasl\.mechanism=OAUTHBEARER\n/);
    assert.deepEqual(teamSecretPatch({ "app.token.properties": "x" }, {}, new Set(["app"])), {});
  });

  it("loses the CA and the trust store if TLS is disabled, and keeps unrelated keys", () => {
    const found = { "ca.crt": "x", "truststore.jks": "x", "truststore.password": "x", "tls.key": "x", "own.crt": "x" };
    const wanted = { "bootstrap.servers": "kafka-0:9092" };
    const address = Buffer.from(wanted["bootstrap.servers"]).toString("base64");
    assert.deepEqual(teamSecretPatch(found, wanted, new Set()), {
      "ca.crt": null,
      "truststore.jks": null,
      "bootstrap.servers": address,
    });
    const rest = { "truststore.password": "x", "bootstrap.servers": address };
    assert.deepEqual(teamSecretPatch(rest, wanted, new Set()), {}, "the password of the trust store is nobody's login");
  });

  it("gets a new trust store when the CAs change, if the team previously used a team file", () => {
    const base64 = (text: string) => Buffer.from(text).toString("base64");
    const renewed = buildJavaTrustStore(CA_CERTIFICATE, "changeit").toString("base64");
    const former = buildJavaTrustStore("", "changeit").toString("base64");
    const found = { "ca.crt": base64(CA_CERTIFICATE), "truststore.password": base64("changeit") };
    const changes = (store: object) => teamSecretPatch({ ...found, ...store }, { "ca.crt": CA_CERTIFICATE }, new Set());
    assert.deepEqual(changes({ "truststore.jks": former }), { "truststore.jks": renewed });
    assert.deepEqual(changes({ "truststore.jks": renewed }), {});
    assert.deepEqual(changes({}), { "truststore.jks": renewed }, "TLS was off for a while");
  });

  it("updates changed keys, drops removed users, and keeps users whose change was rejected", () => {
    const text = (value: string) => Buffer.from(value).toString("base64");
    const found = {
      "app.username": text("shop.app"),
      "old.username": text("x"),
      "held.username": text("y"),
      same: text("s"),
    };
    assert.deepEqual(teamSecretPatch(found, { "app.username": "shop.app.2", same: "s" }, new Set(["held"])), {
      "old.username": null,
      "app.username": text("shop.app.2"),
    });
  });
});
