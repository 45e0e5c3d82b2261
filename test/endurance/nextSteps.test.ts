/** Changes the security mode of a running stack under load with the steps of `migrate security`, which edit the stack file themselves. */
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const TOPIC = "user.events";

describe("`migrate security` on a running stack", function () {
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

  it("R-LSN-02 goes from plaintext to SCRAM over TLS in three steps, and loses no records while the clients switch over", async () => {
    const step = () => platform.next("security", "scram-tls");
    const start = (client: KafkaTestClient) =>
      startLoad({ ...client, topic: TOPIC, ratePerSecond: 60, maxSeconds: 1_500 });
    const plaintextLoad = await start(platform.client);
    await plaintextLoad.more(300);
    await step();
    await step();
    await plaintextLoad.more(300, 120);
    const securedLoad = await start(await platform.login("kafka-client-app"));
    await securedLoad.more(300);
    assertIntactDelivery(
      await plaintextLoad.stop(),
      600,
      "`migrate security` adds and uses SCRAM over TLS, while the client uses plaintext",
    );
    await step();
    await securedLoad.more(300, 120);
    assertIntactDelivery(
      await securedLoad.stop(),
      600,
      "`migrate security` closes the plaintext listeners, while the client uses SCRAM over TLS",
    );
  });
});
