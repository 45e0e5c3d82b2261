/**
 * By what the agent signs its requests to S3: keys from a mounted Secret, or those that AWS lends to the pod's ServiceAccount
 * (IRSA), which EKS announces by the variables that AWS's own clients read.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { TransientError } from "../../../kafka/client/retry.ts";
import { awsPartition } from "../awsRegions.ts";
import { codeOf, contentOf, excerpt, failure, reach } from "./http.ts";

export interface Keys {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string;
}

/** AWS lends no keys to this pod, as before its role is there. */
export class NotLent extends Error {}

/** Files of the Secret, by the names that AWS's clients have for them; `ca.crt` is of an endpoint with an authority of its own. */
const FILES = { id: "AWS_ACCESS_KEY_ID", secret: "AWS_SECRET_ACCESS_KEY", token: "AWS_SESSION_TOKEN", ca: "ca.crt" };

/** AWS's name for a service in a region. */
export const awsHost = (service: string, region: string): string =>
  `${service}.${region}.${awsPartition(region).domain}`;

/**
 * @param folder where the Secret is mounted; undefined for the ServiceAccount's role
 * @throws Error that names what is missing, never what was found
 */
export async function findKeys(folder: string | undefined, region: string, env: NodeJS.ProcessEnv): Promise<Keys> {
  return folder === undefined ? await lentKeys(region, env) : mountedKeys(folder);
}

function mountedKeys(folder: string): Keys {
  const read = (file: string): string | undefined => {
    try {
      return readFileSync(join(folder, file), "utf8").trim();
    } catch (error) {
      if (error instanceof Error && "code" in error && error.code === "ENOENT") return undefined;
      throw error;
    }
  };
  const [accessKeyId, secretAccessKey, sessionToken, ca] = [FILES.id, FILES.secret, FILES.token, FILES.ca].map(read);
  const missing = [...(accessKeyId ? [] : [FILES.id]), ...(secretAccessKey ? [] : [FILES.secret])];
  if (!accessKeyId || !secretAccessKey)
    throw new Error(`the Secret of backup.secret has no ${missing.join(" and no ")}; expected a key of that name`);
  if (ca) setDefaultCACertificates([...getCACertificates("default"), ca]);
  return { accessKeyId, secretAccessKey, ...(sessionToken ? { sessionToken } : {}) };
}

async function lentKeys(region: string, env: NodeJS.ProcessEnv): Promise<Keys> {
  const { AWS_ROLE_ARN: role, AWS_WEB_IDENTITY_TOKEN_FILE: file, AWS_ENDPOINT_URL_STS: endpoint } = env;
  if (role === undefined || file === undefined) {
    throw new NotLent(
      "AWS lends this pod no keys: EKS has not set AWS_ROLE_ARN and AWS_WEB_IDENTITY_TOKEN_FILE; check backup.oidcProvider, or name a Secret in backup.secret",
    );
  }
  const body = new URLSearchParams({
    Action: "AssumeRoleWithWebIdentity",
    Version: "2011-06-15",
    RoleArn: role,
    RoleSessionName: "kafka-backup",
    WebIdentityToken: readFileSync(file, "utf8"),
  });
  const answer = await reach(endpoint ?? `https://${awsHost("sts", region)}/`, { method: "POST", body });
  const text = String(await contentOf(answer));
  const what = `AWS does not lend ${role}`;
  if (!answer.ok) {
    const error = failure(what, answer.status, text);
    throw codeOf(text) === "AccessDenied" ? new NotLent(error.message) : error;
  }
  const value = (name: string): string => {
    const found = new RegExp(`<${name}>([^<]+)<`).exec(text)?.[1];
    if (found === undefined) throw new TransientError(`${what}: found no ${name} in the answer ${excerpt(text)}`);
    return found;
  };
  return {
    accessKeyId: value("AccessKeyId"),
    secretAccessKey: value("SecretAccessKey"),
    sessionToken: value("SessionToken"),
  };
}
