/** Pods that authenticate with their ServiceAccount tokens, and such tokens for clients on this machine. */
import type { AuthenticationV1TokenRequest, CoreV1Api, V1PodSpec, V1ServiceAccount } from "@kubernetes/client-node";
import { CLIENT_SECRETS_DIR } from "../../../kafka/security/tokens.ts";
import { defaultKafkaImage, defaultKafkaVersion } from "../../../kafka/versions.ts";
import { scriptPod } from "./kube.ts";

const IMAGE = defaultKafkaImage("apache", defaultKafkaVersion("kraft"));
/** The lifetime of a token, which is the shortest that Kubernetes allows. */
export const TOKEN_SECONDS = 600;

const partsOf = (account: string): [namespace: string, name: string] => {
  const [namespace = "", name = ""] = account.split("/");
  return [namespace, name];
};

/** @param account `namespace/name` */
export async function createServiceAccount(core: CoreV1Api, account: string): Promise<void> {
  const [namespace, name] = partsOf(account);
  const body: unknown = { metadata: { name } };
  await core.createNamespacedServiceAccount({ namespace, body: body as V1ServiceAccount });
}

/** Requests a new ServiceAccount token, as the kubelet does for a pod. */
export async function requestAccountToken(core: CoreV1Api, account: string, audience: string): Promise<string> {
  const [namespace, name] = partsOf(account);
  const body: unknown = { spec: { audiences: [audience], expirationSeconds: TOKEN_SECONDS } };
  const request = { namespace, name, body: body as AuthenticationV1TokenRequest };
  return (await core.createNamespacedServiceAccountToken(request)).status?.token ?? "";
}

/**
 * Returns a pod that runs Kafka's tools without stored credentials. The kubelet provides the pod's token.
 * @param secret the user's Secret, which contains the connection settings
 * @param script a shell script, in which `$at` contains the connection options for the tools
 */
export function tokenPod(account: string, audience: string, secret: string, script: string): V1PodSpec {
  const properties = `--command-config ${CLIENT_SECRETS_DIR}/client.properties`;
  const lines = [
    `export KAFKA_OPTS=-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=file://${CLIENT_SECRETS_DIR}/token`,
    "export KAFKA_HEAP_OPTS=-Xmx128m LOG_DIR=/tmp; cd /opt/kafka/bin",
    `at="--bootstrap-server $(cat ${CLIENT_SECRETS_DIR}/bootstrap.servers) ${properties}"`,
    script,
  ];
  const token = { account: partsOf(account)[1], audience, seconds: TOKEN_SECONDS };
  return scriptPod(IMAGE, lines.join("\n"), { files: secret, token });
}
