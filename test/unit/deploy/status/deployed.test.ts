import assert from "node:assert/strict";
import { listPlatformObjects } from "../../../../deploy/status/deployed.ts";
import type { ExportedResource } from "../../../../deploy/status/pulumiState.ts";

const SERVICE_TYPE = "kubernetes:core/v1:Service";
const service = (parentTypes: string, name: string): ExportedResource => ({
  urn: `urn:pulumi:shop::kafka-platform::${parentTypes}${SERVICE_TYPE}::${name}`,
  type: SERVICE_TYPE,
  id: `kafka/${name}`,
});

describe("the deployed objects that status looks for", () => {
  it("exclude a custom program's other resources, which may be in another Kubernetes cluster", () => {
    const resources = [
      service("kafka:index:KafkaBrokers$", "kafka"),
      service("", "application"),
      service("kafka-platform:index:KafkaPlatform$kafka:index:KafkaBrokers$", "standby"),
    ];
    assert.deepEqual(listPlatformObjects(resources), [{ kind: "Service", namespace: "kafka", name: "kafka" }]);
  });
});
