/** Decides what the preflight must check before the brokers restart with a stack's listeners. */
import { isAnonymousListener } from "../../kafka/additionalListeners.ts";
import { nodeListeners } from "../../kafka/listeners.ts";
import { clusterTlsOffer } from "../../kafka/security/listenerOptions.ts";
import { buildListenerSets, usesTls } from "../../kafka/security/modes.ts";
import { requiredClosedEndpoint } from "../networkPolicies/enforcement.ts";
import type { Settings } from "../settings.ts";
import type { ListenerChecks, ListenerPort } from "./job/preflight/listeners.ts";

/** Returns undefined for a stack that needs no such check, so that its Job stays the same. */
export function listenerChecks(stack: Settings): ListenerChecks | undefined {
  const { security, users } = stack;
  const choosesTls = usesTls(stack) && (security.tlsVersions ?? security.cipherSuites) !== undefined;
  if (!choosesTls && users.anonymous === undefined) return undefined;
  return {
    ...(choosesTls && { tls: clusterTlsOffer(security) }),
    ...(users.anonymous && { anonymous: { ports: listPorts(stack), closed: requiredClosedEndpoint(stack) } }),
  };
}

const listPorts = (stack: Settings): ListenerPort[] =>
  nodeListeners("combined", buildListenerSets(stack)).map((listener) => {
    const additional = listener.purpose === "ADDITIONAL" ? listener.additional : undefined;
    return {
      name: listener.name,
      port: listener.port,
      isAnonymous: additional !== undefined && isAnonymousListener(additional),
      isInternal: additional?.type === "internal",
    };
  });
