import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { describeRouteRejection, type TlsRoute } from "../../../../deploy/cluster/rejectedRoutes.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { assertGatewayApiInstalled } from "../../../../stacks/state/rules/gatewayApi.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

describe("why a route is refused", () => {
  const edge = { name: "edge", namespace: "gateways" };
  const route = (conditions: Record<string, string>, parentRef = edge): TlsRoute => ({
    metadata: { namespace: "kafka", name: "kafka-0-external" },
    spec: { parentRefs: [edge] },
    status: {
      parents: [
        {
          parentRef,
          conditions: Object.entries(conditions).map(([type, reason]) => ({
            type,
            reason,
            status: type === reason ? "True" : "False",
          })),
        },
      ],
    },
  });

  it("says nothing of one that works", () => {
    assert.deepEqual(describeRouteRejection(route({ Accepted: "Accepted", ResolvedRefs: "ResolvedRefs" })), []);
  });

  it("gives the gateway's reason and the remedy", () => {
    assert.deepEqual(
      describeRouteRejection(route({ ResolvedRefs: "BackendNotFound", Accepted: "NotAllowedByListeners" })),
      [
        "Gateway gateways/edge refuses TLSRoute kafka/kafka-0-external: NotAllowedByListeners. The allowedRoutes of its listener have to admit TLSRoutes of this namespace.",
      ],
    );
    assert.match(
      describeRouteRejection(route({ Accepted: "Accepted", ResolvedRefs: "BackendNotFound" })).join(),
      /BackendNotFound.*--refresh/,
    );
    assert.match(describeRouteRejection(route({ Accepted: "UnsupportedValue" })).join(), /: UnsupportedValue\.$/);
  });

  it("doesn't take silence, or the answer of a former Gateway, for acceptance", () => {
    const { metadata, spec } = route({});
    for (const one of [{ metadata, spec }, route({ Accepted: "Accepted" }, { ...edge, name: "former" })])
      assert.match(describeRouteRejection(one).join(), /^No controller has answered .* Gateway gateways\/edge exists/);
  });
});

describe("a cluster without TLSRoute v1", () => {
  const settings = (gateway: NonNullable<SettingsInput["externalAccess"]>["gateway"] = { name: "edge" }) =>
    loadTestSettings({
      security: { mode: "scram-tls" },
      externalAccess: { enabled: true, gateway, hostTemplate: "b{id}.corp.test", bootstrapHost: "kafka.corp.test" },
    }).settings;
  const serves =
    (...resources: string[]) =>
    () =>
      Promise.resolve(resources);

  it("refuses the first routes of a stack, new or running", async () => {
    await assert.rejects(
      assertGatewayApiInstalled({}, settings(), serves()),
      /\[gateway-api-missing\].*no Gateway API.*1\.5 or later/,
    );
    const running = { applied: flattenAppliedSettings(settings(null)) };
    await assert.rejects(
      assertGatewayApiInstalled(running, settings(), serves("gateways", "httproutes")),
      /has no TLSRoute v1/,
    );
    await assertGatewayApiInstalled(running, settings(), serves("gateways", "tlsroutes"));
  });

  it("is of no concern to a stack without routes, or with the same as before", async () => {
    await assertGatewayApiInstalled({}, settings(null), serves());
    await assertGatewayApiInstalled({ applied: flattenAppliedSettings(settings()) }, settings(), serves());
  });
});
