/**
 * Derives from finished pod templates which paths and programs each image must contain, and the commands that test for
 * them. The templates are the only source, so that the check and the pods cannot disagree.
 */

import { posix } from "node:path";
import { kafkaImagePaths } from "../../kafka/versions.ts";
import { type Labels, requestsInjection } from "../shared/labels.ts";
import { splitLogWrapper } from "../shared/logs/wrapper.ts";
import { imageSettingPath } from "../shared/runtime/containerState.ts";
import { getAtPath } from "../shared/settings/path.ts";
import { splitWords } from "./job/preflight/splitWords.ts";

/** The fields of a pod template that the image check reads. */
interface CheckedPodTemplate {
  readonly metadata?: { readonly labels?: Labels; readonly annotations?: Readonly<Record<string, unknown>> };
  readonly spec: {
    readonly containers: readonly Container[];
    readonly initContainers?: readonly Container[];
    readonly nodeSelector?: Labels;
    readonly imagePullSecrets?: readonly { readonly name: string }[];
  };
}

export interface CheckedWorkload {
  readonly template: CheckedPodTemplate;
  /** The script that the first container runs from a ConfigMap. */
  readonly initScript?: string | undefined;
  /** The names of the containers and init containers from `additions`. */
  readonly addedContainers?: readonly string[] | undefined;
}

interface Mount {
  readonly name: string;
  readonly mountPath: string;
}

interface Container {
  readonly name: string;
  readonly image: string;
  readonly imagePullPolicy?: string;
  readonly command?: readonly string[];
  readonly env?: readonly { readonly name: string; readonly value?: unknown }[];
  readonly envFrom?: unknown;
  readonly lifecycle?: unknown;
  readonly startupProbe?: unknown;
  readonly livenessProbe?: unknown;
  readonly readinessProbe?: unknown;
  readonly workingDir?: string;
  readonly volumeMounts?: readonly Mount[];
}

/** The content of one container of the image check. `ImageToCheck` describes the fields that the agent reads. */
export interface ImageProbe {
  readonly image: string;
  readonly imagePullPolicy: string | undefined;
  readonly setting: string;
  readonly needs: Readonly<Record<string, string>>;
  readonly tools: readonly string[];
  readonly command: readonly string[];
  readonly workingDir: string | undefined;
  /** The empty folders that the command writes to. */
  readonly mounts: readonly Mount[];
}

/** The programs without which a script of the platform fails. An image needs those that its scripts mention. */
const SCRIPT_TOOLS: readonly string[] = [
  ...[kafkaImagePaths("apache"), kafkaImagePaths("confluent")].flatMap(({ storage, runClass, zookeeperShell }) => [
    storage,
    runClass,
    zookeeperShell,
  ]),
  ...["sed", "sha256sum", "ksql-server-start", "docker-entrypoint.sh"],
];

const SHELLS: readonly string[] = ["/bin/sh", "sh", "bash"];
/** Prints each argument that is neither an existing path nor a program on PATH. A link may lead into a volume. */
const PRINT_MISSING =
  'status=0; for need; do case $need in /*) [ -e "$need" ] || [ -L "$need" ] ;; *) command -v "$need" >/dev/null ;; esac' +
  ' || { echo "$need"; status=1; }; done; exit $status';
/** The kubelet pulls an image before it looks for the command, so nothing in the image has to run. */
const PULL_ONLY = ["/only-the-pull-is-checked"];

/** By container name, the setting of the image, and the setting that selects the paths in that image. */
const SETTINGS_BY_CONTAINER: Readonly<Partial<Record<string, { image?: string; path?: string }>>> = {
  kafka: { path: "kafka.distribution" },
  "jmx-exporter": { path: "monitoring.nodes.jmx.jar" },
  "tiered-plugin": { path: "tieredStorage.plugin.folder" },
  connect: { image: "kafka.image", path: "kafka.distribution" },
  registry: { image: "schemaRegistry.image", path: "schemaRegistry.distribution" },
  ksqldb: { image: "ksqldb.image" },
  ui: { image: "ui.image" },
};

function settingsOf(app: string, name: string): { image: string; path: string } {
  const plugin = /^plugin-(.+)/.exec(name)?.[1];
  if (plugin !== undefined)
    return { image: `connect.plugins.${plugin}.image`, path: `connect.plugins.${plugin}.folder` };
  const { image = imageSettingPath(app, name), path = "" } = SETTINGS_BY_CONTAINER[name] ?? {};
  return { image, path };
}

/** Returns one probe for each image, and another for each container that only copies files out of its image. */
export function listImageProbes(workloads: readonly CheckedWorkload[]): ImageProbe[] {
  const merged = new Map<string, ImageProbe>();
  for (const workload of workloads) {
    const { containers, initContainers = [] } = workload.template.spec;
    for (const container of [...containers, ...initContainers]) {
      const probe = containerProbe(container, workload);
      const key = JSON.stringify([probe.image, probe.command]);
      const first = merged.get(key) ?? probe;
      const tools = [...new Set([...first.tools, ...probe.tools])];
      merged.set(key, { ...first, needs: { ...first.needs, ...probe.needs }, tools });
    }
  }
  return [...merged.values()].map((probe) =>
    probe.command.length > 0 ? probe : { ...probe, command: shellCommand(probe) },
  );
}

/** If the pods need no shell and the image has none, this command fails in a way that the agent accepts. */
function shellCommand({ needs, tools }: ImageProbe): string[] {
  const wanted = [...Object.keys(needs), ...tools];
  const shell = SHELLS.find((name) => wanted.includes(name)) ?? "/bin/sh";
  return wanted.length === 0 ? PULL_ONLY : [shell, "-c", PRINT_MISSING, "check", ...wanted];
}

/** The result has a command only if the container copies files out of its image. */
function containerProbe(container: Container, { template, initScript, addedContainers }: CheckedWorkload): ImageProbe {
  const { name, image, imagePullPolicy, volumeMounts = [] } = container;
  const { own: command, programs: wrapperPrograms } = splitLogWrapper(container.command ?? []);
  const [program = "", ...args] = command;
  const app = template.metadata?.labels?.["app"] ?? "";
  const base = { image, imagePullPolicy, tools: [], command: [], mounts: [], workingDir: "/" };
  const needsOf = (words: readonly string[], setting: string): Record<string, string> =>
    Object.fromEntries(words.filter((word) => comesFromImage(word, container)).map((word) => [word, setting]));
  // An admission webhook may mount files that the user's own settings refer to.
  const mayGetFiles = requestsInjection(template.metadata ?? {});

  if (addedContainers?.includes(name)) {
    // Only the program is certain to be a file. Another user may see files that the check's user cannot.
    const isCheckable = !mayGetFiles && getAtPath(container, ["securityContext", "runAsUser"]) === undefined;
    const setting = `the image of "${name}" in additions.${app}`;
    return { ...base, setting, needs: needsOf(isCheckable ? [program] : [], "its command") };
  }

  const settings = settingsOf(app, name);
  const source = args.find((word) => !word.startsWith("-"));
  if (["cp", "find"].includes(program) && source !== undefined && !isMounted(source, container)) {
    // The container's own command needs no shell, and also fails for a source that its user may not read.
    const needs = { [program]: "", [source]: settings.path };
    return { ...base, setting: settings.image, needs, command, mounts: volumeMounts, workingDir: container.workingDir };
  }

  const programs = [program, ...args.filter((_, index) => args[index - 1] === "-exec"), ...hookShells(container)];
  // The arguments of the platform's Node.js programs are not files of the image.
  const paths = program === "node" ? [] : command.filter((word) => word.startsWith("/"));
  const scripts = [args[0] === "-c" ? args[1] : "", container === template.spec.containers[0] ? initScript : ""];
  const scriptWords = splitWords(scripts.join(" "));
  return {
    ...base,
    setting: settings.image,
    needs: {
      ...needsOf(wrapperPrograms, "logging.format"),
      ...needsOf(paths, settings.path),
      ...needsOf([...programs, ...paths.filter((path) => SHELLS.includes(path))], ""),
      ...needsOf(mayGetFiles ? [] : javaAgents(container), "the agent's path in jvmOptions"),
    },
    tools: SCRIPT_TOOLS.filter((tool) => scriptWords.includes(tool) && comesFromImage(tool, container)),
  };
}

/** Returns the shells of the probes and the stop hook. Other hooks only delay a stop, so a pod works without them. */
const hookShells = ({ lifecycle, startupProbe, livenessProbe, readinessProbe }: Container): string[] =>
  [getAtPath(lifecycle, ["preStop"]), startupProbe, livenessProbe, readinessProbe].flatMap((hook) => {
    const [program = ""] = (getAtPath(hook, ["exec", "command"]) ?? []) as string[];
    return SHELLS.includes(program) ? [program] : [];
  });

function javaAgents({ command = [], env = [] }: Container): string[] {
  const text = [...command, ...env.map(({ value }) => value)].filter((value) => typeof value === "string").join(" ");
  return [...text.matchAll(/-(?:javaagent|agentpath):(\/[^\s=]+)/g)].map(([, path = ""]) => path);
}

const isMounted = (path: string, { volumeMounts = [] }: Container): boolean =>
  volumeMounts.some(({ mountPath }) => posix.join(path, "/").startsWith(posix.join(mountPath, "/")));

/** Returns whether a path or the name of a program can only refer to a file of the image. */
function comesFromImage(word: string, container: Container): boolean {
  if (!/^[\w./+@-]+$/.test(word)) return false;
  if (word.startsWith("/")) return !isMounted(word, container);
  const { env = [], envFrom, volumeMounts = [] } = container;
  const mayChangePath = envFrom !== undefined || env.some(({ name }) => name === "PATH");
  return !word.includes("/") && !mayChangePath && !volumeMounts.some(({ mountPath }) => /\/s?bin\b/.test(mountPath));
}
