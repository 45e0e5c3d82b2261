/** Which operations are allowed for which state and cluster. test/clouds/wrongCluster.test.ts runs the real engine. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { SettingsInput } from "../../../components/schema.ts";
import { appSelector, platformLabels } from "../../../components/shared/labels.ts";
import { SettingsError } from "../../../components/shared/settings/problem.ts";
import {
  REQUEST_SERVER_APP,
  REQUEST_SERVER_CONFIG_FILE,
  requestServerName,
} from "../../../components/teams/request/serving.ts";
import { buildRequestServerConfig } from "../../../components/teams/serverConfig.ts";
import { assertStoredClusterIsOwn, type ClusterGuardOptions } from "../../../deploy/engine/clusterGuard.ts";
import { RefusedByRuleError } from "../../../deploy/engine/errors.ts";
import { createClusterLookups } from "../../../stacks/embedding/lookups.ts";
import { assertOwnCluster } from "../../../stacks/ownership/deployment.ts";
import { CLUSTER_IS_SELECTED_ENV, findContextWarnings } from "../../../stacks/ownership/fixedContext.ts";
import { mayOverwriteFields } from "../../../stacks/provider.ts";
import { formatAppliedValues } from "../../../stacks/state/appliedSettings.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const ROOT = "urn:pulumi:dev::shop::";
const NAMED = `${ROOT}kafka-platform:index:KafkaPlatform$`;
const [SECRET_SIGNATURE, SECRET_MARKER] = ["4dabf18193072939515e22adb298388d", "1b47061264138c4ac30d75fd1eb44270"];

/** Returns the objects of a platform. The owner's name serves as cluster id and in each uid. */
function objectsOf(
  owner: string,
  { environment = "dev", brokers = "kafka", namespace = "kafka", clusterId = owner } = {},
) {
  const object = (kind: string, name: string, body: object = {}, place = namespace, app = "kafka") => ({
    kind,
    metadata: {
      name,
      namespace: place,
      uid: `${owner}-${kind}-${name}`,
      labels: platformLabels(app, { system: "none", environment }),
    },
    ...body,
  });
  const claim = object("PersistentVolumeClaim", `data-${brokers}-0`);
  const containers = [{ name: "kafka", env: [{ name: "CLUSTER_ID", value: clusterId }] }];
  return {
    namespace: object("Namespace", namespace, {}, ""),
    set: object("StatefulSet", brokers, { spec: { template: { spec: { containers } } } }),
    zookeeper: object("StatefulSet", "zookeeper", {}, namespace, "zookeeper"),
    service: object("Service", brokers),
    // A claim has only the labels of its StatefulSet's selector.
    claim: { ...claim, metadata: { ...claim.metadata, labels: appSelector("kafka") } },
    secret: object("Secret", `${brokers}-identity`, { data: { "cluster-id": btoa(clusterId) } }),
    client: object(
      "ConfigMap",
      "kafka-client",
      { data: { KAFKA_BOOTSTRAP_SERVERS: `kafka.${namespace}.svc:9092` } },
      "apps",
    ),
  };
}
type Objects = ReturnType<typeof objectsOf>;
type LiveObject = Objects["set"];
type Resource = { urn: string; type?: string; external?: boolean; inputs?: object; outputs?: Record<string, unknown> };

function stateOf(objects: Objects, clusterId: string, name?: string) {
  const urn = (type: string, id: string): string =>
    name === undefined ? `${ROOT}${type}::${id}` : `${NAMED}${type}::${name}-${id}`;
  const child = (component: string, id: string, outputs: LiveObject): Resource => ({
    urn: urn(
      `kafka:index:${component}$kubernetes:${outputs.kind === "StatefulSet" ? "apps" : "core"}/v1:${outputs.kind}`,
      id,
    ),
    outputs,
  });
  const owner =
    name === undefined ? { urn: "stack", type: "pulumi:pulumi:Stack" } : { urn: `${NAMED.slice(0, -1)}::${name}` };
  return {
    outputs: { ...owner, outputs: { clusterId, appliedShape: formatAppliedValues({ environment: '"dev"' }) } },
    provider: { urn: urn("pulumi:providers:kubernetes", "kubernetes"), inputs: { kubeconfig: "" } },
    id: {
      urn: urn("kafka:index:KafkaClusterId$random:index/randomId:RandomId", "cluster-id"),
      outputs: { b64Url: clusterId },
    },
    secret: { urn: urn("kubernetes:core/v1:SecretPatch", "identity"), outputs: objects.secret },
    namespace: child("KafkaNamespace", "namespace-namespace", objects.namespace),
    set: child("KafkaBrokers", "kafka-pods", objects.set),
    service: child("KafkaBrokers", "kafka-service", objects.service),
    client: child("KafkaClients", "clients-apps-config", objects.client),
  } satisfies Record<string, Resource>;
}

const without = <T extends object>(all: T, ...keys: (keyof T)[]): T[keyof T][] =>
  (Object.keys(all) as (keyof T)[]).filter((key) => !keys.includes(key)).map((key) => all[key]);

describe("the check that a cluster is the stack's own", () => {
  let live: readonly LiveObject[] | "forbidden" = [];
  let authorization: string | undefined;
  const server = createServer((request, response) => {
    authorization = request.headers.authorization;
    const send = (code: number, body: object = { kind: "Status" }) =>
      response.writeHead(code, { "content-type": "application/json" }).end(JSON.stringify(body));
    if (live === "forbidden") return send(403);
    const { pathname, searchParams } = new URL(request.url ?? "", "http://127.0.0.1");
    const parts = pathname.split("/namespaces/")[1]?.split("/") ?? [];
    const selector = searchParams.get("labelSelector")?.split(",") ?? [];
    const isSelected = (labels: object): boolean =>
      selector.every((term) => Object.entries(labels).some((label) => label.join("=") === term));
    const [namespace, plural, name] = parts.length === 1 ? ["", "namespaces", ...parts] : parts;
    const items = live.filter(
      ({ kind, metadata }) =>
        `${kind.toLowerCase()}s` === plural && metadata.namespace === namespace && isSelected(metadata.labels),
    );
    const body = name === undefined ? { items } : items.find(({ metadata }) => metadata.name === name);
    return send(body ? 200 : 404, body);
  });
  before(() => once(server.listen(0, "127.0.0.1"), "listening"));
  after(() => {
    server.close().closeAllConnections();
  });

  const kubeconfig = (user: object = {}): string =>
    JSON.stringify({
      apiVersion: "v1",
      kind: "Config",
      clusters: [
        {
          name: "test",
          cluster: {
            server: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
            "insecure-skip-tls-verify": true,
          },
        },
      ],
      users: [{ name: "test", user }],
      contexts: ["first", "second"].map((name) => ({ name, context: { cluster: "test", user: "test" } })),
      "current-context": "first",
    });
  const settingsWith = (more: SettingsInput = {}) =>
    loadTestSettings({ preset: "none", environment: "dev", kubernetes: { kubeconfig: kubeconfig() }, ...more })
      .settings;
  const refusedRule = (error: unknown): string => {
    if (!(error instanceof RefusedByRuleError || error instanceof SettingsError)) throw error;
    return error.problems.map(({ rule }) => rule).join();
  };

  function guard(
    operation: "destroy" | "refresh" | "up",
    resources: Resource[],
    options: ClusterGuardOptions & { refresh?: boolean } = {},
  ) {
    const stack = { exportStack: () => Promise.resolve({ version: 3, deployment: { resources } }) };
    const env = { KUBECONFIG: kubeconfig(), ...options.env };
    return assertStoredClusterIsOwn("dev", stack, operation, { ...options, env }).then(() => "ok", refusedRule);
  }
  function check(resources: Resource[], more?: SettingsInput) {
    const outputs = resources.find(({ urn }) => urn === "stack")?.outputs ?? {};
    const state = { outputs, resources: Object.fromEntries(resources.map((resource) => [resource.urn, resource])) };
    const { findOccupants } = createClusterLookups(undefined, {});
    return assertOwnCluster(state, { name: undefined, urnStart: ROOT }, settingsWith(more), findOccupants, true);
  }
  const deploy = (resources: Resource[], more?: SettingsInput) =>
    check(resources, more).then((warnings) => (warnings.length > 0 ? "warns" : "ok"), refusedRule);

  const [own, twin] = [objectsOf("own"), objectsOf("twin")];
  const prod = objectsOf("prod", { environment: "prod" });
  const renamed = objectsOf("renamed", { brokers: "kafka-a" });
  const helmClaim = {
    ...renamed.claim,
    metadata: { ...renamed.claim.metadata, labels: { app: "kafka", release: "old" } },
  };
  const state = stateOf(own, "own");
  const [deployed, unfinished, fresh] = [without(state), without(state, "outputs"), [state.provider, state.id]];
  const [WRONG, ABSENT, RUNS] = ["wrong-cluster", "stack-not-in-cluster", "platform-runs-already"];

  const CASES: [what: string, state: Resource[], live: LiveObject[], up: string, destroy: string][] = [
    ["its own Kafka", deployed, without(own), "ok", "ok"],
    ["its own Kafka, restored with new uids", deployed, without(objectsOf("copy", { clusterId: "own" })), "ok", "ok"],
    [
      "its own objects without StatefulSet and Secret",
      deployed,
      without(own, "set", "zookeeper", "secret"),
      "ok",
      "ok",
    ],
    ["its own Kafka, after `pulumi refresh` elsewhere", without(stateOf(prod, "own")), without(own), "ok", "ok"],
    ["its own client namespace only", deployed, [own.client], "ok", "ok"],
    ["its own Kafka in a shared namespace", deployed, [...without(own), renamed.set], "ok", WRONG],
    ["a stale identity Secret without volumes", deployed, [own.namespace, twin.secret], "ok", "ok"],
    ["another Kafka", deployed, without(twin), WRONG, WRONG],
    ["another Kafka that `pulumi refresh` has read", without(stateOf(twin, "own")), without(twin), WRONG, WRONG],
    [
      "another Kafka with a copied id",
      deployed,
      without(objectsOf("prod", { environment: "prod", clusterId: "own" })),
      WRONG,
      WRONG,
    ],
    ["another Kafka with other names", deployed, without(renamed), WRONG, WRONG],
    ["another ZooKeeper", deployed, [twin.zookeeper], WRONG, WRONG],
    ["a Helm chart's Kafka", deployed, [{ ...twin.set, metadata: { ...twin.set.metadata, labels: {} } }], WRONG, WRONG],
    ["another stack's volumes and Secret", deployed, [twin.claim, twin.secret], WRONG, WRONG],
    ["another stack's volumes and Services", deployed, [twin.claim, twin.service], WRONG, WRONG],
    ["volumes with other names", deployed, [renamed.claim, renamed.secret], WRONG, WRONG],
    ["volumes of another environment", deployed, [prod.namespace, prod.claim], WRONG, WRONG],
    ["a Helm chart's volumes", deployed, [helmClaim], "warns", ABSENT],
    ["another platform's client ConfigMap", deployed, without(objectsOf("far", { namespace: "far" })), WRONG, WRONG],
    ["volumes that may be restored snapshots", deployed, [twin.claim], "warns", ABSENT],
    ["an empty cluster", deployed, [], "warns", ABSENT],
    ["a namespace that somebody else created", deployed, [twin.namespace], "warns", WRONG],
    ["another Kafka, with a state from before the Secret", without(state, "secret"), without(twin), WRONG, WRONG],
    ["its own Kafka, after an unfinished first deployment", unfinished, without(own), "ok", "ok"],
    ["another Kafka, after an unfinished first deployment", unfinished, without(twin), WRONG, WRONG],
    [
      "its volumes, after an interrupted destroy",
      [state.provider, state.namespace],
      [own.namespace, own.claim, own.secret],
      "ok",
      "ok",
    ],
    ["nothing, after an interrupted destroy", [state.outputs, state.provider, state.namespace], [], "warns", "ok"],
    ["another Kafka, after an interrupted destroy", [state.provider, state.namespace], without(twin), WRONG, WRONG],
    ["a Kafka, as a new stack", fresh, without(twin), RUNS, "ok"],
    ["a Kafka with other names, as a new stack", fresh, [renamed.set], RUNS, "ok"],
    ["another environment without StatefulSet, as a new stack", fresh, [prod.service, prod.claim], RUNS, "ok"],
    ["another environment's volumes, as a new stack", fresh, [prod.namespace, prod.claim, prod.secret], WRONG, "ok"],
    ["volumes with other names, as a new stack", fresh, [renamed.claim, renamed.secret], WRONG, "ok"],
    ["volumes to adopt, as a new stack", fresh, without(twin, "set"), "ok", "ok"],
  ];
  for (const [what, resources, objects, up, destroy] of CASES) {
    it(`finds ${what}: up ${up}, destroy ${destroy}`, async () => {
      live = objects;
      assert.deepEqual([await deploy(resources), await guard("destroy", resources)], [up, destroy]);
    });
  }

  it("lets a new stack adopt any volumes in a namespace that it will not delete", async () => {
    live = [prod.namespace, prod.claim, prod.secret];
    assert.equal(await deploy(fresh, { namespace: { create: false } }), "ok");
  });

  it("checks the new namespace if it changes during an unfinished first deployment", async () => {
    live = [...without(own), objectsOf("far", { namespace: "far" }).set];
    assert.equal(await deploy(unfinished, { namespace: { name: "far" } }), RUNS);
  });

  it("lets a recovery refresh in a new cluster, and `refresh` itself only if the cluster is gone", async () => {
    live = [twin.namespace];
    assert.equal(await guard("up", deployed, { refresh: true }), "ok");
    assert.equal(await guard("up", deployed), ABSENT, "a refresh that only the project asks for");
    assert.equal(await guard("refresh", deployed), ABSENT);
    assert.equal(await guard("refresh", deployed, { clusterIsGone: true }), "ok");
    assert.equal(await guard("destroy", deployed, { clusterIsGone: true }), WRONG);
  });

  it("does not expect `destroy` to delete a namespace that the stack only uses", async () => {
    const resources = [...without(state, "namespace"), { ...state.namespace, external: true }];
    live = [...without(own), renamed.set];
    assert.equal(await guard("destroy", resources), "ok");
    live = [twin.namespace];
    assert.equal(await guard("destroy", resources), ABSENT);
    assert.equal(await guard("destroy", resources, { clusterIsGone: true }), "ok");
  });

  it("checks each named platform by itself, even if one name begins with the other", async () => {
    const eu = objectsOf("eu", { namespace: "eu" });
    const both = [...without(stateOf(eu, "eu", "main-eu")), ...without(stateOf(own, "own", "main"))];
    live = [own.set, eu.set];
    assert.equal(await guard("destroy", both), "ok");
    live = [own.set, objectsOf("twin", { namespace: "eu" }).set];
    assert.equal(await guard("destroy", both), WRONG);
    live = [eu.set, eu.namespace];
    assert.equal(await guard("destroy", both), ABSENT);
  });

  it("destroys and forces nothing if it cannot read the cluster", async () => {
    live = "forbidden";
    assert.equal(await guard("destroy", deployed, { clusterIsGone: true }), "cluster-not-identified");
    assert.equal(
      await guard("destroy", deployed, { env: { PULUMI_K8S_DELETE_UNREACHABLE: "true" } }),
      "cluster-not-identified",
    );
    assert.equal(mayOverwriteFields(await check(deployed)), false);
    await assert.rejects(check(fresh), /has volumes of a platform, and its StatefulSets could not be listed/);
  });

  it("lets PULUMI_K8S_DELETE_UNREACHABLE skip a cluster that has no kubeconfig or does not answer", async () => {
    const silent = createServer().on("connection", (socket) => socket.resetAndDestroy());
    await once(silent.listen(0, "127.0.0.1"), "listening");
    const unanswered = kubeconfig().replace(/(?<=127\.0\.0\.1:)\d+/, String((silent.address() as AddressInfo).port));
    try {
      for (const KUBECONFIG of ["no-such-kubeconfig", unanswered]) {
        const env = { KUBECONFIG, PULUMI_K8S_DELETE_UNREACHABLE: "true" };
        assert.equal(await guard("destroy", deployed, { env }), "ok");
      }
    } finally {
      silent.close();
    }
  }).timeout(30_000);

  it("follows a provider's kubeconfig that is an object", async () => {
    live = without(twin);
    const inputs = { kubeconfig: JSON.parse(kubeconfig()) as object };
    const { findOccupants } = createClusterLookups(inputs, {});
    const stored = {
      outputs: state.outputs.outputs,
      resources: Object.fromEntries(deployed.map((one: Resource) => [one.urn, one])),
    };
    const location = { name: undefined, urnStart: ROOT };
    await assert.rejects(assertOwnCluster(stored, location, settingsWith(), findOccupants, true), /wrong-cluster/);
  });

  it("follows a stored kubeconfig that is an object", async () => {
    live = without(twin);
    const inputs = { kubeconfig: JSON.parse(kubeconfig()) as object };
    const resources = [...without(state, "provider"), { ...state.provider, inputs }];
    assert.equal(await guard("destroy", resources, { env: { KUBECONFIG: "no-such-kubeconfig" } }), WRONG);
  });

  it("looks for the default kubeconfig in the engine's HOME", async () => {
    live = without(twin);
    const folder = mkdtempSync(join(tmpdir(), "ownership-"));
    const { HOME: ownHome = "" } = process.env;
    try {
      // Keeps a regression from reading the developer's kubeconfig.
      process.env["HOME"] = join(folder, "empty");
      mkdirSync(join(folder, ".kube"));
      writeFileSync(join(folder, ".kube", "config"), kubeconfig());
      assert.equal(await guard("destroy", deployed, { env: { KUBECONFIG: "", HOME: folder } }), WRONG);
    } finally {
      process.env["HOME"] = ownHome;
      rmSync(folder, { recursive: true });
    }
  });

  it("uses the provider's secret kubeconfig, and gives its credential plugin the engine's variables", async () => {
    live = without(own);
    const script = "JSON.stringify({ status: { token: process.env.PROFILE } })";
    const plaintext = JSON.stringify(kubeconfig({ exec: { command: process.execPath, args: ["-p", script] } }));
    const inputs = {
      kubeconfig: { [SECRET_SIGNATURE]: SECRET_MARKER, plaintext },
    };
    const resources = [...without(state, "provider"), { ...state.provider, inputs }];
    assert.equal(await guard("destroy", resources, { env: { PROFILE: "shop" } }), "ok");
    assert.equal(authorization, "Bearer shop");
  });

  it("uses a provider's kubeconfig that is an object, instead of the default kubeconfig", async () => {
    live = without(own);
    const token = { [SECRET_SIGNATURE]: SECRET_MARKER, plaintext: '"stored"' };
    const inputs = { kubeconfig: JSON.parse(kubeconfig({ token })) as object };
    assert.equal(await guard("destroy", [...without(state, "provider"), { ...state.provider, inputs }]), "ok");
    assert.equal(authorization, "Bearer stored");
  });

  it("logs in like the provider if the kubeconfig refers to a token file or to a plugin beside it", async () => {
    live = without(own);
    const folder = mkdtempSync(join(tmpdir(), "kafka-platform-ownership-"));
    const login = async (user: object): Promise<unknown[]> => {
      writeFileSync(join(folder, "config"), kubeconfig(user));
      return [await guard("destroy", deployed, { env: { KUBECONFIG: join(folder, "config") } }), authorization];
    };
    try {
      writeFileSync(join(folder, "token"), "from-file\n");
      writeFileSync(join(folder, "plugin"), `#!/bin/sh\necho '{"status":{"token":"from-plugin"}}'`, { mode: 0o700 });
      assert.deepEqual(
        [await login({ tokenFile: "token" }), await login({ exec: { command: "./plugin" } })],
        [
          ["ok", "Bearer from-file"],
          ["ok", "Bearer from-plugin"],
        ],
      );
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it("warns if another platform in the namespace reads the requests of one of the stack's teams", async () => {
    const withTeam = (namespace: string, brokers = "kafka"): SettingsInput => ({
      names: { brokers },
      security: { mode: "scram" },
      teams: { items: { shop: { requests: true, namespaces: [namespace] } } },
    });
    const serverOf = (input: SettingsInput) => {
      const settings = settingsWith(input);
      const data = { [REQUEST_SERVER_CONFIG_FILE]: JSON.stringify(buildRequestServerConfig(settings)) };
      const labels = platformLabels(REQUEST_SERVER_APP, { system: "none", environment: "dev" });
      const metadata = { ...own.set.metadata, name: requestServerName(settings.names.brokers), labels };
      return { kind: "ConfigMap", metadata, data };
    };
    // This ConfigMap has the same contents, but lacks the labels of a request server.
    const unrelated = { ...serverOf(withTeam("shop")), metadata: { ...own.set.metadata, name: "copy" } };
    const warningsBeside = async (other: SettingsInput): Promise<string[]> => {
      live = [...without(own), renamed.set, serverOf(withTeam("shop")), serverOf(other), unrelated];
      return (await check(deployed, withTeam("shop"))).map(({ rule, path, found }) => `${rule} ${path}: ${found}`);
    };
    assert.deepEqual(await warningsBeside(withTeam("shop", "kafka-a")), [
      "team-served-twice teams.items.shop.requests: true, and Deployment kafka-a-requests of another platform also reads the requests in namespace shop",
    ]);
    assert.deepEqual(await warningsBeside(withTeam("shop-test", "kafka-a")), []);
  });

  it("asks for a fixed context, unless the rule is overridden or `start` selects the cluster", async () => {
    const remedies = async (more?: SettingsInput) =>
      (await findContextWarnings(settingsWith(more))).map(({ remedy }) => remedy);
    assert.deepEqual(await remedies(), ["set kubernetes.context=first"]);
    assert.deepEqual(await remedies({ allowUnsafe: [{ rule: "context-not-set", reason: "only CI deploys" }] }), []);
    process.env[CLUSTER_IS_SELECTED_ENV] = "true";
    assert.deepEqual(await remedies().finally(() => Reflect.deleteProperty(process.env, CLUSTER_IS_SELECTED_ENV)), []);
  });
});
