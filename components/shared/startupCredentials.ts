/** Tells Java clients of the brokers when they must restart, because they read their password and trust store only at startup. */
import { currentPasswordRotation } from "../../kafka/security/modes.ts";
import type { BaseSettings } from "./componentContext.ts";

/** A program that uses a component class alone may omit `certificates`. */
type CredentialSettings = BaseSettings & {
  readonly certificates?: { readonly authority: { readonly generation: number } };
};

/**
 * Returns a value that changes with each step of a password or CA rotation. The first CA is left out, so that the pod templates
 * of stacks that never rotated it stay as they were released.
 */
export function credentialsRevision(stack: CredentialSettings): unknown {
  const passwords = currentPasswordRotation(stack);
  const authority = stack.certificates?.authority;
  return authority === undefined || authority.generation === 1 ? passwords : [passwords, authority];
}
