/** The disk guard keeps working while the first broker of its list accepts connections and answers nothing. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Brokers, startBrokers } from "../../bench/brokers.ts";
import { kafkaHome, SMALL_LOGS } from "../../bench/tools.ts";
import { impatiently } from "../../components/balance/guard/connect.ts";
import { DiskGuard } from "../../components/balance/guard/guard.ts";
import { readQuotas, setRate } from "../../components/balance/guard/quotaRequests.ts";
import { GUARD_RATES, guardRate } from "../../components/balance/guard/quotas.ts";
import { type Cluster, type ClusterOptions, openCluster } from "../../kafka/client/connection.ts";
import { until } from "../support/kube.ts";

const LOGIN = { mechanism: "PLAIN", username: "guard", password: "only-for-this-test" } as const;

describe("the disk guard beside a broker that hangs", function () {
  this.timeout(300_000);
  let folder: string;
  let brokers: Brokers;
  /** Asks only broker 0, which stays healthy because it is also the controller. */
  let healthy: Cluster;

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "guard-hung-"));
    brokers = await startBrokers({
      folder: join(folder, "brokers"),
      libs: join(await kafkaHome(join(folder, "kafka"), console.log), "libs"),
      count: 2,
      heap: "256m",
      listeners: { APPS: "SASL_PLAINTEXT" },
      properties: {
        ...SMALL_LOGS,
        "sasl.enabled.mechanisms": "PLAIN",
        "listener.name.apps.plain.sasl.jaas.config": `org.apache.kafka.common.security.plain.PlainLoginModule required user_guard="${LOGIN.password}";`,
        // A broker whose disk hangs still sends heartbeats, so the stopped one must stay in the metadata.
        "broker.session.timeout.ms": "600000",
      },
    });
    healthy = openCluster({ brokers: brokers.addresses.slice(0, 1), security: { protocol: "PLAINTEXT" } });
    await until(
      "both brokers are up",
      120,
      async () => (await healthy.call("any", "Metadata", [], false, false)).brokers.length === 2,
    );
  });
  afterEach(() => brokers.processes[1]?.kill("SIGCONT"));
  after(async () => {
    await healthy.close();
    await brokers.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  for (const when of ["before the guard logs in", "while the guard is connected"] as const)
    it(`removes quotas and is Ready if the broker stops ${when}`, async () => {
      const options: ClusterOptions = {
        brokers: (brokers.further["APPS"] ?? []).toReversed(),
        security: { protocol: "SASL_PLAINTEXT", sasl: LOGIN },
      };
      const [guard, stop] = [
        new DiskGuard({ free: 1, expand: null, throttle: null }, undefined, () => undefined),
        new AbortController(),
      ];
      const hang = () => brokers.processes[1]?.kill("SIGSTOP");
      if (when === "before the guard logs in") hang();
      const running = guard.run(
        impatiently((body) => body(healthy, options)),
        stop.signal,
      );
      try {
        await until("the guard is Ready", 30, () => Promise.resolve(guard.isWatching()));
        hang();
        assert.equal(await setRate(healthy, [], GUARD_RATES[0]), 2);
        await until("the quotas are set", 5, async () => guardRate(await readQuotas(healthy)));
        await until("the guard has removed them", 30, async () => guardRate(await readQuotas(healthy)) === undefined);
      } finally {
        stop.abort();
        await running;
      }
    });
});
