/** Derives everything that depends on the security mode: endpoints, credentials, certificates and users. */

import type { Acl } from "../kafka/access/acl.ts";
import { CERTIFICATE_PRINCIPAL_PREFIXES } from "../kafka/access/certificatePrincipals.ts";
import { componentUsername } from "../kafka/access/platformLogins.ts";
import { componentSecretName, platformSecretNames } from "../kafka/access/secrets.ts";
import type { RemovedBrokers } from "../kafka/brokers/ids.ts";
import { defaultClientEndpoint, findSaslEndpoint } from "../kafka/clientEndpoints.ts";
import type { SecurityProtocol } from "../kafka/listeners.ts";
import { listTrustedClientCas } from "../kafka/security/clientCertificateAuth.ts";
import { usesTls } from "../kafka/security/modes.ts";
import { managedPrincipalPrefixes, SERVICE_ACCOUNT_PRINCIPAL_PREFIX } from "../kafka/security/tokens.ts";
import { stackLabels } from "./allNodeSets.ts";
import { bootstrapAddress, brokerAddresses } from "./brokers/roles.ts";
import type { JavaTrustStoreData } from "./certificates/objects.ts";
import type { ClientConnection } from "./clients/files.ts";
import { clusterCertificates } from "./clusterCertificates.ts";
import type { Settings } from "./settings.ts";
import type { StringInput } from "./shared/deferred.ts";
import type { PlatformObject } from "./shared/objects.ts";
import { selfServiceTeams } from "./teams/settingsView.ts";
import type { ReconcileUserArgs } from "./topics/objects.ts";
import { kafkaUsersObjects, type UserLoginSpec } from "./users/objects.ts";
import { platformLoginsObjects } from "./users/platformLoginsObjects.ts";

export interface PlatformCertsAndLogins {
  /** The connection details for applications that have no credentials. */
  readonly connection: ClientConnection;
  /**
   * The Secret with which the agent authenticates to change the cluster. It is undefined if the agent needs no
   * credentials.
   */
  readonly login: string | undefined;
  /** The Secret with which the read-only verify Job authenticates. */
  readonly verifyLogin: string | undefined;
  /** Returns the name of the Secret with which a component's pods authenticate. */
  readonly componentLogin: (component: string) => string | undefined;
  /** The users that the agent reconciles. */
  readonly users: ReconcileUserArgs | undefined;
  /** The endpoint at which applications authenticate. It is undefined if the cluster does not use SASL. */
  readonly saslEndpoint: { readonly brokers: string; readonly securityProtocol: SecurityProtocol } | undefined;
  /** The certificate of the brokers' CA. It is undefined if connections are not encrypted. */
  readonly ca: StringInput | undefined;
  /** The CA certificate as a Java trust store. */
  readonly truststore: JavaTrustStoreData | undefined;
  /** The credentials of the applications' users. */
  readonly logins: readonly UserLoginSpec[];
  /** The objects that hold the certificates and credentials above, grouped by the component that deploys them. */
  readonly objects: Readonly<Record<"certificates" | "platformLogins" | "users", readonly PlatformObject[]>>;
}

/** The Kafka users of the components. */
export interface ComponentUsers {
  /** The ACLs of each user that is in use. */
  readonly used: Readonly<Record<string, readonly Acl[]>>;
  readonly unused: readonly string[];
}

/**
 * Returns the prefixes under which only declared users may have ACLs. Kafka checks no revocation list, so removing a
 * principal's ACLs is what revokes its certificate. Both kinds of certificates count as soon as the stack uses one, so
 * that the deployment that drops one kind still cleans up after it.
 */
function ownedPrincipalPrefixes({ security: { tokens }, listeners, certificates }: Settings): string[] | undefined {
  const ofTokens = tokens && managedPrincipalPrefixes(tokens);
  const usesCertificates = certificates.clients !== undefined || listTrustedClientCas(listeners).length > 0;
  return usesCertificates ? [...(ofTokens ?? []), ...CERTIFICATE_PRINCIPAL_PREFIXES] : ofTokens;
}

/**
 * Derives the endpoints, credentials and certificates from the settings.
 * @param removed the brokers that the deployment removes, which the certificates must still cover
 */
export function platformAccess(
  settings: Settings,
  componentUsers: ComponentUsers,
  removed: RemovedBrokers = {},
): PlatformCertsAndLogins {
  const endpoint = defaultClientEndpoint(settings);
  const connection = {
    brokers: brokerAddresses(settings, endpoint.port),
    bootstrap: bootstrapAddress(settings, endpoint.port),
    securityProtocol: endpoint.protocol,
  };
  const sasl = findSaslEndpoint(settings);
  if (!sasl) {
    return {
      connection,
      login: undefined,
      verifyLogin: undefined,
      componentLogin: () => undefined,
      users: undefined,
      saslEndpoint: undefined,
      ca: undefined,
      truststore: undefined,
      logins: [],
      objects: { certificates: [], platformLogins: [], users: [] },
    };
  }
  const prefix = settings.names.brokers;
  const labels = stackLabels(settings, "kafka");
  const certificates = usesTls(settings) ? clusterCertificates(settings, removed) : undefined;
  const ca = sasl.protocol === "SASL_SSL" ? certificates?.ca : undefined;
  const truststore = ca === undefined ? undefined : certificates?.truststore;
  const brokers = brokerAddresses(settings, sasl.port);
  const secrets = platformSecretNames(prefix);
  const passwords = settings.security.platformPasswords;
  const componentAcls = componentUsers.used;
  const platform = platformLoginsObjects({
    prefix,
    labels,
    brokers,
    protocol: sasl.protocol,
    passwords,
    ca,
    truststore,
    parts: Object.keys(componentAcls),
  });
  const users = kafkaUsersObjects({
    prefix,
    clientPrefix: settings.names.client,
    labels: stackLabels(settings, "kafka-agent"),
    users: settings.users.items,
    anonymous: settings.users.anonymous,
    sharesTeamKey: selfServiceTeams(settings).length > 0,
    platform: {
      users: platform.users,
      passwords,
      idle: componentUsers.unused.map(componentUsername),
      acls: Object.fromEntries(
        Object.entries(componentAcls).map(([component, acls]) => [componentUsername(component), acls]),
      ),
    },
  });
  return {
    connection,
    login: sasl.used ? secrets.admin : undefined,
    verifyLogin: sasl.used ? secrets.verify : undefined,
    componentLogin: (component) => (sasl.used ? componentSecretName(prefix, component) : undefined),
    users: {
      sources: users.sources,
      subject: users.subject,
      owned: ownedPrincipalPrefixes(settings),
      kept: settings.security.tokens?.client
        ? selfServiceTeams(settings).flatMap(({ namespaces }) =>
            namespaces.map((namespace) => `${SERVICE_ACCOUNT_PRINCIPAL_PREFIX}${namespace}:`),
          )
        : [],
      door: sasl.used ? undefined : { brokers, secret: secrets.admin },
    },
    saslEndpoint: { brokers, securityProtocol: sasl.protocol },
    ca,
    truststore,
    logins: users.logins,
    objects: { certificates: certificates?.objects ?? [], platformLogins: platform.objects, users: users.objects },
  };
}
