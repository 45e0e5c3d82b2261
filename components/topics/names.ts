/** Names that both the objects and the alert of the drift check need. */

export const driftCronJobName = (reconcileJob: string): string => `${reconcileJob}-drift`;
