/** The runbook that errors about a pod that is down refer to. */
export const RESTART_RUNBOOK = "docs/runbooks/troubleshooting.md#a-pod-is-down-during-a-deployment";
