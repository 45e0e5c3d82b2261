/**
 * The annotation in which a successful Job explains why it could not do all of its work. The deployment shows it as a
 * warning.
 */
export const JOB_PROBLEM_ANNOTATION = "kafka-platform/problem";
