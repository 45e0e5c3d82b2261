/** External access for brokers whose ids have gaps. */

import assert from "node:assert/strict";
import type { RolloutState } from "../../../../components/context.ts";
import { externalAccessObjects } from "../../../../components/externalAccess/objects.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { filterByKind, type PlatformObject } from "../../../../components/shared/objects.ts";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { listBrokerPods } from "../../../../kafka/brokers/ids.ts";
import { platformComponentSpecs } from "../../../../stacks/contents.ts";
import { createPlatformContext } from "../../../../stacks/context.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";
import { settingsProblems } from "../../../support/settings/load.ts";

type Access = SettingsInput["externalAccess"];

const stackWith = (access: Access, replicas = 2): SettingsInput => ({
  preset: "none",
  environment: "dev",
  controllers: { mode: "dedicated" },
  kafka: { replicas, pools: { a: { firstId: 10, replicas: 2 }, b: { firstId: 30, replicas: 1 } } },
  security: { mode: "scram-tls" },
  externalAccess: { enabled: true, hostTemplate: "b{id}.corp.test", bootstrapHost: "kafka.corp.test", ...access },
});

const findingsOf = (rule: string, input: SettingsInput): string[] =>
  settingsProblems(input)
    .filter((problem) => problem.rule === rule)
    .map(({ path, found }) => `${path}: ${found}`);

/** Returns `brokerAnnotations` with an annotation for each of these ids. */
const entriesFor = (ids: readonly number[]): Record<string, string>[] =>
  Array.from({ length: Math.max(...ids) + 1 }, (_, id) => (ids.includes(id) ? { address: `eip-${id}` } : {}));

const nodePorts = (first: number, bootstrap: number | null = null): Access => ({
  type: "nodePort",
  nodePorts: { first, bootstrap },
});

function objectsOf(input: SettingsInput, rollout: RolloutState = { number: 2 }): PlatformObject[] {
  const programs = {
    agent: { code: "", digest: "0".repeat(64) },
    sidecar: { code: "" },
    fetcher: { code: "" },
    reporter: "",
  };
  return platformComponentSpecs(createPlatformContext(uncheckedSettings(input), programs, rollout));
}

describe("external access with pools", () => {
  it("gives a broker the Service, port, host and annotations of its id, whether or not the default pool is empty", () => {
    for (const replicas of [2, 0]) {
      const annotations = { annotations: { host: "{host}" }, brokerAnnotations: entriesFor([10, 11, 30]) };
      const settings = uncheckedSettings(stackWith({ ...nodePorts(30_100), ...annotations }, replicas));
      const args = { labels: {}, bootstrap: "kafka", brokers: listBrokerPods(settings), selector: {} };
      const service = externalAccessObjects(settings.externalAccess, args).find(
        ({ id }) => id === "external-broker-11",
      );
      const read = (...path: (string | number)[]): unknown => getAtPath(service, path);
      assert.equal(read("name"), "kafka-a-1-external");
      assert.deepEqual(read("body", "spec", "selector"), { "statefulset.kubernetes.io/pod-name": "kafka-a-1" });
      assert.equal(read("body", "spec", "ports", 0, "nodePort"), 30_111);
      assert.deepEqual([read("annotations", "host"), read("annotations", "address")], ["b11.corp.test", "eip-11"]);
    }
  });

  it("makes a pool's brokers advertise the node ports of their Services", () => {
    const objects = objectsOf(stackWith(nodePorts(30_100)));
    const service = filterByKind(objects, "Service").find(({ name }) => name === "kafka-a-1-external");
    const config = filterByKind(objects, "ConfigMap").find(({ name }) => name === "kafka-a-config");
    assert.equal(getAtPath(service, ["body", "spec", "ports", 0, "nodePort"]), 30_111);
    assert.match(JSON.stringify(config), /\$\(\(30110 \+ ordinal\)\)/);
  });

  it("keeps the route of a broker that leaves, and its host in both certificates", () => {
    const certificate = { issuer: { name: "public", kind: "ClusterIssuer" } } as const;
    const input = stackWith({ type: "gateway", gateway: { name: "edge" }, certificate });
    const kindsWithHost = (rollout?: RolloutState): unknown[] =>
      filterByKind(objectsOf(input, rollout), "CustomResource")
        .filter(({ body }) => JSON.stringify(body).includes('"b31.corp.test"'))
        .map(({ body }) => body.kind);
    assert.deepEqual(kindsWithHost(), []);
    const leavingBrokers = [{ id: 31, pod: "kafka-b-1" }];
    assert.deepEqual(kindsWithHost({ number: 2, leavingBrokers }), ["Certificate", "Certificate", "TLSRoute"]);
  });

  it("checks the node port of the highest id against the range", () => {
    assert.deepEqual(findingsOf("external-node-port", stackWith(nodePorts(32_737))), []);
    assert.deepEqual(findingsOf("external-node-port", stackWith(nodePorts(32_738))), [
      "externalAccess.nodePorts.first: 32738, 32739, 32748, 32749, 32768 (32738 plus each broker's id)",
    ]);
  });

  it("allows the bootstrap port in a gap between pools, but not on a pool's broker", () => {
    assert.deepEqual(findingsOf("external-node-port", stackWith(nodePorts(30_100, 30_105))), []);
    const [finding] = findingsOf("external-node-port", stackWith(nodePorts(30_100, 30_130)));
    assert.match(finding ?? "", /^externalAccess\.nodePorts\.bootstrap: 30130, /);
  });

  it("finds a bootstrap host that is also the host of a pool's broker", () => {
    const access = { type: "gateway", gateway: { name: "edge" }, bootstrapHost: "b30.corp.test" } as const;
    const problems = settingsProblems(stackWith(access));
    assert.ok(problems.some(({ expected }) => expected.startsWith("a unique name")));
  });

  it("finds a host that an additional listener shares with a pool's broker", () => {
    const office = { type: "loadBalancer", port: 9095, hostTemplate: "o{id}.corp.test" } as const;
    const input = { ...stackWith({ bootstrapHost: "o11.corp.test" }), listeners: { additional: { office } } };
    assert.match(findingsOf("listener-host-shared", input).join(), /office\.hostTemplate: "o11\.corp\.test"/);
  });

  it("expects individual annotations at the positions of the ids", () => {
    const check = (ids: readonly number[]): string[] =>
      ["external-broker-annotations", "external-broker-annotations-extra"].flatMap((rule) =>
        findingsOf(rule, stackWith({ brokerAnnotations: entriesFor(ids) }, 0)),
      );
    assert.deepEqual(check([10, 11, 30]), []);
    assert.deepEqual(check([0, 1, 2]), [
      "externalAccess.brokerAnnotations: no entry for ids 10, 11, 30",
      "externalAccess.brokerAnnotations: annotations for ids 0, 1, 2, which no broker has",
    ]);
  });

  it("suggests a shorter name for a pool whose Services on an additional listener get too long a name", () => {
    const problemsWith = (pool: string) =>
      settingsProblems({
        ...stackWith({}),
        kafka: { replicas: 2, pools: { [pool]: { firstId: 10, replicas: 2 } } },
        listeners: { additional: { office: { type: "loadBalancer", port: 9095, hostTemplate: "b{id}.office.test" } } },
      }).filter(({ severity }) => severity === "error");
    assert.match(
      problemsWith("p".repeat(40))[0]?.remedy ?? "",
      /^if pool p+ is new, shorten its name to 39 characters/,
    );
    assert.deepEqual(problemsWith("p".repeat(39)), []);
  });
});
