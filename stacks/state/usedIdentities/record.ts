/**
 * Records the identities that a platform has used, which the settings of the previous deployment no longer show. Kafka
 * checks no revocation list, so a certificate stays revoked only as long as its name and generation are never used again.
 *
 * The record is part of the rollout record, and the identity Secret has a copy that survives `destroy`. A generation
 * counts as revoked from the moment that a deployment without it starts, because that deployment may fail at any point.
 */
import { trustedCaGenerations } from "../../../components/certificates/caRotation.ts";
import { clientCertificateSettings } from "../../../components/certificates/clientSettings.ts";
import { openCertificateGenerations } from "../../../kafka/access/certificatePrincipals.ts";
import { hasPools } from "../../../kafka/brokers/ids.ts";
import { trustsPlatformCa } from "../../../kafka/security/clientCertificateAuth.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { appliedUsers } from "../rules/rule.ts";
import type { GenerationUse, UsedIdentities } from "./format.ts";

const NEVER_USED: GenerationUse = { highest: 0, valid: [] };
export const NO_USED_IDENTITIES: UsedIdentities = { users: {}, clientCa: NEVER_USED };

export const userGenerationUse = ({ users }: UsedIdentities, name: string): GenerationUse =>
  (Object.hasOwn(users, name) ? users[name] : undefined) ?? NEVER_USED;

export const isRevokedGeneration = ({ highest, valid }: GenerationUse, generation: number): boolean =>
  generation <= highest && !valid.includes(generation);

export const trustedClientCaGenerations = ({ listeners, certificates }: AppliedSettings): number[] =>
  trustsPlatformCa(listeners) ? trustedCaGenerations(clientCertificateSettings(certificates).authority) : [];

const withValid = ({ highest }: GenerationUse, valid: readonly number[]): GenerationUse => ({
  highest: Math.max(highest, ...valid),
  valid,
});

/** Returns the record as it is once a deployment of `settings` has started. */
export function recordDeployment(used: UsedIdentities, settings: AppliedSettings): UsedIdentities {
  const open = new Map(
    Object.entries(appliedUsers(settings)).map(([name, user]) => [name, openCertificateGenerations(user)]),
  );
  const users = [...new Set([...Object.keys(used.users), ...open.keys()])]
    .sort()
    .map((name) => [name, withValid(userGenerationUse(used, name), open.get(name) ?? [])] as const)
    .filter(([, { highest }]) => highest > 0);
  const trusted = trustedClientCaGenerations(settings);
  // Going back from a rotation does not revoke the new CA, because the next rotation has to use the same generation.
  const postponed = used.clientCa.valid.filter((generation) => generation > (trusted[0] ?? Infinity));
  return {
    users: Object.fromEntries(users),
    clientCa: withValid(used.clientCa, [...postponed, ...trusted]),
  };
}

/**
 * Reconstructs the record of a stack that an earlier release deployed.
 * @param deployments the settings of its last finished deployment, followed by those of interrupted deployments
 */
export function reconstructUsedIdentities(deployments: readonly AppliedSettings[]): UsedIdentities {
  // The entry of an absent user may have been reduced to its state, so it does not show whether there was a certificate.
  const absent = deployments.slice(0, 1).flatMap((settings) =>
    Object.entries(appliedUsers(settings))
      .filter(([, user]) => user.state === "absent" && (user.certificate ?? trustsPlatformCa(settings.listeners)))
      .map(([name, { credential }]) => [name, { highest: credential.generation, valid: [] }] as const),
  );
  return deployments.reduce(recordDeployment, { ...NO_USED_IDENTITIES, users: Object.fromEntries(absent) });
}

/**
 * Lets the removal of a user's certificate or of the clients' CA be undone if its deployment did not finish. Otherwise
 * reverting a failed change would force all applications to load new certificates.
 * @param applied the settings of the last finished deployment
 */
export function withoutUnfinishedRemovals(used: UsedIdentities, applied: AppliedSettings): UsedIdentities {
  const before = recordDeployment(NO_USED_IDENTITIES, applied);
  const undo = (use: GenerationUse, finished: GenerationUse): GenerationUse =>
    use.valid.length === 0 && use.highest === finished.highest ? finished : use;
  const users = Object.entries(used.users).map(
    ([name, use]) => [name, undo(use, userGenerationUse(before, name))] as const,
  );
  return { ...used, users: Object.fromEntries(users), clientCa: undo(used.clientCa, before.clientCa) };
}

/** A stack that has never had a clients' CA or pools stores no record. With a record, it also records its pools. */
export const needsUsedIdentities = (settings: AppliedSettings): boolean =>
  hasPools(settings) || trustsPlatformCa(settings.listeners);
