/** What a team reads of its requests: pure. */

import { formatPath } from "../../../kafka/values/settingPath.ts";
import type { RequestProblem } from "../request/problem.ts";
import { NOT_SHARED } from "../request/rights.ts";
import type { Decision } from "./decide.ts";
import type { Asked } from "./draft.ts";

/** What Kafka said of what was decided. */
export interface Outcome {
  /** What brokers don't take, item by item. */
  readonly problems: readonly RequestProblem[];
  /** Why nothing could be done at all. */
  readonly failure?: string | undefined;
}

export interface Answer {
  readonly text: string;
  /** The same whatever the text was, so that a change of it is news. */
  readonly verdict: string;
  readonly isRefused: boolean;
}

/** A text with a thousand mistakes is mended by its first ones. */
const MOST_LINES = 50;
const LONGEST_LINE = 600;
/** Of a character that was cut in two. The API server gives back another one, and the answer would be news each time. */
const HALF = /\p{Cs}/gu;

type Kind = "refused" | "waits" | "warning";
interface Line {
  readonly kind: Kind;
  /** Whose it is, such as `topics.shop.orders`; empty for the whole text. */
  readonly item: string;
  readonly text: string;
}

const kindOf = ({ rule, severity }: RequestProblem): Kind =>
  rule === NOT_SHARED && severity === "warning" ? "waits" : severity === "error" ? "refused" : "warning";

const itemOf = (at: readonly string[]): string => at.slice(0, 2).join(" ");

function lineOf(request: Asked, problem: RequestProblem): Line {
  const { at, rule, found, expected, remedy } = problem;
  const path = at.length === 0 ? "" : `${formatPath(at)} `;
  const place = `line ${problem.line ?? request.lineOf(at)}`;
  const text = `${path}(${place}) [${rule}]: found ${found}, expected ${expected}; ${remedy}`;
  return { kind: kindOf(problem), item: itemOf(at), text: text.replaceAll(/\s+/g, " ") };
}

const day = (time: number): string => `${new Date(time).toISOString().slice(0, 16).replace("T", " ")} UTC`;

export function answerTo(request: Asked, decision: Decision, { problems, failure }: Outcome, now: number): Answer {
  const isOwn = ({ at: [map, name = ""] }: RequestProblem) =>
    Object.hasOwn(request.request[map as "topics" | "users"], name);
  const lines = [
    ...(decision.problems.get(request.id) ?? []).map((problem) => lineOf(request, problem)),
    ...problems.filter(isOwn).map((problem) => lineOf(request, problem)),
    ...decision.deletions.flatMap(({ topic, by, at }): Line[] => {
      if (by !== request.id || at <= now) return [];
      const path = formatPath(["topics", topic]);
      const text = `${path}: deleted at ${day(at)}, with every record in it; take state: absent out to keep it`;
      return [{ kind: "waits", item: itemOf(["topics", topic]), text }];
    }),
  ];
  const { topics, users } = request.request;
  const items = [
    ...Object.keys(topics).map((name) => `topics ${name}`),
    ...Object.keys(users).map((name) => `users ${name}`),
  ];
  const isWholeRefused = lines.some(({ kind, item }) => kind === "refused" && !items.includes(item));
  const of = (kind: Kind) => new Set(lines.filter((line) => line.kind === kind).map(({ item }) => item));
  const [refused, waiting] = [of("refused"), of("waits")];
  const state = (item: string): string => {
    if (isWholeRefused || refused.has(item)) return "refused";
    return failure !== undefined || waiting.has(item) ? "waits" : "done";
  };
  const counts = ["done", "refused", "waits"].flatMap((word) => {
    const found = items.filter((item) => state(item) === word).length;
    return found > 0 ? [`${found} ${word}`] : [];
  });
  const said = [
    ...(failure === undefined ? [] : [`waits    for Kafka: ${failure}`]),
    ...lines.map(({ kind, text }) => `${kind.padEnd(8)} ${text}`.slice(0, LONGEST_LINE).replaceAll(HALF, "\u{fffd}")),
  ];
  const more = said.length - MOST_LINES;
  const summary = counts.length > 0 ? counts.join(", ") : lines.length > 0 ? "refused" : "asks for nothing";
  const verdict = [summary, ...said.slice(0, MOST_LINES), ...(more > 0 ? [`and ${more} more`] : [])].join("\n");
  const isRefused = lines.some(({ kind }) => kind === "refused");
  return { text: `text ${request.digest}: ${verdict}\n`, verdict: `${verdict}\n`, isRefused };
}

/** The same of an answer that was read back. */
export const verdictOf = (text: string): string => text.replace(/^text \w+: /, "");
