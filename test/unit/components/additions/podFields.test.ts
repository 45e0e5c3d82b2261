import assert from "node:assert/strict";
import { toPodWorkload } from "../../../../components/additions/objects.ts";
import { describePodSets } from "../../../../components/podTemplates.ts";
import { listKubernetesObjects } from "../../../../components/shared/objects.ts";
import { HARDENED_POD_SPEC } from "../../../../components/shared/pod.ts";
import { getAtPath, type JsonObject } from "../../../../components/shared/settings/path.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { isSettingPath } from "../../../../stacks/settings/schemaKeys.ts";
import { ALL_COMPONENTS_ENABLED } from "../../../support/settings/allComponents.ts";
import { loadTestSettings, settingsProblems } from "../../../support/settings/load.ts";

const POD_FIELDS = {
  hostAliases: [{ ip: "192.0.2.10", hostnames: ["kdc.example.com"] }],
  dnsPolicy: "None",
  dnsConfig: { nameservers: ["192.0.2.53"], searches: ["svc.cluster.local"] },
  runtimeClassName: "gvisor",
  schedulerName: "packing",
  shareProcessNamespace: true,
  imagePullSecrets: [{ name: "own" }],
  securityContext: { supplementalGroups: [2000] },
};

const objectsOf = (input: JsonObject) =>
  listKubernetesObjects(componentSpecsForSettings(loadTestSettings(input).settings));
const podOf = (input: JsonObject, app: string) =>
  objectsOf(input)
    .map(toPodWorkload)
    .find((workload) => workload?.app === app)?.template.spec;
const problemsOf = (kafka: JsonObject, more: JsonObject = {}) =>
  settingsProblems({ additions: { kafka }, ...more }).filter(({ path }) => path.startsWith("additions"));

describe("pod-level additions", () => {
  it("reach the pods, next to the platform's security context", () => {
    const envFrom = [{ secretRef: { name: "own" } }];
    const kafka = { ...POD_FIELDS, envFrom };
    assert.deepEqual(problemsOf(kafka), []);
    assert.partialDeepStrictEqual(podOf({ additions: { kafka } }, "kafka"), {
      ...POD_FIELDS,
      securityContext: { ...HARDENED_POD_SPEC.securityContext, supplementalGroups: [2000] },
      containers: [{ name: "kafka", envFrom }],
    });
  });

  it("each change the digest by which the plan recognizes a restart", () => {
    const digest = (kafka: JsonObject) =>
      describePodSets(loadTestSettings({ additions: { kafka } }).settings).at(-1)?.digest;
    const { dnsPolicy, ...others } = POD_FIELDS;
    const inputs = [
      {},
      { dnsPolicy, dnsConfig: others.dnsConfig },
      ...Object.entries(others).map(([key, value]) => ({ [key]: value })),
    ];
    assert.equal(new Set(inputs.map(digest)).size, inputs.length);
  });

  it("keep the namespace's pull Secrets, which also apply to the image check and affect the Jobs' names", () => {
    const own = { imagePullSecrets: [{ name: "own" }] };
    const input = (shared: string) => ({
      namespace: { imagePullSecrets: [shared] },
      additions: { kafka: own, "kafka-agent": own },
    });
    for (const app of ["kafka", "kafka-image-check"])
      assert.deepEqual(getAtPath(podOf(input("a"), app), ["imagePullSecrets"]), [{ name: "a" }, { name: "own" }], app);
    const jobs = (shared: string) => objectsOf(input(shared)).flatMap(({ kind, name }) => (kind === "Job" ? name : []));
    assert.equal(new Set([...jobs("a"), ...jobs("b")]).size, 2 * jobs("a").length);
  });

  it("get a warning where the outcome depends on something that the rules cannot see", () => {
    const sidecar = { name: "own", image: "own:1", restartPolicy: "Always" };
    const risky: JsonObject[] = [
      { dnsPolicy: "None", dnsConfig: { nameservers: ["192.0.2.53"] } },
      { shareProcessNamespace: true, initContainers: [sidecar] },
      { envFrom: [{ configMapRef: { name: "own" } }] },
      { envFrom: [{ secretRef: { name: "own" }, prefix: "KAFKA_CFG_" }] },
      { securityContext: { sysctls: [{ name: "net.core.somaxconn", value: "4096" }] } },
    ];
    for (const kafka of risky)
      assert.deepEqual(
        problemsOf(kafka, { namespace: { podSecurity: "privileged" } }).map(({ rule, severity }) => [rule, severity]),
        [["addition-pod-field-harmful", "warning"]],
        JSON.stringify(kafka),
      );
  });

  it("point to the setting or key for a field that they do not accept", () => {
    const kafka = { tolerations: [], sidecars: [], hostNetwork: true, host_aliases: [], nonsense: 1 };
    const remedies = Object.fromEntries(
      problemsOf(kafka).map(({ path, remedy }) => [path.replace("additions.kafka.", ""), remedy]),
    );
    assert.match(remedies["hostNetwork"] ?? "", /externalAccess/);
    assert.partialDeepStrictEqual(remedies, {
      tolerations:
        "use scheduling.tolerations instead, which also applies to the other components; to place only brokers, use the tolerations of a pool in kafka.pools",
      sidecars: "use additions.kafka.containers instead",
      host_aliases: "did you mean hostAliases?",
      nonsense: "remove it",
    });
  });

  it("report an unsupported pod field as unknown, not as invalid", () => {
    const [problem] = problemsOf({ tolerations: [] });
    const [other] = problemsOf({ nonsense: [] });
    assert.equal(problem?.message, other?.message?.replace("nonsense", "tolerations"));
  });

  it("report only addition-taken for a variable that the platform sets", () => {
    const problems = problemsOf({ env: [{ name: "CLUSTER_ID", value: "a" }] });
    assert.deepEqual(
      problems.map(({ rule }) => rule),
      ["addition-taken"],
    );
  });

  it("refer only to settings that exist, in every app", () => {
    const keys = ["affinity", "image", "nodeSelector", "priorityClassName", "resources", "serviceAccountName"]
      .concat("terminationGracePeriodSeconds", "topologySpreadConstraints")
      .map((key) => [key, 1] as const);
    const apps = objectsOf(ALL_COMPONENTS_ENABLED).flatMap((object) => toPodWorkload(object)?.app ?? []);
    const additions = Object.fromEntries([...apps, "zookeeper"].map((app) => [app, Object.fromEntries(keys)]));
    const paths = settingsProblems({ additions }).flatMap(({ remedy }) => remedy.match(/\w+(?:\.\w+)+/g) ?? []);
    assert.ok(paths.length > 60);
    assert.deepEqual(
      paths.filter((path) => !isSettingPath(path.split("."))),
      [],
    );
  });
});
