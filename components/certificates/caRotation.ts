/**
 * Rotates the cluster CA from one generation to the next. First both CAs are trusted, then the new CA signs, and
 * finally the old CA is no longer trusted. No client or node ever sees a certificate that it does not trust.
 */
import * as rotation from "../../kafka/security/rotation.ts";

export { generationSuffix } from "../../kafka/security/rotation.ts";

/**
 * In `done` there is one CA. In `trust` both are trusted and the old CA signs. In `sign` both are trusted and the new
 * CA signs.
 */
export const CA_ROTATION_PHASES = ["done", "trust", "sign"] as const;
export type CaRotationPhase = (typeof CA_ROTATION_PHASES)[number];
export type CaRotation = rotation.RotationState<"sign">;

/** Returns the trusted CA generations, newest first. */
export const trustedCaGenerations: (caRotation: CaRotation) => number[] = rotation.acceptedCredentialGenerations;

/** Returns the CA generation that signs the nodes' certificates. */
export const signingCaGeneration: (caRotation: CaRotation) => number = rotation.activeCredentialGeneration;

/** Returns the states that may follow, starting with the state that advances the rotation. */
export const nextCaRotationStates = (caRotation: CaRotation): readonly CaRotation[] =>
  rotation.nextRotationStates(caRotation, "sign");
