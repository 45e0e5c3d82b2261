/** Recognizes the causes in the messages with which the API server refuses a workload or a pod. */

/** The first pattern that matches decides. */
const CAUSES = [
  ["scc", /unable to validate against any security context constraint/],
  ["missingAccount", /error looking up service account/],
  ["missingPriorityClass", /no PriorityClass with name/],
  ["podSecurity", /violates PodSecurity/],
  ["quotaExceeded", /exceeded quota: /],
  // The second alternative is the wording of a LimitRange.
  [
    "limits",
    /failed quota: |(?:minimum|maximum) \S+ usage per (?:Container|Pod|PersistentVolumeClaim)|limit to request ratio per/,
  ],
  ["antiAffinityCpu", /^(?=[^]*\bcpu\b)(?=[^]*anti[- ]?affinity)/i],
  // These messages say nothing about the object. A bare status comes from a proxy in front of the API server.
  [
    "noVerdict",
    /does not support dry run|status unknown for quota|because it is being terminated|failed calling webhook|^status \d+$/,
  ],
] as const;

export type RefusalCause = (typeof CAUSES)[number][0] | "other";

export const refusalCause = (message: string): RefusalCause =>
  CAUSES.find(([, pattern]) => pattern.test(message))?.[0] ?? "other";

/** Matches each security context constraint that OpenShift did not try, because the pod has no right to use it. */
export const UNUSABLE_SCC = /provider "([^"]+)": Forbidden: not usable by user or serviceaccount(?:, )?/g;

const MAX_MESSAGE_LENGTH = 700;

/** Removes the name of the object and the long list of constraints that OpenShift did not try. */
export function shortenMessage(message: string): string {
  const text = message
    .replace(/^\S+ "[^"]*" is (?:forbidden|invalid): /, "")
    .replaceAll(UNUSABLE_SCC, "")
    .replaceAll(/\s+/g, " ")
    .trim();
  return text.length > MAX_MESSAGE_LENGTH ? `${text.slice(0, MAX_MESSAGE_LENGTH)}…` : text;
}
