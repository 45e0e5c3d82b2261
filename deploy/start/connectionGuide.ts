/**
 * Formats the closing message of `npm start`, which shows Kafka's addresses, how to connect and how to shut it down.
 */

import { externalClientConfig } from "../../components/externalAccess/clientSettings.ts";
import { SHARED_SERVICES } from "../../components/shared/services.ts";
import { isDynamicQuorum } from "../../kafka/quorum.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { hasDedicatedControllers, hasKraftVoters } from "../../stacks/state/rules/rule.ts";
import type { DeployedPlatform } from "../cluster/roundTrip.ts";
import { formatKubeconfigFlags } from "./local.ts";
import { localhostPortMappings } from "./localhost.ts";

export function formatConnectionGuide(
  { namespace, brokers, bootstrap, brokerSet, ui, uiPath = "", settings }: DeployedPlatform,
  access: KubeconfigSource,
  { stack, topic = settings.topics.items[0]?.name ?? "events" }: { readonly stack: string; readonly topic?: string },
  isLocal: boolean,
): string {
  const target = isLocal ? "--local" : formatKubeconfigFlags(access);
  const { kubeconfig, context } = access;
  const kubectl = `${context === undefined ? "kubectl" : `kubectl --context ${context}`} -n ${namespace}`;
  const tool = `  npm run -s deploy -- tool ${stack} ${target}`;
  const ports = localhostPortMappings(settings.externalAccess, settings.kafka.replicas);
  const lines = [
    "Kafka is up. In the cluster, clients connect to:",
    `  bootstrap  ${bootstrap}`,
    `  brokers    ${brokers}`,
    "",
    "From this terminal:",
    isLocal ? '  eval "$(npm run -s local -- env)"' : `  export KUBECONFIG=${kubeconfig}`,
    `  ${kubectl} get pods`,
    `${tool} kafka-topics.sh --list`,
    `${tool} kafka-console-producer.sh --topic ${topic}`,
    `${tool} kafka-console-consumer.sh --topic ${topic} --from-beginning`,
    ...(ports.length > 0
      ? [
          "",
          `Programs on this machine connect to ${ports.map(([port]) => `localhost:${port}`).join(",")}, as long as this runs:`,
          ...ports.map(
            ([port, listener], ordinal) =>
              `  ${kubectl} port-forward ${brokerSet}-${ordinal} ${port}:${listener}${ordinal < ports.length - 1 ? " &" : ""}`,
          ),
        ]
      : externalClientLines(settings)),
    ...(ui
      ? [
          "",
          `In a browser, at http://localhost:${SHARED_SERVICES.ui.port}${uiPath}:`,
          `  ${kubectl} port-forward service/${SHARED_SERVICES.ui.app} ${SHARED_SERVICES.ui.port}`,
        ]
      : []),
    "",
    `Edit Pulumi.${stack}.yaml and see what would change, then apply it:`,
    `  npm run deploy -- preview ${stack} ${target}`,
    `  npm run deploy -- up ${stack} ${target}`,
    ...fixedSizeWarning(settings),
    ...(isLocal ? ["", "Take it down, data included:", "  npm run local -- down"] : []),
  ];
  return lines.join("\n");
}

function externalClientLines({ externalAccess, kafka, security, names }: DeployedPlatform["settings"]): string[] {
  const external = externalClientConfig(externalAccess, kafka.replicas);
  if (external === undefined) return [];
  const trust = external.trustsClusterCa
    ? "the CA certificate"
    : "no trust store, as the certificate is not of the cluster CA";
  const more = security.mode === "scram-tls" ? ` and ${trust}` : "";
  return [
    "",
    "Outside the cluster, clients connect with:",
    `  bootstrap.servers=${external.bootstrap}`,
    ...external.properties.map((property) => `  ${property.join("=")}`),
    ...(security.mode === "plaintext"
      ? []
      : [`The key external.properties of Secret ${names.client}-<user> has these, with the login${more}.`]),
  ];
}

/** Warns that the number of Kafka nodes cannot be changed later, so that the user knows this before storing records. */
function fixedSizeWarning(settings: DeployedPlatform["settings"]): string[] {
  if (!hasKraftVoters(settings) || hasDedicatedControllers(settings) || isDynamicQuorum(settings)) return [];
  const { replicas } = settings.kafka;
  return [
    "",
    `It has ${replicas === 1 ? "one combined node" : `${replicas} combined nodes`} (broker and controller in one), and can't get more yet. A stack that is to grow says,`,
    "from its first up on:",
    "  kafka-platform:controllers: { mode: dedicated, replicas: 3 }",
  ];
}
