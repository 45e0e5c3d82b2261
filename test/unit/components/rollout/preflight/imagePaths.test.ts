/** Tests that the image check finds the paths and programs that the pods need, by running the commands of its containers. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { findImagePullProblems, type ImageCheckSpec } from "../../../../../components/rollout/job/preflight/images.ts";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { listKubernetesObjects, listWorkloads } from "../../../../../components/shared/objects.ts";
import { getAtPath } from "../../../../../components/shared/settings/path.ts";
import { componentSpecsForSettings } from "../../../../../stacks/contents.ts";
import { runAgentCommand } from "../../../../support/agent/runCommand.ts";
import { fakeImageCheck, podWithContainer } from "../../../../support/fakes/fakeImageCheck.ts";
import { itOnLinux } from "../../../../support/linuxOnly.ts";
import { loadTestSettings } from "../../../../support/settings/load.ts";

const TIMES = { period: 2, failure: 30, firstDeployment: 20, unschedulable: 20, download: 5, longest: 500 };
const NODES = { job: "kafka-preflight", deployment: "kafka-image-check", input: ["nodes", "imageCheck"] };
const APPLICATIONS = {
  job: "kafka-application-images",
  deployment: "kafka-image-check-applications",
  input: ["checks", "0"],
};
const resources = { requests: { cpu: "10m", memory: "32Mi" }, limits: {} };
const withExporter = (jmx: { image: string; jar?: string }): SettingsInput => ({
  monitoring: { enabled: true, nodes: { exporter: "jmx", jmx } },
});

interface Probe {
  readonly check: ImageCheckSpec;
  readonly needs: string[];
  readonly command: string[];
}

/** Returns the part of a stack's image check that belongs to one setting. */
function probeOf(input: SettingsInput, setting: string, place: typeof NODES = NODES): Probe {
  const workloads = listWorkloads(componentSpecsForSettings(loadTestSettings(input).settings), "Deployment", "Job");
  const job = workloads.find(({ name }) => name.startsWith(place.job));
  const [, , , json = "{}"] = getAtPath(job?.template.spec.containers[0], ["command"]) as string[];
  const whole = getAtPath(JSON.parse(json), place.input) as ImageCheckSpec;
  const index = whole.images.findIndex((image) => image.setting === setting);
  const images = whole.images.slice(index, index + 1);
  const container = workloads.find(({ name }) => name === place.deployment)?.template.spec.containers[index];
  return {
    check: { ...whole, images },
    needs: Object.keys(images[0]?.needs ?? {}).concat(images[0]?.tools ?? []),
    command: getAtPath(container, ["command"]) as string[],
  };
}

/** This machine stands in for an image that has a shell and `cp`, but no Kafka. */
function runHere({ command: [program = "", ...args] }: Probe): object {
  const { status, stdout, stderr } = spawnSync(program, args, { encoding: "utf8" });
  return { lastState: { terminated: { exitCode: status, message: stdout + stderr } } };
}

const notFound = (program: string): object => ({
  state: { terminated: { exitCode: 128, message: `exec: "${program}": executable file not found in $PATH: unknown` } },
});

/** @param running the ready containers of the pods that the deployment would restart */
async function problemsOf({ check }: Probe, status: object, running: readonly object[] = []): Promise<string> {
  const broker = podWithContainer({ image: "kafka:1" }, false, check.nodeSelector);
  const fake = fakeImageCheck([broker, ...running.map((container) => podWithContainer(container, true))]);
  fake.checkStatus = () => ({ containerStatuses: [{ name: check.images[0]?.container, imageID: "1", ...status }] });
  const { report } = await runAgentCommand(async (out) => {
    out.document({ problems: await findImagePullProblems(fake.api, check, out, TIMES) });
    return 0;
  });
  return (report["problems"] as string[]).join("\n");
}

describe("the paths in the image check", () => {
  const JMX = "monitoring.nodes.jmx.image";

  it("use the jar that the documented exporter image has, and keep the default for other images", () => {
    const jarOf = (image: string) => probeOf(withExporter({ image }), JMX).command[1];
    assert.equal(jarOf("ghcr.io/adobe/koperator/jmx-javaagent:1.5.0"), "/jmx_prometheus_javaagent.jar");
    assert.equal(jarOf("example.com/jmx:1.5.0"), "/opt/jmx_exporter/jmx_prometheus_javaagent.jar");
  });

  itOnLinux("report a wrong jar with both settings, even if the nodes already run the image", async () => {
    const probe = probeOf(withExporter({ image: "kafka:1", jar: "/wrong.jar" }), JMX);
    const running = [{ image: "kafka:1", command: ["cp", "/opt/wrong.jar", "/opt/jmx-exporter/agent.jar"] }];
    assert.equal(
      await problemsOf(probe, runHere(probe), running),
      `${JMX}: found "kafka:1", expected an image that contains /wrong.jar. Correct ${JMX} or monitoring.nodes.jmx.jar, and deploy again.`,
    );
    assert.equal(await problemsOf(probe, runHere(probe), [{ image: "kafka:1", command: probe.command }]), "");
  });

  it("do not let a registry outage block a new path in an image that the nodes already run", async () => {
    const probe = probeOf(withExporter({ image: "kafka:1", jar: "/new.jar" }), JMX);
    assert.equal(await problemsOf(probe, { state: { waiting: { reason: "ErrImagePull" } } }), "");
  });

  itOnLinux("report the start scripts and Java agents that a Kafka image lacks", async () => {
    const jvmOptions = ["-javaagent:/usr/share/java/wrong.jar=1"];
    const probe = probeOf({ kafka: { image: "example.com/kafka:4.3.2", jvmOptions } }, "kafka.image");
    const problems = await problemsOf(probe, runHere(probe));
    for (const part of ["kafka-server-start.sh", "kafka-storage.sh", "java/wrong.jar", "kafka.distribution"])
      assert.ok(problems.includes(part), problems);
    assert.doesNotMatch(problems, /bash|\bsed\b|\/etc\/kafka-platform/);
    assert.match(await problemsOf(probe, notFound("/bin/sh")), /expected an image that contains \/bin\/sh\./);
  });

  it("accept an image without a shell, unless its pods need one", async () => {
    const containers = [{ name: "shipper", image: "example.com/shipper:1", command: ["/shipper"], resources }];
    const added = probeOf({ additions: { kafka: { containers } } }, 'the image of "shipper" in additions.kafka');
    assert.deepEqual(added.needs, ["/shipper"]);
    assert.equal(await problemsOf(added, notFound("/bin/sh")), "");
    const exporter = probeOf(withExporter({ image: "example.com/jmx:1" }), JMX);
    assert.equal(exporter.command[0], "cp");
    assert.match(await problemsOf(exporter, notFound("cp")), /expected an image that contains cp\./);
  });

  it("are checked by one Job at a time, and before the preflight Job drains a broker", () => {
    const { settings } = loadTestSettings({ schemaRegistry: { enabled: true } });
    const objects = listKubernetesObjects(componentSpecsForSettings(settings));
    const waitsFor = (prefix: string): readonly string[] =>
      getAtPath(
        objects.find(({ kind, name }) => kind === "Job" && name.startsWith(prefix)),
        ["after"],
      ) as string[];
    assert.ok(waitsFor(APPLICATIONS.job).includes("agent-image"));
    assert.ok(waitsFor(NODES.job).includes("application-check"));
  });

  itOnLinux("cover an application with its own node selector, on the Kubernetes nodes that it selects", async () => {
    const stack: SettingsInput = { ksqldb: { enabled: true } };
    const place = { ...APPLICATIONS, deployment: "kafka-image-check-ksqldb" };
    const probe = probeOf(stack, "ksqldb.image", place);
    assert.equal(probe.check.deployment, place.deployment);
    assert.match(await problemsOf(probe, runHere(probe)), /^ksqldb\.image: .* contains ksql-server-start/);
    const specs = componentSpecsForSettings(loadTestSettings(stack).settings);
    const pod = listWorkloads(specs, "Deployment").find(({ name }) => name === place.deployment)?.template.spec;
    assert.equal(getAtPath(pod, ["nodeSelector", "kubernetes.io/arch"]), "amd64");
    const role = listKubernetesObjects(specs).find(({ kind, name }) => kind === "Role" && name === "kafka-rollout");
    assert.ok(JSON.stringify(role).includes(place.deployment));
  });

  it("are checked on a broker's Kubernetes node, so that a single broker is not down during the download", () => {
    const specs = componentSpecsForSettings(loadTestSettings({}).settings);
    const pod = listWorkloads(specs, "Deployment").find(({ name }) => name === NODES.deployment)?.template.spec;
    assert.deepEqual(getAtPath(pod, ["affinity", "podAffinity", "preferredDuringSchedulingIgnoredDuringExecution"]), [
      {
        weight: 100,
        podAffinityTerm: { labelSelector: { matchLabels: { app: "kafka" } }, topologyKey: "kubernetes.io/hostname" },
      },
    ]);
  });

  it("leave out a program that a volume provides", () => {
    const volumeMounts = [{ name: "tmp", mountPath: "/tools" }];
    const containers = [{ name: "x", image: "example.com/x:1", command: ["/tools/run"], volumeMounts, resources }];
    assert.deepEqual(
      probeOf({ additions: { kafka: { containers } } }, 'the image of "x" in additions.kafka').needs,
      [],
    );
  });

  itOnLinux("cover the plugins and programs of applications, without running the preflight again", async () => {
    const stack = (folder: string): SettingsInput => ({
      connect: { enabled: true, plugins: { own: { image: "example.com/plugin:1", folder } } },
      schemaRegistry: { enabled: true },
    });
    const plugin = probeOf(stack("/wrong"), "connect.plugins.own.image", APPLICATIONS);
    assert.match(await problemsOf(plugin, runHere(plugin)), /contains \/wrong\/\.\. .*connect\.plugins\.own\.folder/);
    const registry = probeOf(stack("/wrong"), "schemaRegistry.image", APPLICATIONS);
    assert.deepEqual(registry.needs, ["/deployments/quarkus-run.jar", "java"]);
    assert.deepEqual(probeOf(stack("/wrong"), "kafka.image"), probeOf(stack("/other"), "kafka.image"));
  });
});
