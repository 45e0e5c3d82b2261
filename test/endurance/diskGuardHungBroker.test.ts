/** The disk guard keeps working while the first broker of its list accepts connections and answers nothing. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type LocalBrokers, startLocalBrokers } from "../../bench/brokers.ts";
import { ensureKafkaHome, SMALL_LOG_BROKER_CONFIG } from "../../bench/tools.ts";
import { withShortRequestTimeout } from "../../components/balance/job/guard/connect.ts";
import { DiskGuard } from "../../components/balance/job/guard/guard.ts";
import { currentDiskGuardProducerRate, LEGACY_GUARD_RATES } from "../../kafka/admin/guardQuotas.ts";
import { readClientQuotas, setGuardProducerRate } from "../../kafka/admin/quotaRequests.ts";
import {
  createKafkaClusterClient,
  type KafkaClusterClient,
  type KafkaClusterClientOptions,
} from "../../kafka/client/connection.ts";
import { pollUntil } from "../support/cluster/kube.ts";

const LOGIN = { mechanism: "PLAIN", username: "guard", password: "only-for-this-test" } as const;

describe("the disk guard in a cluster with a hung broker", function () {
  this.timeout(300_000);
  let folder: string;
  let brokers: LocalBrokers;
  /** Asks only broker 0, which stays healthy because it is also the controller. */
  let healthy: KafkaClusterClient;

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "guard-hung-"));
    brokers = await startLocalBrokers({
      folder: join(folder, "brokers"),
      libs: join(await ensureKafkaHome(join(folder, "kafka"), console.log), "libs"),
      count: 2,
      heap: "256m",
      listeners: { APPS: "SASL_PLAINTEXT" },
      properties: {
        ...SMALL_LOG_BROKER_CONFIG,
        "sasl.enabled.mechanisms": "PLAIN",
        "listener.name.apps.plain.sasl.jaas.config": `org.apache.kafka.common.security.plain.PlainLoginModule required user_guard="${LOGIN.password}";`,
        // A broker whose disk hangs still sends heartbeats, so the stopped one must stay in the metadata.
        "broker.session.timeout.ms": "600000",
      },
    });
    healthy = createKafkaClusterClient({ brokers: brokers.addresses.slice(0, 1), security: { protocol: "PLAINTEXT" } });
    await pollUntil(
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
    it(`becomes Ready and removes its quotas if the broker hangs ${when}`, async () => {
      const options: KafkaClusterClientOptions = {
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
        withShortRequestTimeout((body) => body(healthy, options)),
        stop.signal,
      );
      try {
        await pollUntil("the guard is Ready", 30, () => Promise.resolve(guard.isWatching()));
        hang();
        assert.equal(await setGuardProducerRate(healthy, [], LEGACY_GUARD_RATES[0]), 2);
        await pollUntil("the quotas are set", 5, async () =>
          currentDiskGuardProducerRate(await readClientQuotas(healthy)),
        );
        await pollUntil(
          "the guard has removed them",
          30,
          async () => currentDiskGuardProducerRate(await readClientQuotas(healthy)) === undefined,
        );
      } finally {
        stop.abort();
        await running;
      }
    });
});
