/**
 * Determines when Java clients of the brokers, such as Kafka Connect, must restart. They read their password and trust
 * store only at startup, so they need a restart whenever either changes.
 */
import { currentPasswordRotation } from "../../kafka/security/modes.ts";
import type { BaseSettings } from "./componentContext.ts";

/**
 * The settings that determine a client's credentials. `certificates` is optional, because a program that uses a
 * component class on its own may omit that section.
 */
type CredentialSettings = BaseSettings & {
  readonly certificates?: { readonly authority: { readonly generation: number } };
};

/**
 * Returns a value that changes with each step of a password or CA rotation, so that pods that depend on it restart. The
 * value omits the CA until the first CA rotation. That keeps the pod templates of existing stacks unchanged.
 */
export function credentialsRevision(stack: CredentialSettings): unknown {
  const passwords = currentPasswordRotation(stack);
  const authority = stack.certificates?.authority;
  return authority === undefined || authority.generation === 1 ? passwords : [passwords, authority];
}
