/** Describes manual changes and missing objects for the plan. The values are plain JSON data without secrets. */

export interface ObjectReference {
  readonly kind: string;
  readonly name: string;
  /** Absent only for a cluster-scoped object. */
  readonly namespace?: string;
}

/** The replicas that each Deployment has now, by its name. An update leaves them alone if `isKept` is true. */
export type RunningReplicas = Readonly<Record<string, { readonly count: number; readonly isKept: boolean }>>;

/** A field that somebody changed outside the stack file, and that an update of its object undoes. */
export interface ManualChange extends ObjectReference {
  /** The object as the warning refers to it, for example `Service kafka in namespace shop`. */
  readonly title: string;
  /** The path of the field, for example `spec.replicas`. */
  readonly path: string;
  /** What an update of the object does to the field. */
  readonly effect: "overwrites" | "removes" | "restores";
  /** The sentence of the warning, which describes the change. */
  readonly description: string;
  /** Whether the field is in a pod template whose pods the deployment does not restart, so that they keep the change. */
  readonly keepsPods: boolean;
}
