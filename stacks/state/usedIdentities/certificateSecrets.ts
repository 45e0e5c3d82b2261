/**
 * Looks at the Secrets that cert-manager has left in the platform's namespace. It never deletes a Secret, so they show the
 * certificates that were revoked before the stack had a record of used identities.
 *
 * The result is never stored, because a preview may lack the permission to list Secrets, and must still produce the same
 * record as its deployment.
 */
import { clientCaPrefix } from "../../../components/certificates/clientCas.ts";
import { userCertificateName } from "../../../components/clientCertificates/deliveries.ts";
import type { Settings } from "../../../components/settings.ts";
import { SettingsError, type SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import { loadKubernetesClient } from "../../apiServer/lazyClient.ts";
import type { GenerationUse, UsedIdentities } from "./format.ts";
import { recordDeployment, userGenerationUse } from "./record.ts";

const COMMON_NAME_ANNOTATION = "cert-manager.io/common-name";

export interface CertificateSecret {
  readonly name: string;
  readonly commonName: string;
}

export type CertificateSecretLookup = (settings: Settings) => Promise<readonly CertificateSecret[]>;

/** Reads only the metadata of the Secrets. */
export const listCertificateSecretsInCluster: CertificateSecretLookup = async ({ kubernetes, namespace }) => {
  const { metadata } = await loadKubernetesClient(kubernetes);
  const { items } = await metadata.listNamespacedSecret({ namespace: namespace.name });
  return items.flatMap((secret) => {
    const [name = "", commonName] = [secret.metadata?.name, secret.metadata?.annotations?.[COMMON_NAME_ANNOTATION]];
    return commonName === undefined ? [] : [{ name, commonName }];
  });
};

interface IssuedSecret {
  readonly name: string;
  /** Undefined for a Secret of the clients' CA. */
  readonly user: string | undefined;
  readonly generation: number;
}

function parseIssuedSecret(settings: Settings, { name, commonName }: CertificateSecret): IssuedSecret[] {
  const [, user, number] = /^(.+):(\d+)$/.exec(commonName) ?? [];
  if (user !== undefined && name === userCertificateName(settings.names.brokers, user, Number(number)))
    return [{ name, user, generation: Number(number) }];
  const ca = new RegExp(`^${clientCaPrefix(settings)}-ca(?:-(\\d+))?(?:-anchor)?$`).exec(name);
  return ca ? [{ name, user: undefined, generation: Number(ca[1] ?? 1) }] : [];
}

const includeGeneration = (use: GenerationUse, generation: number): GenerationUse => ({
  ...use,
  highest: Math.max(use.highest, generation),
});

export interface LeftoverFindings {
  /** The record, with the generations that only the Secrets show. */
  readonly used: UsedIdentities;
  readonly warnings: readonly SettingsProblem[];
}

/**
 * Lists the Secrets only if the deployment gives somebody a first certificate, or adds or removes the clients' CA.
 * @throws SettingsError if a deployment cannot list them, because it would record a revoked generation as valid
 */
export async function inspectCertificateSecrets(
  used: UsedIdentities,
  next: Settings,
  listSecrets: CertificateSecretLookup,
  isPreview: boolean,
): Promise<LeftoverFindings> {
  const after = recordDeployment(used, next);
  const [hadCa, hasCa] = [used, after].map(({ clientCa }) => clientCa.valid.length > 0);
  // The record is complete for a name that has a valid certificate.
  const isUnused = (user: string): boolean => userGenerationUse(used, user).valid.length === 0;
  const addsUser = Object.entries(after.users).some(([name, { valid }]) => valid.length > 0 && isUnused(name));
  if (hadCa === hasCa && !addsUser) return { used, warnings: [] };

  let secrets: IssuedSecret[];
  try {
    secrets = (await listSecrets(next)).flatMap((secret) => parseIssuedSecret(next, secret));
  } catch (error) {
    if (!hasCa) return { used, warnings: [] };
    const problem = notSeenProblem(next, getErrorMessage(error));
    if (isPreview) return { used, warnings: [{ ...problem, severity: "warning" }] };
    throw new SettingsError([problem], "with the change");
  }
  const users = new Map(Object.entries(used.users));
  let { clientCa } = used;
  for (const { user, generation } of secrets) {
    if (user === undefined) clientCa = hadCa ? clientCa : includeGeneration(clientCa, generation);
    else if (isUnused(user))
      users.set(user, includeGeneration(users.get(user) ?? userGenerationUse(used, user), generation));
  }
  return {
    used: { ...used, users: Object.fromEntries(users), clientCa },
    warnings: hadCa && !hasCa && secrets.length > 0 ? [unusedKeysWarning(next, secrets)] : [],
  };
}

const notSeenProblem = ({ namespace }: Settings, reason: string): SettingsProblem => ({
  rule: "certificate-secrets-not-seen",
  severity: "error",
  message: "The check for revoked certificates could not list the Secrets that cert-manager has left.",
  path: "namespace.name",
  found: `no way to list the Secrets in ${namespace.name} (${reason})`,
  expected: "an answer from the API server",
  remedy: "deploy with an account that may list the namespace's Secrets",
});

const unusedKeysWarning = ({ namespace }: Settings, secrets: readonly IssuedSecret[]): SettingsProblem => ({
  rule: "client-ca-keys-left",
  severity: "warning",
  message: "The private keys of the clients' CA and of its users stay in the namespace, although nothing uses them.",
  path: "listeners.additional",
  found: "no listener with clientCa: platform (previously at least one)",
  expected: "no unused private keys",
  remedy: `after the deployment, run \`kubectl -n ${namespace.name} delete secret ${secrets.map(({ name }) => name).join(" ")}\``,
});
