/**
 * The list of the objects that the last finished deployment applied. It is JSON, compressed with gzip and split over
 * Secrets. The deployment writes the first Secret last.
 */

export const LIST_FORMAT = 1;
export const LIST_KEY = "objects.json.gz";
/** The key in the first Secret that has the number of Secrets. */
export const PARTS_KEY = "parts";

export interface ObjectAddress {
  /** The API group and version as they appear in a path, such as `apis/apps/v1`. */
  readonly api: string;
  readonly plural: string;
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

export interface RepairPolicy {
  readonly ifMissing: "create" | "fail";
  /** With `warn`, the edit appears in the report, but the run succeeds. */
  readonly ifEdited: "restore" | "fail" | "warn" | "ignore";
  /** The claims that must exist before a StatefulSet is created again. */
  readonly claims?: readonly string[];
}

export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: {
    readonly namespace?: string;
    readonly name: string;
    readonly labels?: Readonly<Record<string, string>>;
    readonly annotations?: Readonly<Record<string, string>>;
  };
  readonly [field: string]: unknown;
}

export interface ListedObject extends ObjectAddress, RepairPolicy {
  /** What Pulumi applied. It is omitted if the policy never needs it. */
  readonly manifest?: Manifest;
}

export interface ObjectList {
  readonly format: typeof LIST_FORMAT;
  readonly objects: readonly ListedObject[];
}

export const describeObject = ({ kind, namespace, name }: ObjectAddress): string => `${kind} ${namespace}/${name}`;
