/** Reads what teams ask for: names each time, and texts where they have changed. */
import { createHash } from "node:crypto";
import { inParallel } from "../../../kafka/client/parallel.ts";
import { explain } from "../../../kafka/client/retry.ts";
import { REQUEST_KEY } from "../request/kubernetesObject.ts";
import type { Team } from "../request/owner.ts";
import { refusal } from "../request/problem.ts";
import { NO_REQUEST, type ParsedRequest, parseRequest } from "../request/request.ts";
import { answerName, type ServedPlatform } from "../request/serving.ts";
import { valueProblems } from "../request/valueRules.ts";
import type { Asked, Heard } from "./draft.ts";
import type { Metadata, TeamObjects } from "./objects.ts";

/** Of a namespace: more would take the memory of all others. */
const MOST_REQUESTS = 100;
const AT_A_TIME = 10;

export class Ear {
  /** Texts by the uid of their ConfigMap. */
  readonly #known = new Map<string, { readonly version: string; readonly asked: Asked }>();
  /** Namespaces that could not be read, and why. */
  readonly #deaf = new Map<string, string>();
  /** What was read last of each namespace: an API server that is away for a moment changes nothing. */
  readonly #last = new Map<string, Heard>();
  readonly #objects: TeamObjects;
  readonly #say: (line: string) => void;

  constructor(objects: TeamObjects, say: (line: string) => void) {
    this.#objects = objects;
    this.#say = say;
  }

  /** By the name of the team. */
  async listen({ teams, asking, prefix }: ServedPlatform): Promise<Map<string, Heard>> {
    const heard = new Map<string, Heard>();
    await inParallel(
      teams.filter(({ name }) => asking.includes(name)),
      AT_A_TIME,
      async (team) => {
        heard.set(team.name, await this.#ofTeam(team, answerName(prefix)));
      },
    );
    const uids = new Set([...heard.values()].flatMap(({ requests }) => requests.map(({ uid }) => uid)));
    for (const uid of this.#known.keys()) if (!uids.has(uid)) this.#known.delete(uid);
    return heard;
  }

  async #ofTeam({ namespaces }: Team, answer: string): Promise<Heard> {
    const requests: Asked[] = [];
    let isWhole = true;
    for (const namespace of namespaces) {
      try {
        const all = (await this.#objects.list(namespace)).filter(
          ({ deletionTimestamp }) => deletionTimestamp === undefined,
        );
        const taken = all.toSorted((one, other) => (ageOf(one) < ageOf(other) ? -1 : 1));
        const own: Asked[] = [];
        for (const metadata of taken.slice(0, MOST_REQUESTS))
          own.push(...(metadata.name === answer ? [ofAnswers(metadata)] : await this.#read(metadata)));
        const unread = taken.slice(MOST_REQUESTS);
        own.push(...unread.slice(0, MOST_REQUESTS).map((metadata) => tooMany(metadata, taken.length)));
        // Whatever no request has may stand in one of those.
        this.#last.set(namespace, { requests: own, isWhole: unread.length === 0 });
        this.#deaf.delete(namespace);
      } catch (error) {
        const reason = explain(error);
        // Each time anew would be all that the log has.
        if (this.#deaf.get(namespace) !== reason) this.#say(`namespace ${namespace}: ${reason}`);
        this.#deaf.set(namespace, reason);
      }
      const last = this.#last.get(namespace);
      requests.push(...(last?.requests ?? []));
      isWhole &&= last?.isWhole ?? false;
    }
    return { requests, isWhole };
  }

  async #read({ namespace, name, uid, resourceVersion: version, creationTimestamp }: Metadata): Promise<Asked[]> {
    const known = this.#known.get(uid);
    if (known?.version === version) return [known.asked];
    const data = await this.#objects.request(namespace, name);
    if (data === undefined) return [];
    const text = data[REQUEST_KEY];
    const digest = createHash("sha256")
      .update(text ?? "")
      .digest("hex")
      .slice(0, 8);
    const id = `${namespace}/${name}`;
    const asked = {
      ...(text === undefined ? without(Object.keys(data)) : checked(parseRequest(text))),
      id,
      namespace,
      name,
      uid,
      digest,
      created: creationTimestamp,
    };
    this.#known.set(uid, { version, asked });
    this.#say(`request ${id}, resourceVersion ${version}: text ${digest}`);
    return [asked];
  }
}

/** With what Kafka would refuse or misread of its values. */
const checked = (parsed: ParsedRequest): ParsedRequest => ({
  ...parsed,
  problems: [...parsed.problems, ...valueProblems(parsed.request)],
});

const ageOf = ({ creationTimestamp, name }: Metadata): string => `${creationTimestamp} ${name}`;

const tooMany = (metadata: Metadata, count: number): Asked =>
  unread(metadata, {
    found: `one of ${count} requests`,
    expected: `at most ${MOST_REQUESTS} in a namespace`,
    remedy: "put the texts of several into one",
  });

const ofAnswers = (metadata: Metadata): Asked =>
  unread(metadata, {
    found: `a request in ${metadata.name}`,
    expected: "answers alone there",
    remedy: "put the text into a ConfigMap of another name, and take the label off this one",
  });

function unread({ namespace, name, uid, creationTimestamp: created }: Metadata, said: Said): Asked {
  return { ...refused(said), id: `${namespace}/${name}`, namespace, name, uid, digest: "unread", created };
}

type Said = Parameters<typeof refusal>[2];
const refused = (said: Said): ParsedRequest => ({
  request: NO_REQUEST,
  problems: [refusal("request-unreadable", [], said)],
  lineOf: () => 1,
});

function without(keys: readonly string[]): ParsedRequest {
  const found = keys.length === 0 ? "no data" : `the keys ${keys.join(", ").slice(0, 80)}`;
  const said = { found, expected: `the key ${REQUEST_KEY}`, remedy: `put the text below data, as ${REQUEST_KEY}: |` };
  return refused(said);
}
