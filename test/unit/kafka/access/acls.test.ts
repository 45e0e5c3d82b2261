import assert from "node:assert/strict";
import * as fc from "fast-check";
import { platformUserAcls } from "../../../../components/users/platformAcls.ts";
import {
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSIONS,
  ACL_RESOURCE_TYPES,
  type Acl,
  formatAcl,
  normalizeAclHost,
  parseAcl,
  uniqueSortedAcls,
} from "../../../../kafka/access/acl.ts";
import { PLATFORM_USERS } from "../../../../kafka/access/platformUsers.ts";
import { deriveAcls, type RoleGrant, USER_ROLES } from "../../../../kafka/access/roles.ts";
import {
  ANY_CLIENT_ID,
  parseUserFile,
  QUOTA_KEYS,
  renderUserFile,
  USER_STATES,
  type UserSpec,
} from "../../../../kafka/access/userFile.ts";
import { anyCharacter } from "../../../support/generators/anyCharacter.ts";
import { NO_GRANT } from "../../../support/settings/grants.ts";

const plain = <T>(model: { [K in keyof T]: fc.Arbitrary<T[K]> }) => fc.record<T>(model, { noNullPrototype: true });
const acl = plain<Acl>({
  permission: fc.constantFrom(...ACL_PERMISSIONS),
  operation: fc.constantFrom(...ACL_OPERATIONS),
  resource: fc.constantFrom(...ACL_RESOURCE_TYPES),
  pattern: fc.constantFrom(...ACL_PATTERN_TYPES),
  name: fc.string({ unit: anyCharacter }),
  host: fc.oneof(fc.constant("*"), fc.ipV4(), fc.string()),
});
const names = fc.array(fc.string({ unit: anyCharacter, minLength: 1 }), { maxLength: 3 });
const grant = plain<RoleGrant>({
  role: fc.constantFrom(...USER_ROLES),
  topics: names,
  prefixes: names,
  outputs: names,
  groups: names,
  groupPrefixes: names,
  transactionalIds: names,
  transactionalIdPrefixes: names,
  applicationId: fc.option(fc.string({ minLength: 1 })),
});
const lines = (grants: readonly Partial<RoleGrant>[]): string[] =>
  deriveAcls(grants.map((one) => ({ ...NO_GRANT, ...one }))).map(formatAcl);

describe("access control entries", () => {
  it("normalize addresses to the form that Kafka compares", () => {
    const texts = ["*", "10.0.0.7", "2001:DB8::7", "::1", "fe80::", "1:2:3:4:5:6:7:8"].map(normalizeAclHost);
    const full = ["*", "10.0.0.7", "2001:db8:0:0:0:0:0:7", "0:0:0:0:0:0:0:1", "fe80:0:0:0:0:0:0:0", "1:2:3:4:5:6:7:8"];
    assert.deepEqual(texts, full);
  });

  it("survive formatting and parsing, whatever characters their names contain", async () => {
    await fc.assert(
      fc.property(acl, (entry) => {
        const line = formatAcl(entry);
        assert.ok(!/[\r\n]/.test(line), line);
        assert.deepEqual(parseAcl(line), entry);
      }),
    );
  });

  it("are not parsed from malformed lines", () => {
    for (const line of ["", "allow", 'allow Read on topic "a"', 'may Read on topic "a" from "*"', "quota x 1"]) {
      assert.equal(parseAcl(line), undefined, line);
    }
    assert.equal(parseAcl('allow Read on topic "\\x" from "*"'), undefined);
  });
});

describe("the ACLs of roles", () => {
  it("R-USR-06 let a producer write to its topics, and nothing else", () => {
    assert.deepEqual(lines([{ topics: ["orders"], prefixes: ["llm-"] }]), [
      'allow Write on prefixed topic "llm-" from "*"',
      'allow Write on topic "orders" from "*"',
    ]);
  });

  it("R-USR-06 let a consumer read its topics in its groups", () => {
    assert.deepEqual(lines([{ role: "consumer", topics: ["orders"], groups: ["billing"] }]), [
      'allow Read on group "billing" from "*"',
      'allow Read on topic "orders" from "*"',
    ]);
  });

  it("R-USR-06 let a stream processor read, write, and manage its application's internal topics and group", () => {
    assert.deepEqual(
      lines([{ role: "streamProcessor", topics: ["orders"], outputs: ["totals"], applicationId: "sums" }]),
      [
        'allow Create on prefixed topic "sums-" from "*"',
        'allow Delete on group "sums" from "*"',
        'allow Delete on prefixed topic "sums-" from "*"',
        'allow DescribeConfigs on prefixed topic "sums-" from "*"',
        'allow Read on group "sums" from "*"',
        'allow Read on prefixed topic "sums-" from "*"',
        'allow Read on topic "orders" from "*"',
        'allow Write on prefixed topic "sums-" from "*"',
        'allow Write on prefixed transactionalId "sums-" from "*"',
        'allow Write on topic "totals" from "*"',
      ],
    );
  });

  it("R-USR-15 let a producer use its transactional ids", () => {
    assert.deepEqual(lines([{ transactionalIds: ["pay-1"], transactionalIdPrefixes: ["tx-"] }]), [
      'allow Write on prefixed transactionalId "tx-" from "*"',
      'allow Write on transactionalId "pay-1" from "*"',
    ]);
  });

  it("do not depend on the order or repetition of roles, and contain no duplicates", async () => {
    await fc.assert(
      fc.property(fc.array(grant, { maxLength: 4 }), (grants) => {
        const first = deriveAcls(grants);
        assert.deepEqual(deriveAcls([...grants].reverse()), first);
        assert.deepEqual(deriveAcls([...grants, ...grants]), first);
        assert.deepEqual(uniqueSortedAcls(first), first);
      }),
    );
  });

  it("never include a wildcard name, the cluster resource or the operation All", async () => {
    await fc.assert(
      fc.property(fc.array(grant, { maxLength: 4 }), (grants) => {
        const given = new Set(grants.flatMap((one) => Object.values(one).flat()));
        for (const { operation, resource, name } of deriveAcls(grants)) {
          assert.notEqual(operation, "All");
          assert.notEqual(resource, "cluster");
          assert.ok(given.has(name) || given.has(name.slice(0, -1)), name);
        }
      }),
    );
  });
});

describe("the ACLs of the platform's users", () => {
  it("R-USR-14 let the verify Job describe topics and the cluster, and write only to its own topic", () => {
    assert.deepEqual(platformUserAcls(PLATFORM_USERS.verify).map(formatAcl), [
      'allow Create on topic "_kafka-platform-verify" from "*"',
      'allow Describe on cluster "kafka-cluster" from "*"',
      'allow Describe on group "kafka-platform.verify" from "*"',
      'allow Describe on topic "*" from "*"',
      'allow DescribeConfigs on cluster "kafka-cluster" from "*"',
      'allow DescribeConfigs on topic "*" from "*"',
      'allow Read on topic "_kafka-platform-verify" from "*"',
      'allow Write on prefixed transactionalId "kafka-platform.verify-" from "*"',
      'allow Write on topic "_kafka-platform-verify" from "*"',
    ]);
  });

  it("R-USR-05 are empty for super users", () => {
    for (const user of [PLATFORM_USERS.broker, PLATFORM_USERS.admin]) assert.deepEqual(platformUserAcls(user), []);
  });
});

describe("a user's file", () => {
  const fraction = fc.double({ min: 0, minExcluded: true, noNaN: true, noDefaultInfinity: true });
  const limit = fc.oneof(fc.integer({ min: 1 }), fraction, fc.constantFrom(1e-7, 1.5e300));
  const user = plain<UserSpec>({
    name: fc.constant("orders"),
    logins: fc.subarray(["orders", "orders.2"]),
    state: fc.constantFrom(...USER_STATES),
    acls: fc.array(acl, { maxLength: 5 }).map(uniqueSortedAcls),
    quotas: fc
      .dictionary(
        fc.constantFrom(ANY_CLIENT_ID, "notifications-service", "a.b_c"),
        fc.dictionary(fc.constantFrom(...QUOTA_KEYS), limit, { minKeys: 1 }).map((one) => ({ ...one })),
      )
      .map((quotas) => ({ ...quotas })),
  });

  it("is read back as it was written", async () => {
    await fc.assert(
      fc.property(user, (spec) => {
        const again = parseUserFile(spec.name, renderUserFile(spec));
        assert.deepEqual({ ...again, acls: uniqueSortedAcls(again.acls) }, spec);
      }),
    );
  });

  it("lists the user's ACLs, quotas and usernames in readable lines", () => {
    const acls = deriveAcls([{ ...NO_GRANT, role: "consumer", topics: ["user.events"], groups: ["analytics"] }]);
    const text = renderUserFile({
      name: "analytics",
      logins: ["analytics"],
      state: "present",
      acls,
      quotas: { [ANY_CLIENT_ID]: { consumer_byte_rate: 1_048_576 } },
    });
    assert.equal(
      text,
      [
        'allow Read on group "analytics" from "*"',
        'allow Read on topic "user.events" from "*"',
        "quota consumer_byte_rate 1048576",
        "login analytics",
        "",
      ].join("\n"),
    );
  });

  it("is rejected with the file name and the line number if a line is invalid", () => {
    assert.throws(
      () => parseUserFile("orders", "login orders\nallow everything\n"),
      /orders:2: found "allow everything"/,
    );
    assert.throws(() => parseUserFile("orders", "quota producer_byte_rate -1\n"), /orders:1: found/);
    assert.throws(() => parseUserFile("a b", ""), /a b: not a user name/);
  });
});
