/** Carries an access plan out, with the broker's own message for each name that it will not change. */
import { pbkdf2, randomBytes } from "node:crypto";
import { promisify } from "node:util";
import { ClientQuotaEntityTypes, ScramMechanisms } from "@platformatic/kafka";
import type { Acl } from "../../../kafka/access/acl.ts";
import { ANY_CLIENT, OTHER_CLIENTS } from "../../../kafka/access/userFile.ts";
import { chunks } from "../../../kafka/client/chunks.ts";
import type { Cluster } from "../../../kafka/client/connection.ts";
import type { Failure, Outcome } from "../../../kafka/client/outcome.ts";
import {
  explainCode,
  isRetriable,
  type RetryOptions,
  retryUntil,
  TransientError,
} from "../../../kafka/client/retry.ts";
import type { DesiredAccess } from "./changes.ts";
import { encode } from "./codes.ts";
import { DISABLED_ITERATIONS, ITERATIONS } from "./disabledCredential.ts";
import { USER } from "./observe.ts";
import type { AccessAction, Actions, QuotaChange } from "./plan.ts";

const KEY_BYTES = 64;
const ENTRIES_PER_REQUEST = 1_000;

type Of<K extends AccessAction["kind"]> = Extract<AccessAction, { kind: K }>;
interface Answer {
  readonly errorCode: number;
  readonly errorMessage: string | null | undefined;
}

export async function applyAccess(
  cluster: Cluster,
  { actions }: Actions,
  { passwords }: Pick<DesiredAccess, "passwords">,
  retry: RetryOptions,
): Promise<Outcome> {
  const failures: Failure[] = [];
  const failed = new Set<string>();
  const note = (login: string, answer: Answer | undefined) => {
    if (answer?.errorCode === 0) return;
    failed.add(login);
    failures.push({ topic: `user ${login}`, message: explainCode(answer?.errorCode ?? -1, answer?.errorMessage) });
  };
  /** Each request may come twice: what is there already, or gone, is no error. */
  const ask = <A extends Answer>(goal: string, send: () => Promise<readonly A[]>) =>
    retryUntil(goal, retry, async () => {
      const answers = await send();
      for (const { errorCode, errorMessage } of answers) {
        if (isRetriable(errorCode)) throw new TransientError(`${goal}: ${explainCode(errorCode, errorMessage)}`);
      }
      return answers;
    });
  const of = <K extends AccessAction["kind"]>(kind: K) =>
    actions.filter((action): action is Of<K> => action.kind === kind);
  const entries = (pick: (action: Of<"rights">) => readonly Acl[]) =>
    of("rights").flatMap((action) => pick(action).map((acl) => ({ login: action.login, acl })));

  for (const batch of chunks(
    entries(({ add }) => add),
    ENTRIES_PER_REQUEST,
  )) {
    const request = batch.map(({ login, acl }) => ({ ...encode(acl), principal: `${USER}${login}` }));
    const results = await ask(
      "access control entries to be made",
      async () => (await cluster.call("controller", "CreateAcls", request)).results,
    );
    for (const [index, { login }] of batch.entries()) note(login, results[index]);
  }
  for (const batch of batchesBy(of("quotas"), (action) => entityKey(entityOf(action)))) {
    const request = batch.map((action) => ({ entities: entityOf(action), ops: action.changes.map(operation) }));
    const answers = await ask(
      "quotas to be set",
      async () => (await cluster.call("controller", "AlterClientQuotas", request, false)).entries,
    );
    const byEntity = new Map(answers.map((answer) => [entityKey(answer.entity), answer]));
    for (const action of batch) note(action.login, byEntity.get(entityKey(entityOf(action))));
  }
  for (const batch of batchesBy(of("credential"), ({ login }) => login)) {
    const made = await Promise.all(
      batch.map(async ({ login, change }) =>
        change === "lock" ? locked(login) : credential(login, passwords.get(login) ?? ""),
      ),
    );
    const results = await ask(
      "credentials to be set",
      async () => (await cluster.call("controller", "AlterUserScramCredentials", [], made)).results,
    );
    const byUser = new Map(results.map((result) => [result.user, result]));
    for (const { login } of batch) note(login, byUser.get(login));
  }
  // Last: what is taken away is never missing while something else waits, or was refused.
  for (const batch of chunks(
    entries(({ login, remove }) => (failed.has(login) ? [] : remove)),
    ENTRIES_PER_REQUEST,
  )) {
    const filters = batch.map(({ login, acl }) => ({ ...encode(acl), principal: `${USER}${login}` }));
    const filterResults = await ask(
      "access control entries to be removed",
      async () => (await cluster.call("controller", "DeleteAcls", filters)).filterResults,
    );
    for (const [index, { login }] of batch.entries()) note(login, filterResults[index]);
  }
  return { failures, raced: false };
}

/** For requests in which Kafka refuses a key that comes twice, and which it answers in an order of its own. */
const batchesBy = <T>(items: readonly T[], keyOf: (item: T) => string): T[][] =>
  chunks([...new Map(items.map((item) => [keyOf(item), item])).values()], ENTRIES_PER_REQUEST);

function entityOf({ login, client }: Of<"quotas">) {
  const clientId = client === OTHER_CLIENTS ? null : client;
  return [
    { entityType: ClientQuotaEntityTypes.USER, entityName: login },
    ...(client === ANY_CLIENT ? [] : [{ entityType: ClientQuotaEntityTypes.CLIENT_ID, entityName: clientId }]),
  ];
}

const entityKey = (entity: readonly { entityType: string; entityName?: string | null | undefined }[]): string =>
  String(entity.map(({ entityType, entityName }) => JSON.stringify([entityType, entityName])).sort());

const operation = ({ key, to }: QuotaChange) =>
  to === null ? { key, remove: true as const } : { key, value: to, remove: false as const };

/** What no password opens. */
const locked = (name: string) => ({
  name,
  mechanism: ScramMechanisms.SCRAM_SHA_512,
  iterations: DISABLED_ITERATIONS,
  salt: randomBytes(KEY_BYTES),
  saltedPassword: randomBytes(KEY_BYTES),
});

/** The password itself never leaves this process; who overhears the salted one can log in by it all the same (RFC 5802). */
export async function credential(name: string, password: string) {
  const salt = randomBytes(KEY_BYTES);
  const saltedPassword = await promisify(pbkdf2)(password.normalize("NFKC"), salt, ITERATIONS, KEY_BYTES, "sha512");
  return { name, mechanism: ScramMechanisms.SCRAM_SHA_512, iterations: ITERATIONS, salt, saltedPassword };
}
