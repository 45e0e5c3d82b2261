/** Applies an access plan, and reports the broker's message for each login that could not be changed. */
import { pbkdf2, randomBytes } from "node:crypto";
import { promisify } from "node:util";
import { ClientQuotaEntityTypes, ScramMechanisms } from "@platformatic/kafka";
import type { Acl } from "../../../kafka/access/acl.ts";
import { ANY_CLIENT_ID, DEFAULT_CLIENT_ID } from "../../../kafka/access/userFile.ts";
import { encodeAcl } from "../../../kafka/admin/aclCodes.ts";
import { chunkBySize } from "../../../kafka/client/chunks.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { AdminRequestFailure, AdminRequestOutcome } from "../../../kafka/client/outcome.ts";
import {
  describeErrorCode,
  isRetriableErrorCode,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../kafka/client/retry.ts";
import type { DesiredAccess } from "./changes.ts";
import { DISABLED_SCRAM_ITERATIONS, SCRAM_ITERATIONS } from "./disabledCredential.ts";
import { USER_PRINCIPAL_PREFIX } from "./observe.ts";
import type { AccessAction, PlanWithAccessActions, QuotaChange } from "./plan.ts";

const KEY_BYTES = 64;
const ENTRIES_PER_REQUEST = 1_000;

type ActionOfKind<K extends AccessAction["kind"]> = Extract<AccessAction, { kind: K }>;
interface ErrorResult {
  readonly errorCode: number;
  readonly errorMessage: string | null | undefined;
}

export async function applyAccessPlan(
  cluster: KafkaClusterClient,
  { actions }: PlanWithAccessActions,
  { passwords }: Pick<DesiredAccess, "passwords">,
  retry: RetryOptions,
): Promise<AdminRequestOutcome> {
  const failures: AdminRequestFailure[] = [];
  const failed = new Set<string>();
  const recordResult = (login: string, result: ErrorResult | undefined) => {
    if (result?.errorCode === 0) return;
    failed.add(login);
    failures.push({
      topic: `user ${login}`,
      message: describeErrorCode(result?.errorCode ?? -1, result?.errorMessage),
    });
  };
  /** Retrying is safe, because creating an existing entry or deleting a missing one is not an error. */
  const sendWithRetry = <A extends ErrorResult>(goal: string, send: () => Promise<readonly A[]>) =>
    retryUntilDeadline(goal, retry, async () => {
      const responses = await send();
      for (const { errorCode, errorMessage } of responses) {
        if (isRetriableErrorCode(errorCode))
          throw new TransientError(`${goal}: ${describeErrorCode(errorCode, errorMessage)}`);
      }
      return responses;
    });
  const actionsOfKind = <K extends AccessAction["kind"]>(kind: K) =>
    actions.filter((action): action is ActionOfKind<K> => action.kind === kind);
  const entries = (pick: (action: ActionOfKind<"rights">) => readonly Acl[]) =>
    actionsOfKind("rights").flatMap((action) => pick(action).map((acl) => ({ login: action.login, acl })));

  for (const batch of chunkBySize(
    entries(({ add }) => add),
    ENTRIES_PER_REQUEST,
  )) {
    const request = batch.map(({ login, acl }) => ({
      ...encodeAcl(acl),
      principal: `${USER_PRINCIPAL_PREFIX}${login}`,
    }));
    const results = await sendWithRetry(
      "ACLs to be created",
      async () => (await cluster.call("controller", "CreateAcls", request)).results,
    );
    for (const [index, { login }] of batch.entries()) recordResult(login, results[index]);
  }
  for (const batch of uniqueBatches(actionsOfKind("quotas"), (action) => entityKey(quotaEntity(action)))) {
    const request = batch.map((action) => ({ entities: quotaEntity(action), ops: action.changes.map(quotaOperation) }));
    const responses = await sendWithRetry(
      "quotas to be set",
      async () => (await cluster.call("controller", "AlterClientQuotas", request, false)).entries,
    );
    const byEntity = new Map(responses.map((result) => [entityKey(result.entity), result]));
    for (const action of batch) recordResult(action.login, byEntity.get(entityKey(quotaEntity(action))));
  }
  for (const batch of uniqueBatches(actionsOfKind("credential"), ({ login }) => login)) {
    const upsertions = await Promise.all(
      batch.map(async ({ login, change }) =>
        change === "lock" ? lockedCredential(login) : createScramCredential(login, passwords.get(login) ?? ""),
      ),
    );
    const results = await sendWithRetry(
      "credentials to be set",
      async () => (await cluster.call("controller", "AlterUserScramCredentials", [], upsertions)).results,
    );
    const byUser = new Map(results.map((result) => [result.user, result]));
    for (const { login } of batch) recordResult(login, byUser.get(login));
  }
  // ACLs are removed last, so that a user never loses permissions while their replacement is pending or was rejected.
  for (const batch of chunkBySize(
    entries(({ login, remove }) => (failed.has(login) ? [] : remove)),
    ENTRIES_PER_REQUEST,
  )) {
    const filters = batch.map(({ login, acl }) => ({
      ...encodeAcl(acl),
      principal: `${USER_PRINCIPAL_PREFIX}${login}`,
    }));
    const filterResults = await sendWithRetry(
      "ACLs to be removed",
      async () => (await cluster.call("controller", "DeleteAcls", filters)).filterResults,
    );
    for (const [index, { login }] of batch.entries()) recordResult(login, filterResults[index]);
  }
  return { failures, raced: false };
}

/**
 * Splits items into batches without duplicate keys. It is for requests in which Kafka rejects duplicates and answers in
 * a different order.
 */
const uniqueBatches = <T>(items: readonly T[], keyOf: (item: T) => string): T[][] =>
  chunkBySize([...new Map(items.map((item) => [keyOf(item), item])).values()], ENTRIES_PER_REQUEST);

function quotaEntity({ login, client }: ActionOfKind<"quotas">) {
  const clientId = client === DEFAULT_CLIENT_ID ? null : client;
  return [
    { entityType: ClientQuotaEntityTypes.USER, entityName: login },
    ...(client === ANY_CLIENT_ID ? [] : [{ entityType: ClientQuotaEntityTypes.CLIENT_ID, entityName: clientId }]),
  ];
}

const entityKey = (entity: readonly { entityType: string; entityName?: string | null | undefined }[]): string =>
  String(entity.map(({ entityType, entityName }) => JSON.stringify([entityType, entityName])).sort());

const quotaOperation = ({ key, to }: QuotaChange) =>
  to === null ? { key, remove: true as const } : { key, value: to, remove: false as const };

/** Returns a random credential that no password matches. */
const lockedCredential = (name: string) => ({
  name,
  mechanism: ScramMechanisms.SCRAM_SHA_512,
  iterations: DISABLED_SCRAM_ITERATIONS,
  salt: randomBytes(KEY_BYTES),
  saltedPassword: randomBytes(KEY_BYTES),
});

/**
 * Salts and hashes a password, which itself never leaves this process. Anyone who intercepts the salted password can
 * still authenticate with it (RFC 5802).
 */
export async function createScramCredential(name: string, password: string) {
  const salt = randomBytes(KEY_BYTES);
  const saltedPassword = await promisify(pbkdf2)(
    password.normalize("NFKC"),
    salt,
    SCRAM_ITERATIONS,
    KEY_BYTES,
    "sha512",
  );
  return { name, mechanism: ScramMechanisms.SCRAM_SHA_512, iterations: SCRAM_ITERATIONS, salt, saltedPassword };
}
