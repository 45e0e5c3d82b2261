/** The errors of a direct connection to the brokers. Their messages are complete sentences for the user. */
import { TransientError } from "../../../kafka/client/retry.ts";

/** Thrown when Kubernetes rejects a request because the user's account lacks a permission. */
export class MissingPermissionError extends Error {
  /** The verbs and the resource, such as `list pods`. */
  readonly permission: string;

  constructor(permission: string, namespace: string) {
    super(`Your Kubernetes account needs the permission to ${permission} in namespace ${namespace}.`);
    this.permission = permission;
  }
}

/** Thrown when a broker is down or does not respond. A later attempt may succeed. */
export class BrokerUnreachableError extends TransientError {}

/** Thrown when Kubernetes does not open a port-forward. The broker itself may be healthy. */
export class PortForwardError extends BrokerUnreachableError {}

/** Thrown when the work with the brokers takes longer than its deadline allows. */
export class BrokerDeadlineError extends Error {}

/** Returns whether an error is about the way from this machine to a pod, and says nothing about the pod itself. */
export const isAccessError = (error: unknown): boolean =>
  error instanceof MissingPermissionError || error instanceof PortForwardError;
