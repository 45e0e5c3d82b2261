/** Makes the project's own API servers as strict as those of the platforms that people use. */

/**
 * The admission plugins that Kubernetes leaves off, and that at least one platform enables by default. OpenShift's own
 * plugins are not part of Kubernetes, so they cannot run here.
 */
const ADMISSION_PLUGINS: readonly string[] = [
  // OpenShift, EKS, GKE and k3s
  "NodeRestriction",
  // OpenShift
  "OwnerReferencesPermissionEnforcement",
  // OpenShift and AKS
  "PodNodeSelector",
  "PodTolerationRestriction",
  // EKS, GKE and AKS
  "ExtendedResourceToleration",
];

export const STRICT_API_SERVER_FLAGS: readonly string[] = [
  `--enable-admission-plugins=${ADMISSION_PLUGINS.join(",")}`,
  // OpenShift and EKS ask HTTP/2 clients at random to reconnect, which spreads the clients over several API servers.
  "--goaway-chance=0.001",
];
