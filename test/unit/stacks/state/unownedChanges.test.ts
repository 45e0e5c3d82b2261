/**
 * Tests the manual changes that leave no owner in `managedFields`: removed fields, a scale to zero and deleted objects.
 * test/clouds/manualEdits.test.ts tests them with a real API server and provider.
 */
import assert from "node:assert/strict";
import type { Settings } from "../../../../components/settings.ts";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { formatProblemBlock } from "../../../../components/shared/settings/problem.ts";
import type { KubernetesClient } from "../../../../stacks/apiServer/client.ts";
import { isNested } from "../../../../stacks/apiServer/fieldValues.ts";
import { findManualChanges, type ManualChanges } from "../../../../stacks/state/manualChanges.ts";
import {
  type DesiredObject,
  type LiveKubernetesObject,
  listDesiredObjects,
  listLiveObjects,
  readStoredObjects,
} from "../../../../stacks/state/manualEdits/objects.ts";
import { begun, deployed, settings } from "../../../support/settings/deployments.ts";

const INPUT = { security: { mode: "scram-tls" }, kafka: { heap: "700m", replicas: 3 } } as const;
const SETTINGS: Settings = settings(INPUT);
const FINISHED = deployed(INPUT);
const INTERRUPTED = begun(FINISHED, { ...INPUT, kafka: { heap: "800m", replicas: 3 } });
const DESIRED = listDesiredObjects(SETTINGS);
const PART_OF = "app.kubernetes.io/part-of";

type Path = readonly (string | number)[];

const desired = (kind: string, name?: string): DesiredObject =>
  DESIRED.find((object) => object.kind === kind && (name ?? object.name) === object.name) ?? assert.fail(kind);

const toJson = ({ kind, name, namespace, manifest }: DesiredObject): object =>
  JSON.parse(JSON.stringify({ ...manifest, kind, metadata: { ...manifest.metadata, name, namespace } })) as object;

/** Returns a copy with another value at the path. Without a value, the field or the list item is removed. */
function withValue(object: object, path: Path, value?: unknown): object {
  const copy = structuredClone(object);
  const parent = path.slice(0, -1).reduce((node, key) => Reflect.get(node, key) as object, copy);
  const last = path.at(-1) ?? "";
  if (value !== undefined) Reflect.set(parent, last, value);
  else if (Array.isArray(parent)) parent.splice(Number(last), 1);
  else Reflect.deleteProperty(parent, last);
  return copy;
}

/** Returns the `fieldsV1` of a manager that has applied the value. */
function fieldsOf(value: unknown, name = ""): object {
  if (!isNested(value)) return {};
  if (!Array.isArray(value))
    return Object.fromEntries(Object.entries(value).map(([key, child]) => [`f:${key}`, fieldsOf(child, key)]));
  if (!["containers", "env", "ports"].includes(name)) return {};
  return Object.fromEntries(
    value.map((item: { name: string; port?: number; containerPort?: number }) => {
      const { port, containerPort } = item;
      const keys = name === "ports" ? { port, containerPort, protocol: "TCP" } : { name: item.name };
      return [`k:${JSON.stringify(keys)}`, { ".": {}, ...fieldsOf(item) }];
    }),
  );
}

function applied(object: object, owned = object, time = "2027-01-01T00:00:00Z"): LiveKubernetesObject {
  const entry = { manager: "pulumi-kubernetes-1a", operation: "Apply", time, fieldsV1: fieldsOf(owned) };
  return withValue(object, ["metadata", "managedFields"], [entry]) as LiveKubernetesObject;
}
const inState = (object: LiveKubernetesObject, inputs: object = object) => ({ ...object, __inputs: inputs });

const find = (live: LiveKubernetesObject, stored: LiveKubernetesObject, previous = FINISHED): Promise<ManualChanges> =>
  findManualChanges(previous, SETTINGS, () => Promise.resolve([live]), { stored: [stored] });
const effects = async (...args: Parameters<typeof find>): Promise<string[]> =>
  (await find(...args)).changes.map(({ effect, path }) => `${effect} ${path}`);

const [BROKERS, SERVICE] = [toJson(desired("StatefulSet", "kafka")), toJson(desired("Service", "kafka"))];
const REPLICAS: Path = ["spec", "replicas"];
const LABEL: Path = ["metadata", "labels", "app"];
const scaledToZero = (object: object, time?: string): LiveKubernetesObject =>
  applied(withValue(object, REPLICAS, 0), withValue(object, REPLICAS), time);
const LATER = "2027-01-02T00:00:00Z";

describe("a scale to zero", () => {
  it("is reported for the brokers, with what the deployment does about it", async () => {
    const { changes, warnings } = await find(scaledToZero(BROKERS), inState(applied(BROKERS)));
    assert.deepEqual(changes, [
      {
        ...{ kind: "StatefulSet", name: "kafka", namespace: SETTINGS.namespace.name, title: "StatefulSet kafka" },
        ...{ path: "spec.replicas", effect: "overwrites", keepsPods: false },
        description: "Somebody set spec.replicas of StatefulSet kafka to 0, but the stack file specifies 3.",
      },
    ]);
    assert.match(warnings[0]?.remedy ?? "", /this deployment starts the stopped nodes again/);
  });

  it("is reported for a Deployment, also after a refresh and after an interrupted deployment", async () => {
    const guard = toJson(desired("Deployment", "kafka-disk-guard"));
    const live = scaledToZero(guard, LATER);
    for (const previous of [FINISHED, INTERRUPTED])
      for (const stored of [inState(applied(guard)), inState(live)])
        assert.deepEqual(await effects(live, stored, previous), ["overwrites spec.replicas"]);
  });
});

describe("a field that was removed by hand", () => {
  const config = toJson(desired("ConfigMap", "kafka-config"));
  const secret = toJson(desired("Secret"));
  const firstKey = (object: object): string => Object.keys(getAtPath(object, ["data"]) ?? {})[0] ?? assert.fail();
  const port = String(getAtPath(SERVICE, ["spec", "ports", "0", "port"]));
  const withTwoPorts = withValue(SERVICE, ["spec", "ports", 1], { name: "other", port: 1 });
  const CASES: readonly (readonly [string, object, Path, string?])[] = [
    ["a label", SERVICE, LABEL],
    ["a port", withTwoPorts, ["spec", "ports", 0], `spec.ports[port=${port}]`],
    ["a key of a ConfigMap", config, ["data", firstKey(config)]],
    ["a key of a Secret", secret, ["data", firstKey(secret)]],
    ["the rules of a Role", toJson(desired("Role")), ["rules"]],
    ["a value that is false", toJson(desired("CronJob")), ["spec", "suspend"]],
  ];
  for (const [title, object, path, text = path.join(".")] of CASES) {
    it(`is reported if it is ${title}`, async () => {
      assert.deepEqual(await effects(applied(withValue(object, path)), inState(applied(object))), [`restores ${text}`]);
    });
  }

  it("is reported in an applied pod template even after a refresh", async () => {
    const live = applied(withValue(BROKERS, ["spec", "template", "spec", "containers", 0, "env", 0]));
    for (const stored of [inState(applied(BROKERS)), inState(live)])
      assert.match((await effects(live, stored)).join(), /^restores \S+containers\[name=kafka\]\.env\[name=\w+\]$/);
  });

  it("is reported after an interrupted deployment only if that deployment has left the object alone", async () => {
    const [live, stored] = [withValue(SERVICE, LABEL), inState(applied(SERVICE))];
    assert.deepEqual(await effects(applied(live), stored, INTERRUPTED), ["restores metadata.labels.app"]);
    assert.deepEqual(await effects(applied(live, live, LATER), stored, INTERRUPTED), []);
  });
});

describe("a difference that nobody made by hand", () => {
  const GRACE: Path = ["spec", "template", "spec", "terminationGracePeriodSeconds"];
  const TYPE: Path = ["spec", "type"];
  const [unlabelled, smaller] = [withValue(SERVICE, LABEL), withValue(BROKERS, REPLICAS, 2)];
  const defaulted = applied(withValue(SERVICE, TYPE, "Other"), withValue(SERVICE, TYPE));
  const dropped = applied(withValue(BROKERS, GRACE), BROKERS);
  const withoutClaims = applied(withValue(BROKERS, ["spec", "volumeClaimTemplates"]));
  const CASES: readonly (readonly [string, ...Parameters<typeof find>])[] = [
    ["the deployment or a new release adds the field", applied(unlabelled), inState(applied(unlabelled))],
    ["the deployment changes the field", applied(smaller), inState(applied(smaller))],
    ["the field had its default so far", defaulted, inState(defaulted, withValue(SERVICE, TYPE))],
    ["an interrupted deployment left the field to its default", defaulted, inState(applied(SERVICE)), INTERRUPTED],
    ["the API server dropped the field", applied(unlabelled), inState(applied(unlabelled), SERVICE)],
    ["the API server dropped a field of the pod template before a refresh", dropped, inState(dropped)],
    ["the field is ignored", withoutClaims, inState(applied(BROKERS))],
    ["the object has no managed fields", smaller as LiveKubernetesObject, inState(applied(smaller))],
  ];
  for (const [title, ...args] of CASES) {
    it(`is not reported if ${title}`, async () => {
      assert.deepEqual(await effects(...args), []);
    });
  }
});

describe("missing objects", () => {
  const ALL = DESIRED.map((object) => applied(toJson({ ...object, name: object.name.replace(/0{8}$/, "0123abcd") })));
  const STORED = ALL.map((object) => inState(object));
  const is = (kind: string, name?: string) => (object: LiveKubernetesObject) =>
    object.kind === kind && (name === undefined || object.metadata?.name === name);
  const without = (objects: readonly LiveKubernetesObject[], ...what: Parameters<typeof is>) =>
    objects.filter((object) => !is(...what)(object));

  interface Query {
    readonly namespace: string;
    readonly plural?: string;
    readonly labelSelector?: string;
    readonly fieldSelector?: string;
  }
  async function check(live: readonly LiveKubernetesObject[], stored: readonly LiveKubernetesObject[], forbidden = "") {
    let searches = 0;
    const list = (method: string, { namespace, plural, labelSelector, fieldSelector }: Query) => {
      if (method.endsWith(`Namespaced${forbidden}`)) return Promise.reject(Object.assign(new Error(), { code: 403 }));
      if (labelSelector === undefined) searches += 1;
      const items = live.filter(
        ({ kind, metadata }) =>
          (plural?.startsWith(kind.toLowerCase().slice(0, -1)) ??
            method.replace(/^list(Namespaced(?=.))?/, "") === kind) &&
          (metadata?.namespace ?? "") === namespace &&
          (labelSelector === undefined || metadata?.labels?.[PART_OF] !== undefined) &&
          (fieldSelector === undefined || fieldSelector === `metadata.name=${metadata?.name}`),
      );
      return Promise.resolve({ items });
    };
    const api = new Proxy({}, { get: (_, method: string) => (query: Query) => list(method, query) });
    const client = new Proxy({}, { get: () => api }) as KubernetesClient;
    const listed = await listLiveObjects(client, SETTINGS);
    const found = await findManualChanges(FINISHED, SETTINGS, () => Promise.resolve(listed), { stored });
    return { ...found, searches, lacksPods: listed.lacksPods, names: found.missingObjects.map(({ name }) => name) };
  }

  it("cannot include pods if the account may not list them", async () => {
    assert.deepEqual(
      [(await check(ALL, STORED)).lacksPods, (await check(ALL, STORED, "Pod")).lacksPods],
      [false, true],
    );
  });

  it("cost no request, and cause no warning, if the cluster has every object", async () => {
    const { searches, missingObjects, missingObjectWarnings, warnings } = await check(ALL, STORED);
    assert.deepEqual([searches, missingObjects, missingObjectWarnings, warnings], [0, [], [], []]);
  });

  it("are listed, with a warning for users of plain pulumi", async () => {
    const { missingObjects, missingObjectWarnings } = await check(without(ALL, "Service", "kafka-0"), STORED);
    assert.deepEqual(missingObjects, [{ kind: "Service", name: "kafka-0", namespace: SETTINGS.namespace.name }]);
    assert.match(
      missingObjectWarnings.map(formatProblemBlock).join(),
      /^The cluster no longer has Service kafka-0 in namespace .*unless the plan recreates it, deploy with `--refresh`/s,
    );
  });

  it("include the agent's ConfigMap and the namespace, and cost one request for each kind and namespace", async () => {
    const left = without(without(ALL, "ConfigMap", "kafka-agent-0123abcd"), "Namespace", SETTINGS.namespace.name);
    assert.deepEqual((await check(left, STORED)).names, [SETTINGS.namespace.name, "kafka-agent-0123abcd"]);
    const { names, searches } = await check(without(ALL, "Service"), STORED);
    assert.deepEqual([names.length, searches], [ALL.filter(is("Service")).length, 1]);
  });

  it("exclude an object that is new, that the settings no longer describe, or that could not be listed", async () => {
    const left = without(ALL, "Service", "kafka-0");
    const obsolete = applied(withValue(SERVICE, ["metadata", "name"], "kafka-7"));
    assert.deepEqual((await check(left, [...without(STORED, "Service", "kafka-0"), obsolete])).names, []);
    const { names, warnings } = await check(ALL, STORED, "Secret");
    assert.deepEqual([names, warnings], [[], []]);
    const withoutCluster = await findManualChanges(FINISHED, SETTINGS, () => Promise.resolve([]), { stored: STORED });
    assert.deepEqual(withoutCluster.missingObjects, []);
  });

  it("exclude an object that has only lost the platform's label, which is a manual change", async () => {
    const unlabelled = applied(withValue(SERVICE, ["metadata", "labels", PART_OF]));
    const { names, changes } = await check([...without(ALL, "Service", "kafka"), unlabelled], STORED);
    assert.deepEqual([names, changes.map(({ path }) => path)], [[], [`metadata.labels.${PART_OF}`]]);
  });

  it("are looked for only among the Kubernetes objects of this platform's state", () => {
    const urnStart = "urn:pulumi:s::p::kafka-platform:index:KafkaPlatform$";
    const resources = Object.fromEntries(
      [
        "kubernetes:rbac.authorization.k8s.io/v1:Role::a-rollout",
        "kubernetes:core/v1:Service::b-brokers",
        "random:index/randomId:RandomId::a-id",
      ].map((end) => [`${urnStart}kafka:index:KafkaBrokers$${end}`, { outputs: { kind: end.split(":")[2] } }]),
    );
    assert.deepEqual(readStoredObjects({ outputs: {}, resources }, { name: "a", urnStart }), [{ kind: "Role" }]);
  });
});
