/** Chooses the name and the chart version of the Helm release that `certificates.certManager: install` creates. */

/**
 * The cert-manager version that new installations get. cert-manager supports only its two newest minor releases. When
 * you change this, update the Kubernetes releases in docs/security/certificates.md.
 */
export const DEFAULT_CERT_MANAGER_VERSION = "1.21.1";

/**
 * The name of a new release. Helm keeps the CRDs when it uninstalls cert-manager, and only a release with the same name
 * can adopt them again.
 */
const RELEASE_NAME = "cert-manager";

export interface CertManagerRelease {
  readonly name: string;
  /** The version of the chart, such as `v1.21.1`. */
  readonly version: string;
}

/**
 * Returns the release to deploy. An installed release keeps its name, because a new name replaces it. It also keeps its
 * version unless the settings specify one, because an upgrade affects the whole Kubernetes cluster.
 * @param requestedVersion the setting `certificates.certManagerVersion`
 * @param installed the release in the stack's state, if there is one
 */
export function chooseCertManagerRelease(
  requestedVersion: string | null,
  installed: CertManagerRelease | undefined,
): CertManagerRelease {
  const { name, version } = installed ?? { name: RELEASE_NAME, version: `v${DEFAULT_CERT_MANAGER_VERSION}` };
  return { name, version: requestedVersion === null ? version : requestedVersion.replace(/^v?/, "v") };
}
