/**
 * Finds out how to log in to a broker pod. It reads the pod and the admin's Secret instead of the stack file, because
 * the stack file may contain changes that are not deployed yet.
 */
import type { CoreV1Api, V1Pod } from "@kubernetes/client-node";
import { platformSecretNames } from "../../../kafka/access/secrets.ts";
import { type ClientSecurity, parseBrokerList, parseClientConfig } from "../../../kafka/client/clientConfig.ts";
import { ignoreStatus } from "../../../stacks/apiServer/retry.ts";
import type { DeployedStack } from "../adminPod.ts";
import { explainForbidden } from "./permissions.ts";

/** The name of the container port of the client listener that the platform uses. */
const CLIENT_PORT_NAME = "tcp-client";

export interface AdminLogin {
  readonly port: number;
  readonly security: ClientSecurity;
  /** The part of a broker's host name that follows the pod's name. */
  readonly domain: string;
}

export interface BrokerEndpoint {
  readonly port: number;
  readonly security: ClientSecurity;
  /** The name that the broker's certificate must contain. */
  readonly hostname: string;
}

/** Returns whether a broker has a listener that requires a login. Only such a broker mounts the nodes' passwords. */
export const hasSaslListener = (pod: V1Pod, { names }: DeployedStack["settings"]): boolean =>
  (pod.spec?.volumes ?? []).some(({ secret }) => secret?.secretName === platformSecretNames(names.brokers).nodes);

/** @throws Error if the Secret is missing, incomplete or not readable */
export async function readAdminLogin(core: CoreV1Api, settings: DeployedStack["settings"]): Promise<AdminLogin> {
  const namespace = settings.namespace.name;
  const name = platformSecretNames(settings.names.brokers).admin;
  const secret = await core
    .readNamespacedSecret({ namespace, name })
    .catch(ignoreStatus(404))
    .catch(explainForbidden(`get the Secret ${name}`, namespace));
  const read = (key: string): string => {
    const value = secret?.data?.[key];
    if (value !== undefined) return Buffer.from(value, "base64").toString();
    const problem = secret ? `has no key ${key}` : "does not exist";
    throw new Error(`The Secret ${name} in namespace ${namespace} ${problem}. Deploy with --refresh to restore it.`);
  };
  const security = parseClientConfig(`Secret ${name}`, read("client.properties"), (path) => {
    throw new Error(`The Secret ${name} refers to the file ${path}, but it must contain its certificates.`);
  });
  const [address = ""] = parseBrokerList(read("bootstrap.servers"));
  const [, domain = "", port] = /^[^.:]*(.*):(\d+)$/.exec(address) ?? [];
  return { port: Number(port), security, domain };
}

/**
 * Returns the endpoints to try, in order. There are two only while the security mode changes, because the admin may not
 * exist yet when the first listener with logins opens next to the plaintext listener.
 */
export function brokerEndpoints(pod: V1Pod, login: AdminLogin | undefined): BrokerEndpoint[] {
  const hostname = `${pod.metadata?.name ?? ""}${login?.domain ?? ""}`;
  const ports = (pod.spec?.containers ?? []).flatMap((container) => container.ports ?? []);
  const port = ports.find(({ name }) => name === CLIENT_PORT_NAME)?.containerPort;
  const endpoints: BrokerEndpoint[] = [];
  if (login && ports.some(({ containerPort }) => containerPort === login.port))
    endpoints.push({ port: login.port, security: login.security, hostname });
  if (port !== undefined && port !== login?.port)
    endpoints.push({ port, security: { protocol: "PLAINTEXT" }, hostname });
  return endpoints;
}
