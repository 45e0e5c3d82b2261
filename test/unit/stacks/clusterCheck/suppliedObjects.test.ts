/** The check that the Secrets and ConfigMaps which the stack file specifies exist. read.test.ts covers the requests. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { ClusterNeeds } from "../../../../stacks/clusterCheck/needs.ts";
import { referenceKey } from "../../../../stacks/clusterCheck/suppliedObjects.ts";
import { check } from "./support.ts";

const BASE = { preset: "none", security: { mode: "scram-tls" }, kafka: { replicas: 3 } } as const;
const mirrorWith = (secret: string) =>
  ({
    ...BASE,
    mirrorMaker: { enabled: true, clusters: { dr: { brokers: "dr:9092", secret } } },
  }) satisfies SettingsInput;
const WITH_ADDITIONS = {
  ...BASE,
  additions: {
    kafka: {
      envFrom: [{ configMapRef: { name: "flags" } }, { secretRef: { name: "extras", optional: true } }],
      env: [{ name: "AGENT_KEY", valueFrom: { secretKeyRef: { name: "agent", key: "agent" } } }],
      volumes: [{ name: "unused", secret: { secretName: "unused" } }],
    },
  },
} satisfies SettingsInput;

const allMissing = ({ suppliedObjects }: ClusterNeeds) => ({
  suppliedObjectExists: Object.fromEntries(suppliedObjects.map((object) => [referenceKey(object), false])),
});

async function listPaths(input: SettingsInput, before?: SettingsInput): Promise<string[]> {
  const problems = await check(input, allMissing, before && { before });
  return [...problems.matchAll(/\[pod-reference-missing\] ([^\s:]+)/g)].map(([, path = ""]) => path).sort();
}

describe("a Secret or a ConfigMap that the stack file specifies", () => {
  it("must exist before the deployment starts a pod that needs it", async () => {
    assert.match(
      await check(mirrorWith("dr-login"), allMissing, { before: BASE }),
      /^error .*mirrorMaker\.clusters\.dr\.secret.*kubectl -n kafka create secret generic dr-login /s,
    );
    const facts = { suppliedObjectExists: { "Secret/dr-login": true } };
    assert.equal(await check(mirrorWith("dr-login"), facts, { before: BASE }), "");
  });

  it("is checked for additions, unless the reference is optional or the volume is not mounted", async () => {
    assert.deepEqual(await listPaths(WITH_ADDITIONS, BASE), [
      "additions.kafka.envFrom[0].configMapRef.name",
      "additions.kafka.env[0].valueFrom.secretKeyRef.name",
    ]);
  });

  it("is checked for each component, except for backups, which no deployment waits for", async () => {
    const components: SettingsInput = {
      topics: { items: { orders: {} } },
      connect: {
        enabled: true,
        connectors: { copy: { class: "org.example.Sink", topics: ["orders"], secrets: { database: "shop-db" } } },
      },
      ui: { enabled: true, login: "people" },
      tieredStorage: {
        bucket: "tiered",
        region: "eu-central-1",
        secret: "s3",
        plugin: { image: "tiered-plugin:1.1.1" },
      },
      backup: { enabled: true, bucket: "backups", region: "eu-central-1", secret: "s3" },
    };
    assert.deepEqual(await listPaths({ ...BASE, ...components }), [
      "connect.connectors.copy.secrets.database",
      "tieredStorage.secret",
      "ui.login",
    ]);
  });

  it("is checked again when its pods restart, but not for other changes", async () => {
    const changeTo = (change: SettingsInput) => listPaths({ ...WITH_ADDITIONS, ...change }, WITH_ADDITIONS);
    assert.equal((await changeTo({ kafka: { replicas: 3, config: { "queued.max.requests": 600 } } })).length, 2);
    assert.deepEqual(await changeTo({ topics: { items: { orders: {} } } }), []);
  });

  it("is checked for a Job that runs again with the same pod", async () => {
    const stack: SettingsInput = {
      ...BASE,
      backup: { enabled: true, bucket: "backups", region: "eu-central-1", secret: "keys" },
      additions: { "kafka-backup": { envFrom: [{ configMapRef: { name: "proxy" } }] } },
    };
    assert.deepEqual(await listPaths({ ...stack, kafka: { replicas: 3, heap: "300m" } }, stack), [
      "additions.kafka-backup.envFrom[0].configMapRef.name",
    ]);
  });

  it("is not checked if the stack creates it", async () => {
    assert.deepEqual(await listPaths(mirrorWith("kafka-admin"), BASE), []);
    assert.deepEqual(await listPaths(mirrorWith("kafka-certificate"), BASE), []);
  });

  it("causes only a warning if its namespace does not exist yet", async () => {
    assert.match(
      await check(mirrorWith("dr-login"), (needs) => ({ ...allMissing(needs), namespaceExists: { kafka: false } })),
      /^warning .*as soon as the namespace exists/s,
    );
  });
});
