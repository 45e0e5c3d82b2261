import assert from "node:assert/strict";
import { toPodWorkload } from "../../../../components/additions/objects.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { listKubernetesObjects } from "../../../../components/shared/objects.ts";
import { HARDENED_CONTAINER_SPEC } from "../../../../components/shared/pod.ts";
import { componentSpecsForSettings } from "../../../../stacks/contents.ts";
import { stackImages } from "../../../../stacks/images.ts";
import { stackResourceDemand } from "../../../../stacks/resourceDemand.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { formatRestartPlan, planPodChanges } from "../../../../stacks/state/restartPlan.ts";
import { loadTestSettings, settingsProblems, violatedRules } from "../../../support/settings/load.ts";

const FETCH = { name: "fetch", image: "example.com/fetch:1" };
const SIDECAR = { ...FETCH, restartPolicy: "Always" };
const sized = (memory: string) => ({ resources: { requests: { cpu: "10m", memory }, limits: { memory } } });
const withInit = (more: object = {}, app = "kafka") => ({
  additions: { [app]: { initContainers: [{ ...FETCH, ...more }] } },
});

const podsOf = (input: SettingsInput, app: string) =>
  listKubernetesObjects(componentSpecsForSettings(loadTestSettings(input).settings))
    .flatMap((object) => toPodWorkload(object) ?? [])
    .flatMap((workload) => (workload.app === app ? [workload.template.spec] : []));
const brokerMemory = (input: SettingsInput) =>
  (stackResourceDemand(loadTestSettings(input).settings).byApp.get("kafka")?.memory ?? 0) / 3;

describe("added init containers", () => {
  it("run after the platform's own, hardened and with the server's resources", () => {
    const zones = { rackAwareness: { enabled: true } };
    const [[before], [after]] = [podsOf(zones, "kafka"), podsOf({ ...zones, ...withInit() }, "kafka")];
    assert.ok(before?.initContainers?.length);
    assert.deepEqual(after?.initContainers, [
      ...before.initContainers,
      { ...HARDENED_CONTAINER_SPEC, ...FETCH, resources: before.containers[0].resources },
    ]);
  });

  it("reach every Job, also as native sidecars", () => {
    const pods = podsOf(withInit(SIDECAR, "kafka-agent"), "kafka-agent");
    assert.ok(pods.length > 2);
    for (const { initContainers } of pods) assert.partialDeepStrictEqual(initContainers, [SIDECAR]);
  });

  it("raise the demand only by what they need beyond the pod's containers", () => {
    const plain = brokerMemory({});
    assert.equal(brokerMemory(withInit()), plain);
    assert.equal(brokerMemory(withInit(sized("64Gi"))), 64 * 2 ** 30);
    assert.equal(brokerMemory(withInit(SIDECAR)), plain + 128 * 2 ** 20);
    const initContainers = [
      { ...SIDECAR, name: "first", ...sized("1Gi") },
      { ...FETCH, ...sized("64Gi") },
    ];
    assert.equal(brokerMemory({ additions: { kafka: { initContainers } } }), 65 * 2 ** 30);
  });

  it("are subject to the rules for resources, images, names and mounts", () => {
    const namespace = { limitRange: { max: { memory: "8Gi" } } };
    assert.deepEqual(violatedRules({ ...withInit(), namespace }), violatedRules({ namespace }));
    assert.ok(violatedRules({ ...withInit(sized("9Gi")), namespace }).includes("limit-range-too-small"));
    const broken = withInit({ name: "sidecar", image: "fetch", volumeMounts: [{ name: "none", mountPath: "/a" }] });
    assert.deepEqual(
      settingsProblems(broken)
        .flatMap(({ path }) => (path.startsWith("additions") ? [path] : []))
        .sort(),
      ["image", "name", "volumeMounts[0].name"].map((key) => `additions.kafka.initContainers[0].${key}`),
    );
  });

  it("appear in the list of images and in the restart plan", () => {
    const { settings } = loadTestSettings(withInit());
    assert.partialDeepStrictEqual(stackImages(settings), [{ image: FETCH.image, apps: ["kafka"] }]);
    const plan = formatRestartPlan(planPodChanges(flattenAppliedSettings(loadTestSettings({}).settings), settings));
    assert.match(plan.join("\n"), /brokers: .* restart.*\n {2}additions\.kafka\.initContainers: none/);
  });

  it("rename a Job when the namespace's standard changes their capabilities", () => {
    const input = withInit({ securityContext: { capabilities: { add: ["NET_BIND_SERVICE"] } } }, "kafka-agent");
    const jobNames = (podSecurity: "restricted" | "baseline") =>
      listKubernetesObjects(
        componentSpecsForSettings(loadTestSettings({ ...input, namespace: { podSecurity } }).settings),
      ).flatMap(({ kind, name }) => (kind === "Job" ? [name] : []));
    const before = new Set(jobNames("restricted"));
    assert.deepEqual(
      jobNames("baseline").filter((name) => before.has(name)),
      [],
    );
  });

  it("are accepted with the same port for TCP and UDP, or with a script that may exit early", () => {
    const ports = [{ containerPort: 24_224 }, { containerPort: 24_224, protocol: "UDP" }];
    const command = ["sh", "-c", "test -f /ready && exit 0; sleep infinity"];
    for (const fields of [{ ...SIDECAR, ports }, { command }])
      assert.deepEqual(violatedRules(withInit(fields)), violatedRules({}));
  });

  it("keep their image's working directory, whatever their name", () => {
    const input = { ...withInit({ name: "plugin-own" }), namespace: { podUser: "assigned" as const } };
    assert.equal(podsOf(input, "kafka")[0]?.initContainers?.at(-1)?.workingDir, undefined);
  });
});
