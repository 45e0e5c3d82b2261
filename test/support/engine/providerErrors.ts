/** Errors in the form in which the Kubernetes provider reports them. */

/** @param state what the provider writes before the termination message */
export const providerJobError = (message: string, state = "[Error]", end = "[BackoffLimitExceeded]"): string =>
  [
    "4 errors occurred:",
    'resource "urn:job" was successfully created, but failed to become ready',
    "[Pod kafka-shop/job-x7]: containers with unready status: [reconcile]",
    `[Pod kafka-shop/job-x7]: ${state} ${message}`,
    `${end} The Job has failed`,
  ].join("\n\t* ");
