/** A running stack goes over to another security mode by `deploy next` alone, with writes all along: nobody types a setting. */
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";

describe("a running stack goes from plaintext to logins over TLS by its next steps", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;

  before(async () => {
    platform = await PlatformUnderTest.open("next", {
      ...SELFMONITOR_STAGING,
      users: { items: { app: { roles: loadRoles(TOPIC) } } },
    });
    await platform.up();
  });
  after(() => platform.close());

  it("R-LSN-02 in three steps, while clients move in between: nothing lost", async () => {
    const step = () => platform.next("security", "scram-tls");
    const start = (client: KafkaTestClient) =>
      startLoad({ ...client, topic: TOPIC, ratePerSecond: 60, maxSeconds: 1_500 });
    const former = await start(platform.client);
    await former.more(300);
    await step();
    await step();
    await former.more(300, 120);
    const moved = await start(await platform.login("kafka-client-app"));
    await moved.more(300);
    assertIntactDelivery(
      await former.stop(),
      600,
      "`migrate security` adds and uses SCRAM over TLS, while the client uses plaintext",
    );
    await step();
    await moved.more(300, 120);
    assertIntactDelivery(
      await moved.stop(),
      600,
      "`migrate security` closes the plaintext listeners, while the client uses SCRAM over TLS",
    );
  });
});
