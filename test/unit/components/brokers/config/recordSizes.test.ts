import assert from "node:assert/strict";
import { brokerProperties } from "../../../../../components/brokers/config/serverProperties.ts";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { flattenProperties } from "../../../../../kafka/properties.ts";
import { loadTestSettings } from "../../../../support/settings/load.ts";

const MIB = 2 ** 20;

describe("the brokers' maximum request size", () => {
  const limit = (config: NonNullable<SettingsInput["kafka"]>["config"], topic: object = {}) => {
    const { settings } = loadTestSettings({ kafka: { config }, topics: { items: { films: topic } } });
    return Number(new Map(flattenProperties(brokerProperties(settings))).get("socket.request.max.bytes"));
  };
  const films = { config: { "max.message.bytes": 200 * MIB } };

  it("stays at Kafka's default if the largest record fits", () => {
    assert.equal(limit({ "message.max.bytes": 50 * MIB }), 100 * MIB);
  });

  it("grows to fit the largest record that the brokers or a topic allow", () => {
    assert.equal(limit({ "message.max.bytes": 200 * MIB }), 201 * MIB);
    assert.equal(limit({}, films), 201 * MIB);
    assert.equal(limit({}, { ...films, state: "absent" }), 100 * MIB);
  });

  it("can be set in the stack file", () => {
    assert.equal(limit({ "message.max.bytes": 200 * MIB, "socket.request.max.bytes": 300 * MIB }), 300 * MIB);
  });

  it("stays within queued.max.request.bytes, and below the size that a stray TLS handshake appears to have", () => {
    assert.equal(limit({ "message.max.bytes": 200 * MIB, "queued.max.request.bytes": 150 * MIB }), 150 * MIB);
    const handshake = Buffer.from([0x16, 0x03, 0x01, 0x00]).readUInt32BE();
    const most = limit({ "message.max.bytes": 2 ** 31 - 1 });
    assert.ok(most > 300 * MIB && most < handshake, String(most));
  });
});
