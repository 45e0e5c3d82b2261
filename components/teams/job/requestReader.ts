/**
 * Reads the teams' requests. It lists their metadata on every pass and fetches a request's text only if it has changed.
 */
import { createHash } from "node:crypto";
import { forEachConcurrently } from "../../../kafka/client/parallel.ts";
import { describeError } from "../../../kafka/client/retry.ts";
import { TEAM_REQUEST_DATA_KEY } from "../request/kubernetesObject.ts";
import type { Team } from "../request/owner.ts";
import { requestProblem } from "../request/problem.ts";
import { EMPTY_TEAM_REQUEST, type ParsedTeamRequest, parseTeamRequest } from "../request/request.ts";
import { type RequestServerConfig, teamReplyConfigMapName } from "../request/serving.ts";
import { requestValueProblems } from "../request/valueRules.ts";
import type { SubmittedRequest, SubmittedTeamRequests } from "./draft.ts";
import type { RequestObjectMetadata, TeamObjectsClient } from "./objects.ts";

/** The limit keeps one namespace from using up the memory that all teams share. */
const MAX_REQUESTS_PER_NAMESPACE = 100;
const TEAM_CONCURRENCY = 10;

export class TeamRequestReader {
  /** The parsed requests, keyed by the uid of their ConfigMap. */
  readonly #parsedByUid = new Map<string, { readonly version: string; readonly asked: SubmittedRequest }>();
  /** The error of each namespace that could not be read. */
  readonly #errorByNamespace = new Map<string, string>();
  /** The last successful read of each namespace, so that a brief API server outage changes nothing. */
  readonly #lastByNamespace = new Map<string, SubmittedTeamRequests>();
  readonly #objects: TeamObjectsClient;
  readonly #log: (line: string) => void;

  constructor(objects: TeamObjectsClient, log: (line: string) => void) {
    this.#objects = objects;
    this.#log = log;
  }

  /**
   * Returns the requests of all self-service teams, keyed by team name.
   * @param changed if given, teams without any of these namespaces keep the requests that were last read
   */
  async listen(
    { teams, asking, prefix }: RequestServerConfig,
    changed?: ReadonlySet<string>,
  ): Promise<Map<string, SubmittedTeamRequests>> {
    const requestsByTeam = new Map<string, SubmittedTeamRequests>();
    await forEachConcurrently(
      teams.filter(({ name }) => asking.includes(name)),
      TEAM_CONCURRENCY,
      async (team) => {
        // All of a team's namespaces are read together, because an item may have moved from one to another.
        if (changed === undefined || hasAnyNamespace(team, changed))
          await this.#readTeam(team, teamReplyConfigMapName(prefix));
        requestsByTeam.set(team.name, this.#lastRequests(team));
      },
    );
    const uids = new Set([...requestsByTeam.values()].flatMap(({ requests }) => requests.map(({ uid }) => uid)));
    for (const uid of this.#parsedByUid.keys()) if (!uids.has(uid)) this.#parsedByUid.delete(uid);
    return requestsByTeam;
  }

  #lastRequests({ namespaces }: Team): SubmittedTeamRequests {
    const all = namespaces.map((namespace) => this.#lastByNamespace.get(namespace));
    return { requests: all.flatMap((last) => last?.requests ?? []), isWhole: all.every((last) => last?.isWhole) };
  }

  async #readTeam({ namespaces }: Team, answerConfigMap: string): Promise<void> {
    for (const namespace of namespaces) {
      try {
        const all = (await this.#objects.list(namespace)).filter(
          ({ deletionTimestamp }) => deletionTimestamp === undefined,
        );
        const oldestFirst = all.toSorted((one, other) => (ageSortKey(one) < ageSortKey(other) ? -1 : 1));
        const namespaceRequests: SubmittedRequest[] = [];
        for (const metadata of oldestFirst.slice(0, MAX_REQUESTS_PER_NAMESPACE))
          namespaceRequests.push(
            ...(metadata.name === answerConfigMap ? [requestInAnswerConfigMap(metadata)] : await this.#read(metadata)),
          );
        const skipped = oldestFirst.slice(MAX_REQUESTS_PER_NAMESPACE);
        namespaceRequests.push(
          ...skipped
            .slice(0, MAX_REQUESTS_PER_NAMESPACE)
            .map((metadata) => tooManyRequests(metadata, oldestFirst.length)),
        );
        // An item that appears to be missing may be in one of the skipped requests.
        this.#lastByNamespace.set(namespace, { requests: namespaceRequests, isWhole: skipped.length === 0 });
        this.#errorByNamespace.delete(namespace);
      } catch (error) {
        const reason = describeError(error);
        // Log each error only once, because repeating it on every pass would flood the log.
        if (this.#errorByNamespace.get(namespace) !== reason) this.#log(`namespace ${namespace}: ${reason}`);
        this.#errorByNamespace.set(namespace, reason);
      }
    }
  }

  async #read({
    namespace,
    name,
    uid,
    resourceVersion: version,
    creationTimestamp,
  }: RequestObjectMetadata): Promise<SubmittedRequest[]> {
    const cached = this.#parsedByUid.get(uid);
    if (cached?.version === version) return [cached.asked];
    const data = await this.#objects.request(namespace, name);
    if (data === undefined) return [];
    const text = data[TEAM_REQUEST_DATA_KEY];
    const digest = createHash("sha256")
      .update(text ?? "")
      .digest("hex")
      .slice(0, 8);
    const id = `${namespace}/${name}`;
    const submitted = {
      ...(text === undefined ? missingKeyRequest(Object.keys(data)) : withValueProblems(parseTeamRequest(text))),
      id,
      namespace,
      name,
      uid,
      digest,
      created: creationTimestamp,
    };
    this.#parsedByUid.set(uid, { version, asked: submitted });
    this.#log(`request ${id}, resourceVersion ${version}: text ${digest}`);
    return [submitted];
  }
}

export const hasAnyNamespace = (team: Team, namespaces: ReadonlySet<string>): boolean =>
  team.namespaces.some((namespace) => namespaces.has(namespace));

/** Adds the problems with values that Kafka would reject or misread. */
const withValueProblems = (parsed: ParsedTeamRequest): ParsedTeamRequest => ({
  ...parsed,
  problems: [...parsed.problems, ...requestValueProblems(parsed.request)],
});

const ageSortKey = ({ creationTimestamp, name }: RequestObjectMetadata): string => `${creationTimestamp} ${name}`;

const tooManyRequests = (metadata: RequestObjectMetadata, count: number): SubmittedRequest =>
  unreadRequest(metadata, {
    found: `one of ${count} requests`,
    expected: `at most ${MAX_REQUESTS_PER_NAMESPACE} in a namespace`,
    remedy: "combine several requests into one",
  });

const requestInAnswerConfigMap = (metadata: RequestObjectMetadata): SubmittedRequest =>
  unreadRequest(metadata, {
    found: `a request in ${metadata.name}`,
    expected: "only answers in that ConfigMap",
    remedy: "move the request to a ConfigMap with another name, and remove the label from this one",
  });

function unreadRequest(
  { namespace, name, uid, creationTimestamp: created }: RequestObjectMetadata,
  details: ProblemDetails,
): SubmittedRequest {
  return { ...unreadableRequest(details), id: `${namespace}/${name}`, namespace, name, uid, digest: "unread", created };
}

type ProblemDetails = Parameters<typeof requestProblem>[2];
const unreadableRequest = (details: ProblemDetails): ParsedTeamRequest => ({
  request: EMPTY_TEAM_REQUEST,
  problems: [requestProblem("request-unreadable", [], details)],
  lineOf: () => 1,
});

function missingKeyRequest(keys: readonly string[]): ParsedTeamRequest {
  const found = keys.length === 0 ? "no data" : `the keys ${keys.join(", ").slice(0, 80)}`;
  const details = {
    found,
    expected: `the key ${TEAM_REQUEST_DATA_KEY}`,
    remedy: `put the request under data, as ${TEAM_REQUEST_DATA_KEY}: |`,
  };
  return unreadableRequest(details);
}
