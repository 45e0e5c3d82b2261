/** Errors in the form in which the engine reports the failures of the Kubernetes provider. */

/** @param state what the provider writes before the termination message */
export const providerJobReasons = (message: string, state = "[Error]", end = "[BackoffLimitExceeded]"): string[] => [
  'resource "urn:job" was successfully created, but failed to become ready',
  "[Pod kafka-shop/job-x7]: containers with unready status: [reconcile]",
  `[Pod kafka-shop/job-x7]: ${state} ${message}`,
  `${end} The Job has failed`,
];

export const providerJobError = (...args: Parameters<typeof providerJobReasons>): string =>
  providerJobReasons(...args).join("\n");
