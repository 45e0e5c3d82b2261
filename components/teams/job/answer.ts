/** Formats the answer that a team reads for each of its requests. It has no side effects. */

import { formatSettingPath } from "../../../kafka/values/settingPath.ts";
import type { RequestProblem } from "../request/problem.ts";
import { TOPIC_NOT_SHARED_RULE_ID } from "../request/topicAccess.ts";
import type { SubmittedRequest } from "./draft.ts";
import type { TeamPlan } from "./plan.ts";

/** The result of applying a team's plan to Kafka. */
export interface TeamApplyOutcome {
  /** The items that the brokers rejected. */
  readonly problems: readonly RequestProblem[];
  /** The error that prevented the whole plan from being applied. */
  readonly failure?: string | undefined;
}

export interface TeamRequestStatusReply {
  readonly text: string;
  /** The answer without the request's digest, so that it changes only when the result changes. */
  readonly verdict: string;
  readonly isRefused: boolean;
}

/** Answers are truncated, because the first errors are enough to start fixing a request that has a thousand. */
const MAX_LINES = 50;
const MAX_LINE_LENGTH = 600;
/**
 * Matches half of a character that truncation has split. The API server would store a different character, so the
 * answer would look changed on every pass.
 */
const LONE_SURROGATE = /\p{Cs}/gu;

type LineKind = "refused" | "waits" | "warning";
interface AnswerLine {
  readonly kind: LineKind;
  /** The item that the line is about, such as `topics shop.orders`. It is empty for the request as a whole. */
  readonly item: string;
  readonly text: string;
}

const lineKind = ({ rule, severity }: RequestProblem): LineKind =>
  rule === TOPIC_NOT_SHARED_RULE_ID && severity === "warning" ? "waits" : severity === "error" ? "refused" : "warning";

const itemLabel = (at: readonly string[]): string => at.slice(0, 2).join(" ");

function problemLine(request: SubmittedRequest, problem: RequestProblem): AnswerLine {
  const { at, rule, found, expected, remedy } = problem;
  const path = at.length === 0 ? "" : `${formatSettingPath(at)} `;
  const place = `line ${problem.line ?? request.lineOf(at)}`;
  const text = `${path}(${place}) [${rule}]: found ${found}, expected ${expected}; ${remedy}`;
  return { kind: lineKind(problem), item: itemLabel(at), text: text.replaceAll(/\s+/g, " ") };
}

const formatUtcTime = (time: number): string => `${new Date(time).toISOString().slice(0, 16).replace("T", " ")} UTC`;

export function buildTeamRequestReply(
  request: SubmittedRequest,
  decision: TeamPlan,
  { problems, failure }: TeamApplyOutcome,
  now: number,
): TeamRequestStatusReply {
  const belongsToRequest = ({ at: [map, name = ""] }: RequestProblem) =>
    Object.hasOwn(request.request[map as "topics" | "users"], name);
  const lines = [
    ...(decision.problems.get(request.id) ?? []).map((problem) => problemLine(request, problem)),
    ...problems.filter(belongsToRequest).map((problem) => problemLine(request, problem)),
    ...decision.deletions.flatMap(({ topic, by, at }): AnswerLine[] => {
      if (by !== request.id || at <= now) return [];
      const path = formatSettingPath(["topics", topic]);
      const text = `${path}: will be deleted at ${formatUtcTime(at)}, with all its records; remove state: absent to keep it`;
      return [{ kind: "waits", item: itemLabel(["topics", topic]), text }];
    }),
  ];
  const { topics, users } = request.request;
  const items = [
    ...Object.keys(topics).map((name) => `topics ${name}`),
    ...Object.keys(users).map((name) => `users ${name}`),
  ];
  const isWholeRefused = lines.some(({ kind, item }) => kind === "refused" && !items.includes(item));
  const itemsOfKind = (kind: LineKind) => new Set(lines.filter((line) => line.kind === kind).map(({ item }) => item));
  const [refused, waiting] = [itemsOfKind("refused"), itemsOfKind("waits")];
  const state = (item: string): string => {
    if (isWholeRefused || refused.has(item)) return "refused";
    return failure !== undefined || waiting.has(item) ? "waits" : "done";
  };
  const counts = ["done", "refused", "waits"].flatMap((word) => {
    const found = items.filter((item) => state(item) === word).length;
    return found > 0 ? [`${found} ${word}`] : [];
  });
  const messages = [
    ...(failure === undefined ? [] : [`waits    for Kafka: ${failure}`]),
    ...lines.map(({ kind, text }) =>
      `${kind.padEnd(8)} ${text}`.slice(0, MAX_LINE_LENGTH).replaceAll(LONE_SURROGATE, "\u{fffd}"),
    ),
  ];
  const more = messages.length - MAX_LINES;
  const summary = counts.length > 0 ? counts.join(", ") : lines.length > 0 ? "refused" : "asks for nothing";
  const verdict = [summary, ...messages.slice(0, MAX_LINES), ...(more > 0 ? [`and ${more} more`] : [])].join("\n");
  const isRefused = lines.some(({ kind }) => kind === "refused");
  return { text: `text ${request.digest}: ${verdict}\n`, verdict: `${verdict}\n`, isRefused };
}

/** Returns the verdict of a stored answer by removing its digest prefix. */
export const stripAnswerDigestPrefix = (text: string): string => text.replace(/^text \w+: /, "");
