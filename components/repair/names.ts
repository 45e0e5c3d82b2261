/** The fixed names of the objects with which the repair, deployments and people coordinate. */

/** The name of the CronJob, of its account, and of the ConfigMap with its report. */
export const REPAIR_NAME = "kafka-restore-objects";

/** The ConfigMap to which a deployment writes its revision before it changes anything else. */
export const DEPLOYMENT_MARKER_NAME = "kafka-deployment";
export const REVISION_KEY = "revision";
/** Repeats the revision of the list's first Secret, so that `status` need not read the Secret's data. */
export const REVISION_ANNOTATION = "kafka-platform/revision";

/**
 * The ConfigMap that exists while the stack is paused. Neither Pulumi nor a GitOps tool owns it, so neither removes it.
 * Its creation time is the start of the pause.
 */
export const PAUSE_CONFIG_MAP_NAME = "kafka-paused";
export const PAUSE_REASON_KEY = "reason";

/** Returns the name of a Secret with one part of the list of objects. The parts count from 0. */
export const listSecretName = (part: number): string => `${REPAIR_NAME}-list-${part}`;
