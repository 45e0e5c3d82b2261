/** Follows certificate users from the stack file to Kafka's ACLs and quotas, and through a restore from a backup. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { platformAccess } from "../../../../components/access.ts";
import { METADATA_KINDS, type MetadataSnapshot } from "../../../../components/backup/job/metadata/format.ts";
import { planMetadataRestore } from "../../../../components/backup/job/metadata/plan.ts";
import { buildRestoreTarget } from "../../../../components/backup/job/metadata/target.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { readActualAccess } from "../../../../components/users/job/observe.ts";
import { type ActualAccess, planAccessChanges } from "../../../../components/users/job/plan.ts";
import { type Acl, formatAcl } from "../../../../kafka/access/acl.ts";
import { parseUserFile, renderUserFile, type UserQuotas } from "../../../../kafka/access/userFile.ts";
import { encodeAcl } from "../../../../kafka/admin/aclCodes.ts";
import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import { AWKWARD_SUBJECT, certificateStack, type UserItems } from "../../../support/settings/certificateUsers.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const BILLING = `dn:company:${AWKWARD_SUBJECT}`;
const WRITE: Acl = {
  permission: "allow",
  operation: "Write",
  resource: "topic",
  pattern: "literal",
  name: "orders",
  host: "*",
};
const RIGHTS = {
  password: false,
  acls: [{ operations: ["Write" as const], resource: "topic" as const, name: "orders" }],
  quotas: { producerRate: "1Ki" },
};
const bothKinds = (orders: UserItems[string] = {}, billing: UserItems[string] = {}): UserItems => ({
  orders: { ...RIGHTS, certificate: true, ...orders },
  billing: { ...RIGHTS, certificateSubjects: { company: [AWKWARD_SUBJECT] }, ...billing },
});

/** Returns the reconcile Job's input, which is the declared users as parsed from their files and the owned prefixes. */
function jobInput(input: SettingsInput) {
  const settings = uncheckedSettings(input);
  const { users, objects } = platformAccess(settings, { used: {}, unused: [] });
  const [files] = objects.users.flatMap((object) => (object.kind === "ConfigMap" ? [object.body.data] : []));
  const specs = Object.keys(settings.users.items).map((name) =>
    parseUserFile(name, (files as Record<string, string>)[name] ?? ""),
  );
  return { specs, owned: users?.owned };
}

/** Holds ACLs and quotas as a cluster does, and is read through the responses of Kafka's protocol. */
class Cluster {
  readonly acls = new Map<string, readonly Acl[]>();
  readonly quotas = new Map<string, UserQuotas>();

  async #read(): Promise<ActualAccess> {
    const resources = [...this.acls].flatMap(([login, acls]) =>
      acls.map((acl) => ({ ...encodeAcl(acl), acls: [{ ...encodeAcl(acl), principal: `User:${login}` }] })),
    );
    const call = () => Promise.resolve({ errorCode: 0, resources, results: [], entries: [] });
    const actual = await readActualAccess({ call } as unknown as KafkaClusterClient, [], () => Promise.resolve(true));
    return { ...actual, quotas: this.quotas };
  }

  /** Returns the number of actions. */
  async reconcile(users: UserItems): Promise<number> {
    const { specs, owned } = jobInput(certificateStack("", users));
    const { actions } = planAccessChanges(specs, await this.#read(), new Set(), owned);
    for (const action of actions) {
      const { login } = action;
      if (action.kind === "rights") {
        const removed = action.remove.map(formatAcl);
        const kept = (this.acls.get(login) ?? []).filter((acl) => !removed.includes(formatAcl(acl)));
        this.acls.set(login, [...kept, ...action.add]);
      } else if (action.kind === "quotas") {
        const limits = action.changes.flatMap(({ key, to }) => (to === null ? [] : [[key, to] as const]));
        if (limits.length === 0) this.quotas.delete(login);
        else this.quotas.set(login, { [action.client]: Object.fromEntries(limits) });
      }
    }
    return actions.length;
  }

  writers(): string[] {
    return [...this.acls]
      .filter(([, acls]) => acls.length > 0 && acls.every(({ permission }) => permission === "allow"))
      .map(([login]) => login)
      .sort();
  }
}

describe("users with certificates", () => {
  let cluster: Cluster;
  beforeEach(async () => {
    cluster = new Cluster();
    await cluster.reconcile(bothKinds());
  });
  const assertRightsOf = (logins: readonly string[]) => {
    assert.deepEqual(cluster.writers(), logins);
    assert.deepEqual([...cluster.quotas.keys()].sort(), logins);
  };

  it("pass a manual DENY on to a new generation, until it is deleted from the generation in use", async () => {
    const deny: Acl = { ...WRITE, permission: "deny" };
    const rotate = (generation: number) => cluster.reconcile(bothKinds({ credential: { generation } }));
    cluster.acls.set("cert:orders:1", [WRITE, deny]);
    await rotate(2);
    assert.deepEqual(cluster.acls.get("cert:orders:2"), [deny, WRITE]);
    assert.deepEqual(cluster.writers(), [BILLING]);
    cluster.acls.set("cert:orders:2", [WRITE]);
    assert.equal(await rotate(2), 0);
    await rotate(3);
    assert.deepEqual(cluster.writers(), ["cert:orders:3", BILLING]);
  });

  it("get their ACLs and quotas, and a second run changes nothing", async () => {
    assertRightsOf(["cert:orders:1", BILLING]);
    assert.deepEqual(cluster.acls.get(BILLING), [WRITE]);
    assert.equal(await cluster.reconcile(bothKinds()), 0);
  });

  it("are locked and unlocked", async () => {
    await cluster.reconcile(bothKinds({ state: "locked" }, { state: "locked" }));
    assert.deepEqual(cluster.writers(), []);
    await cluster.reconcile(bothKinds());
    assertRightsOf(["cert:orders:1", BILLING]);
  });

  it("lose an old generation when keepPrevious ends, and never get it back", async () => {
    await cluster.reconcile(bothKinds({ credential: { generation: 2, keepPrevious: true } }));
    assertRightsOf(["cert:orders:1", "cert:orders:2", BILLING]);
    await cluster.reconcile(bothKinds({ credential: { generation: 2 } }));
    assertRightsOf(["cert:orders:2", BILLING]);
    await cluster.reconcile(bothKinds({ credential: { generation: 3, keepPrevious: true } }));
    assertRightsOf(["cert:orders:2", "cert:orders:3", BILLING]);
  });

  for (const [how, users] of Object.entries({
    absent: bothKinds({ state: "absent" }, { state: "absent" }),
    omitted: {},
  })) {
    it(`lose all ACLs and quotas when they are ${how}`, async () => {
      await cluster.reconcile(users);
      assert.deepEqual([...[...cluster.acls.values()].flat(), ...cluster.quotas.keys()], []);
    });
  }

  it("can hand a subject from an absent user to another user", async () => {
    const { billing = {} } = bothKinds();
    assert.equal(await cluster.reconcile({ ...bothKinds({}, { state: "absent" }), payments: billing }), 0);
  });

  it("leave alone the ACLs of a subject without the prefix", async () => {
    cluster.acls.set("CN=legacy", [WRITE]);
    assert.equal(await cluster.reconcile(bothKinds()), 0);
  });

  it("cannot be impersonated with a password that was set by hand", () => {
    const { specs, owned } = jobInput(certificateStack("", bothKinds()));
    const credentials = new Map(["cert:orders:1", BILLING, "other"].map((login) => [login, "open"] as const));
    const actual = { acls: cluster.acls, quotas: cluster.quotas, credentials, fitting: new Set<string>(), others: [] };
    assert.deepEqual(
      planAccessChanges(specs, actual, new Set(), owned).actions,
      ["cert:orders:1", BILLING].map((login) => ({ kind: "credential", login, change: "lock" })),
    );
  });
});

describe("the prefixes of certificate principals", () => {
  const ownedWith = (input: SettingsInput) =>
    jobInput({ preset: "none", security: { mode: "scram-tls" }, ...input }).owned;

  it("belong to the stack only if it uses client certificates", () => {
    assert.equal(ownedWith({}), undefined);
    const apps = { type: "internal", port: 9096 } as const;
    assert.equal(ownedWith({ listeners: { additional: { apps } } }), undefined);
    const listeners = { additional: { apps: { ...apps, clientCa: "platform" } } };
    assert.deepEqual(ownedWith({ listeners }), ["cert:", "dn:"]);
    const security = { mode: "scram-tls", tokens: { client: { issuer: "kubernetes" } } } as const;
    assert.deepEqual(ownedWith({ listeners, security }), ["system:serviceaccount:", "cert:", "dn:"]);
  });
});

describe("a subject in the user file", () => {
  const user = (account: string) =>
    ({ name: "billing", logins: [], accounts: [account], state: "present", acls: [], quotas: {} }) as const;

  it("stays readable", () => {
    const line = String.raw`account dn:company:CN=Zoë%20Müller,OU=Pay%20100%25%20a\=b,O=Example\,%20Inc.`;
    assert.equal(renderUserFile(user(BILLING)), `${line}\n`);
  });

  it("is read back unchanged, and cannot add a line", async () => {
    const awkward = fc.constantFrom(" ", "%", "%20", "\nlogin admin\n", "\u2028", "ü", "😀", "*", "\\", ",", "=");
    const subjects = fc.array(fc.oneof(awkward, fc.string())).map((parts) => parts.join(""));
    await fc.assert(
      fc.property(subjects, (subject) => {
        const spec = user(`dn:company:CN=${subject}`);
        assert.deepEqual(parseUserFile("billing", renderUserFile(spec)), spec);
      }),
    );
  });

  it("is rejected if its encoding is damaged, or if it has no prefix", () => {
    for (const account of ["dn:company:CN=100%", "CN=billing", "dn:company:CN=a b"])
      assert.throws(() => parseUserFile("billing", `account ${account}\n`), /billing:1: found/, account);
  });
});

describe("a restore of certificate users", () => {
  const EMPTY: MetadataSnapshot = { topics: [], rights: [], limits: [], users: [], groups: [] };
  const DENY = formatAcl({ ...WRITE, permission: "deny" });
  const backedUp = ["cert:orders:1", BILLING, "dn:company:CN=former"];
  const backup: MetadataSnapshot = {
    ...EMPTY,
    rights: [
      ...backedUp.map((login) => ({ principal: `User:${login}`, acls: [formatAcl(WRITE)] })),
      { principal: "User:dn:company:CN=blocked", acls: [DENY] },
    ],
    limits: backedUp.map((user) => ({ entity: { user }, quotas: { producer_byte_rate: 1024 } })),
  };

  it("keeps a user blocked that has got a new generation since the backup", () => {
    const { specs } = jobInput(certificateStack("", bothKinds({ credential: { generation: 2 } })));
    const rights = [{ principal: "User:cert:orders:1", acls: [formatAcl(WRITE), DENY] }];
    const target = buildRestoreTarget({ ...EMPTY, rights }, { topics: [], users: specs });
    assert.deepEqual(target.rights.find(({ principal }) => principal === "User:cert:orders:2")?.acls, [
      DENY,
      formatAcl(WRITE),
    ]);
  });

  it("gives no rights back to a ServiceAccount or an OIDC subject that was removed", () => {
    const accounts = ["system:serviceaccount:shop:former", "oidc:former"];
    const rights = [...accounts, "legacy"].map((login) => ({ principal: `User:${login}`, acls: [formatAcl(WRITE)] }));
    const target = buildRestoreTarget({ ...EMPTY, rights }, { topics: [], users: [] });
    assert.deepEqual([target.rights, target.revoked], [rights.slice(2), accounts]);
  });

  it("gives rights only to the certificates that are declared now, and keeps manual denials", () => {
    const { specs } = jobInput(certificateStack("", bothKinds({ credential: { generation: 2 } })));
    const state = { snapshot: { ...EMPTY, busy: new Set<string>() }, topics: new Map(), ends: new Map() };
    const target = buildRestoreTarget(backup, { topics: [], users: specs });
    const { rights, limits, left } = planMetadataRestore(backup, target, state, new Set(METADATA_KINDS));
    assert.deepEqual(Object.fromEntries(rights.map(({ login, add }) => [login, add.map(formatAcl)])), {
      "cert:orders:2": [formatAcl(WRITE)],
      [BILLING]: [formatAcl(WRITE)],
      "dn:company:CN=blocked": [DENY],
    });
    assert.deepEqual(new Set(limits.map(({ entity }) => entity["user"])), new Set(["cert:orders:2", BILLING]));
    assert.deepEqual(
      left,
      ["cert:orders:1", "dn:company:CN=former"].map(
        (login) => `ACLs and quotas of User:${login}: no user in users.items has this certificate, so it stays revoked`,
      ),
    );
  });
});
