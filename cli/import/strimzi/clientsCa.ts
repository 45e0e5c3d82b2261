/** Chooses the CA that replaces the clients CA of a Strimzi cluster, which all its listeners of type `tls` trust. */
import { PLATFORM_CLIENT_CA } from "../../../kafka/access/certificatePrincipals.ts";
import type { FieldReader } from "../fields.ts";
import type { OptionalSetting } from "../source.ts";
import { CLIENTS_CA_SECRET_SUFFIX, type ClientsCaSecret, type StrimziResource } from "./resources.ts";

export interface ImportedClientsCa {
  /** The `clientCa` of the imported listeners. */
  readonly name: string;
  readonly optionalSettings: readonly OptionalSetting[];
  readonly changes: readonly string[];
}

const COMPANY_CA = "company";
const DEFAULT_DAYS = { validityDays: 365, renewalDays: 30 };

const findClientsCaSecret = (
  secrets: readonly ClientsCaSecret[],
  cluster: StrimziResource,
): ClientsCaSecret | undefined =>
  secrets.find(
    ({ name, namespace }) =>
      name === cluster.name + CLIENTS_CA_SECRET_SUFFIX &&
      (namespace === undefined || cluster.namespace === undefined || namespace === cluster.namespace),
  );

/**
 * The stack keeps trusting the old CA only for users of type `tls-external`, whose certificates somebody else issues.
 * Other certificates would expire once Strimzi is gone, so the platform's CA replaces them.
 * @param spec the Kafka resource's `spec`
 */
export function convertClientsCa(
  cluster: StrimziResource,
  spec: FieldReader,
  users: readonly { readonly name: string; readonly spec: FieldReader }[],
  secrets: readonly ClientsCaSecret[],
): ImportedClientsCa {
  const externalUsers = users
    .filter((user) => user.spec.field("authentication").peek("type") === "tls-external")
    .map(({ name }) => name);
  const secret = findClientsCaSecret(secrets, cluster);
  if (externalUsers.length > 0 && secret !== undefined) {
    const source = describeSecret(secret);
    const path = ["certificates", "clients", "companyCas", COMPANY_CA];
    const changes = [`${source}: its ca.crt is copied to ${path.join(".")}, which you must update when the CA changes`];
    return { name: COMPANY_CA, optionalSettings: [{ source, path, value: secret.pem, changes }], changes: [] };
  }
  const namespace = cluster.namespace === undefined ? "" : ` -n ${cluster.namespace}`;
  const command = `kubectl${namespace} get secret ${cluster.name}${CLIENTS_CA_SECRET_SUFFIX} -o yaml`;
  return {
    name: PLATFORM_CLIENT_CA,
    optionalSettings: readLifetime(spec.at("clientsCa")),
    changes:
      externalUsers.length > 0
        ? [
            `the CA of ${externalUsers.join(", ")} (tls-external) is not in the files; to keep their certificates, add the output of "${command}", and import again`,
          ]
        : [],
  };
}

const describeSecret = ({ name, namespace }: ClientsCaSecret): string =>
  `Secret ${namespace === undefined ? "" : `${namespace}/`}${name}`;

export const describeUnusedCaSecrets = (
  secrets: readonly ClientsCaSecret[],
  imported: readonly OptionalSetting[],
): string[] =>
  secrets
    .map(describeSecret)
    .filter((secret) => !imported.some(({ source }) => source === secret))
    .map(
      (secret) => `${secret}: only the cluster's own clients CA is imported, and only for users of type tls-external`,
    );

function readLifetime(clientsCa: FieldReader): OptionalSetting[] {
  if (Object.keys(DEFAULT_DAYS).every((key) => !clientsCa.field(key).isPresent)) return [];
  const days = (key: keyof typeof DEFAULT_DAYS): string => `${clientsCa.count(key) ?? DEFAULT_DAYS[key]}d`;
  const value = { duration: days("validityDays"), renewBefore: days("renewalDays") };
  return [{ source: "clientsCa", path: ["certificates", "clients"], value }];
}
