import assert from "node:assert/strict";
import * as fc from "fast-check";
import {
  renewalCheckSchedule,
  renewalRestartDelays,
  setsRestartedOnRenewal,
} from "../../../../components/rollout/job/renewals/restarts.ts";
import type { SecuritySettingsView } from "../../../../kafka/security/modes.ts";

const HOUR = 3_600_000;
const DAY = 24 * HOUR;
/** The milliseconds between two runs, by schedule. */
const PERIODS: Readonly<Record<string, number>> = { "43 3 * * *": DAY, "43 * * * *": HOUR, "*/5 * * * *": HOUR / 12 };

const security = (mode: SecuritySettingsView["security"]["mode"], betweenNodes: "tls" | "scram" = "tls") => ({
  security: { mode, betweenNodes },
  certificates: { issuer: null },
});
const TLS = security("scram-tls");
const brokers = { name: "kafka", replicas: 3, node: "kraft" } as const;
const controllers = { name: "kafka-controller", replicas: 3, node: "kraft" } as const;
const names = (
  of: Parameters<typeof setsRestartedOnRenewal>[0],
  ...sets: Parameters<typeof setsRestartedOnRenewal>[1]
) => setsRestartedOnRenewal(of, sets).map((set) => (set as unknown as { name: string }).name);

describe("restarts for renewed certificates", () => {
  it("R-TLS-03 apply to nodes that authenticate to controllers with a certificate, but not with a password", () => {
    assert.deepEqual(names(TLS, controllers, brokers), ["kafka-controller", "kafka"]);
    for (const other of [security("plaintext"), security("scram"), security("scram-tls", "scram")]) {
      assert.deepEqual(names(other, controllers, brokers), [], JSON.stringify(other));
    }
  });

  it("R-TLS-03 apply to nodes with certificates from an external issuer, even if the nodes use passwords", () => {
    const named = { ...security("scram-tls", "scram"), certificates: { issuer: { name: "company" } } };
    assert.deepEqual(names(named, controllers, brokers), ["kafka-controller", "kafka"]);
    assert.deepEqual(names({ ...named, security: security("scram").security }, controllers, brokers), []);
  });

  it("skip brokers in ZooKeeper mode, controllers that are scaled to zero, and a single-node cluster", () => {
    assert.deepEqual(names(TLS, { ...brokers, node: "zookeeper" }), []);
    const waiting = { ...controllers, node: "kraft-waiting" } as const;
    assert.deepEqual(names(TLS, waiting, { ...brokers, node: "zookeeper" }), ["kafka-controller"]);
    assert.deepEqual(names(TLS, waiting, { ...brokers, node: "zookeeper-migrating" }), ["kafka-controller", "kafka"]);
    assert.deepEqual(names(TLS, { ...controllers, replicas: 0 }, { ...brokers, node: "zookeeper" }), []);
    assert.deepEqual(names(TLS, { ...brokers, replicas: 1 }), []);
    assert.deepEqual(names(TLS, { ...controllers, replicas: 1 }, { ...brokers, replicas: 1 }).length, 2);
  });

  it("R-TLS-03 also apply to ZooKeeper members, even to a single member, because brokers connect to it", () => {
    const members = { name: "zookeeper", replicas: 1, node: "ensemble" } as const;
    const onZooKeeper = { ...brokers, node: "zookeeper" } as const;
    for (const betweenNodes of ["tls", "scram"] as const) {
      assert.deepEqual(names(security("scram-tls", betweenNodes), members, onZooKeeper), ["zookeeper"]);
    }
    assert.deepEqual(names(TLS, members, { ...controllers, node: "kraft-waiting" }, onZooKeeper), [
      "zookeeper",
      "kafka-controller",
    ]);
    assert.deepEqual(names(security("scram"), members, onZooKeeper), []);
  });

  it("R-TLS-03 happen before the old certificate expires, even if it was renewed late", async () => {
    assert.deepEqual(renewalRestartDelays(30 * DAY), { grace: 3 * DAY, settle: 1.25 * HOUR });
    const edges = [30 * DAY, 6 * DAY, 6 * DAY - 1, 6 * HOUR, 6 * HOUR - 1].map(renewalCheckSchedule);
    assert.deepEqual(edges, ["43 3 * * *", "43 3 * * *", "43 * * * *", "43 * * * *", "*/5 * * * *"]);
    await fc.assert(
      fc.property(fc.integer({ min: HOUR, max: 365 * DAY }), (renewBefore) => {
        const { grace, settle } = renewalRestartDelays(renewBefore);
        assert.ok(settle <= grace);
        const period = PERIODS[renewalCheckSchedule(renewBefore)] ?? Number.NaN;
        assert.ok(grace + 3 * period <= renewBefore, `${renewBefore}: several looks, should one be missed`);
        const late = renewBefore < 6 * HOUR ? 0.4 : 0.6;
        assert.ok(grace + period <= (1 - late) * renewBefore, `${renewBefore}: a look for one that was renewed late`);
      }),
    );
  });
});
