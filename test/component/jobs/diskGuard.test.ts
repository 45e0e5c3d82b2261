/** Tests the configuration and the permissions of the disk guard's pod. */
import assert from "node:assert/strict";
import { diskGuardCommand } from "../../../components/balance/job/index.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, resourceKind, runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

async function objectsOf(input: SettingsInput) {
  const { settings } = loadTestSettings(input);
  const { resources } = await runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
  return (kind: string, name: string) => {
    const found = resources.find(
      (one) => resourceKind(one) === kind && String(inputAt(one, "metadata.name")).startsWith(name),
    );
    assert.ok(found, `${kind} ${name}`);
    return found;
  };
}

describe("the disk guard's objects", () => {
  const claimsIn = (rules: unknown) =>
    (rules as { resources: string[]; resourceNames: string[] }[]).find(({ resources }) =>
      resources.includes("persistentvolumeclaims"),
    )?.resourceNames;

  it("let it expand the brokers' claims to kafka.storage.data, even without kafka.storage.max", async () => {
    const object = await objectsOf({ kafka: { replicas: 1, storage: { data: "50Gi" } } });
    const guard = object("Deployment", "kafka-disk-guard");
    assert.deepEqual(readCommandInput(diskGuardCommand, guard).declared, {
      claims: ["data-kafka-0"],
      bytes: 50 * 2 ** 30,
    });
    assert.deepEqual(claimsIn(inputAt(object("Role", "kafka-balance"), "rules")), ["data-kafka-0"]);
    assert.match(JSON.stringify(inputAt(guard, "spec.template.spec.volumes")), /serviceAccountToken/);
  });

  it("cover the claims of brokers that the next deployment may add", async () => {
    const object = await objectsOf({ kafka: { replicas: 1, storage: { data: "50Gi", max: "1Ti" } } });
    const claims = readCommandInput(diskGuardCommand, object("Deployment", "kafka-disk-guard")).expand?.claims;
    assert.equal(claims?.at(-1), "data-kafka-6");
    assert.deepEqual(claimsIn(inputAt(object("Role", "kafka-balance"), "rules")), claims);
  });

  it("size the burst for the largest record and the producers per client id, and have a readiness probe that no deployment waits for", async () => {
    const kafka = { config: { "message.max.bytes": "8000000" }, diskGuard: { free: 5, producersPerClientId: 2 } };
    const guard = (await objectsOf({ kafka }))("Deployment", "kafka-disk-guard");
    const { pacing, port } = readCommandInput(diskGuardCommand, guard);
    // One producer sends the largest record, and the second sends a record of Kafka's default maximum size.
    assert.equal(pacing?.burstBytes, 8_000_000 + 1_048_588);
    const [container] = inputAt(guard, "spec.template.spec.containers") as {
      readinessProbe: { httpGet: { port: number } };
    }[];
    assert.equal(container?.readinessProbe.httpGet.port, port);
    assert.deepEqual(inputAt(guard, "metadata.annotations"), { "pulumi.com/skipAwait": "true" });
  });

  it("retry the Job that removes the quotas of a disabled guard", async () => {
    const object = await objectsOf({ kafka: { diskGuard: null } });
    assert.equal(inputAt(object("Job", "kafka-disk-guard-off"), "spec.backoffLimit"), 10);
  });
});
