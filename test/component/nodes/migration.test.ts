/** Checks which resources each phase of the migration from ZooKeeper to KRaft registers, and in which order. */

import assert from "node:assert/strict";
import { preflightCommand } from "../../../components/rollout/job/index.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { MIGRATION_PHASES, type MigrationPhase } from "../../../kafka/coordination.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, type RecordedResource, resourceKind, runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const run = (coordination: SettingsInput["coordination"], change: SettingsInput = {}) => {
  const { settings } = loadTestSettings({
    coordination,
    kafka: { version: "3.9.2" },
    deletionProtection: true,
    ...change,
  });
  return runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
};
const phase = (at: MigrationPhase) => run({ mode: "zookeeper", phase: at });

describe("the migration from ZooKeeper to KRaft", function () {
  this.timeout(240_000);

  it("R-CRD-30 R-CRD-31 deploys the StatefulSets and the migration Job that each phase needs", async () => {
    const sets = async (made: ReturnType<typeof run>) => {
      const { all } = await made;
      const nodes = all("StatefulSet").map(
        (set) => `${set.name.replace("-nodes", "")} ${String(inputAt(set, "spec.replicas"))}`,
      );
      return [
        ...nodes.sort(),
        ...all("Job")
          .filter(({ name }) => name.startsWith("migration"))
          .map(({ name }) => name),
      ];
    };
    const [brokers, controllers, zookeeper] = ["brokers 3", "controllers 3", "zookeeper 3"];
    assert.deepEqual(await sets(phase("zookeeper")), [brokers, zookeeper]);
    assert.deepEqual(await sets(phase("controllers")), [brokers, controllers, zookeeper]);
    assert.deepEqual(await sets(phase("dual-write")), [brokers, controllers, zookeeper, "migration-step"]);
    assert.deepEqual(await sets(phase("brokers-kraft")), [brokers, controllers, zookeeper]);
    assert.deepEqual(await sets(phase("kraft")), [brokers, controllers, zookeeper]);
    assert.deepEqual(await sets(run({ mode: "kraft" })), [brokers, controllers]);
    assert.deepEqual(await sets(phase("rollback")), [brokers, "controllers 0", zookeeper, "migration-step"]);
  });

  it("R-CRD-31 passes the phase to the preflight Job, which checks that the brokers are ready for it", async () => {
    const asked = async (made: ReturnType<typeof run>) =>
      readCommandInput(preflightCommand, (await made).one("Job", "preflight-check")).phase;
    for (const name of MIGRATION_PHASES) assert.equal(await asked(phase(name)), name);
    assert.equal(await asked(run({ mode: "kraft" })), null);
  });

  it("changes only the StatefulSet that a phase concerns", async () => {
    const made = new Map<string, string[]>();
    for (const at of ["zookeeper", "controllers", "dual-write", "brokers-kraft", "kraft"] as const) {
      made.set(at, await templates(phase(at)));
    }
    made.set("done", await templates(run({ mode: "kraft" })));
    const changes = [...made].map(([at, [brokers, controllers, ensemble]], index, all) => {
      const [, before = []] = all[index - 1] ?? [];
      const rolled = [brokers !== before[0], controllers !== before[1], ensemble !== before[2]];
      return [at, ...["brokers", "controllers", "ensemble"].filter((_, which) => rolled[which])];
    });
    assert.deepEqual(changes.slice(1), [
      ["controllers", "controllers"],
      ["dual-write", "brokers"],
      ["brokers-kraft", "brokers"],
      ["kraft", "controllers"],
      ["done", "ensemble"],
    ]);
  });

  it("R-CRD-33 rolls back by stopping the controllers, returning control to ZooKeeper, then rolling the brokers", async () => {
    const { one, resources } = await phase("rollback");
    const step = one("Job", "migration-step");
    // A component and its children are registered only after all of the component's dependencies.
    const after = (component: RecordedResource, earlier: RecordedResource) => {
      assert.ok(component.options.dependsOn.includes(earlier.urn), component.name);
    };
    after(one("KafkaMigrationStep"), one("StatefulSet", "controllers-nodes"));
    after(one("KafkaBrokers"), step);
    assert.match(JSON.stringify(inputAt(step, "spec.template.spec.containers")), /deleteall \$chroot\/migration/);
    assert.ok(
      resources.some(
        (resource) => resourceKind(resource) === "ServiceAccount" && resource.name === "migration-account",
      ),
    );
  });

  it("waits for the metadata copy after the brokers have rolled and before the topics are reconciled", async () => {
    const { one } = await phase("dual-write");
    assert.ok(one("KafkaMigrationStep").options.dependsOn.includes(one("StatefulSet", "brokers-nodes").urn));
    assert.ok(one("KafkaTopics").options.dependsOn.includes(one("Job", "migration-step").urn));
  });

  it("unprotects only the StatefulSet that the next phase may delete", async () => {
    const free = async (made: ReturnType<typeof run>) =>
      (await made)
        .all("StatefulSet")
        .filter(({ options }) => !options.protect)
        .map(({ name, inputs }) => [name, (inputs as { metadata: { annotations: object } }).metadata.annotations]);
    assert.deepEqual(await free(phase("dual-write")), []);
    assert.deepEqual(await free(phase("brokers-kraft")), []);
    for (const [at, name] of [
      ["controllers", "controllers-nodes"],
      ["rollback", "controllers-nodes"],
      ["kraft", "zookeeper-nodes"],
    ] as const) {
      const [only, ...others] = await free(phase(at));
      assert.deepEqual([only?.[0], others], [name, []]);
      // Orphaned pods would continue to vote.
      assert.match(JSON.stringify(only?.[1]), /"pulumi\.com\/deletionPropagationPolicy":"background"/);
    }
  });

  it("R-TLS-02 mounts the brokers' certificate into the migration Job if TLS is enabled", async () => {
    for (const phase of ["dual-write", "rollback"] as const) {
      const { one } = await run({ mode: "zookeeper", phase }, { security: { mode: "scram-tls" } });
      const job = one("Job", "migration-step");
      const volumes = JSON.stringify(inputAt(job, "spec.template.spec.volumes"));
      assert.match(volumes, /"kafka-certificate"/, phase);
      assert.match(
        JSON.stringify(inputAt(job, "spec.template.spec.containers")),
        /"\/run\/secrets\/kafka-platform\/certificates"/,
      );
    }
    const { one } = await phase("dual-write");
    assert.doesNotMatch(JSON.stringify(inputAt(one("Job", "migration-step"), "spec")), /certificates/);
  });

  it("R-TLS-06 issues ZooKeeper a certificate before it starts, for the names that brokers and members connect to", async () => {
    const { one, all } = await run({ mode: "zookeeper" }, { security: { mode: "scram-tls" } });
    const certificate = one("Certificate", "certificates-zookeeper");
    const names = inputAt(certificate, "spec.dnsNames") as string[];
    for (const name of ["*.zookeeper.kafka.svc.cluster.local", "zookeeper-2.zookeeper", "zookeeper-client.kafka.svc"])
      assert.ok(names.includes(name), name);
    assert.ok(one("ZooKeeperEnsemble").options.dependsOn.includes(certificate.urn));
    assert.equal(all("Certificate").filter(({ name }) => name === "certificates-controllers").length, 0);
    const onKRaft = (await run({ mode: "kraft" }, { security: { mode: "scram-tls" } })).all("Certificate");
    assert.deepEqual(
      onKRaft.filter(({ name }) => name === "certificates-zookeeper"),
      [],
    );
  });

  it("R-CRD-31 reports the next phase and the point of no return in the outputs", async () => {
    const { result } = await phase("brokers-kraft");
    assert.match(result.migration ?? "", /next coordination\.phase=kraft, the point of no return/);
    assert.equal((await run({ mode: "kraft" })).result.migration, undefined);
  });
});

/**
 * Returns the pod templates of the brokers, the controllers and ZooKeeper as text. The text is empty if the StatefulSet
 * does not exist.
 */
async function templates(made: ReturnType<typeof run>): Promise<string[]> {
  const { all } = await made;
  return ["brokers-nodes", "controllers-nodes", "zookeeper-nodes"].map((name) => {
    const set = all("StatefulSet").find((one) => one.name === name);
    return set ? JSON.stringify(inputAt(set, "spec.template")) : "";
  });
}
