/** Maps a release's listeners and SASL users to a stack's security mode and users. Passwords are never read. */
import type { SecurityMode } from "../../../kafka/security/modes.ts";
import type { SourceBrokerProperties } from "../brokerProperties.ts";
import { SKIP_REASONS } from "../skipReasons.ts";
import type { SourceUser } from "../source.ts";
import { type Chart, sectionAt } from "./chart.ts";
import { markMatchingProtocols, readListenerProtocols } from "./listeners.ts";

export function convertBitnamiSecurity(
  chart: Chart,
  config: SourceBrokerProperties,
): { mode: SecurityMode; users: SourceUser[] } {
  const { values, notes, changes } = chart;
  const { clients: protocols, nodes } = readListenerProtocols(chart, config);
  // The stack has one mode for all listeners. It gets the strictest, so that no listener loses its protection.
  const hasLogin = protocols.some((protocol) => protocol.hasLogin);
  const hasTls = protocols.some((protocol) => protocol.hasTls);
  const mode = hasTls ? "scram-tls" : hasLogin ? "scram" : "plaintext";
  markMatchingProtocols(chart, { hasLogin: mode !== "plaintext", hasTls });
  const lost = [
    ...(!hasTls && nodes.some((protocol) => protocol.hasTls) ? ["TLS"] : []),
    ...(mode === "plaintext" && nodes.some((protocol) => protocol.hasLogin) ? ["SASL"] : []),
  ];
  if (lost.length > 0)
    changes.push(
      `Kafka nodes connect to each other without ${lost.join(" and ")}, because they use the same protocol as clients; to protect all listeners, set security.mode=${lost.includes("TLS") ? "scram-tls" : "scram"}`,
    );
  if (mode === "plaintext") return { mode, users: [] };
  if (protocols.some((protocol) => !protocol.hasLogin))
    changes.push(
      `clients must log in with a password (security.mode) unless their listener has clientCa, but the source has a listener without SASL${hasTls ? `; ${SKIP_REASONS.anonymous}` : ""}`,
    );
  if (hasTls && protocols.some((protocol) => !protocol.hasTls))
    changes.push("all clients must use TLS (security.mode), but the source has a listener without it");
  if (hasTls) changes.push("cert-manager issues new certificates from a new CA, unless you set certificates.issuer");
  if (!hasLogin) return { mode, users: [] };

  const names = [...new Set(readUserNames(chart))];
  changes.push(`clients log in with SCRAM-SHA-512, and ${SKIP_REASONS.passwords}`);
  const hasAuthorizer = Boolean(config["authorizer.class.name"]) || !values.field("existingConfigmap").isEmpty;
  notes.push(
    hasAuthorizer
      ? "ACLs, which are stored in the cluster: import --brokers reads them"
      : `permissions: the source has no authorizer and allows everything, but the stack allows only what roles and ACLs grant${names.length > 0 ? `; add roles for ${names.join(", ")} in users.items` : ""}`,
  );
  return { mode, users: names.map((name) => ({ name, acls: [], quotas: {} })) };
}

function readUserNames({ values, isLegacy }: Chart): string[] {
  const places = isLegacy
    ? ([
        ["auth.jaas", "clientUser"],
        ["auth.jaas", "clientUsers"],
        ["auth.sasl.jaas", "clientUsers"],
      ] as const)
    : ([["sasl.client", "users"]] as const);
  for (const [path, key] of places) {
    const section = sectionAt(values, path);
    const field = section.field(key);
    field.markAsRead();
    if (field.isList) return section.texts(key);
    if (!field.isEmpty) return (section.text(key) ?? "").split(",").map((name) => name.trim());
  }
  return [isLegacy ? "user" : "user1"];
}
