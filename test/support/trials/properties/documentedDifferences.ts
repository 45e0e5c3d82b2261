/** The ways in which a stack with a past may differ from a new stack with the same file. docs/objects.md lists them. */
import type { Difference } from "../observations/newStack.ts";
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
