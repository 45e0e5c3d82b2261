/**
 * Writes rendered objects to a folder, with one YAML file each and a kustomization.yaml for `kubectl apply
 * --server-side -k` and GitOps tools.
 */
import { existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { AFTER_FIRST_START_ANNOTATION } from "../../components/brokers/votersObjects.ts";
import { RENDERED_ROLLOUT_LABEL } from "../../components/rollout/names.ts";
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
  const files = new Map([
    ...rendered.map(({ file, object }) => [file, formatManifestYaml(object)] as const),
    ["kustomization.yaml", buildKustomization(rendered, title)],
  ]);
  // Most files are the same as in the last render, and comparing a file is much cheaper than replacing it.
  const unchanged = new Set<string>();
  if (existsSync(folder) && readdirSync(folder).length > 0) {
    if (!existsSync(fileList)) {
      throw new Error(
        `--out ${folder}: found a folder with other files, expected an empty folder or the output of an earlier render. ` +
          "Choose another folder.",
      );
    }
    const earlier = readFileSync(fileList, "utf8").split("\n");
    for (const file of earlier.map((line) => basename(line)))
      if (hasText(join(folder, file), files.get(file))) unchanged.add(file);
      else if (file !== "") rmSync(join(folder, file), { force: true });
  }
  mkdirSync(folder, { recursive: true });
  for (const [file, text] of files) if (!unchanged.has(file)) writeFileSync(join(folder, file), text);
  const names = [...files.keys()];
  writeFileSync(fileList, `${names.join("\n")}\n`);
  return names;
}

function hasText(path: string, text: string | undefined): boolean {
  if (text === undefined) return false;
  const stats = lstatSync(path, { throwIfNoEntry: false });
  return stats?.isFile() === true && stats.size === Buffer.byteLength(text) && readFileSync(path, "utf8") === text;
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

const nameOf = ({ object }: RenderedManifest): string => (object["metadata"] as { name: string }).name;

/** Returns the Secrets with the CA certificates for the trust store of the clients' CA, and none for any other object. */
function findClientCaSecrets(manifest: RenderedManifest, rendered: readonly RenderedManifest[]): string[] {
  const [, prefix] = /^(.+-clients)-trust-[\d-]+$/.exec(nameOf(manifest)) ?? [];
  if (manifest.kind !== "ConfigMap" || prefix === undefined) return [];
  const certificates = rendered.filter(({ kind }) => kind === "Certificate").map(nameOf);
  return certificates.filter((name) => name.startsWith(`${prefix}-ca`) && name.endsWith("-anchor"));
}

function buildKustomization(rendered: readonly RenderedManifest[], title: string): string {
  const omitted = rendered
    .filter(hasOmittedValues)
    .map((manifest) => ({ file: manifest.file, clientCaSecrets: findClientCaSecrets(manifest, rendered) }));
  const unfilled = omitted.filter(({ clientCaSecrets }) => clientCaSecrets.length === 0);
  const clientTrustStores = omitted.filter(({ clientCaSecrets }) => clientCaSecrets.length > 0);
  const later = filesToApplyAfterStart(rendered);
  const comments = [
    title,
    ...(lacksClusterId(rendered)
      ? [
          `Before the first apply, replace ${CLUSTER_ID_PLACEHOLDER} with your own cluster id, and never change it. Render with`,
          "--cluster-id <id>, or patch it here. `kafka-storage.sh random-uuid` generates an id.",
        ]
      : []),
    ...(unfilled.length > 0
      ? [
          "These files are not listed, because their values are omitted. Fill them in, or create them from your secret store. A ConfigMap's",
          "ca.crt must be the ca.crt of the Secret that cert-manager creates for the nodes' certificate:",
        ]
      : []),
    ...unfilled.map(({ file }) => `  ${file}`),
    ...clientTrustStores.flatMap(({ file, clientCaSecrets }) => [
      "This file is not listed either. It decides which client certificates the brokers accept, so it must never contain the nodes' CA.",
      `Its ca.crt must be the ca.crt of Secret ${clientCaSecrets.join(", followed by that of Secret ")}:`,
      `  ${file}`,
    ]),
    ...(later.length > 0
      ? [
          "This file is not listed, because the nodes must start first. Once all are Ready, apply it with `kubectl apply --server-side -f`. Without it,",
          "voters that lose their volumes can elect an empty log, which loses all topics:",
        ]
      : []),
    ...later.map((file) => `  ${file}`),
    "Apply this folder with `kubectl apply --server-side -k .`. Without that flag, kubectl copies each object into an annotation, which is too small.",
    "The Job kafka-rollout-<hash> restarts the Kafka and ZooKeeper pods, one at a time. It runs only once, so if you patch their templates",
    `or if the Job has failed, run \`kubectl delete job -l ${RENDERED_ROLLOUT_LABEL}\` in its namespace, and apply this folder again.`,
    "Kubernetes removes pods at once, so you must prepare a scale-down yourself. Move all replicas off a broker or a pool before you remove it,",
    "and take a controller out of the quorum before you remove it. A static quorum (controller.quorum.voters) cannot change its size.",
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
