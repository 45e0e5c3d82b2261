/** Tests how `podDefaults: 2` and `namespace.podUser` change the pods of all components. */

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { type PodWorkload, toPodWorkload } from "../../../../components/additions/objects.ts";
import type { PodTemplate } from "../../../../components/additions/podTemplate.ts";
import { describePodSets } from "../../../../components/podTemplates.ts";
import { filterByKind, listKubernetesObjects } from "../../../../components/shared/objects.ts";
import { getAtPath, type JsonObject } from "../../../../components/shared/settings/path.ts";
import { parseCpuCores } from "../../../../kafka/values/units.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { formatKsqldbMove } from "../../../../stacks/state/indirectRestarts/ksqldb.ts";
import { ALL_COMPONENTS_ENABLED } from "../../../support/settings/allComponents.ts";
import { loadTestSettings, type SetValues, violatedRules } from "../../../support/settings/load.ts";

const NEW = { podDefaults: 2 };
const REQUIRED = { "scheduling.antiAffinity": "required" };
const DEDICATED = { controllers: { mode: "dedicated", replicas: 3 }, kafka: { replicas: 3 } };
const ZOOKEEPER = { coordination: { mode: "zookeeper" }, kafka: { replicas: 3 } };

const specs = (input: JsonObject, set: SetValues) => componentSpecsForSettings(loadTestSettings(input, set).settings);
const workloads = (input: JsonObject, set: SetValues): PodWorkload[] =>
  listKubernetesObjects(specs(input, set)).flatMap((object) => toPodWorkload(object) ?? []);
const templateOf = (app: string, input: JsonObject, set: SetValues): PodTemplate =>
  workloads(input, set).find((workload) => workload.app === app)?.template ?? assert.fail(`no pods of ${app}`);
const appsWhere = (input: JsonObject, set: SetValues, test: (template: PodTemplate) => boolean): string[] =>
  [...new Set(workloads(input, set).flatMap(({ app, template }) => (test(template) ? [app] : [])))].sort();

/** The rules that a managed cluster applies to pods. Each returns whether it objects to a template. */
const PLATFORM_RULES: Readonly<Record<string, (template: PodTemplate) => boolean>> = {
  "GKE Autopilot rejects anti-affinity below 500m": ({ spec }) =>
    spec.affinity?.podAntiAffinity !== undefined &&
    spec.containers.reduce((sum, { resources }) => sum + (parseCpuCores(resources?.requests?.["cpu"] ?? "") ?? 0), 0) <
      0.5,
  "a Windows node may get a pod without an OS selector": ({ spec }) =>
    spec.nodeSelector?.["kubernetes.io/os"] !== "linux",
  "OpenShift rejects fixed user and group ids": ({ spec }) =>
    /"(?:runAsUser|runAsGroup|fsGroup)"/.test(JSON.stringify(spec)),
};

describe("the admission rules of managed clusters", () => {
  const stacks: Readonly<Record<string, readonly [JsonObject, SetValues]>> = {
    "all components": [ALL_COMPONENTS_ENABLED, {}],
    "dedicated controllers that prefer separate hosts": [DEDICATED, {}],
    "dedicated controllers that require separate hosts": [DEDICATED, REQUIRED],
    "a ZooKeeper ensemble that requires separate hosts": [ZOOKEEPER, REQUIRED],
  };
  for (const [title, [input, set]] of Object.entries(stacks)) {
    for (const [rule, objects] of Object.entries(PLATFORM_RULES)) {
      it(`are met by a new stack with ${title}, although ${rule}`, () => {
        assert.notDeepEqual(appsWhere(input, set, objects), []);
        assert.deepEqual(appsWhere(input, { ...set, ...NEW, "namespace.podUser": "assigned" }, objects), []);
      });
    }
  }
});

describe("pod defaults", () => {
  it("change nothing with podDefaults 1 and podUser 1000", () => {
    const nodes = (set: SetValues) => describePodSets(loadTestSettings(DEDICATED, set).settings);
    assert.deepEqual(nodes({ ...REQUIRED, podDefaults: 1, "namespace.podUser": 1000 }), nodes(REQUIRED));
  });

  it("announce no restart of ksqlDB's servers once they have the new node selector", () => {
    const { settings } = loadTestSettings(ALL_COMPONENTS_ENABLED, NEW);
    const planFrom = (set: SetValues): string[] =>
      formatKsqldbMove(settings, { ksqldb: templateOf("ksqldb", ALL_COMPONENTS_ENABLED, set) });
    assert.deepEqual(planFrom(NEW), []);
    assert.notDeepEqual(planFrom({}), []);
  });

  for (const [app, variable, set] of [
    ["kafka-connect", "POD_IP", {}],
    ["kafka-mirror-maker", "POD_IP", {}],
    ["schema-registry", "SCHEMA_REGISTRY_HOST_NAME", { "schemaRegistry.distribution": "confluent" }],
  ] as const) {
    it(`put only an IPv6 address into brackets for ${app}`, () => {
      const { command = [] } = templateOf(app, ALL_COMPONENTS_ENABLED, { ...NEW, ...set }).spec.containers[0];
      // `printenv` takes the place of the server, and its argument shows that arguments are passed on.
      const [shell, ...args] = [...command.slice(0, -1).map(String), "printenv", variable];
      const advertised = (address: string): string =>
        execFileSync(shell, args, { env: { PATH: process.env["PATH"], [variable]: address }, encoding: "utf8" }).trim();
      assert.deepEqual(["2001:db8::7", "192.0.2.7"].map(advertised), ["[2001:db8::7]", "192.0.2.7"]);
    });
  }

  it("start an assigned user outside the home folder of Confluent's images", () => {
    const set = { "namespace.podUser": "assigned" };
    assert.deepEqual(
      appsWhere(ALL_COMPONENTS_ENABLED, set, ({ spec }) => spec.containers[0].workingDir === "/"),
      [
        "kafka",
        "kafka-connect",
        "kafka-controller",
        "kafka-image-check",
        "kafka-mirror-maker",
        "ksqldb",
        "schema-registry",
      ],
    );
  });

  it("leave the working directory of an added container alone, whatever its name is", () => {
    const resources = { requests: { cpu: "10m", memory: "64Mi" }, limits: {} };
    const containers = [{ name: "plugin-watcher", image: "example.com/watcher:1", resources }];
    const { spec } = templateOf("kafka", {}, { "namespace.podUser": "assigned", "additions.kafka": { containers } });
    assert.equal(spec.containers.at(-1)?.name, "plugin-watcher");
    assert.equal(spec.containers.at(-1)?.workingDir, undefined);
  });

  it("rename every Job whose template they change", () => {
    const names = (set: SetValues) => filterByKind(specs(ALL_COMPONENTS_ENABLED, set), "Job").map(({ name }) => name);
    const all = [{}, NEW, { "namespace.podUser": "assigned" }].flatMap(names);
    assert.equal(new Set(all).size, all.length);
  });

  it("spread small pods over hosts, and let large pods keep their anti-affinity for clusters without zones", () => {
    const placement = (app: string, input: JsonObject) => {
      const { affinity, topologySpreadConstraints = [] } = templateOf(app, input, NEW).spec;
      return [affinity !== undefined, ...topologySpreadConstraints.map((spread) => getAtPath(spread, ["topologyKey"]))];
    };
    const keys = ["topology.kubernetes.io/zone", "kubernetes.io/hostname"];
    assert.deepEqual(placement("kafka-controller", DEDICATED), [false, ...keys]);
    assert.deepEqual(placement("kafka", DEDICATED), [true, ...keys]);
    assert.deepEqual(placement("kafka-ui", ALL_COMPONENTS_ENABLED), [false]);
    assert.deepEqual(placement("kafka-disk-guard", ALL_COMPONENTS_ENABLED), [false]);
  });

  it("raise the controllers' CPU request only for required anti-affinity, and if no setting, limit or quota conflicts", () => {
    const cpu = (set: SetValues): string =>
      loadTestSettings(DEDICATED, { ...NEW, ...REQUIRED, ...set }).settings.controllers.resources.requests.cpu;
    assert.equal(cpu({}), "500m");
    assert.equal(cpu({ "namespace.limitRange": { max: { cpu: "4" } } }), "500m");
    assert.equal(cpu({ "controllers.resources.requests.cpu": "300m" }), "300m");
    for (const set of [
      { "scheduling.antiAffinity": "preferred" },
      { "controllers.resources.limits.cpu": "400m" },
      { "namespace.quota": { cpu: "50", memory: "200Gi", storage: "5Ti" } },
      { "namespace.limitRange": { default: { cpu: "400m" } } },
    ])
      assert.equal(cpu(set), "250m", JSON.stringify(set));
  });

  it("request the disk space of plugins, caches and added volumes", () => {
    const request = (app: string, set: SetValues) =>
      templateOf(app, ALL_COMPONENTS_ENABLED, set).spec.containers[0].resources?.requests?.["ephemeral-storage"];
    const mebibytes = (app: string, set: SetValues): number => Number.parseInt(request(app, set) ?? "", 10);
    const growth = (app: string, set: SetValues): number => mebibytes(app, { ...NEW, ...set }) - mebibytes(app, NEW);
    assert.ok(mebibytes("kafka-connect", { ...NEW, "connect.plugins.extra": { image: "example.com/extra:1" } }) > 1024);
    const withCache = (cache: string): number =>
      growth("kafka", { tieredStorage: { claim: "nfs", plugin: { image: "example.com/tiered:1" }, cache } });
    assert.equal(withCache("4Gi") - withCache("2Gi"), 3072);
    const volumes = [
      { name: "disk", emptyDir: { sizeLimit: "1Gi" } },
      { name: "memory", emptyDir: { medium: "Memory", sizeLimit: "1Gi" } },
    ];
    assert.equal(growth("kafka-ui", { "additions.kafka-ui": { volumes } }), 1024);
    const withExponent = [{ name: "disk", emptyDir: { sizeLimit: "2e9" } }];
    assert.equal(growth("kafka-ui", { "additions.kafka-ui": { volumes: withExponent } }), 1908);
    assert.equal(request("kafka-ui", { "additions.kafka-ui.ephemeralStorage": "2Gi" }), "2176Mi");
  });

  it("keep the pods that always have a network policy out of Istio's ambient mesh, and all pods on request", () => {
    const isOut = ({ metadata }: PodTemplate): boolean => metadata.labels?.["istio.io/dataplane-mode"] === "none";
    const alwaysProtected = ["kafka-connect", "kafka-mirror-maker", "kafka-ui", "ksqldb"];
    assert.deepEqual(appsWhere(ALL_COMPONENTS_ENABLED, NEW, isOut), alwaysProtected);
    const labels = { "istio.io/dataplane-mode": "none" };
    assert.deepEqual(
      appsWhere(ALL_COMPONENTS_ENABLED, { ...NEW, labels }, (template) => !isOut(template)),
      [],
    );
  });

  it("restart no pod when security.networkPolicies changes", () => {
    const templates = (networkPolicies: boolean) =>
      workloads(ALL_COMPONENTS_ENABLED, { ...NEW, "security.networkPolicies": networkPolicies })
        .filter(({ isJob }) => !isJob)
        .map(({ template }) => template);
    assert.deepEqual(templates(true), templates(false));
  });

  it("give Linkerd the ports and the native proxy that Istio gets, unless additions decide otherwise", () => {
    const linkerd = (set: SetValues) =>
      Object.entries(templateOf("kafka", {}, { ...NEW, ...set }).metadata.annotations ?? {}).filter(([key]) =>
        key.includes("linkerd"),
      );
    const { annotations = {} } = templateOf("kafka", {}, NEW).metadata;
    assert.deepEqual(linkerd({}), [
      ["config.linkerd.io/skip-inbound-ports", annotations["traffic.sidecar.istio.io/excludeInboundPorts"]],
      ["config.linkerd.io/skip-outbound-ports", annotations["traffic.sidecar.istio.io/excludeOutboundPorts"]],
      ["config.alpha.linkerd.io/proxy-enable-native-sidecar", "true"],
      ["config.beta.linkerd.io/proxy-enable-native-sidecar", "true"],
    ]);
    const own = {
      labels: { "istio.io/dataplane-mode": "ambient" },
      annotations: { "config.beta.linkerd.io/proxy-enable-native-sidecar": "false" },
    };
    const set = { ...NEW, "ui.enabled": true, "additions.kafka": own, "additions.kafka-ui": own };
    assert.ok(!violatedRules({}, set).includes("addition-taken"));
    assert.deepEqual(linkerd(set).slice(2), Object.entries(own.annotations));
    assert.equal(templateOf("kafka-ui", {}, set).metadata.labels?.["istio.io/dataplane-mode"], "ambient");
  });
});

describe("a Job that is renamed because its pod template changes", () => {
  const changes: Readonly<Record<string, SetValues>> = {
    "pod defaults": NEW,
    additions: { additions: { "kafka-backup": { labels: { team: "storage" } } } },
  };
  for (const [title, set] of Object.entries(changes)) {
    it(`may still patch itself after a change of its ${title}, which it needs to report a failed backup`, () => {
      const objects = specs(ALL_COMPONENTS_ENABLED, set);
      const jobs = filterByKind(objects, "Job").map(({ name }) => name);
      const role = filterByKind(objects, "Role").find(({ name }) => name === "kafka-backup");
      assert.deepEqual(
        getAtPath(role?.body, ["rules", 0, "resourceNames"]),
        jobs.filter((name) => name.startsWith("kafka-backup-")),
      );
    });
  }
});
