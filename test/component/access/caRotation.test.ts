/** Java clients read their trust store only at startup, so each step of a CA rotation must restart them. */

import assert from "node:assert/strict";
import { listWorkloads } from "../../../components/shared/objects.ts";
import { componentSpecsForSettings } from "../../../stacks/contents.ts";
import { ALL_COMPONENTS_STACK } from "../../support/mocks/stacks.ts";

const JAVA_CLIENTS = ["kafka-connect", "kafka-mirror-maker", "schema-registry", "ksqldb", "kafka-ui"];
const STEPS = [
  { generation: 1, rotation: "done" },
  { generation: 2, rotation: "trust" },
  { generation: 2, rotation: "sign" },
  { generation: 2, rotation: "done" },
] as const;

describe("a rotation of the CA", () => {
  it("changes the pod template of every Java client of the brokers at each step", () => {
    const settings = ALL_COMPONENTS_STACK.settings();
    assert.equal(settings.security.mode, "scram-tls");
    const workloads = STEPS.flatMap((authority) => {
      const specs = componentSpecsForSettings({ ...settings, certificates: { ...settings.certificates, authority } });
      return listWorkloads(specs, "Deployment", "StatefulSet");
    });
    const distinctTemplates = (app: string) =>
      new Set(workloads.filter((workload) => workload.app === app).map(({ template }) => JSON.stringify(template)))
        .size;
    assert.deepEqual(
      JAVA_CLIENTS.map((app) => [app, distinctTemplates(app)]),
      JAVA_CLIENTS.map((app) => [app, STEPS.length]),
    );
  });
});
