/** The parts of a Certificate's spec that the certificates of nodes, listeners and users share. */

const [MINUTE, HOUR] = [60_000, 3_600_000];
/** Formats milliseconds as cert-manager expects a duration. */
export const goDuration = (ms: number): string => (ms % HOUR === 0 ? `${ms / HOUR}h` : `${Math.round(ms / MINUTE)}m`);

/**
 * Generates a new key on each renewal and stores it in one file with the certificate. Kafka needs PKCS #8, and our TLS
 * 1.2 cipher suites need ECDSA.
 */
export const CERTIFICATE_KEY_SPEC = {
  privateKey: { algorithm: "ECDSA", size: 256, encoding: "PKCS8", rotationPolicy: "Always" },
  additionalOutputFormats: [{ type: "CombinedPEM" }],
} as const;
