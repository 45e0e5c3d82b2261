/** Works out which changes the declared users need, by reading the cluster and testing the declared passwords. */
import { AuthenticationError } from "@platformatic/kafka";
import { ANONYMOUS_USER } from "../../../kafka/access/platformUsers.ts";
import { activeUsernames, type UserSpec } from "../../../kafka/access/userFile.ts";
import {
  createKafkaClusterClient,
  fetchApiVersions,
  type KafkaClusterClient,
  type KafkaClusterClientOptions,
} from "../../../kafka/client/connection.ts";
import { type ClosedEndpoint, findUnprotectedListener } from "../../shared/runtime/closedPort.ts";
import { readActualAccess } from "./observe.ts";
import { type AccessAction, type AccessChangePlan, planAccessChanges } from "./plan.ts";

export interface DesiredAccess {
  readonly users: readonly UserSpec[];
  /** The passwords of all present users, keyed by login name. */
  readonly passwords: ReadonlyMap<string, string>;
  /** Names that belong to the platform but are not declared users. They are never changed or reported as unmanaged. */
  readonly kept: ReadonlySet<string>;
  /** Name prefixes under which only declared users may have ACLs. Defaults to none. */
  readonly owned?: readonly string[];
  /** Whether to revoke the access that the stack gave the anonymous user, if it is no longer declared. Defaults to false. */
  readonly ownsAnonymous?: boolean;
  /** An endpoint that network policies must close to this pod before the anonymous user gains access. By default there is none. */
  readonly closed?: ClosedEndpoint | undefined;
  /** The endpoint against which the declared passwords are tested. */
  readonly brokerEndpoint: KafkaClusterClientOptions;
}

/**
 * Reads the cluster's users and returns the plan that makes them match the declared users.
 * @throws the last error if the cluster does not respond
 */
export async function computeAccessChanges(
  cluster: KafkaClusterClient,
  access: DesiredAccess,
): Promise<AccessChangePlan> {
  const { users, passwords, kept, owned, ownsAnonymous, brokerEndpoint } = access;
  const passwordWorks = (login: string) => canAuthenticate(brokerEndpoint, login, passwords.get(login) ?? "");
  const actual = await readActualAccess(cluster, activeUsernames(users), passwordWorks);
  const plan = planAccessChanges(users, actual, kept, owned, ownsAnonymous);
  return access.closed ? withholdUnprotectedAccess(plan, access.closed) : plan;
}

const grantsAnonymousAccess = (action: AccessAction): action is Extract<AccessAction, { kind: "rights" }> =>
  action.kind === "rights" &&
  action.login === ANONYMOUS_USER &&
  action.add.some(({ permission }) => permission === "allow");

/**
 * Gives the anonymous user no new ACL while the network policies are not enforced. The preflight cannot test this in a
 * new stack, because no broker runs yet.
 */
async function withholdUnprotectedAccess(plan: AccessChangePlan, closed: ClosedEndpoint): Promise<AccessChangePlan> {
  const problem = plan.actions.some(grantsAnonymousAccess) ? await findUnprotectedListener(closed) : undefined;
  if (problem === undefined) return plan;
  const actions = plan.actions.flatMap((action): AccessAction[] => {
    if (!grantsAnonymousAccess(action)) return [action];
    return action.remove.length > 0 ? [{ ...action, add: [] }] : [];
  });
  return { ...plan, actions, anonymousProblem: `users.anonymous got no new ACLs, because ${problem}` };
}

/**
 * Tests a password by connecting as its user, because Kafka can neither return nor compare passwords.
 * @param isRejection decides whether an error means that the password is wrong
 * @throws the client library's error if the broker does not respond
 */
export async function canAuthenticate(
  brokerEndpoint: KafkaClusterClientOptions,
  username: string,
  password: string,
  isRejection: (error: unknown) => boolean = isAuthenticationFailure,
): Promise<boolean> {
  const sasl = { mechanism: "SCRAM-SHA-512", username, password } as const;
  const client = createKafkaClusterClient({ ...brokerEndpoint, security: { ...brokerEndpoint.security, sasl } });
  try {
    await fetchApiVersions(client);
    return true;
  } catch (error) {
    if (isRejection(error)) return false;
    throw error;
  } finally {
    await client.close();
  }
}

/** Whether an error, or any of its causes, means that a broker rejected the credentials. */
export function isAuthenticationFailure(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const inner: unknown[] = error instanceof AggregateError ? error.errors : [];
  return error instanceof AuthenticationError || [...inner, error.cause].some(isAuthenticationFailure);
}
