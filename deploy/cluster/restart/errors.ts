/** The errors of the `restart` command that have their own exit code. */

/** The restart cannot start in the current state of the stack. Nothing was changed. */
export class RestartRefusedError extends Error {}
