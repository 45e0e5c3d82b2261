/**
 * Formats the closing message of `npm start`, which shows Kafka's addresses, how to connect and how to shut it down.
 */

import { type AdditionalClientConfig, additionalClientConfigs } from "../../components/clients/additionalListeners.ts";
import { type ExternalClientConfig, externalClientConfig } from "../../components/externalAccess/clientSettings.ts";
import { SHARED_SERVICES } from "../../components/shared/services.ts";
import type { DeployedPlatform } from "../../deploy/cluster/roundTrip.ts";
import { PLATFORM_CLIENT_CA } from "../../kafka/access/certificatePrincipals.ts";
import { countBrokers, listBrokerIds } from "../../kafka/brokers/ids.ts";
import { isDynamicQuorum } from "../../kafka/quorum.ts";
import { commandLine } from "../../kafka/values/commandLine.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { hasDedicatedControllers, hasKraftVoters } from "../../stacks/state/rules/rule.ts";
import { formatClusterFlags } from "../parser/formatClusterFlags.ts";
import { localhostPortMappings } from "./localhost.ts";

export function formatConnectionGuide(
  { namespace, bootstrap, ui, uiPath = "", settings }: DeployedPlatform,
  access: KubeconfigSource,
  { stack, topic = settings.topics.items[0]?.name ?? "events" }: { readonly stack: string; readonly topic?: string },
  isLocal: boolean,
): string {
  const target = formatClusterFlags({ ...access, local: isLocal });
  const { kubeconfig, context } = access;
  const kubectl = `${context === undefined ? "kubectl" : `kubectl --context ${context}`} -n ${namespace}`;
  const tool = `  ${commandLine(`exec ${stack} ${target} --`)}`;
  const ports = localhostPortMappings(settings);
  const lines = [
    `Kafka is up. Clients in the cluster connect to ${bootstrap}.`,
    "",
    "To write and read records:",
    `${tool} kafka-console-producer.sh --topic ${topic}`,
    `${tool} kafka-console-consumer.sh --topic ${topic} --from-beginning`,
    "To use kubectl:",
    isLocal ? `  eval "$(${commandLine("local env")})"` : `  export KUBECONFIG=${kubeconfig}`,
    ...(ports.length > 0
      ? [
          `To connect programs on this machine to ${ports.map(({ port }) => `localhost:${port}`).join(",")}:`,
          ...ports.map(
            ({ pod, port }, index) =>
              `  ${kubectl} port-forward ${pod} ${port}:${settings.externalAccess.port}${index < ports.length - 1 ? " &" : ""}`,
          ),
        ]
      : clientConfigLines(
          "external clients",
          "external",
          externalClientConfig(settings.externalAccess, listBrokerIds(settings)),
          settings,
        )),
    ...additionalClientConfigs(settings).flatMap((config) =>
      clientConfigLines(`to listener ${config.name}`, config.name, config, settings),
    ),
    ...(ui
      ? [
          `To open the web UI at http://localhost:${SHARED_SERVICES.ui.port}${uiPath}:`,
          `  ${kubectl} port-forward service/${SHARED_SERVICES.ui.app} ${SHARED_SERVICES.ui.port}`,
        ]
      : []),
    `To review and apply your changes to Pulumi.${stack}.yaml:`,
    `  ${commandLine(`up ${stack} ${target}`)}`,
    isLocal ? "To delete this stack, or the local cluster with all its stacks:" : "To delete this stack:",
    `  ${commandLine(`destroy ${stack} ${target}`)}`,
    ...(isLocal ? [`  ${commandLine("local down")}`] : []),
    ...fixedSizeWarning(settings),
  ];
  return lines.join("\n");
}

/** @param isExample whether the stack comes from a preset, and therefore has none of the user's own topics */
export function formatNextSteps(isExample: boolean): string[] {
  return [
    ...(isExample ? ["To create your own stack:", `  ${commandLine("init shop")}`] : []),
    `To write to ${isExample ? "that stack" : "Kafka"} from your own code, follow “Your first record” in docs/clients.md.`,
  ];
}

/** @param file the key of the listener's properties in users' Secrets, without its extension */
function clientConfigLines(
  whom: string,
  file: string,
  config: (ExternalClientConfig & Pick<AdditionalClientConfig, "clientCa" | "anonymousProtocol">) | undefined,
  { security, names }: DeployedPlatform["settings"],
): string[] {
  if (config === undefined) return [];
  const trust = config.trustsClusterCa
    ? "the CA certificate"
    : "no trust store, because the cluster CA did not issue the certificate";
  const more = security.mode === "scram-tls" ? ` and ${trust}` : "";
  const key = `The key ${file}.properties of Secret ${names.client}-<user>`;
  const login =
    config.clientCa === undefined
      ? `${key} contains these settings, with the login${more}.`
      : config.clientCa === PLATFORM_CLIENT_CA
        ? `${key}-tls contains these settings, with the user's certificate${more}.`
        : `Clients also need security.protocol=SSL and a certificate from CA ${config.clientCa}.`;
  return [
    `To connect ${whom}, configure:`,
    `  bootstrap.servers=${config.bootstrap}`,
    ...config.properties.map((property) => `  ${property.join("=")}`),
    ...(security.mode === "plaintext" ? [] : [`  ${anonymousAccessLine(config) ?? login}`]),
  ];
}

function anonymousAccessLine({
  anonymousProtocol,
}: Pick<AdditionalClientConfig, "anonymousProtocol">): string | undefined {
  if (anonymousProtocol === undefined) return undefined;
  const tls = anonymousProtocol === "SSL" ? " They need security.protocol=SSL, and must trust the listener's CA." : "";
  return `Clients do not log in, and have the roles in users.anonymous.${tls}`;
}

/** Warns that the number of Kafka nodes cannot be changed later, so that the user knows this before storing records. */
function fixedSizeWarning(settings: DeployedPlatform["settings"]): string[] {
  if (!hasKraftVoters(settings) || hasDedicatedControllers(settings) || isDynamicQuorum(settings)) return [];
  const replicas = countBrokers(settings);
  return [
    `The stack has ${replicas === 1 ? "one combined node" : `${replicas} combined nodes`} (broker and controller) and cannot grow yet. To let a new stack grow, start it with:`,
    "  kafka-platform:controllers: { mode: dedicated, replicas: 3 }",
  ];
}
