/**
 * Installs cert-manager in a kind, k3d or minikube cluster. It belongs to the cluster and not to a stack, so all stacks
 * share it, and a stack file works unchanged on another cluster that has cert-manager.
 */

import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseAllDocuments } from "yaml";
import { FORCED_APPLY_QUERY } from "./apiRequest.ts";
import { cacheFolder, type ProgressCallback } from "./cache.ts";
import { callClusterApi, listClusterItems, retryUntilDeadline, type WaitLimits } from "./containerApi.ts";
import { LocalSetupError, messageFromThrownValue } from "./errors.ts";
import { isDownloadAllowed } from "./fetch.ts";

/** The `cert-manager.yaml` of a release. */
export interface CertManagerRelease {
  readonly version: string;
  readonly url: string;
  readonly sha256: string;
}

const VERSION = "v1.21.1";

export const CERT_MANAGER_RELEASE: CertManagerRelease = {
  version: VERSION,
  url: `https://github.com/cert-manager/cert-manager/releases/download/${VERSION}/cert-manager.yaml`,
  // When the version changes, replace this with the output of `sha256sum cert-manager.yaml`.
  sha256: "5f6a499b8c1857d57f560f536e0dcc830914b45c420899fe7ad0692c8624e408",
};

const DOWNLOAD_TIMEOUT_MS = 120_000;

interface KubernetesObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly name: string;
    readonly namespace?: string;
    readonly labels?: Readonly<Record<string, string>>;
  };
  readonly spec?: {
    readonly template?: { readonly spec: { readonly containers: readonly { readonly image: string }[] } };
  };
  readonly status?: { readonly availableReplicas?: number };
}

const runsImage = ({ spec }: KubernetesObject, name: string): boolean =>
  spec?.template?.spec.containers.some(({ image }) => image.includes(name)) ?? false;

/** Helm values can change either the label or the image, so both are checked. */
const isController = (workload: KubernetesObject): boolean =>
  workload.spec?.template !== undefined &&
  (workload.metadata.labels?.["app.kubernetes.io/name"] === "cert-manager" ||
    runsImage(workload, "cert-manager-controller"));

const listDeployments = (kubeconfig: string): Promise<readonly KubernetesObject[]> =>
  listClusterItems(kubeconfig, "/apis/apps/v1/deployments");

/**
 * Installs cert-manager unless the cluster has any version of it, and waits until it accepts objects.
 *
 * The controller's Deployment shows that cert-manager is installed. The CRDs do not, because an interrupted
 * installation and `helm uninstall` both leave them behind.
 */
export async function ensureCertManager(
  kubeconfig: string,
  release: CertManagerRelease,
  limits: WaitLimits,
  progress: ProgressCallback,
): Promise<void> {
  if (!(await listDeployments(kubeconfig)).some(isController)) {
    progress(`installing cert-manager ${release.version}, which the stack needs for TLS`);
    await applyManifest(kubeconfig, await loadManifest(release));
  }
  // An existing cert-manager can also be unready, after a reboot or an interrupted wait.
  try {
    await assertWebhookReady(kubeconfig);
  } catch {
    progress("waiting for cert-manager's webhook");
    await retryUntilDeadline(
      () => assertWebhookReady(kubeconfig),
      limits,
      (lastError) =>
        `cert-manager was not ready within ${limits.timeoutMs / 1000} s: ${lastError}\n` +
        `Check its pods with \`kubectl --kubeconfig "${kubeconfig}" -n cert-manager describe pods\`. ` +
        "If they are still pulling images, run the same command again.",
    );
  }
}

async function applyManifest(kubeconfig: string, manifest: string): Promise<void> {
  const objects = parseAllDocuments(manifest).flatMap((document) => (document.toJS() as KubernetesObject | null) ?? []);
  // The controller is last, so that it exists only if everything else does.
  const rank = (object: KubernetesObject): number => (object.kind === "Namespace" ? 0 : isController(object) ? 2 : 1);
  for (const object of objects.toSorted((a, b) => rank(a) - rank(b))) {
    const path = `${objectPath(object)}?${FORCED_APPLY_QUERY}`;
    await callClusterApi(kubeconfig, path, { method: "PATCH", body: object }).catch((error: unknown) => {
      throw new LocalSetupError(
        `Could not install cert-manager's ${object.kind} ${object.metadata.name}: ${messageFromThrownValue(error)}\n` +
          "Run the same command again to continue the installation.",
      );
    });
  }
}

/** Every kind in the manifest forms its plural with "s", so API discovery is not needed. */
function objectPath({ apiVersion, kind, metadata: { name, namespace } }: KubernetesObject): string {
  const group = apiVersion === "v1" ? "/api/v1" : `/apis/${apiVersion}`;
  return `${group}${namespace === undefined ? "" : `/namespaces/${namespace}`}/${kind.toLowerCase()}s/${name}`;
}

/** A running webhook is not enough, because the API server can call it only after its CA has been injected. */
async function assertWebhookReady(kubeconfig: string): Promise<void> {
  // Right after the installation, the API server may not know the webhook yet, and would accept the dry run without it.
  const webhook = (await listDeployments(kubeconfig)).find((found) => runsImage(found, "cert-manager-webhook"));
  if (webhook && !webhook.status?.availableReplicas) {
    throw new LocalSetupError(`the Deployment ${webhook.metadata.name} has no available pod`);
  }
  await callClusterApi(kubeconfig, "/apis/cert-manager.io/v1/namespaces/default/issuers?dryRun=All", {
    method: "POST",
    body: {
      apiVersion: "cert-manager.io/v1",
      kind: "Issuer",
      metadata: { generateName: "webhook-check-" },
      spec: { selfSigned: {} },
    },
  });
}

const sha256Of = (content: Buffer): string => createHash("sha256").update(content).digest("hex");

/** Returns the manifest from the cache, or downloads it. Both are checked, because it is applied as the administrator. */
async function loadManifest({ version, url, sha256 }: CertManagerRelease): Promise<string> {
  const file = join(cacheFolder(), "downloads", `cert-manager-${version}.yaml`);
  const cached = existsSync(file) ? readFileSync(file) : undefined;
  if (cached && sha256Of(cached) === sha256) return cached.toString("utf8");
  try {
    const content = await download(url);
    if (sha256Of(content) !== sha256) throw new Error(`its SHA-256 is ${sha256Of(content)}, expected ${sha256}`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, content);
    return content.toString("utf8");
  } catch (error) {
    const cause = error instanceof Error && error.cause !== undefined ? error.cause : error;
    throw new LocalSetupError(
      `Could not download cert-manager ${version}: ${messageFromThrownValue(cause) || messageFromThrownValue(error)}.\n` +
        `Download it with \`curl -fL --create-dirs -o "${file}" ${url}\`, and run the same command again.`,
    );
  }
}

async function download(url: string): Promise<Buffer> {
  if (!isDownloadAllowed(process.env)) throw new Error("KAFKA_PLATFORM_FETCH=false disables downloads");
  const response = await fetch(url, { signal: AbortSignal.timeout(DOWNLOAD_TIMEOUT_MS) });
  if (!response.ok) throw new Error(`the server returned ${response.status}`);
  return Buffer.from(await response.arrayBuffer());
}
