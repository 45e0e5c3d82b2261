/** What `npm start` says at its end: where Kafka is, how to talk to it, how to take it down. */

import { externalClients } from "../../components/externalAccess/clientSettings.ts";
import { SERVICES } from "../../components/shared/services.ts";
import { isDynamic } from "../../kafka/quorum.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { hasVoters, isDedicated } from "../../stacks/lastUp/rules/rule.ts";
import type { Platform } from "../cluster/roundTrip.ts";
import { targetOf } from "./local.ts";
import { localhostPorts } from "./localhost.ts";

export function connectionGuide(
  { namespace, brokers, bootstrap, brokerSet, ui, uiPath = "", settings }: Platform,
  access: ClusterAccess,
  { stack, topic = settings.topics.items[0]?.name ?? "events" }: { readonly stack: string; readonly topic?: string },
  own: boolean,
): string {
  const target = own ? "--local" : targetOf(access);
  const { kubeconfig, context } = access;
  const kubectl = `${context === undefined ? "kubectl" : `kubectl --context ${context}`} -n ${namespace}`;
  const tool = `  npm run -s deploy -- tool ${stack} ${target}`;
  const ports = localhostPorts(settings.externalAccess, settings.kafka.replicas);
  const lines = [
    "Kafka is up. In the cluster, clients connect to:",
    `  bootstrap  ${bootstrap}`,
    `  brokers    ${brokers}`,
    "",
    "From this terminal:",
    own ? '  eval "$(npm run -s local -- env)"' : `  export KUBECONFIG=${kubeconfig}`,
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
      : fromOutside(settings)),
    ...(ui
      ? [
          "",
          `In a browser, at http://localhost:${SERVICES.ui.port}${uiPath}:`,
          `  ${kubectl} port-forward service/${SERVICES.ui.app} ${SERVICES.ui.port}`,
        ]
      : []),
    "",
    `Edit Pulumi.${stack}.yaml and see what would change, then apply it:`,
    `  npm run deploy -- preview ${stack} ${target}`,
    `  npm run deploy -- up ${stack} ${target}`,
    ...fixedSize(settings),
    ...(own ? ["", "Take it down, data included:", "  npm run local -- down"] : []),
  ];
  return lines.join("\n");
}

function fromOutside({ externalAccess, kafka, security, names }: Platform["settings"]): string[] {
  const external = externalClients(externalAccess, kafka.replicas);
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

/** What cannot be changed by an edit: said before anybody has records in it. */
function fixedSize(settings: Platform["settings"]): string[] {
  if (!hasVoters(settings) || isDedicated(settings) || isDynamic(settings)) return [];
  const { replicas } = settings.kafka;
  return [
    "",
    `It has ${replicas === 1 ? "one combined node" : `${replicas} combined nodes`} (broker and controller in one), and can't get more yet. A stack that is to grow says,`,
    "from its first up on:",
    "  kafka-platform:controllers: { mode: dedicated, replicas: 3 }",
  ];
}
