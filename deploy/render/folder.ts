/**
 * Writes rendered objects to a folder, with one YAML file each and a kustomization.yaml for `kubectl apply
 * --server-side -k` and GitOps tools.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { AFTER_FIRST_START_ANNOTATION } from "../../components/brokers/votersObjects.ts";
import { TLS_FILES } from "../../kafka/security/tls.ts";
import { CLUSTER_ID_PLACEHOLDER, lacksClusterId } from "./clusterId.ts";
import { formatManifestYaml, type RenderedManifest } from "./manifests.ts";

/** This file lists what a render wrote, so that the next render removes only those files. */
const FILE_LIST = ".rendered";

/**
 * Writes one file per object, and a kustomization.yaml that lists them in dependency order.
 * @param folder is created if it does not exist
 * @returns the names of the files
 * @throws Error if the folder contains files but was not written by an earlier render
 */
export function writeManifests(folder: string, rendered: readonly RenderedManifest[], title: string): string[] {
  const fileList = join(folder, FILE_LIST);
  if (existsSync(folder) && readdirSync(folder).length > 0) {
    if (!existsSync(fileList)) {
      throw new Error(
        `--out ${folder}: found a folder with files that no rendering wrote, expected an empty or a rendered one; ` +
          "name another folder",
      );
    }
    const earlier = readFileSync(fileList, "utf8").split("\n");
    for (const file of earlier.map((line) => basename(line)))
      if (file !== "") rmSync(join(folder, file), { force: true });
  }
  mkdirSync(folder, { recursive: true });
  const files: readonly (readonly [string, string])[] = [
    ...rendered.map(({ file, object }) => [file, formatManifestYaml(object)] as const),
    ["kustomization.yaml", buildKustomization(rendered, title)],
  ];
  for (const [file, text] of files) writeFileSync(join(folder, file), text);
  const names = files.map(([file]) => file);
  writeFileSync(fileList, `${names.join("\n")}\n`);
  return names;
}

/** Checks whether a manifest lacks values that only a cluster or a secret store can provide. */
function hasOmittedValues({ kind, object }: RenderedManifest): boolean {
  const data = object["data"] as Readonly<Record<string, unknown>> | undefined;
  return kind === "Secret" || (kind === "ConfigMap" && data?.[TLS_FILES.ca] === "");
}

/** Returns the files that must not be applied until the Kafka nodes have started. */
export const filesToApplyAfterStart = (rendered: readonly RenderedManifest[]): string[] =>
  rendered.flatMap(({ file, object }) => {
    const { annotations = {} } = object["metadata"] as { annotations?: object };
    return AFTER_FIRST_START_ANNOTATION in annotations ? [file] : [];
  });

function buildKustomization(rendered: readonly RenderedManifest[], title: string): string {
  const unfilled = rendered.filter(hasOmittedValues);
  const later = filesToApplyAfterStart(rendered);
  const comments = [
    title,
    ...(lacksClusterId(rendered)
      ? [
          `Before the first apply: put a cluster id of your own in place of ${CLUSTER_ID_PLACEHOLDER} and keep it. Render with`,
          "--cluster-id <id>, or patch it here; `kafka-storage.sh random-uuid` makes one.",
        ]
      : []),
    ...(unfilled.length > 0
      ? [
          "Not listed, because their values are left out; fill them in, or make them with your secret store. ca.crt of a ConfigMap",
          "is that of the Secret which cert-manager makes of the nodes' certificate:",
        ]
      : []),
    ...unfilled.map(({ file }) => `  ${file}`),
    "Not listed either, as nodes must have started before: apply it once all are Ready, by `kubectl apply --server-side -f`. Without it",
    "voters that lose their volumes can elect an empty log, and all topics are gone:",
    ...later.map((file) => `  ${file}`),
    "Apply it by `kubectl apply --server-side -k .`: without that flag kubectl copies objects into an annotation, which is too small.",
    "All is applied at once. Where an order keeps data, it is yours to keep: before there are fewer brokers, empty those that go; before",
    "there are fewer controllers, remove those that go from the quorum. A static quorum (controller.quorum.voters) keeps its number.",
  ];
  const header = comments.map((line) => `# ${line}\n`).join("");
  const list = {
    apiVersion: "kustomize.config.k8s.io/v1beta1",
    kind: "Kustomization",
    resources: rendered
      .filter((manifest) => !hasOmittedValues(manifest) && !later.includes(manifest.file))
      .map(({ file }) => file),
  };
  return header + formatManifestYaml(list);
}
