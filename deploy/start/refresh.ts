/** `npm start` has no `--refresh`, and a refresh of every start would take longer than the rest of it. */
import { DeployError } from "../engine/errors.ts";

/** The API server's words, such as `jobs.batch "x" not found`. The kubelet names a kind in the singular, and no refresh makes a namespace. */
const DELETED_OBJECT = /\b(?!namespaces )[a-z]+s(?:\.[\w.-]+)? "[^"]+" not found/;

/**
 * Runs an `up`, and once more with a refresh where the state has an object that the cluster lacks: an `up` that was stopped may have
 * deleted a Job that it was about to replace.
 */
export async function refreshingIfNeeded<T>(
  up: (refresh: boolean) => Promise<T>,
  say: (line: string) => void,
): Promise<T> {
  try {
    return await up(false);
  } catch (error) {
    // The preview may fail of it, or the `up`.
    if (!(error instanceof DeployError && DELETED_OBJECT.test(error.message))) throw error;
    say("the state has an object that the cluster lacks: once more, with a refresh");
    return up(true);
  }
}
