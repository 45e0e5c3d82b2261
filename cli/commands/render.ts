/** Implements `render`, which writes a stack as Kubernetes manifests, for GitOps or for reading without Pulumi. */

import { randomBytes } from "node:crypto";
import { join } from "node:path";
import type { Settings } from "../../components/settings.ts";
import { requireKafkaVersionInfo } from "../../kafka/versions.ts";
import {
  chooseAutomaticSettings,
  inheritedStorageClasses,
  LATEST_POD_DEFAULTS,
} from "../../stacks/state/automaticSettings.ts";
import { lacksClusterId } from "../render/clusterId.ts";
import { filesToApplyAfterStart, writeManifests } from "../render/folder.ts";
import { type OutputFlags, printResult, printStderr } from "./output.ts";
import { formatProblemsFor } from "./problems.ts";
import { loadSettingsFromFlags, type SettingsFlags } from "./settingsFlags.ts";

interface RenderInput extends SettingsFlags, OutputFlags {
  readonly out: string;
  readonly clusterId?: string;
}

export async function runRender(input: RenderInput): Promise<void> {
  const { out, clusterId } = input;
  const { settings, warnings } = loadSettingsFromFlags(input);
  if (warnings.length > 0) printStderr(formatProblemsFor(process.stderr, warnings));
  const title = `The ${settings.preset} platform, ${settings.environment}; written by \`kafka-platform render\`.`;
  // The import is lazy because it loads the Pulumi SDK, and invalid settings should be reported without that delay.
  const { renderStackManifests } = await import("../render/objects.ts");
  const rendered = await renderStackManifests(settings, clusterId);
  const files = writeManifests(out, rendered, title);
  const notes = listNotes(settings, clusterId, lacksClusterId(rendered));
  const applyAfterStart = filesToApplyAfterStart(rendered);
  const lines = [
    `Wrote ${files.length} files to ${out}.`,
    ...notes,
    `To apply them, run: kubectl apply --server-side -k ${out}`,
    ...applyAfterStart.map((file) => `Once all nodes are Ready: kubectl apply --server-side -f ${join(out, file)}`),
  ];
  printResult({ folder: out, files, applyAfterStart, notes }, lines.join("\n"), input);
}

/** Returns the choices that a deployment would make by itself, and that the user has to make for manifests. */
function listNotes(settings: Settings, clusterId: string | undefined, needsClusterId: boolean): string[] {
  const choices = firstDeploymentChoices(settings);
  const declaredId = settings.coordination.clusterId;
  return [
    needsClusterId &&
      `No Kafka node starts without a cluster id. For a new cluster, you can use --cluster-id=${randomBytes(16).toString("base64url")}`,
    // Manifests have never used the setting, so the nodes may run with another id, and would refuse to start with this one.
    declaredId !== undefined &&
      declaredId !== clusterId &&
      `coordination.clusterId has no effect on manifests. If the nodes' volumes belong to that cluster, use --cluster-id=${declaredId}`,
    canUseDynamicQuorum(settings) &&
      "The quorum is static, because the cluster may already be running. For a new cluster, set coordination.quorum=dynamic, " +
        "so that you can change the number of controllers and replace a lost volume.",
    settings.repair.enabled === true &&
      "repair.enabled has no effect on manifests. To restore deleted and edited objects, use Flux or Argo CD's selfHeal.",
    settings.maintenance.windows.length > 0 &&
      "Applying changed manifests restarts pods at any time, whatever maintenance.windows says. Apply them only while a window is open.",
    choices.length > 0 &&
      `The pods are rendered as for a running cluster, so that none restarts. For a new cluster, set ${choices.join(", ")}.`,
  ].filter((note) => note !== false);
}

/** Checks whether the quorum type is still unset and could be dynamic. A deployment would choose it automatically. */
function canUseDynamicQuorum({ coordination, kafka }: Settings): boolean {
  return (
    coordination.mode === "kraft" &&
    coordination.quorum === null &&
    requireKafkaVersionInfo(kafka.version).dynamicQuorum
  );
}

/** Returns the unset settings that a first deployment would choose, as assignments. */
function firstDeploymentChoices(settings: Settings): string[] {
  const { podDefaults, namespace } = settings;
  const automatic = chooseAutomaticSettings(settings, { isRendered: true });
  const classes = inheritedStorageClasses(settings, automatic);
  return [
    ...(podDefaults === null ? [`podDefaults=${LATEST_POD_DEFAULTS}`] : []),
    ...(automatic["rackAwareness.strict"] === true ? ["rackAwareness.strict=true"] : []),
    ...Object.entries(classes).map(([path, className]) => `${path}=${className}`),
    ...(namespace.podUser === null
      ? ["namespace.podUser=assigned on OpenShift or namespace.podUser=1000 elsewhere"]
      : []),
  ];
}
