/** Finds the changes of TLS options and connection limits that can turn away clients of a listener. */
import { listenerOptionsOf, tlsOfferOf } from "../../components/brokers/config/listenerOptions.ts";
import type { KafkaListener } from "../../kafka/listeners.ts";
import { cipherSuiteVersion } from "../../kafka/security/listenerOptions.ts";
import type { AppliedSettings } from "../../stacks/state/appliedSettings.ts";

type ListenerInSettings = readonly [settings: AppliedSettings, listener: KafkaListener];

function findDroppedTlsOptions(previous: ListenerInSettings, next: ListenerInSettings): string[] {
  const [before, after] = [tlsOfferOf(...previous), tlsOfferOf(...next)];
  if (!before || !after) return [];
  const kept = before.tlsVersions.filter((version) => after.tlsVersions.includes(version));
  // RSA suites come and go with a listener's Secret, which is reported as another source of its certificate.
  const hasDefaultSuites = [previous, next].every(
    ([settings, listener]) => !(listenerOptionsOf(settings, listener).cipherSuites ?? settings.security.cipherSuites),
  );
  const suites = hasDefaultSuites ? [] : before.cipherSuites;
  return [
    ...before.tlsVersions.filter((version) => !kept.includes(version)),
    ...suites.filter((suite) => kept.includes(cipherSuiteVersion(suite)) && !after.cipherSuites.includes(suite)),
  ];
}

/** Returns phrases that complete a sentence whose subject is the listener. */
export function findListenerOptionEffects(previous: ListenerInSettings, next: ListenerInSettings): string[] {
  const dropped = findDroppedTlsOptions(previous, next);
  const [before = Infinity, after = Infinity] = [previous, next].map(
    (side) => listenerOptionsOf(...side).maxConnections,
  );
  return [
    ...(dropped.length > 0 ? [`no longer accepts ${dropped.join(", ")}`] : []),
    ...(after < before ? [`serves at most ${after} connections on each broker`] : []),
  ];
}
