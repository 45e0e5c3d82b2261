/** What the disk guard's pod is told and allowed. */
import assert from "node:assert/strict";
import { guardRole } from "../../components/balance/job.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { platform } from "../../stacks/platform.ts";
import { providers } from "../../stacks/provider.ts";
import { orderOf } from "../support/orders.ts";
import { load } from "../support/settings.ts";
import { PROGRAMS } from "../support/stacks.ts";
import { at, kindOf, world } from "../support/world.ts";

async function objectsOf(input: SettingsInput) {
  const { settings } = load(input);
  const { resources } = await world(() => platform(settings, providers(settings), PROGRAMS));
  return (kind: string, name: string) => {
    const found = resources.find((one) => kindOf(one) === kind && String(at(one, "metadata.name")).startsWith(name));
    assert.ok(found, `${kind} ${name}`);
    return found;
  };
}

describe("the disk guard's objects", () => {
  const claimsIn = (rules: unknown) =>
    (rules as { resources: string[]; resourceNames: string[] }[]).find(({ resources }) =>
      resources.includes("persistentvolumeclaims"),
    )?.resourceNames;

  it("let it raise the brokers' claims to kafka.storage.data, also without kafka.storage.max", async () => {
    const object = await objectsOf({ kafka: { replicas: 1, storage: { data: "50Gi" } } });
    const guard = object("Deployment", "kafka-disk-guard");
    assert.deepEqual(orderOf(guardRole, guard).declared, { claims: ["data-kafka-0"], bytes: 50 * 2 ** 30 });
    assert.deepEqual(claimsIn(at(object("Role", "kafka-balance"), "rules")), ["data-kafka-0"]);
    assert.match(JSON.stringify(at(guard, "spec.template.spec.volumes")), /serviceAccountToken/);
  });

  it("cover the claims of brokers that the next deployment may add", async () => {
    const object = await objectsOf({ kafka: { replicas: 1, storage: { data: "50Gi", max: "1Ti" } } });
    const claims = orderOf(guardRole, object("Deployment", "kafka-disk-guard")).expand?.claims;
    assert.equal(claims?.at(-1), "data-kafka-6");
    assert.deepEqual(claimsIn(at(object("Role", "kafka-balance"), "rules")), claims);
  });

  it("pass on the largest record and the producers per client id, and have a probe that no deployment waits for", async () => {
    const kafka = { config: { "message.max.bytes": "8000000" }, diskGuard: { free: 5, producersPerClientId: 2 } };
    const guard = (await objectsOf({ kafka }))("Deployment", "kafka-disk-guard");
    const { pacing, port } = orderOf(guardRole, guard);
    assert.equal(pacing?.burstBytes, 8_000_000 + 1_048_588);
    const [container] = at(guard, "spec.template.spec.containers") as {
      readinessProbe: { httpGet: { port: number } };
    }[];
    assert.equal(container?.readinessProbe.httpGet.port, port);
    assert.deepEqual(at(guard, "metadata.annotations"), { "pulumi.com/skipAwait": "true" });
  });

  it("retry the Job that removes the quotas of a guard that is off", async () => {
    const object = await objectsOf({ kafka: { diskGuard: null } });
    assert.equal(at(object("Job", "kafka-disk-guard-off"), "spec.backoffLimit"), 10);
  });
});
