/**
 * Compares the passwords of the standby's users with those of the source cluster. Kafka reveals neither a password nor its
 * hash, so each password is tested with a login. SCRAM does not send the password itself.
 */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { baseUsername } from "../../../kafka/access/logins.ts";
import { PLATFORM_USERS } from "../../../kafka/access/platformUsers.ts";
import type { KafkaClusterClient, KafkaClusterClientOptions } from "../../../kafka/client/connection.ts";
import { forEachConcurrently } from "../../../kafka/client/parallel.ts";
import { describeError, retryUntilDeadline, TransientError } from "../../../kafka/client/retry.ts";
import { MINUTE_MS, SECOND_MS } from "../../../kafka/values/units.ts";
import { canAuthenticate } from "../../users/job/changes.ts";
import { readScramCredentials } from "../../users/job/observe.ts";
import { FAILOVER_USERS_FILE, type FailoverUser, listComparedLogins } from "../failoverUsers.ts";

export interface StandbyPasswords {
  readonly readUsers: () => readonly FailoverUser[];
  /** Logs in to the source with the standby's password. It is undefined if the source's listener is unsuitable. */
  readonly isAccepted: ((login: string) => Promise<boolean>) | undefined;
  /** Set if the source's listener is unsuitable only because it has no TLS. */
  readonly lacksTls?: boolean;
}

export interface PasswordComparison {
  readonly equal: number;
  /** The logins whose password the source rejects. */
  readonly rejected: readonly string[];
  /** The logins that a user has only on the source, for example after a rotation there. */
  readonly missing: readonly string[];
  /** The source's logins that belong to a team or to a user that the standby does not declare. */
  readonly leftBehind: readonly string[];
  /** The source's logins whose user has no `passwordFrom` on the standby. */
  readonly notCopied: readonly string[];
  /** False if the source denies the request for its logins. */
  readonly isListed: boolean;
  /** Set if the comparison ended early. */
  readonly unchecked?: { readonly count: number; readonly reason: string };
}

/** The Job of `dr status` may run for ten minutes. */
const TIME_LIMIT_MS = 4 * MINUTE_MS;
const LOGIN_TIME_LIMIT_MS = 10 * SECOND_MS;
/** Each login costs the source a TLS handshake, and the source is serving clients. */
const LOGIN_CONCURRENCY = 8;

/**
 * Reads nothing until it is asked to, so that a missing file cannot affect a command that compares no passwords.
 * @param folders the mounted list of users, and the mounted Secret with one password for each login
 * @param own the security settings of the standby's own client listener
 */
export function openStandbyPasswords(
  folders: { readonly users: string; readonly passwords: string },
  source: KafkaClusterClientOptions,
  own: KafkaClusterClientOptions["security"],
): StandbyPasswords {
  const endpoint = { ...source, requestTimeout: LOGIN_TIME_LIMIT_MS };
  const isAccepted = (login: string): Promise<boolean> =>
    testLogin(endpoint, login, readFileSync(join(folders.passwords, login), "utf8"));
  const hasScram = source.security.sasl?.mechanism === "SCRAM-SHA-512";
  // A recorded SCRAM exchange allows guessing the password offline. Without TLS on the standby, its clients already
  // expose the same exchange.
  const lacksTls = hasScram && !source.security.protocol.endsWith("SSL") && own.protocol.endsWith("SSL");
  return {
    readUsers: () => JSON.parse(readFileSync(join(folders.users, FAILOVER_USERS_FILE), "utf8")) as FailoverUser[],
    isAccepted: hasScram && !lacksTls ? isAccepted : undefined,
    lacksTls,
  };
}

/** Whether an error or one of its causes is this Kafka error, as the client library or `describeErrorCode` reports it. */
function hasKafkaError(error: unknown, id: string): boolean {
  if (!(error instanceof Error)) return false;
  if (("apiId" in error && error.apiId === id) || error.message.includes(id)) return true;
  const inner: unknown[] = error instanceof AggregateError ? error.errors : [];
  return [...inner, error.cause].some((cause) => hasKafkaError(cause, id));
}

/** The client library also reports a timeout or a closed connection as an authentication error, so Kafka's code decides. */
async function testLogin(endpoint: KafkaClusterClientOptions, username: string, password: string): Promise<boolean> {
  try {
    return await canAuthenticate(endpoint, username, password, (error) =>
      hasKafkaError(error, "SASL_AUTHENTICATION_FAILED"),
    );
  } catch (error) {
    throw new TransientError(describeError(error));
  }
}

/** Returns the logins that are not locked, or undefined if MirrorMaker's user may not list them. */
async function listOpenLogins(cluster: KafkaClusterClient): Promise<string[] | undefined> {
  const retry = { deadline: Date.now() + LOGIN_TIME_LIMIT_MS, say: () => undefined };
  try {
    const credentials = await retryUntilDeadline("the list of logins", retry, () => readScramCredentials(cluster));
    return [...credentials].flatMap(([login, state]) => (state === "open" ? [login] : []));
  } catch (error) {
    if (hasKafkaError(error, "CLUSTER_AUTHORIZATION_FAILED")) return undefined;
    throw error;
  }
}

/** Each cluster has its own users for its nodes, Jobs and components. */
const isPlatformUser = (user: string): boolean =>
  user.startsWith("platform-") || Object.values<string>(PLATFORM_USERS).includes(user);

/** @param source the source cluster, and the login with which MirrorMaker connects to it */
export async function comparePasswords(
  source: { readonly cluster: KafkaClusterClient; readonly mirrorLogin: string },
  users: readonly FailoverUser[],
  isAccepted: (login: string) => Promise<boolean>,
  timeLimitMs: number = TIME_LIMIT_MS,
): Promise<PasswordComparison> {
  const deadline = Date.now() + timeLimitMs;
  const declared = new Map(users.filter(({ ofTeam }) => !ofTeam).map((user) => [user.name, user]));
  const userOf = (login: string): FailoverUser | undefined => declared.get(baseUsername(login));
  const logins = new Set(listComparedLogins(users));
  // No client of the source uses a login that exists only on the standby.
  const listed = await listOpenLogins(source.cluster);
  const atSource = listed ?? [...declared.values()].flatMap((user) => user.logins);
  const inUse = atSource.filter((login) => baseUsername(login) !== baseUsername(source.mirrorLogin)).sort();
  const [shared, others] = [inUse.filter((login) => logins.has(login)), inUse.filter((login) => !logins.has(login))];
  const rejected: string[] = [];
  let equal = 0;
  const reason = await forEachConcurrently(shared, LOGIN_CONCURRENCY, async (login) => {
    if (Date.now() > deadline) throw new Error(`the time limit of ${timeLimitMs / SECOND_MS} s has passed`);
    const retry = { deadline: Math.min(deadline, Date.now() + LOGIN_TIME_LIMIT_MS), say: () => undefined };
    if (await retryUntilDeadline(`the login of ${login}`, retry, () => isAccepted(login))) equal += 1;
    else rejected.push(login);
  }).then(() => undefined, describeError);
  return {
    equal,
    rejected: rejected.sort(),
    missing: others.filter((login) => userOf(login)?.isCopied),
    notCopied: others.filter((login) => userOf(login) !== undefined && !userOf(login)?.isCopied),
    isListed: listed !== undefined,
    leftBehind: others.filter((login) => userOf(login) === undefined && !isPlatformUser(baseUsername(login))),
    ...(reason !== undefined && { unchecked: { count: shared.length - equal - rejected.length, reason } }),
  };
}
