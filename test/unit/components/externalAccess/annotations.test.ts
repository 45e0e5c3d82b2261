/** The placeholders in the annotations of external Services and routes. */
import assert from "node:assert/strict";
import { externalAccessObjects } from "../../../../components/externalAccess/objects.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const HOSTNAME = "external-dns.kubernetes.io/hostname";

/** Returns the annotation's value for the bootstrap address and two brokers. */
function valuesOf(key: string, value: string, access: SettingsInput["externalAccess"] = {}): unknown[] {
  const { settings } = loadTestSettings({
    security: { mode: "scram-tls" },
    externalAccess: {
      enabled: true,
      hostTemplate: "b{id}.corp.test",
      bootstrapHost: "kafka.corp.test",
      annotations: { [key]: value },
      ...access,
    },
  });
  const brokers = [0, 1].map((id) => ({ id, pod: `kafka-${id}` }));
  const args = { labels: {}, bootstrap: "kafka", brokers, selector: {} };
  return externalAccessObjects(settings.externalAccess, args)
    .filter(({ kind }) => kind === (access.type === "gateway" ? "CustomResource" : "Service"))
    .map((object) => getAtPath(object, ["annotations", key]));
}

describe("{id} in external annotations", () => {
  it("is the broker's id, and `bootstrap` for the bootstrap Service", () => {
    const names = ["shop-bootstrap", "shop-0", "shop-1"];
    assert.deepEqual(valuesOf("service.beta.kubernetes.io/aws-load-balancer-name", "shop-{id}"), names);
    assert.deepEqual(valuesOf("team", "shop-{id}", { type: "gateway", gateway: { name: "edge" } }), names);
  });

  it("gives the bootstrap Service its own host in place of the host template", () => {
    assert.deepEqual(valuesOf(HOSTNAME, "b{id}.corp.test"), ["kafka.corp.test", "b0.corp.test", "b1.corp.test"]);
    assert.equal(valuesOf(HOSTNAME, "b{id}.corp.test", { bootstrapHost: null })[0], undefined);
  });

  it("invents no host and no address for the bootstrap Service", () => {
    assert.deepEqual(valuesOf(HOSTNAME, "b{id}.other.test"), [undefined, "b0.other.test", "b1.other.test"]);
    assert.deepEqual(valuesOf("metallb.io/loadBalancerIPs", "10.0.0.1{id}"), [undefined, "10.0.0.10", "10.0.0.11"]);
  });

  it("is left alone in the templates of other tools", () => {
    for (const text of ["{{id}}", `$\{id}`]) assert.deepEqual(valuesOf("note", text), [text, text, text]);
  });
});
