/**
 * Recreates the Secret that holds the access keys of the backup bucket, because the Secret is lost with its namespace.
 */
import { readFileSync } from "node:fs";
import type { V1Namespace, V1Secret } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import { platformPodSelector } from "../../components/shared/labels.ts";
import { hasSecretKey } from "../../deploy/cluster/cluster.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoreStatus } from "../../stacks/apiServer/retry.ts";

const [ID, SECRET] = ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"] as const;

export interface BucketSecretRef {
  readonly namespace: string;
  readonly secret: string;
}

/**
 * Returns the data to store in the Secret, or undefined if the Secret already exists.
 *
 * @param env - the standard AWS client variables, including `AWS_CA_BUNDLE` for a server with a private CA
 * @throws Error that lists the missing variables
 */
export async function findMissingBucketKeys(
  access: KubeconfigSource,
  { namespace, secret }: BucketSecretRef,
  env: NodeJS.ProcessEnv,
): Promise<Record<string, string> | undefined> {
  if (await hasSecretKey(access, { namespace, secret, key: ID })) return undefined;
  const [id, key, bundle] = [env[ID] ?? "", env[SECRET] ?? "", env["AWS_CA_BUNDLE"] ?? ""];
  if (id === "" || key === "")
    throw new Error(
      `Namespace ${namespace} has no Secret ${secret} (backup.secret). Create the Secret, or set ${ID} and ${SECRET} in the environment.`,
    );
  // A session token means that the keys are temporary and expire with it.
  if ((env["AWS_SESSION_TOKEN"] ?? "") !== "")
    throw new Error(
      `${ID} is a temporary key, because AWS_SESSION_TOKEN is set. Backups need a key that does not expire.`,
    );
  return { [ID]: id, [SECRET]: key, ...(bundle === "" ? {} : { "ca.crt": readFileSync(bundle, "utf8") }) };
}

export async function createBucketSecret(
  access: KubeconfigSource,
  { namespace, secret }: BucketSecretRef,
  keys: Readonly<Record<string, string>>,
): Promise<void> {
  const { core } = createKubernetesClient(access);
  const body: unknown = { metadata: { name: secret }, stringData: keys };
  // If the Secret exists but lacks the keys, the first pod that reads it reports the problem.
  await core.createNamespacedSecret({ namespace, body: body as V1Secret }).catch(ignoreStatus(409));
}

/** Creates the stack's namespace, unless it exists. */
export async function ensureNamespace(
  access: KubeconfigSource,
  { name, create }: Settings["namespace"],
): Promise<void> {
  // Without the platform's label, the deployment would warn that it takes over somebody else's namespace.
  const body: unknown = { metadata: { name, labels: create ? platformPodSelector({}) : {} } };
  await createKubernetesClient(access)
    .core.createNamespace({ body: body as V1Namespace })
    .catch(ignoreStatus(409));
}
