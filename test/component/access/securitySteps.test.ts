/**
 * Checks the resources for Kafka nodes, the agent and applications at each step of moving a running stack from
 * plaintext to TLS with authentication.
 */

import assert from "node:assert/strict";
import { COMPONENT_TABLE } from "../../../components/index.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { reconcileCommand } from "../../../components/topics/job/index.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { readCommandInput } from "../../support/agent/commandInputs.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, type MockedRun, runWithMocks } from "../../support/mocks/world.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const FORMER = { client: { port: 9092 }, replication: { port: 9091 }, controller: { port: 9093 } };
const NEXT = { client: { port: 9192 }, replication: { port: 9191 }, controller: { port: 9193 } };
const STEPS: readonly SettingsInput[] = [
  {},
  { security: { alongside: { mode: "scram-tls", listeners: NEXT } } },
  { listeners: NEXT, security: { mode: "scram-tls", alongside: { mode: "plaintext", listeners: FORMER } } },
  { listeners: NEXT, security: { mode: "scram-tls" } },
];
const STACK: SettingsInput = {
  deletionProtection: true,
  topics: { items: { orders: {} } },
  users: { items: { app: { roles: [{ role: "producer", topics: ["orders"] }] } } },
  clients: { namespaces: { shop: {} } },
};

describe("a stack that moves from plaintext to TLS", function () {
  this.timeout(240_000);
  let worlds: MockedRun<unknown>[] = [];
  const step = (index: number) => worlds[index] ?? assert.fail();
  before(async () => {
    for (const change of STEPS) {
      const { settings } = loadTestSettings({ ...STACK, ...change });
      worlds.push(await runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS)));
    }
  });
  after(() => {
    worlds = [];
  });
  const text = (index: number, kind: string, name: string, path: string) =>
    String(inputAt(step(index).one(kind, name), path));
  const command = (index: number) => {
    const [container] = inputAt(step(index).one("Job", "topics-reconcile"), "spec.template.spec.containers") as {
      command: string[];
    }[];
    return (container?.command ?? []).join(" ");
  };

  it("exposes numeric ports on the bootstrap Service, for both modes while both are active", () => {
    const ports = [0, 1, 2, 3].map((index) =>
      (
        inputAt(step(index).one("Service", "brokers-bootstrap"), "spec.ports") as { port: number; targetPort: number }[]
      ).map(({ port, targetPort }) => [port, targetPort]),
    );
    const [former, next] = [
      [9092, 9092],
      [9192, 9192],
    ];
    assert.deepEqual(ports, [[former], [former, next], [next, former], [next]]);
  });

  it("mounts certificates and passwords into the nodes before they are used", () => {
    for (const index of [1, 2, 3]) {
      const volumes = inputAt(step(index).one("StatefulSet", "controllers-nodes"), "spec.template.spec.volumes");
      const names = (volumes as { name: string }[]).map(({ name }) => name);
      assert.ok(names.includes("secrets") && names.includes("certificates"), `step ${index}: ${names.join()}`);
    }
    assert.deepEqual(step(0).all("Certificate"), []);
  });

  it("protects the CA only from the step in which TLS becomes the main mode", () => {
    const isProtected = (index: number) => step(index).one("Certificate", "certificates-ca").options.protect;
    assert.deepEqual([1, 2, 3].map(isProtected), [false, true, true]);
  });

  it("lets the agent connect without credentials until the nodes authenticate, and has it create their users first", () => {
    const logins = [1, 2, 3].map((index) => command(index).includes("--client-config"));
    assert.deepEqual(logins, [false, true, true]);
    const sasl = (index: number) =>
      readCommandInput(reconcileCommand, step(index).one("Job", "topics-reconcile")).users?.saslEndpoint;
    assert.match(sasl(1)?.brokers ?? "", /^\S+:9192/);
    assert.equal(sasl(1)?.clientConfig, "/etc/kafka-platform/sasl-login/client.properties");
    assert.equal(sasl(2), undefined);
    const written = (index: number) =>
      Object.keys(inputAt(step(index).one("ConfigMap", "users-files"), "data") as object);
    // The users of disabled components are listed so that the Job locks them out.
    const allDisabled = loadTestSettings({ preset: "none" }).settings;
    const ofParts = COMPONENT_TABLE.flatMap(({ possibleUsers }) => possibleUsers?.(allDisabled) ?? [])
      .map((login) => `kafka-${login}`)
      .sort();
    const users = ["app", "kafka-admin", "kafka-broker", "kafka-verify", ...ofParts].sort();
    for (const index of [1, 2, 3]) assert.deepEqual(written(index).sort(), users);
  });

  it("R-USR-14 mounts into each Job only the credentials that it needs, with a dedicated user for the verify Job", () => {
    const mounted = (index: number) =>
      Object.fromEntries(
        step(index)
          .all("Job")
          .map((job) => {
            const volumes = (inputAt(job, "spec.template.spec.volumes") ?? []) as { secret?: { secretName: string } }[];
            return [job.name, volumes.flatMap(({ secret }) => secret?.secretName ?? [])];
          }),
      );
    const none = {
      "preflight-agent-image": [],
      "preflight-check": [],
      "controllers-restart": [],
      "brokers-restart": [],
      "settle-run": [],
      "verify-check": [],
      "volumes-grow": [],
    };
    const admin = ["kafka-admin"];
    const logins = {
      ...none,
      "preflight-check": admin,
      "controllers-restart": admin,
      "brokers-restart": admin,
      "settle-run": admin,
      "verify-check": ["kafka-verify"],
    };
    const users = "kafka-user-passwords";
    assert.deepEqual([0, 1, 2, 3].map(mounted), [
      { ...none, "topics-reconcile": [] },
      { ...none, "topics-reconcile": [users, "kafka-admin"] },
      { ...logins, "topics-reconcile": [users, "kafka-admin"] },
      { ...logins, "topics-reconcile": [users, "kafka-admin"] },
    ]);
  });

  it("gives users the TLS listener from the first step, and other clients the plaintext listener until it closes", () => {
    for (const index of [1, 2, 3]) {
      assert.match(text(index, "Secret", "clients-shop-user-app", "stringData[bootstrap.servers]"), /:9192$/);
      const properties = text(index, "Secret", "clients-shop-user-app", "stringData[client.properties]");
      assert.match(properties, /^bootstrap\.servers=\S+:9192\nsecurity.protocol=SASL_SSL\n/);
    }
    const shown = [0, 1, 2, 3].map((index) =>
      text(index, "Secret", "clients-shop-secret", "stringData[client.properties]"),
    );
    assert.deepEqual(
      shown.map((properties) => [/:9192/.test(properties), /security.protocol=(\w+)/.exec(properties)?.[1]]),
      [
        [false, "PLAINTEXT"],
        [false, "PLAINTEXT"],
        [false, "PLAINTEXT"],
        [true, "SASL_SSL"],
      ],
    );
  });
});
