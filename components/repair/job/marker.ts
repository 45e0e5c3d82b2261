/** Interprets the ConfigMap with which a deployment tells the repair that it has begun. */

interface Marker {
  readonly metadata?: { readonly managedFields?: readonly { readonly time?: string | Date }[] };
}

/** Returns when the marker was last written, in milliseconds since the epoch, or 0 if that is unknown. */
export const findDeploymentStart = (marker: Marker | undefined): number =>
  Math.max(0, ...(marker?.metadata?.managedFields ?? []).map(({ time = 0 }) => new Date(time).getTime()));
