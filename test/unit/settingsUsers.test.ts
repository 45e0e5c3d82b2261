/** What follows from a stack's settings for its users. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { aclText } from "../../kafka/access/acl.ts";
import { ANY_CLIENT } from "../../kafka/access/userFile.ts";
import { unchecked } from "../support/changes.ts";

type User = NonNullable<NonNullable<NonNullable<SettingsInput["users"]>["items"]>[string]>;

describe("users of a stack", () => {
  const resolved = (user: User, others: SettingsInput = {}) => {
    const { app } = unchecked({ security: { mode: "scram" }, ...others, users: { items: { app: user } } }).users.items;
    return app ?? assert.fail("no such user");
  };

  it("R-USR-14 make topics by their first use only where brokers do so, and only those that they may use", () => {
    const writer: User = { roles: [{ role: "producer", prefixes: ["order."] }] };
    const entry = (operation: string) => `allow ${operation} on prefixed topic "order." from "*"`;
    assert.deepEqual(resolved(writer).acls.map(aclText), [entry("Write")]);
    const made = resolved(writer, { kafka: { autoCreateTopics: true } });
    assert.deepEqual(made.acls.map(aclText).sort(), [entry("Create"), entry("Write")]);
  });

  it("R-USR-13 have no limit with one client id where that says so, though they have one with others", () => {
    const { quotas } = resolved({
      quotas: {
        consumerRate: "10Mi",
        producerRate: "unlimited",
        clientIds: { nightly: { consumerRate: "unlimited" } },
      },
    });
    assert.deepEqual(quotas, {
      [ANY_CLIENT]: { consumer_byte_rate: 10 * 2 ** 20 },
      nightly: { consumer_byte_rate: Number.MAX_SAFE_INTEGER },
    });
  });
});
