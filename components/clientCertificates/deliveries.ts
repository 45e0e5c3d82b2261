/** Names the certificates that the platform issues for users, and lists the Secrets that applications get them in. */
import { certificateCommonName, openCertificateGenerations } from "../../kafka/access/certificatePrincipals.ts";
import { userSecretName } from "../../kafka/access/secrets.ts";
import type { UserSettings } from "../../kafka/access/userSettings.ts";

/** The name of the CronJob that delivers the certificates, of its ServiceAccount, and of the ConfigMap with its plan. */
export const CERTIFICATE_DELIVERY_NAME = "kafka-certificate-delivery";

/** The annotations that describe the content of a target Secret, so that nobody has to read the key to check it. */
export const DELIVERY_ANNOTATIONS = {
  /** The name of the Certificate that was copied. */
  certificate: "kafka-platform/certificate",
  /** The expiry of the copied certificate, in the format of a Certificate's `status.notAfter`. */
  notAfter: "kafka-platform/not-after",
} as const;

export interface CertificateUsersView {
  readonly names: { readonly brokers: string; readonly client: string };
  readonly users: {
    readonly items: Readonly<Record<string, Pick<UserSettings, "certificate" | "credential" | "state" | "namespaces">>>;
  };
}

export interface UserCertificate {
  readonly user: string;
  /** The name of the Certificate, and of the Secret in the platform's namespace that cert-manager fills. */
  readonly certificate: string;
  readonly commonName: string;
}

export interface CertificateDelivery extends UserCertificate {
  /** The name of the Secret that applications mount. */
  readonly secret: string;
  readonly namespaces: readonly string[];
}

/** Returns the name of a user's Certificate, such as `kafka-user-orders-1`. */
export const userCertificateName = (brokers: string, user: string, generation: number): string =>
  `${userSecretName(`${brokers}-user`, user)}-${generation}`;

/** Returns the name of the Secret in which applications get a user's certificate. */
export const certificateSecretName = (prefix: string, user: string): string => `${userSecretName(prefix, user)}-tls`;

const describeCertificate = (brokers: string, user: string, generation: number): UserCertificate => ({
  user,
  certificate: userCertificateName(brokers, user, generation),
  commonName: certificateCommonName(user, generation),
});

/** Lists one certificate for each open generation of each user. */
export const listUserCertificates = ({ names, users }: CertificateUsersView): UserCertificate[] =>
  Object.entries(users.items).flatMap(([user, settings]) =>
    openCertificateGenerations(settings).map((generation) => describeCertificate(names.brokers, user, generation)),
  );

/** Lists the newest certificate of each user that has at least one namespace to receive it. */
export const listCertificateDeliveries = ({ names, users }: CertificateUsersView): CertificateDelivery[] =>
  Object.entries(users.items).flatMap(([user, settings]) => {
    const [newest] = openCertificateGenerations(settings);
    const namespaces = [...new Set(settings.namespaces)];
    if (newest === undefined || namespaces.length === 0) return [];
    const secret = certificateSecretName(names.client, user);
    return [{ ...describeCertificate(names.brokers, user, newest), secret, namespaces }];
  });
