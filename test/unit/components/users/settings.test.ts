/** Tests the users, ACLs and quotas that are derived from a stack's settings. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { formatAcl } from "../../../../kafka/access/acl.ts";
import { ANY_CLIENT_ID } from "../../../../kafka/access/userFile.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

type User = NonNullable<NonNullable<NonNullable<SettingsInput["users"]>["items"]>[string]>;

describe("users of a stack", () => {
  const resolved = (user: User, others: SettingsInput = {}) => {
    const { app } = uncheckedSettings({ security: { mode: "scram" }, ...others, users: { items: { app: user } } }).users
      .items;
    return app ?? assert.fail("no such user");
  };

  it("R-USR-14 get the Create ACL on their topics only if the brokers auto-create topics", () => {
    const writer: User = { roles: [{ role: "producer", prefixes: ["order."] }] };
    const entry = (operation: string) => `allow ${operation} on prefixed topic "order." from "*"`;
    assert.deepEqual(resolved(writer).acls.map(formatAcl), [entry("Write")]);
    const made = resolved(writer, { kafka: { autoCreateTopics: true } });
    assert.deepEqual(made.acls.map(formatAcl).sort(), [entry("Create"), entry("Write")]);
  });

  it("R-USR-13 can have an unlimited quota for one client id while other client ids are limited", () => {
    const { quotas } = resolved({
      quotas: {
        consumerRate: "10Mi",
        producerRate: "unlimited",
        clientIds: { nightly: { consumerRate: "unlimited" } },
      },
    });
    assert.deepEqual(quotas, {
      [ANY_CLIENT_ID]: { consumer_byte_rate: 10 * 2 ** 20 },
      nightly: { consumer_byte_rate: Number.MAX_SAFE_INTEGER },
    });
  });
});
