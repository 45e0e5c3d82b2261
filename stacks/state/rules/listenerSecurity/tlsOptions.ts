/** The change rule that keeps a change of TLS versions or cipher suites from splitting the cluster. */

import {
  canNodesHandshake,
  clusterTlsOffer,
  describeTlsOffer,
  suggestTlsStep,
} from "../../../../kafka/security/listenerOptions.ts";
import { usesTls } from "../../../../kafka/security/modes.ts";
import { ALWAYS_ERROR, CHANGE_RULE_DEFAULTS, type ChangeRule, formatNewAndAppliedValue } from "../rule.ts";

export const TLS_OPTIONS_CHANGE_RULE: ChangeRule = {
  ...CHANGE_RULE_DEFAULTS,
  id: "tls-options-split-cluster",
  severity: ALWAYS_ERROR,
  overridable: false,
  summary:
    "The old and the new TLS settings must share a cipher suite for their newest common version, because Kafka nodes with both settings connect to each other during the rolling restart.",
  check: (previous, next) => {
    if (!usesTls(previous) || !usesTls(next)) return [];
    const [before, after] = [clusterTlsOffer(previous.security), clusterTlsOffer(next.security)];
    if (canNodesHandshake(before, after)) return [];
    const sharesVersion = before.tlsVersions.some((version) => after.tlsVersions.includes(version));
    return [
      {
        message: "Restarted Kafka nodes could not complete a TLS handshake with the other nodes.",
        path: `security.${sharesVersion ? "cipherSuites" : "tlsVersions"}`,
        found: formatNewAndAppliedValue(describeTlsOffer(after), describeTlsOffer(before)),
        expected: "a common version, and a common suite for the newest common version",
        remedy: suggestTlsStep(before, after),
      },
    ];
  },
};
