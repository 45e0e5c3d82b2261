/**
 * Constants for the benchmark threads. They are in a separate file so that the command line can use them without
 * loading anything else.
 */

/** The name of the agent command that each thread runs. */
export const BENCHMARK_THREAD_COMMAND = "benchmark-thread";
/** The message that a thread sends when it is ready to start. */
export const THREAD_READY_MESSAGE = "ready";
