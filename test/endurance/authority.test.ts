/** Rotates the CA on real pods with `scram-tls`, under load. Each step of the rotation is one rolling restart. */

import assert from "node:assert/strict";
import type { CaRotationPhase } from "../../components/certificates/caRotation.ts";
import type { EventName } from "../../tools/docs/reliabilityEvents.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { tryHandshake } from "../support/security/handshakes.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";

describe("rotating the CA", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;
  const trusted = async () => String((await platform.login("kafka-admin", platform.stack.namespace)).tls?.ca);
  const step = (generation: number, rotation: CaRotationPhase) =>
    platform.up({ certificates: { authority: { generation, rotation } } });

  before(async () => {
    platform = await PlatformUnderTest.open("authority", {
      ...SELFMONITOR_STAGING,
      security: { mode: "scram-tls" },
      users: {
        items: {
          app: {
            roles: loadRoles(TOPIC),
          },
        },
      },
    });
    await platform.up();
  });
  after(() => platform.close());

  it("R-TLS-03 is refused in a single deployment, and the error shows the next step", async () => {
    await assert.rejects(step(2, "done"), /generation 2, trust/);
  });

  it("R-TLS-03 R-OPS-01 takes three steps under load, loses no records, and leaves no node with a certificate of the old CA", async () => {
    const first = await trusted();
    const underLoad = async (event: EventName, ...steps: (() => Promise<unknown>)[]) => {
      // Two rolling restarts of six Kafka nodes can outlast a load with the default limits.
      const bounds = { ratePerSecond: 40, maxSeconds: 1_500 };
      const load = await startLoad({ ...(await platform.login("kafka-client-app")), topic: TOPIC, ...bounds });
      await load.more(300);
      for (const one of steps) await one();
      await load.more(300, 120);
      assertIntactDelivery(await load.stop(), 600, event);
    };
    await underLoad("A CA rotation adds trust in the new CA", () => step(2, "trust"));
    // Start a new load, so that its clients read the current contents of their Secret.
    await underLoad(
      "A CA rotation signs with the new CA and removes the old CA",
      () => step(2, "sign"),
      () => step(2, "done"),
    );
    const now = await trusted();
    assert.equal(first.includes(now) || now.includes(first), false);
    for (const app of ["kafka", "kafka-controller"]) {
      for (const { metadata, status } of await platform.pods.list(app)) {
        for (const port of app === "kafka" ? [9091, 9092] : [9093]) {
          const shown = async (ca: string) =>
            (await tryHandshake(status?.podIP ?? "", port, { servername: "localhost", ca })).refused;
          const name = `${metadata?.name ?? ""}:${port}`;
          assert.equal(await shown(now), undefined, name);
          assert.match((await shown(first)) ?? "", /UNABLE_TO_VERIFY_LEAF_SIGNATURE|SELF_SIGNED_CERT_IN_CHAIN/, name);
        }
      }
    }
  });
});
