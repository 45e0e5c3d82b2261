/** The ways in which a stack with a past may differ from a new stack with the same file. docs/objects.md lists them. */
import type { Manifest } from "../../clouds/apiClient.ts";
import type { Difference } from "../observations/newStack.ts";
import { keyOf, listNodePods, type Snapshot } from "../observations/snapshot.ts";
import type { Trial } from "../trial.ts";

interface DocumentedDifference {
  /** Matches `<key> at <path>`. */
  readonly pattern: RegExp;
  readonly appliesTo?: (trial: Trial, difference: Difference) => boolean;
}

const hasApprovals = ({ observation }: Trial): boolean =>
  [...observation.snapshot.keys()].some((key) => key.endsWith("/kafka-approved-losses"));

const DOCUMENTED_DIFFERENCES: readonly DocumentedDifference[] = [
  { pattern: /^ConfigMap \S+\/kafka-deployment at data\./ },
  { pattern: / at metadata\.annotations\.kafka-platform\/(?:revision|resumed|resumed\.count)$/ },
  {
    pattern: / at spec\.minReadySeconds$/,
    appliesTo: (_trial, { values = "" }) => /^(?:1 and null|11 and 10)$/.test(values),
  },
  { pattern: /^ConfigMap \S+\/kafka-approved-losses(?:-used)? at left over$/ },
  { pattern: /^Role \S+\/kafka-restore-objects at rules\.\d+\.resourceNames\./, appliesTo: hasApprovals },
  // The voters with which a quorum was created.
  { pattern: /^ConfigMap \S+ at data\.init\.sh$/, appliesTo: (_trial, { values = "" }) => values.includes("$first") },
];

export const isDocumentedDifference = (difference: Difference, trial: Trial): boolean =>
  DOCUMENTED_DIFFERENCES.some(
    ({ pattern, appliesTo }) =>
      pattern.test(`${difference.object} at ${difference.at}`) && (appliesTo?.(trial, difference) ?? true),
  );

const listDnsNames = (object: object | undefined): string[] =>
  (object as { spec?: { dnsNames?: string[] } } | undefined)?.spec?.dnsNames ?? [];

/**
 * Takes the names of removed brokers out of the Certificates. They shift all later names, so a pattern for the differences
 * would hide any other difference too.
 */
export function withoutRemovedBrokers(snapshot: Snapshot, newObjects: readonly Manifest[]): Snapshot {
  const pods = new Set(listNodePods(snapshot).map(({ metadata }) => metadata.name));
  const isRemovedPod = (host = ""): boolean => /^kafka(?:-\w+)?-\d+$/.test(host) && !pods.has(host);
  return new Map(
    [...snapshot].map(([key, object]) => {
      if (object.kind !== "Certificate" || listDnsNames(object).length === 0) return [key, object];
      const wanted = listDnsNames(newObjects.find((other) => keyOf(other) === key));
      const dnsNames = listDnsNames(object).filter(
        (name) => wanted.includes(name) || !isRemovedPod(name.split(".")[0]),
      );
      return [key, { ...object, spec: { ...object.spec, dnsNames } }];
    }),
  );
}
