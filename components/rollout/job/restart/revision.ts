/** Compares a pod with its StatefulSet, for the restart Job, `status` and the plan. */

interface LabelledPod {
  readonly metadata?: { readonly labels?: Readonly<Record<string, string>> };
}

/**
 * Returns whether a pod was created from another template than the one that its StatefulSet has now.
 * @param updateRevision the StatefulSet's `status.updateRevision`
 */
export const isPodOutdated = ({ metadata }: LabelledPod, updateRevision: string | undefined): boolean =>
  updateRevision !== undefined && metadata?.labels?.["controller-revision-hash"] !== updateRevision;
