/**
 * Refreshes only when necessary, because `npm start` has no `--refresh` flag and always refreshing would take longer
 * than the rest of the start.
 */
import { DeployError } from "../../deploy/engine/errors.ts";

/**
 * Matches API server errors such as `jobs.batch "x" not found`. It excludes the kubelet's errors, which use the
 * singular, and namespaces, which a refresh does not create.
 */
const DELETED_OBJECT = /\b(?!namespaces )[a-z]+s(?:\.[\w.-]+)? "[^"]+" not found/;

/**
 * Runs a deployment, and retries it with a refresh if the state contains an object that the cluster lacks. This happens
 * when an interrupted deployment has deleted a Job that it was about to replace.
 */
export async function retryWithRefresh<T>(
  up: (refresh: boolean) => Promise<T>,
  say: (line: string) => void,
): Promise<T> {
  try {
    return await up(false);
  } catch (error) {
    // The error can come from either the preview or the deployment.
    if (!(error instanceof DeployError && DELETED_OBJECT.test(error.message))) throw error;
    say("An object in the state no longer exists in the cluster. Deploying again with a refresh.");
    return up(true);
  }
}
