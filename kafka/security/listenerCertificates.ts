/** Lists the listeners that present a certificate of their own instead of the nodes' certificate. */
import {
  type AdditionalListenersSection,
  additionalListenerKafkaName,
  type ListenerCertificateSettings,
  listAdditionalListeners,
} from "../additionalListeners.ts";
import type { ListenerCertificateSource } from "../paths.ts";

/** The subset of {@link Settings} that determines which listeners have their own certificate. */
export interface ListenerCertificatesView {
  readonly listeners: AdditionalListenersSection;
  readonly externalAccess: {
    readonly enabled: boolean;
    readonly port: number;
    readonly certificate?: ListenerCertificateSettings | null;
  };
}

export interface ListenerWithCertificate extends ListenerCertificateSource {
  /** The listener's name in Kafka, such as `EXTERNAL` or `EXTRA_OFFICE`. */
  readonly kafkaName: string;
  readonly port: number;
  readonly certificate: ListenerCertificateSettings;
}

/** Returns `externalAccess` first, followed by the additional listeners. */
export function listListenersWithCertificate({
  externalAccess,
  listeners,
}: ListenerCertificatesView): ListenerWithCertificate[] {
  const external = externalAccess.enabled ? [{ ...externalAccess, name: undefined }] : [];
  return [...external, ...listAdditionalListeners(listeners)].flatMap(({ name, port, certificate }) => {
    if (!certificate) return [];
    const kafkaName = name === undefined ? "EXTERNAL" : additionalListenerKafkaName(name);
    return [{ name, kafkaName, port, source: certificate.secret === undefined ? "issuer" : "secret", certificate }];
  });
}

/** Returns the name of the Certificate that the platform requests for a listener, which is also that of its Secret. */
export const listenerCertificateName = (brokers: string, listener: string | undefined): string =>
  listener === undefined ? `${brokers}-outside-certificate` : `${brokers}-outside-${listener}-certificate`;

export interface OwnCertificate extends Omit<ListenerWithCertificate, "certificate"> {
  /** The Secret that contains the certificate. cert-manager writes it if the source is an issuer. */
  readonly secret: string;
}

/** Returns the same listeners, each with the Secret that brokers must mount. */
export const listOwnCertificates = (
  settings: ListenerCertificatesView & { readonly names: { readonly brokers: string } },
): OwnCertificate[] =>
  listListenersWithCertificate(settings).map(({ certificate, ...listener }) => ({
    ...listener,
    secret: certificate.secret ?? listenerCertificateName(settings.names.brokers, listener.name),
  }));

/** Returns whether any listener takes its certificate from an existing Secret. */
export const hasListenerSecrets = (settings: ListenerCertificatesView): boolean =>
  listListenersWithCertificate(settings).some(({ source }) => source === "secret");
