/**
 * Turns off the JVM's optimizing compiler. Tests run several Kafka nodes on two cores and restart them every few
 * minutes, so the compiler would use more CPU time than the optimized code saves.
 */
export const SHORT_LIVED_JVM_OPTIONS = ["-XX:TieredStopAtLevel=1"];

/** Settings that restore the JVM options that users get, for benchmarks. */
export const DEFAULT_JVM_SETTINGS = { kafka: { jvmOptions: [] }, controllers: { jvmOptions: [] } };
