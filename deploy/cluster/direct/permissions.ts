/** Turns the API server's rejection of a request into the name of the missing permission. */
import { ApiException } from "@kubernetes/client-node";
import { describeApiError } from "../../../stacks/apiServer/retry.ts";
import { MissingPermissionError } from "./errors.ts";

/**
 * Returns a `catch` handler that rethrows the error of a Kubernetes request with a message for the user.
 * @param permission what the request does, such as `list pods`
 */
export const explainForbidden =
  (permission: string, namespace: string) =>
  (error: unknown): never => {
    if (error instanceof ApiException && error.code === 403) throw new MissingPermissionError(permission, namespace);
    throw new Error(`Could not ${permission} in namespace ${namespace}: ${describeApiError(error)}.`, { cause: error });
  };
