/** Rules for what a stack with `profile: production` must not or should not do. */

import { PRODUCTION_ONLY_ERROR, PRODUCTION_ONLY_WARNING, type SettingsRule } from "../../../components/rule.ts";
import { countBrokers } from "../../../kafka/brokers/ids.ts";
import { enabledSecurityModes } from "../../../kafka/security/modes.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { formatDuration } from "../../../kafka/values/units.ts";

/**
 * The minimum time that a broker gets to shut down. Moving the leaders off a busy broker takes minutes, and a broker
 * that is killed before then has to recover its logs.
 */
const MIN_GRACE_MS = 300_000;

export const PRODUCTION_RULES: readonly SettingsRule[] = [
  {
    id: "prod-auto-create",
    severity: PRODUCTION_ONLY_ERROR,
    overridable: true,
    summary:
      "In production, brokers must not create topics automatically, because a misspelt name would become a topic.",
    check: ({ kafka: { autoCreateTopics } }) =>
      autoCreateTopics
        ? [
            {
              path: "kafka.autoCreateTopics",
              found: "true",
              expected: "false",
              remedy: "set kafka.autoCreateTopics=false",
            },
          ]
        : [],
  },
  {
    id: "prod-plaintext",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary: "In production, connections should be authenticated and encrypted.",
    check: (settings) => {
      const { mode } = settings.security;
      const weakModes = enabledSecurityModes(settings).filter((openMode) => openMode !== "scram-tls");
      return weakModes.length > 0
        ? [
            {
              path: mode === "scram-tls" ? "security.alongside" : "security.mode",
              found: weakModes.join(" and "),
              expected: "scram-tls",
              remedy: `move a running stack to scram-tls with \`${commandLine("migrate <stack> security")}\`, and keep security.networkPolicies on until then`,
            },
          ]
        : [];
    },
  },
  {
    id: "prod-without-zones",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary:
      "In production, brokers should be spread over zones, because replicas in one zone are lost together, and existing replicas are not moved later.",
    check: ({ rackAwareness: { enabled } }) =>
      enabled
        ? []
        : [
            {
              path: "rackAwareness.enabled",
              found: "false",
              expected: "true, before the first topic is created",
              remedy:
                "set rackAwareness.enabled=true, or add prod-without-zones to allowUnsafe if all Kubernetes nodes are in one zone",
            },
          ],
  },
  {
    id: "prod-unprotected",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary: "In production, resources that hold data should be protected from deletion.",
    check: ({ deletionProtection }) =>
      deletionProtection
        ? []
        : [
            {
              path: "deletionProtection",
              found: "false",
              expected: "true",
              remedy: "set deletionProtection=true, and turn it off only for a planned removal",
            },
          ],
  },
  {
    id: "prod-shared-hosts",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary:
      "In production, each broker should run on a separate Kubernetes node, so that one failure cannot take down two replicas.",
    check: (settings) =>
      settings.scheduling.antiAffinity === "required" || countBrokers(settings) === 1
        ? []
        : [
            {
              path: "scheduling.antiAffinity",
              found: settings.scheduling.antiAffinity,
              expected: "required",
              remedy: "set scheduling.antiAffinity=required, and provide a Kubernetes node for each broker",
            },
          ],
  },
  {
    id: "prod-short-grace",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary:
      "In production, `kafka.terminationGrace` should be at least 300 seconds, because a broker that is killed before it has stopped must recover its logs.",
    check: ({ kafka: { terminationGrace } }) =>
      terminationGrace >= MIN_GRACE_MS
        ? []
        : [
            {
              path: "kafka.terminationGrace",
              found: formatDuration(terminationGrace),
              expected: "at least 300s",
              remedy: "set kafka.terminationGrace=300s",
            },
          ],
  },
];
