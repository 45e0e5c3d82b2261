/** What the threads of a benchmark go by; here by themselves, so that the command line loads nothing else. */

/** Role of the agent that a thread runs. */
export const THREAD = "benchmark-thread";
/** What a thread says when it only waits for the others. */
export const READY = "ready";
