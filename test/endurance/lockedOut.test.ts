/** Checks on real brokers that a user who is locked out, in the stack file or by hand, stays locked out after later deployments. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import type { Admin } from "@platformatic/kafka";
import type { SettingsInput } from "../../components/schema.ts";
import { MATCH_ALL_ACLS_FILTER } from "../../components/users/job/observe.ts";
import { encodeAcl } from "../../kafka/admin/aclCodes.ts";
import { startGroupReader } from "../support/clients/groupReader.ts";
import { withAdmin } from "../support/clients/kafkaAdmin.ts";
import { loadRoles, startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { SECURED_PLATFORM } from "../support/cluster/platforms.ts";
import { usePlatform } from "../support/cluster/sharedPlatform.ts";

const TOPIC = "user.events";
/** The time in which a lock must take effect. It takes a minute on an idle machine. */
const LOCK_TIMEOUT_MS = 120_000;
type State = "present" | "locked";
const users = (states: Readonly<Record<string, State>>): SettingsInput => ({
  users: {
    items: Object.fromEntries(
      Object.entries(states).map(([name, state]) => [name, { roles: loadRoles(TOPIC), state }]),
    ),
  },
});

describe("locking out a user", function () {
  this.timeout(900_000);
  const platform = usePlatform(SECURED_PLATFORM);
  const login = (user: string) => platform().login(`kafka-client-${user}`);
  const asAdmin = async <T>(work: (admin: Admin) => Promise<T>) =>
    withAdmin(await platform().login("kafka-admin", platform().stack.namespace), work);
  const brokerUids = async () => (await platform().pods.list("kafka")).map(({ metadata }) => metadata?.uid);
  const denials = async (user: string) =>
    (await asAdmin((admin) => admin.describeAcls({ filter: { ...MATCH_ALL_ACLS_FILTER, principal: `User:${user}` } })))
      .flatMap(({ acls, ...target }) => acls.map((acl) => `${target.resourceName} ${acl.host} ${acl.permissionType}`))
      .filter((line) => line.endsWith(" 2"))
      .sort();

  it("blocks open connections, lasts through three more deployments, and is fully undone by unlocking", async () => {
    await platform().up(users({ partner: "present" }));
    const before = await brokerUids();
    const partner = await login("partner");
    // Rejected records count towards the load's limit, so a higher rate would end the load before the user is unlocked.
    const load = await startLoad({ ...partner, topic: TOPIC, ratePerSecond: 100 });
    const reader = startGroupReader(partner, TOPIC, "load-partner");
    await load.more(300);
    await pollUntil("the consumer has read records", 60, () => Promise.resolve(reader.delivered() > 300));

    const { userPlan = [] } = await platform().preview(users({ partner: "locked" }));
    assert.match(userPlan.join("\n"), /^partner: locked/);
    const start = Date.now();
    let lastActivity = start;
    let seen = load.acknowledged() + reader.delivered();
    const watch = setInterval(() => {
      const now = load.acknowledged() + reader.delivered();
      if (now > seen) lastActivity = Date.now();
      seen = now;
    }, 200);
    await platform().up(users({ partner: "locked" }));
    await sleep(10_000);
    clearInterval(watch);
    assert.ok(
      lastActivity - start < LOCK_TIMEOUT_MS,
      `the user kept reading and writing for ${(lastActivity - start) / 1000} s`,
    );
    assert.ok(Date.now() - lastActivity > 8_000, "the user still reads or writes");

    for (const other of ["first", "second", "third"]) {
      await platform().up(users({ partner: "locked", [other]: "present" }));
      platform().keep(users({ [other]: "present" }));
      await assert.rejects(withAdmin({ ...partner, retries: 0 } as typeof partner, (admin) => admin.listTopics()));
    }
    assert.equal(load.acknowledged() + reader.delivered(), seen, "the user read or wrote again");
    assert.deepEqual(await login("partner"), partner, "the user's Secret is unchanged");

    await platform().up(users({ partner: "present" }));
    await load.more(300);
    const { lost } = await load.stop();
    assert.deepEqual(lost, []);
    await reader.stop();
    assert.deepEqual(await denials("partner"), []);
    assert.deepEqual(await brokerUids(), before, "no broker restarts");
  });

  it("keeps a DENY ACL that was added by hand until it is deleted by hand", async () => {
    await platform().up(users({ partner: "present" }));
    const partner = await login("partner");
    const listTopics = () => withAdmin(partner, (admin) => admin.listTopics());
    assert.deepEqual(await listTopics(), [TOPIC]);
    const denyAcl = {
      ...encodeAcl({
        permission: "deny",
        operation: "All",
        resource: "topic",
        pattern: "literal",
        name: "*",
        host: "*",
      }),
      principal: "User:partner",
    };
    await asAdmin((admin) => admin.createAcls({ creations: [denyAcl] }));
    for (const other of ["fourth", "fifth", "sixth"]) {
      await platform().up(users({ partner: "present", [other]: "present" }));
      assert.deepEqual(await denials("partner"), ["* * 2"]);
      assert.deepEqual(await listTopics(), []);
    }
    await asAdmin((admin) => admin.deleteAcls({ filters: [denyAcl] }));
    await pollUntil("the topic is visible again", 30, async () => (await listTopics()).includes(TOPIC));
  });
});
