import assert from "node:assert/strict";
import * as fc from "fast-check";
import { applyAccessPlan } from "../../../../components/users/job/apply.ts";
import { type ActualAccess, planAccessChanges } from "../../../../components/users/job/plan.ts";
import { type Acl, type AclPatternType, formatAcl } from "../../../../kafka/access/acl.ts";
import type { UserSpec } from "../../../../kafka/access/userFile.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";

const REQUEST_TIMED_OUT = 7;
const INVALID_REQUEST = 42;
const reads = (pattern: AclPatternType, name: string): Acl => ({
  permission: "allow",
  operation: "Read",
  resource: "topic",
  host: "*",
  pattern,
  name,
});
const ACTIONS = [
  { kind: "rights", login: "shop", add: [reads("prefixed", "orders.")], remove: [reads("literal", "orders.new")] },
  { kind: "credential", login: "shop", change: "create" },
] as const;

/** Applies changes to a cluster that responds to the first requests with these error codes. */
async function applied(...errors: number[]) {
  const calls: string[] = [];
  const call = (_: unknown, name: string) => {
    calls.push(name);
    const answers = [{ user: "shop", errorCode: errors.shift() ?? 0, errorMessage: null }];
    return Promise.resolve({ results: answers, filterResults: answers, entries: answers });
  };
  const { failures } = await applyAccessPlan(
    { call, close: () => Promise.resolve() } as unknown as KafkaClusterClient,
    { actions: ACTIONS },
    { passwords: new Map([["shop", "secret"]]) },
    { deadline: Date.now() + 5_000, say: () => undefined },
  );
  return { calls, failures: failures.length };
}

describe("removing the archive user", () => {
  it("also removes the user of the restore drill", () => {
    const archive = { name: "kafka-platform-archive", logins: [], state: "absent", acls: [], quotas: {} } as const;
    const drill = "kafka-platform-drill";
    const actual: ActualAccess = {
      credentials: new Map([[drill, "open"]]),
      fitting: new Set(),
      acls: new Map([[drill, [reads("literal", "orders")]]]),
      quotas: new Map(),
      others: [],
    };
    const { actions, unmanaged } = planAccessChanges([archive], actual);
    assert.deepEqual(
      actions.map((action) => [action.kind, "login" in action && action.login]),
      ["rights", "credential"].map((kind) => [kind, drill]),
    );
    assert.deepEqual(unmanaged, []);
    assert.deepEqual(
      planAccessChanges([{ ...archive, logins: [archive.name], state: "present" }], actual).unmanaged,
      [],
    );
  });
});

describe("DENY ACLs", () => {
  const denies = (name: string): Acl => ({ ...reads("literal", name), permission: "deny" });
  const texts = (acls: readonly Acl[] = []) => acls.map(formatAcl).sort();
  const NOTHING: ActualAccess = {
    credentials: new Map(),
    fitting: new Set(),
    acls: new Map(),
    quotas: new Map(),
    others: [],
  };
  const spec = (own: Partial<UserSpec>): UserSpec => ({
    name: "shop",
    logins: ["shop"],
    state: "present",
    acls: [],
    quotas: {},
    ...own,
  });

  /** Returns the cluster's state after a deployment with these users. */
  function after(found: ActualAccess, ...users: UserSpec[]): ActualAccess {
    const credentials = new Map(found.credentials);
    const fitting = new Set(found.fitting);
    const acls = new Map(found.acls);
    for (const action of planAccessChanges(users, found).actions) {
      if (action.kind === "rights") {
        const removed = texts(action.remove);
        const stay = (acls.get(action.login) ?? []).filter((acl) => !removed.includes(formatAcl(acl)));
        acls.set(action.login, [...stay, ...action.add]);
      }
      if (action.kind !== "credential") continue;
      credentials.set(action.login, action.change === "lock" ? "locked" : "open");
      if (action.change === "lock") fitting.delete(action.login);
      else fitting.add(action.login);
    }
    return { ...found, credentials, fitting, acls };
  }

  it("survive every deployment if they were created manually, and are removed with their declaration otherwise", async () => {
    const name = fc.constantFrom("*", "orders", "carts");
    const names = fc.uniqueArray(name, { maxLength: 3 });
    const state = fc.constantFrom("present", "locked", "absent");
    await fc.assert(
      fc.property(names, fc.array(fc.record({ denied: names, state }), { maxLength: 5 }), (byHand, ups) => {
        let found: ActualAccess = { ...NOTHING, acls: new Map([["shop", byHand.map(denies)]]) };
        const declared = new Set(ups.flatMap((one) => (one.state === "absent" ? [] : one.denied)));
        for (const { denied, state: now } of ups) {
          const users = [spec({ state: now, acls: [reads("literal", "orders"), ...denied.map(denies)] })];
          found = after(found, ...users);
          assert.deepEqual(planAccessChanges(users, found).actions, [], "the next `up` has nothing to do");
        }
        found = after(found, spec({}));
        assert.deepEqual(texts(found.acls.get("shop")), texts(byHand.filter((one) => !declared.has(one)).map(denies)));
      }),
    );
  });

  it("are created after their ownership markers, so that they never look manual after an interrupted run", () => {
    const acls = ["*", "10.0.0.1", "fe80:0:0:0:0:0:0:1"].map((host): Acl => ({ ...denies("orders"), host }));
    const [action] = planAccessChanges([spec({ acls })], NOTHING).actions;
    const hosts = action?.kind === "rights" ? action.add.map(({ host }) => host) : [];
    assert.equal(hosts.length, 6);
    for (const { host } of acls) assert.ok(hosts.indexOf(`kafka-platform:${host}`) < hosts.indexOf(host), hosts.join());
  });

  it("are reported if they were created manually", () => {
    const found = { ...NOTHING, acls: new Map([["shop.2", [denies("*")]]]) };
    assert.deepEqual(planAccessChanges([spec({})], found).denied, ["shop.2"]);
    assert.deepEqual(planAccessChanges([spec({ logins: ["shop.2"], acls: [denies("*")] })], found).denied, []);
  });

  it("block a locked user under all its principals, and unlocking restores the user's previous ACLs", () => {
    const account = "system:serviceaccount:shop:orders";
    const own = { accounts: [account], acls: [reads("literal", "orders")] };
    const before = after(NOTHING, spec(own));
    let found = before;
    for (const other of ["a", "b", "c"]) {
      found = after(found, spec({ ...own, state: "locked" }), spec({ name: other, logins: [other] }));
      assert.equal(found.credentials.get("shop"), "locked");
      for (const login of ["shop", "shop.2", account]) {
        const entries = texts(found.acls.get(login));
        for (const what of ['topic "*"', 'group "*"', 'transactionalId "*"', 'cluster "kafka-cluster"'])
          assert.ok(entries.includes(`deny All on ${what} from "*"`), `${login}: ${what}`);
      }
      assert.ok(texts(found.acls.get("shop")).includes(formatAcl(reads("literal", "orders"))));
    }
    found = after(found, spec(own));
    assert.equal(found.credentials.get("shop"), "open");
    for (const login of ["shop", "shop.2", account])
      assert.deepEqual(texts(found.acls.get(login)), texts(before.acls.get(login)));
  });
});

describe("ACL changes", () => {
  it("are retried after a request timeout", async () => {
    const calls = ["CreateAcls", "CreateAcls", "AlterUserScramCredentials", "DeleteAcls"];
    assert.deepEqual(await applied(REQUEST_TIMED_OUT), { calls, failures: 0 });
  });

  it("do not remove a user's old ACLs if the new ACLs were rejected", async () => {
    const calls = ["CreateAcls", "AlterUserScramCredentials"];
    assert.deepEqual(await applied(INVALID_REQUEST), { calls, failures: 1 });
  });
});
