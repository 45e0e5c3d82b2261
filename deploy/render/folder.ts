/** A folder of rendered objects: one YAML file each, and a kustomization.yaml that `kubectl apply --server-side -k` and GitOps tools take. */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { AFTER_FIRST_START } from "../../components/brokers/votersObjects.ts";
import { TLS_FILES } from "../../kafka/security/tls.ts";
import { CLUSTER_ID, lacksClusterId } from "./clusterId.ts";
import { type Manifest, manifestText } from "./manifests.ts";

/** Lists what a rendering wrote, so that the next one takes away its own files and no other. */
const LEDGER = ".rendered";

/**
 * Writes one file an object and a kustomization.yaml that lists them in the order of their dependence.
 * @param folder made where it is missing
 * @returns names of the files
 * @throws Error for a folder that holds files and was not made by a rendering
 */
export function writeManifests(folder: string, rendered: readonly Manifest[], title: string): string[] {
  const ledger = join(folder, LEDGER);
  if (existsSync(folder) && readdirSync(folder).length > 0) {
    if (!existsSync(ledger)) {
      throw new Error(
        `--out ${folder}: found a folder with files that no rendering wrote, expected an empty or a rendered one; ` +
          "name another folder",
      );
    }
    const earlier = readFileSync(ledger, "utf8").split("\n");
    for (const file of earlier.map((line) => basename(line)))
      if (file !== "") rmSync(join(folder, file), { force: true });
  }
  mkdirSync(folder, { recursive: true });
  const files: readonly (readonly [string, string])[] = [
    ...rendered.map(({ file, object }) => [file, manifestText(object)] as const),
    ["kustomization.yaml", kustomization(rendered, title)],
  ];
  for (const [file, text] of files) writeFileSync(join(folder, file), text);
  const names = files.map(([file]) => file);
  writeFileSync(ledger, `${names.join("\n")}\n`);
  return names;
}

/** What only a cluster or a secret store can tell is left out of it. */
function isUnfilled({ kind, object }: Manifest): boolean {
  const data = object["data"] as Readonly<Record<string, unknown>> | undefined;
  return kind === "Secret" || (kind === "ConfigMap" && data?.[TLS_FILES.ca] === "");
}

/** Names of the files of what must not be there before the nodes have started. */
export const afterFirstStart = (rendered: readonly Manifest[]): string[] =>
  rendered.flatMap(({ file, object }) => {
    const { annotations = {} } = object["metadata"] as { annotations?: object };
    return AFTER_FIRST_START in annotations ? [file] : [];
  });

function kustomization(rendered: readonly Manifest[], title: string): string {
  const unfilled = rendered.filter(isUnfilled);
  const later = afterFirstStart(rendered);
  const comments = [
    title,
    ...(lacksClusterId(rendered)
      ? [
          `Before the first apply: put a cluster id of your own in place of ${CLUSTER_ID} and keep it. Render with`,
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
    resources: rendered.filter((one) => !isUnfilled(one) && !later.includes(one.file)).map(({ file }) => file),
  };
  return header + manifestText(list);
}
