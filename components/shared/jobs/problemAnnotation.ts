/** Annotation of a Job that has ended well, and could not do all of its work: why. The `up` shows it as a warning. */
export const JOB_PROBLEM = "kafka-platform/problem";
