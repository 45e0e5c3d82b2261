/** A login that was just made opens at one broker before it does at another: each reads the metadata at its own pace. */

import type { ClusterOptions } from "../../../kafka/client/connection.ts";
import { type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { canAuthenticate, type DesiredAccess } from "./changes.ts";
import type { AccessAction, Actions } from "./plan.ts";

const PACE = { first: 50, longest: 1_000 };

const isCredential = (action: { kind: string }): action is Extract<AccessAction, { kind: "credential" }> =>
  action.kind === "credential";

/**
 * Waits until each broker lets in who was let in last: brokers read one log, so that they then know all that came before.
 * Clients take a refusal for good, and would not come again.
 * @throws TransientError that names the broker, when the deadline passes first
 */
export async function awaitCredentials(
  { actions }: Actions,
  { passwords, brokerEndpoint }: Pick<DesiredAccess, "passwords" | "brokerEndpoint">,
  retry: RetryOptions,
  letsIn = canAuthenticate,
): Promise<void> {
  const last = actions.filter(isCredential).findLast(({ change }) => change !== "lock");
  if (last === undefined) return;
  const { login } = last;
  const isKnown = async (broker: ClusterOptions) => {
    try {
      return await letsIn(broker, login, passwords.get(login) ?? "");
    } catch {
      // A broker that is down reads the metadata before it serves anybody.
      return true;
    }
  };
  await Promise.all(
    brokerEndpoint.brokers.map((address) =>
      retryUntil(
        `${address} to know ${login}`,
        retry,
        async () => {
          if (!(await isKnown({ ...brokerEndpoint, brokers: [address] })))
            throw new TransientError(`${address} does not accept ${login} yet`);
        },
        PACE,
      ),
    ),
  );
}
