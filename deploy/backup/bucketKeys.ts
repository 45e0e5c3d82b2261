/** The Secret with the keys to the backups' bucket, which is lost with its namespace. */
import { readFileSync } from "node:fs";
import type { V1Namespace, V1Secret } from "@kubernetes/client-node";
import { apiServer } from "../../stacks/apiServer/client.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { ignoring } from "../../stacks/apiServer/retry.ts";
import { hasSecretKey } from "../cluster/cluster.ts";

const [ID, SECRET] = ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"] as const;

export interface BucketSecret {
  readonly namespace: string;
  readonly secret: string;
}

/**
 * What the Secret is to hold; undefined where it is there already.
 *
 * @param env - variables of AWS's own clients, `AWS_CA_BUNDLE` for a server with a CA of its own
 * @throws Error that names what is missing
 */
export async function keysToStore(
  access: ClusterAccess,
  { namespace, secret }: BucketSecret,
  env: NodeJS.ProcessEnv,
): Promise<Record<string, string> | undefined> {
  if (await hasSecretKey(access, { namespace, secret, key: ID })) return undefined;
  const [id, key, bundle] = [env[ID] ?? "", env[SECRET] ?? "", env["AWS_CA_BUNDLE"] ?? ""];
  if (id === "" || key === "")
    throw new Error(
      `Namespace ${namespace} has no Secret ${secret}, which backup.secret names: set ${ID} and ${SECRET} in the environment, or create it.`,
    );
  // Whoever logs in for a while has a token as well, and these keys end with it.
  if ((env["AWS_SESSION_TOKEN"] ?? "") !== "")
    throw new Error(`${ID} is one that expires, as AWS_SESSION_TOKEN is set: backups need keys that stay.`);
  return { [ID]: id, [SECRET]: key, ...(bundle === "" ? {} : { "ca.crt": readFileSync(bundle, "utf8") }) };
}

export async function storeKeys(
  access: ClusterAccess,
  { namespace, secret }: BucketSecret,
  keys: Readonly<Record<string, string>>,
): Promise<void> {
  const { core } = apiServer(access);
  const body: unknown = { metadata: { name: secret }, stringData: keys };
  // Where it is there without keys, the first pod that reads it says so.
  await core.createNamespacedSecret({ namespace, body: body as V1Secret }).catch(ignoring(409));
}

export async function ensureNamespace(access: ClusterAccess, name: string): Promise<void> {
  const body: unknown = { metadata: { name } };
  await apiServer(access)
    .core.createNamespace({ body: body as V1Namespace })
    .catch(ignoring(409));
}
