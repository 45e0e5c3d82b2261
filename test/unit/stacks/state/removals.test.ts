/**
 * Tests the notices at the top of a plan about lost records, revoked access and disabled safeguards, including after
 * interrupted deployments.
 */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { toRemovalLines } from "../../../../stacks/plan/text.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { planPodChangesWithHistory } from "../../../../stacks/state/interruptedPods.ts";
import type { PreviousUpdate } from "../../../../stacks/state/read.ts";
import { findRemovals } from "../../../../stacks/state/removals.ts";
import { formatRestartPlan } from "../../../../stacks/state/restartPlan.ts";
import { begun, deployed, finished, settings } from "../../../support/settings/deployments.ts";
import { TODAY } from "../../../support/settings/load.ts";

type Topic = NonNullable<NonNullable<SettingsInput["topics"]>["items"]>[string];
type User = NonNullable<NonNullable<SettingsInput["users"]>["items"]>[string];

const orders = (topic: Topic, more: SettingsInput = {}): SettingsInput => ({
  topics: { items: { orders: topic } },
  ...more,
});

const lost = (last: PreviousUpdate, next: SettingsInput): readonly string[] =>
  toRemovalLines(findRemovals(last, settings(next))).lostData;

describe("the plan's notice of lost records", () => {
  const COMPACTED = { cleanupPolicy: "compact" } as const;
  const PLUGIN = { image: "example.com/tiered-plugin:1.0" };
  const store = (claim: string): SettingsInput => ({ tieredStorage: { claim, plugin: PLUGIN } });
  const BACKUP = { enabled: true, endpoint: "http://s3:7070", bucket: "ours", secret: "keys" };
  const UNDECLARED = "undeclared topics that follow the brokers' default";
  const cases: Readonly<Record<string, readonly [before: SettingsInput, after: SettingsInput, ...lines: RegExp[]]>> = {
    "a deleted topic": [orders({}), orders({ state: "absent" }), /^orders: deleted, with all its records$/],
    "a deleted topic that had no entry": [{}, orders({ state: "absent" }), /^orders: deleted if it exists/],
    "a recreated topic": [
      orders({ partitions: 6 }),
      orders({ partitions: 3, recreate: true }),
      /^orders: recreated with 3 instead of 6/,
    ],
    "a new recreate on a topic that may have been given more partitions manually": [
      orders({ partitions: 3 }),
      orders({ partitions: 3, recreate: true }),
      /^orders: recreated if it has more than 3 partitions/,
    ],
    "a shorter retention": [
      orders({ retention: "30d" }),
      orders({ retention: "1h" }),
      /^orders: retention.ms 30d → 1h/,
    ],
    "a first time limit": [orders({ retention: "unlimited" }), orders({ retention: "9d" }), /unlimited → 9d/],
    "a first size limit": [orders({}), orders({ retentionBytes: "1Gi" }), /^orders: retention.bytes unlimited → 1 GiB/],
    "a shorter default retention": [
      orders({}, { kafka: { retention: "7d" } }),
      orders({}, { kafka: { retention: "1d" } }),
      /^orders: retention.ms 7d → 1d/,
      new RegExp(`^${UNDECLARED}: retention.ms 7d → 1d`),
    ],
    "a lower default size limit that topics inherit": [
      orders({}, { kafka: { retentionBytes: "2Gi" } }),
      orders({}, { kafka: { retentionBytes: "1Gi" } }),
      /^orders: retention.bytes 2 GiB → 1 GiB/,
      new RegExp(`^${UNDECLARED}: retention.bytes`),
    ],
    "a topic that falls back to a lower default": [
      orders({ retentionBytes: "2Gi" }, { kafka: { retentionBytes: "1Gi" } }),
      orders({}, { kafka: { retentionBytes: "1Gi" } }),
      /^orders: retention.bytes 2 GiB → 1 GiB/,
    ],
    "a change from compact to compact,delete": [
      orders(COMPACTED),
      orders({ cleanupPolicy: "compact,delete", retention: "9d" }),
      /^orders: cleanup.policy compact → compact,delete with retention.ms 9d/,
    ],
    "a topic that becomes compacted": [
      orders({}),
      orders(COMPACTED),
      /^orders: .* all but the last record of each key/,
    ],
    "compaction as the brokers' new default": [
      orders({}),
      orders({}, { kafka: { config: { "log.cleanup.policy": "compact" } } }),
      new RegExp(`^${UNDECLARED}: cleanup.policy delete → compact`),
    ],
    "a shorter retention of tombstones": [
      orders(COMPACTED),
      orders({ ...COMPACTED, config: { "delete.retention.ms": "60000" } }),
      /^orders: delete.retention.ms 1d → 1m/,
    ],
    "a shorter compaction lag of the brokers": [
      orders(COMPACTED, { kafka: { config: { "log.cleaner.min.compaction.lag.ms": "3600000" } } }),
      orders(COMPACTED),
      /^orders: min.compaction.lag.ms 1h → 0ms/,
      /^undeclared topics .*: min.compaction.lag.ms 1h → 0ms/,
    ],
    "a shorter retention of consumer offsets": [
      {},
      { kafka: { config: { "offsets.retention.minutes": "1440" } } },
      /^consumer groups: offsets.retention.minutes 90d → 1d/,
    ],
    "a topic that leaves tiered storage": [
      orders({ tiered: true }, store("cold")),
      orders({ config: { "remote.storage.enable": "false", "remote.log.delete.on.disable": "true" } }, store("cold")),
      /^orders: tiered storage is switched off/,
    ],
    "another store for tiered topics": [
      orders({ tiered: true }, store("cold")),
      orders({ tiered: true }, store("colder")),
      /^orders: tiered storage leaves claim cold\//,
    ],
    "a shorter retention of backups": [
      { backup: BACKUP },
      { backup: { ...BACKUP, keep: "10d" } },
      /^backups: backup.keep 30d → 10d/,
    ],
    "nothing for a longer retention": [orders({ retention: "1d" }), orders({ retention: "unlimited" })],
    "nothing for a size limit that a compacted topic ignores": [
      orders(COMPACTED),
      orders({ ...COMPACTED, retentionBytes: "1Gi" }),
    ],
    "nothing for a shorter local retention of a tiered topic": [
      orders({ tiered: true, localRetention: "1d" }, store("cold")),
      orders({ tiered: true, localRetention: "1h" }, store("cold")),
    ],
    "nothing for a topic that is only removed from the stack file": [orders({}), {}],
  };
  for (const [title, [before, after, ...expected]] of Object.entries(cases)) {
    it(`reports ${title}${expected.length > 0 ? ", but only in the first deployment" : ""}`, () => {
      const lines = lost(deployed(before), after);
      assert.equal(lines.length, expected.length, lines.join("\n"));
      for (const [index, pattern] of expected.entries()) assert.match(lines[index] ?? "", pattern);
      assert.deepEqual(lost(deployed(before, after), after), []);
    });
  }

  it("reports a shorter retention for a topic in a team's file", () => {
    const [before, after] = ["retention: 5d", "retention: 1d"].map((entry) => {
      const text = `topics: { shop.orders: { ${entry} } }`;
      const teamFiles = () => [{ path: "teams/shop.yaml", team: "shop", ofStack: false, text }];
      return loadSettings({ security: { mode: "scram" }, teams: { items: { shop: {} } } }, { today: TODAY, teamFiles });
    });
    assert.ok(before && after);
    assert.deepEqual(
      toRemovalLines(findRemovals({ applied: flattenAppliedSettings(before.settings) }, after.settings)).lostData,
      ["shop.orders: retention.ms 5d → 1d: older records are deleted"],
    );
  });

  it("reports a topic that was omitted for some deployments, and returns as absent or with a shorter retention", () => {
    const last = deployed(orders({ retention: "30d" }), {}, { kafka: { heap: "900m" } });
    assert.deepEqual(lost(last, orders({ state: "absent" })), ["orders: deleted, with all its records"]);
    assert.deepEqual(lost(last, orders({ retention: "1d" })), [
      "orders: retention.ms 30d → 1d: older records are deleted",
    ]);
  });

  it("reports the loss of a topic or a longer retention that only an interrupted deployment had applied", () => {
    const absent = orders({ state: "absent" });
    const revived = begun(begun(deployed(absent), orders({})), { ...absent, kafka: { ioThreads: 9 } });
    assert.deepEqual(lost(revived, absent), ["orders: deleted, with all its records"]);
    assert.deepEqual(lost(finished(revived, absent), absent), []);
    const short = orders({ retention: "1d" });
    assert.match(lost(begun(deployed(short), orders({ retention: "30d" })), short).join(), /30d → 1d/);
  });

  it("reports an absent topic of a new stack only if the stack adopts existing volumes", () => {
    const next = settings(orders({ state: "absent" }));
    assert.deepEqual(toRemovalLines(findRemovals({}, next)).lostData, []);
    assert.deepEqual(toRemovalLines(findRemovals({}, next, true)).lostData, [
      "orders: deleted if it exists, with all its records",
    ]);
  });

  it("reports an absent topic after a failed first deployment", () => {
    assert.match(lost(begun({}, orders({})), orders({ state: "absent" })).join(), /^orders: deleted if it exists/);
  });

  it("relies on a rollout record that does not change if the same settings are deployed again", () => {
    const steps = [orders({}), {}, orders({ retention: "1d" }), { kafka: { heap: "900m" } }];
    steps.reduce((last: PreviousUpdate, input) => {
      const state = finished(begun(last, { kafka: { ioThreads: 9 } }), input);
      assert.deepEqual(begun(state, input).record, state.record);
      return state;
    }, deployed({}));
  });
});

describe("the plan's notice of revoked access", () => {
  const app = (user?: User): SettingsInput =>
    orders({}, { security: { mode: "scram" }, users: { items: user ? { app: user } : {} } });
  const revoked = (last: PreviousUpdate, next: SettingsInput): string => {
    const { lostData, revokedAccess } = toRemovalLines(findRemovals(last, settings(next)));
    assert.deepEqual(lostData, []);
    return revokedAccess.join("\n");
  };

  it("reports a user that was omitted and is then set to absent, but only once", () => {
    const absent = app({ state: "absent" });
    assert.match(revoked(deployed(app({}), app()), absent), /^app: removed, with its password/);
    assert.equal(revoked(deployed(app({}), app(), absent), absent), "");
  });

  it("reports the password and the ACLs that an omitted user loses when it is declared again, but only once", () => {
    const producer = app({ roles: [{ role: "producer", topics: ["orders"] }] });
    const omitted = deployed(producer, app(), { ...app(), kafka: { ioThreads: 9 } });
    assert.equal(revoked(omitted, app()), "");
    assert.match(
      revoked(omitted, app({})),
      /^app: loses the password that it had before .*; .*Write on topic "orders"$/,
    );
    assert.doesNotMatch(revoked(omitted, producer), /Write/);
    assert.equal(revoked(finished(omitted, app({})), app({})), "");
  });

  it("reports no password of an omitted user that was locked or removed, or whose password is in a Secret", () => {
    for (const user of [{ state: "locked" }, { state: "absent" }, { passwordFrom: "app" }] as const)
      assert.equal(revoked(deployed(app({}), app(user), app()), app(user.state === "absent" ? {} : user)), "");
  });

  it("reports the password of an omitted user that only an interrupted deployment had declared", () => {
    const omitted = finished(begun(deployed(app()), app({})), app());
    assert.match(revoked(omitted, app({})), /^app: loses the password that it had before/);
  });

  it("reports nothing if a user is put back after the deployment that omitted it was interrupted", () => {
    assert.equal(revoked(begun(deployed(app({})), app()), app({})), "");
  });

  it("reports the tokens of a user when it is omitted, and not again when it returns", () => {
    const withTokens = (user?: User): SettingsInput => ({
      ...app(user),
      security: { mode: "scram-tls", tokens: { client: { issuer: "kubernetes" } } },
    });
    const before = withTokens({ password: false, serviceAccounts: ["shop/a"] });
    assert.equal(
      revoked(deployed(before), withTokens()),
      "app: is no longer in the stack file, so it loses the login of ServiceAccount shop/a",
    );
    assert.equal(
      revoked(deployed(before, withTokens()), withTokens({ password: false, serviceAccounts: ["shop/b"] })),
      "",
    );
  });

  it("reports a new deny ACL, and a password that is replaced by a password from a Secret", () => {
    const denied = app({ acls: [{ permission: "deny", operations: ["All"], resource: "topic", name: "*" }] });
    assert.match(revoked(deployed(app({})), denied), /^app: is denied All on topic "\*"/);
    assert.equal(revoked(deployed(denied), denied), "");
    assert.equal(revoked(deployed(app({})), app({ passwordFrom: "app" })), "app: loses the password of generation 1");
  });

  it("does not report a removed ACL that a new prefixed ACL covers", () => {
    const byName = app({ roles: [{ role: "producer", topics: ["orders"] }] });
    const byPrefix = app({ roles: [{ role: "producer", prefixes: ["ord"] }] });
    assert.equal(revoked(deployed(byName), byPrefix), "");
    assert.match(revoked(deployed(byPrefix), byName), /^app: loses .*Write on prefixed topic "ord"/);
  });

  it("reports a dropped previous password and a removed permission", () => {
    const rotating = app({ credential: { generation: 2, keepPrevious: true } });
    assert.equal(revoked(deployed(app({})), rotating), "");
    assert.equal(
      revoked(deployed(rotating), app({ credential: { generation: 2 } })),
      "app: loses the password of generation 1",
    );
    const producer = app({ roles: [{ role: "producer", topics: ["orders"] }] });
    assert.match(revoked(deployed(producer), app({})), /^app: loses .*Write on topic "orders"/);
  });
});

describe("the plan's notice of disabled safeguards", () => {
  it("reports the disk guard only in the deployment that disables it", () => {
    const off: SettingsInput = { kafka: { diskGuard: null } };
    const lines = (last: PreviousUpdate): string =>
      toRemovalLines(findRemovals(last, settings(off))).disabledSafeguards.join();
    assert.match(lines(deployed({})), /^kafka\.diskGuard: the disk guard is switched off/);
    assert.equal(lines(deployed({}, off)), "");
  });
});

describe("the restart plan after an interrupted deployment", () => {
  const image = (name: string): SettingsInput => ({ kafka: { image: `example.com/${name}:4.3.1` } });
  const plan = (last: PreviousUpdate, next: SettingsInput): string[] =>
    formatRestartPlan(planPodChangesWithHistory(last, last.applied ?? {}, settings(next)));
  const interrupted = (): PreviousUpdate => begun(deployed(image("kafka")), image("kafak"));

  it("announces the restarts that roll the change back", () => {
    assert.deepEqual(plan(interrupted(), image("kafka")).slice(0, 2), [
      "controllers: kafka-controller-0 to kafka-controller-2 restart, one at a time, if changed by the interrupted deployment, because of",
      '  kafka.image: "example.com/kafak:4.3.1" → "example.com/kafka:4.3.1"',
    ]);
  });

  it("still announces the restarts after an interrupted rollback, but not after a finished rollback", () => {
    const twice = begun(interrupted(), image("kafka"));
    assert.deepEqual(plan(twice, image("kafka")), plan(interrupted(), image("kafka")));
    assert.deepEqual(plan(finished(twice, image("kafka")), image("kafka")), []);
  });

  it("announces the restarts from an older release's rollout record, which contains only digests", () => {
    const last = interrupted();
    const former = { ...last, record: { ...(last.record ?? assert.fail()), edits: [] } };
    assert.match(plan(former, image("kafka"))[1] ?? "", /the interrupted deployment had another pod template/);
  });
});
