/** Builds the Stack resource, with which the Pulumi Kubernetes Operator deploys every commit of a branch. */
import { type MaintenanceWindow, windowMinutes } from "../../components/maintenance/windows.ts";
import { DEPLOYER_ACCOUNT, STATE_SECRET } from "../../deploy/gitops/names.ts";

/** The shortest interval that the operator accepts. */
const MIN_INTERVAL_SECONDS = 60;
/** Each deployment adds several megabytes to the history of a self-managed backend, so they are not repeated more often than needed. */
const RESYNC_SECONDS = 900;

export interface StackInput {
  readonly stack: string;
  readonly namespace: string;
  /** The project's folder within its repository, or an empty text for the root. */
  readonly repoDir: string;
  readonly windows: readonly MaintenanceWindow[];
}

/** Returns an interval with which a deployment starts in the first half of every window. */
const resyncSeconds = (windows: readonly MaintenanceWindow[]): number =>
  Math.max(MIN_INTERVAL_SECONDS, Math.min(RESYNC_SECONDS, ...windows.map((window) => windowMinutes(window) * 30)));

export function renderStack({ stack, namespace, repoDir, windows }: StackInput): string {
  const hasWindows = windows.length > 0;
  return `# Replace the three values that contain "example", and create the Secret ${STATE_SECRET} (docs/gitops.md#deploy-commits-with-the-pulumi-kubernetes-operator).
apiVersion: pulumi.com/v1
kind: Stack
metadata:
  name: ${JSON.stringify(stack)}
  namespace: ${namespace}
spec:
  stack: ${JSON.stringify(stack)}
  serviceAccountName: ${DEPLOYER_ACCOUNT}
  projectRepo: https://git.example.com/platform.git
${repoDir === "" ? "" : `  repoDir: ${JSON.stringify(repoDir)}\n`}  branch: main
  backend: s3://example-state
  # The operator never creates the stack, so a wrong backend is an error instead of an empty state.
  useLocalStackOnly: true
  # A CronJob of the platform restores its objects, also while a commit is refused.
  refresh: false
  # Deleting this resource leaves Kafka running.
  destroyOnFinalize: false
  # A stack with maintenance windows needs true, because only a repeated deployment applies a change that has waited.
  continueResyncOnCommitMatch: ${hasWindows}
  # How often the operator looks for commits, and repeats the deployment if it does so. It must be shorter than every window.
  resyncFrequencySeconds: ${hasWindows ? resyncSeconds(windows) : MIN_INTERVAL_SECONDS}
  updateTemplate:
    spec:
      ttlAfterCompleted: 2h
  workspaceTemplate:
    spec:
      image: example/kafka-platform:1
      envFrom:
        - secretRef:
            name: ${STATE_SECRET}
      resources:
        requests: { cpu: 250m, memory: 1Gi }
        limits: { memory: 3Gi }
`;
}
