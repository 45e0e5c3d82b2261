/**
 * Waits for new credentials to reach every broker. Each broker reads the metadata log at its own pace, so a new login
 * works on some brokers before others.
 */

import type { KafkaClusterClientOptions } from "../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../kafka/client/retry.ts";
import { canAuthenticate, type DesiredAccess } from "./changes.ts";
import type { AccessAction, PlanWithAccessActions } from "./plan.ts";

const RETRY_BACKOFF_MS = { first: 50, longest: 1_000 };

const isCredential = (action: { kind: string }): action is Extract<AccessAction, { kind: "credential" }> =>
  action.kind === "credential";

/**
 * Waits until every broker accepts the credential that was set last. All brokers read the same log, so they then know
 * the earlier credentials too. The wait matters because clients treat an authentication failure as fatal and do not
 * retry.
 * @throws TransientError that names the broker, if the deadline passes first
 */
export async function waitForCredentialPropagation(
  { actions }: PlanWithAccessActions,
  { passwords, brokerEndpoint }: Pick<DesiredAccess, "passwords" | "brokerEndpoint">,
  retry: RetryOptions,
  authenticate = canAuthenticate,
): Promise<void> {
  const last = actions.filter(isCredential).findLast(({ change }) => change !== "lock");
  if (last === undefined) return;
  const { login } = last;
  const isKnown = async (broker: KafkaClusterClientOptions) => {
    try {
      return await authenticate(broker, login, passwords.get(login) ?? "");
    } catch {
      // A broker that is down catches up on the metadata before it serves any client.
      return true;
    }
  };
  await Promise.all(
    brokerEndpoint.brokers.map((address) =>
      retryUntilDeadline(
        `${address} to know ${login}`,
        retry,
        async () => {
          if (!(await isKnown({ ...brokerEndpoint, brokers: [address] })))
            throw new TransientError(`${address} does not accept ${login} yet`);
        },
        RETRY_BACKOFF_MS,
      ),
    ),
  );
}
