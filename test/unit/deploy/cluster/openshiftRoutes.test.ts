import assert from "node:assert/strict";
import { describeUnadmittedRoute } from "../../../../deploy/cluster/network/openshiftRoutes.ts";

describe("the explanation of an OpenShift Route that is not admitted", () => {
  const host = "b0.apps.corp.test";
  const admitted = { host, routerName: "internal", conditions: [{ type: "Admitted", status: "True" }] };
  const rejected = {
    host,
    routerName: "default",
    conditions: [
      { type: "UnservableInFutureVersions", status: "True" },
      { type: "Admitted", status: "False", reason: "HostAlreadyClaimed", message: "taken" },
    ],
  };
  const explain = (ingress: (typeof admitted)[] | null): string =>
    describeUnadmittedRoute({
      metadata: { namespace: "kafka", name: host },
      spec: { host },
      status: { ingress },
    }).join("\n");

  it("is empty if any router has admitted the Route", () => {
    assert.equal(explain([rejected, admitted]), "");
  });

  it("gives the router's reason and the remedy", () => {
    assert.match(
      explain([rejected]),
      /^Router default rejects Route kafka\/b0\.apps\.corp\.test: HostAlreadyClaimed \(taken\)\. An older Route/,
    );
  });

  it("reports that no router has answered if the status is empty or is for another host", () => {
    for (const ingress of [null, [{ ...admitted, host: "old.apps.corp.test" }]])
      assert.match(explain(ingress), /^No router has answered .*routeLabels/);
  });
});
