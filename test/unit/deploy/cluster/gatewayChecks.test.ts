import assert from "node:assert/strict";
import { describeRouteRejection, type TlsRoute } from "../../../../deploy/cluster/rejectedRoutes.ts";

describe("the explanation of a rejected TLSRoute", () => {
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

  it("is empty if the Gateway accepts the route", () => {
    assert.deepEqual(describeRouteRejection(route({ Accepted: "Accepted", ResolvedRefs: "ResolvedRefs" })), []);
  });

  it("gives the gateway's reason and the remedy", () => {
    assert.deepEqual(
      describeRouteRejection(route({ ResolvedRefs: "BackendNotFound", Accepted: "NotAllowedByListeners" })),
      [
        "Gateway gateways/edge refuses TLSRoute kafka/kafka-0-external: NotAllowedByListeners. The allowedRoutes of the Gateway's listener must admit TLSRoutes from this namespace.",
      ],
    );
    assert.match(
      describeRouteRejection(route({ Accepted: "Accepted", ResolvedRefs: "BackendNotFound" })).join(),
      /BackendNotFound.*--refresh/,
    );
    assert.match(describeRouteRejection(route({ Accepted: "UnsupportedValue" })).join(), /: UnsupportedValue\.$/);
  });

  it("reports that no controller has answered if the status is missing or from a previous Gateway", () => {
    const { metadata, spec } = route({});
    for (const one of [{ metadata, spec }, route({ Accepted: "Accepted" }, { ...edge, name: "former" })])
      assert.match(describeRouteRejection(one).join(), /^No controller has answered .* Gateway gateways\/edge exists/);
  });
});
