/** Prepares what `init --gitops` adds to a project, before any file is written. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import type { Settings } from "../../components/settings.ts";
import { listKubernetesObjects } from "../../components/shared/objects.ts";
import type { JsonObject } from "../../components/shared/settings/path.ts";
import { DOCKERFILE, deployNamespaceOf, manifestFolder, STATE_SECRET } from "../../deploy/gitops/names.ts";
import { currentIsoDate, loadStackSettings } from "../../deploy/stackSettings.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import { componentSpecsForSettings } from "../../stacks/contents.ts";
import { loadSettings } from "../../stacks/settings/load.ts";
import { describeNeededSettings } from "../gitops/advice.ts";
import { type GitOpsFile, listGitOpsFiles } from "../gitops/files.ts";
import type { NamespaceInput } from "../gitops/manifests.ts";

const PACKAGE_ROOT = join(import.meta.dirname, "..", "..");
const KEY_PREFIX = "kafka-platform:";
/** A first deployment enables the repair, although the stack file does not. */
const WITH_REPAIR = { "repair.enabled": true };

export interface GitOpsPlan {
  readonly files: readonly GitOpsFile[];
  readonly notes: readonly string[];
  readonly nextSteps: readonly string[];
}

/** The texts of a stack file that does not exist yet. */
export interface NewStackFile {
  readonly text: string;
  /** The file that `init` writes without `--gitops`, in which the stack creates its namespaces. */
  readonly plainText: string;
}

function loadFromText(text: string): Settings {
  const { config } = parse(text) as { readonly config: JsonObject };
  const entries = Object.entries(config).filter(([key]) => key.startsWith(KEY_PREFIX));
  const input = Object.fromEntries(entries.map(([key, value]) => [key.slice(KEY_PREFIX.length), value]));
  return loadSettings(input, { today: currentIsoDate(), set: WITH_REPAIR }).settings;
}

function loadFromFolder(folder: string, stack: string): Settings {
  if (existsSync(join(folder, "Pulumi.yaml")))
    return loadStackSettings(stack, { dir: folder, set: WITH_REPAIR }).settings;
  return loadStackSettings(stack, { dir: PACKAGE_ROOT, file: join(folder, `Pulumi.${stack}.yaml`), set: WITH_REPAIR })
    .settings;
}

/** Keeps the labels that affect pods, and omits those that would mark the namespace as Pulumi's. */
const listCreatedNamespaces = (settings: Settings): NamespaceInput[] =>
  listKubernetesObjects(componentSpecsForSettings(settings)).flatMap((object) => {
    if (object.kind !== "Namespace" || !object.create) return [];
    const labels = Object.entries(object.labels).filter(([key]) => /^(?:pod-security\.|istio-injection$)/.test(key));
    return [{ name: object.name, labels: Object.fromEntries(labels) }];
  });

function describeOutdatedFiles(folder: string, stack: string, files: readonly GitOpsFile[]): string[] {
  const different = files.filter(({ file, text, isDerived }) => {
    const path = join(folder, file);
    return isDerived && existsSync(path) && readFileSync(path, "utf8").replaceAll("\r\n", "\n") !== text;
  });
  if (different.length === 0) return [];
  return [
    "These files were kept, but differ from the files that init would write:",
    ...different.map(({ file }) => `  ${file}`),
    `To replace a file, move it away and run: ${commandLine(`init ${stack} --gitops`)}`,
  ];
}

const formatNextSteps = (stack: string, namespace: string, isNew: boolean): string[] => [
  "",
  "To deploy every commit with the Pulumi Kubernetes Operator (docs/gitops.md#deploy-commits-with-the-pulumi-kubernetes-operator):",
  `  docker build -f ${DOCKERFILE} -t <image> . && docker push <image>`,
  ...(isNew ? [`  pulumi login <backend> && pulumi stack init ${stack}`] : []),
  `  kubectl apply -f ${manifestFolder(stack)}/namespaces.yaml`,
  `  kubectl -n ${namespace} create secret generic ${STATE_SECRET} --from-env-file=<file>`,
  `Set the repository, the backend and the image in ${manifestFolder(stack)}/stack.yaml, push the project, and run:`,
  `  kubectl apply -f ${manifestFolder(stack)}`,
];

/** @throws SettingsError if the existing stack file is invalid */
export function planGitOps(folder: string, stack: string, newFile: NewStackFile | undefined): GitOpsPlan {
  const settings = newFile ? loadFromText(newFile.text) : loadFromFolder(folder, stack);
  // The namespaces of an existing stack file already belong to Pulumi or to somebody else.
  const namespaces = newFile ? listCreatedNamespaces(loadFromText(newFile.plainText)) : [];
  const files = listGitOpsFiles({ stack, folder, settings, namespaces });
  return {
    files,
    notes: [...describeNeededSettings(stack, settings), ...describeOutdatedFiles(folder, stack, files)],
    nextSteps: formatNextSteps(stack, deployNamespaceOf(settings.namespace.name), newFile !== undefined),
  };
}
