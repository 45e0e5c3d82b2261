/**
 * The service's HTTP routes: pages for people, /api for pipelines, and unauthenticated health and metrics endpoints.
 */
import { readFileSync } from "node:fs";
import { createServer, type IncomingMessage, type Server } from "node:http";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { authenticateUser, requirePipelineToken, requireSameOrigin } from "./callers.ts";
import type { DeployServiceConfig } from "./config.ts";
import { renderHomePage } from "./homePage.ts";
import { renderErrorPage, type SafeHtml } from "./html.ts";
import { parseChangeRequest, readFormBody, readJsonBody } from "./input.ts";
import { findReplacedProposal, HttpRequestError, isProposalBusy, PROPOSAL_STATES } from "./proposal.ts";
import { renderProposalPage } from "./proposalPage.ts";
import type { DeployLibrary, ProposalManager } from "./proposals.ts";

interface HttpReply {
  readonly status: number;
  readonly type: string;
  readonly body: string;
  readonly location?: string;
}
const textReply = (body: string, type = "text/plain"): HttpReply => ({ status: 200, type, body });
const htmlReply = ({ text }: SafeHtml, status = 200): HttpReply => ({ status, type: "text/html", body: text });
const jsonReply = (value: unknown, status = 200): HttpReply => ({
  ...textReply(JSON.stringify(value), "application/json"),
  status,
});
const redirectToProposal = (id: number): HttpReply => ({ ...textReply(""), status: 303, location: `/proposals/${id}` });

const STATIC_FILES = new Map(
  Object.entries({ "style.css": "text/css", "live.mjs": "text/javascript", "icon.svg": "image/svg+xml" }).map(
    ([name, type]) => [
      `GET /${name}`,
      textReply(readFileSync(join(import.meta.dirname, "public", name), "utf8"), type),
    ],
  ),
);
const HEADERS = {
  "content-security-policy": "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'",
  "x-content-type-options": "nosniff",
  // With `no-referrer` the browser would send forms with `Origin: null`.
  "referrer-policy": "same-origin",
  "cache-control": "no-store",
};
const MAX_WAIT_SECONDS = 600;

export function createDeployServer(
  config: DeployServiceConfig,
  proposals: ProposalManager,
  markdown: DeployLibrary["reviewMarkdown"],
): Server {
  async function handleRequest(request: IncomingMessage): Promise<HttpReply> {
    const [path = "", query] = (request.url ?? "").split("?");
    const id = Number(/\/proposals\/(\d{1,9})(?:\/|$)/.exec(path)?.[1]);
    const route = `${request.method ?? ""} ${path.replace(`/proposals/${id}`, "/proposals/:id")}`;
    if (route === "GET /health") return textReply("ok\n");
    if (route === "GET /metrics") return textReply(formatMetrics(proposals));
    const found = path.startsWith("/api/")
      ? await handleApiRequest(request, route, id, new URLSearchParams(query))
      : (STATIC_FILES.get(route) ?? (await handlePageRequest(request, route, id)));
    if (found === undefined) throw new HttpRequestError(404, "There is nothing at this address.");
    return found;
  }

  async function handlePageRequest(
    request: IncomingMessage,
    route: string,
    id: number,
  ): Promise<HttpReply | undefined> {
    const person = authenticateUser(request, config);
    if (route === "GET /") return htmlReply(renderHomePage(proposals.all(), proposals.stacks(), person));
    if (route === "GET /proposals/:id") {
      const proposal = proposals.get(id);
      const replaced = findReplacedProposal(proposal, proposals.all());
      return htmlReply(renderProposalPage(proposal, person, config.repositoryPage, replaced));
    }
    if (request.method !== "POST") return undefined;
    requireSameOrigin(request, config);
    const form = await readFormBody(request);
    if (route === "POST /proposals")
      return redirectToProposal(proposals.propose(parseChangeRequest(form, proposals.stacks()), person.name).id);
    const verbs = ["approve", "apply", "stop", "again", "close", "unlock"] as const;
    const verb = verbs.find((candidate) => route === `POST /proposals/:id/${candidate}`);
    if (verb === undefined) return undefined;
    const { fingerprint = "", confirmed = "" } = form;
    await proposals[verb](id, person, { fingerprint, confirmed });
    return redirectToProposal(id);
  }

  async function handleApiRequest(request: IncomingMessage, route: string, id: number, query: URLSearchParams) {
    requirePipelineToken(request, config);
    const urlOf = (number: number) => `${config.url}/proposals/${number}`;
    if (route === "POST /api/proposals") {
      const change = parseChangeRequest(await readJsonBody(request), proposals.stacks());
      // A typed stack file has no author, so anyone who knows the token could approve their own change.
      if (change.text !== undefined)
        throw new HttpRequestError(400, "text: a pipeline must propose a pull request, a branch or a commit.");
      const proposal = proposals.propose(change, "CI");
      return jsonReply({ ...proposal, url: urlOf(proposal.id) }, 201);
    }
    if (route !== "GET /api/proposals/:id") return undefined;
    const end = Date.now() + Math.min(Number(query.get("wait")), MAX_WAIT_SECONDS) * 1_000;
    while (isProposalBusy(proposals.get(id)) && Date.now() < end && !request.socket.destroyed) await sleep(250);
    const proposal = proposals.get(id);
    const replaces = findReplacedProposal(proposal, proposals.all())?.id;
    if (!prefersMarkdown(request)) return jsonReply({ ...proposal, replaces, url: urlOf(id) });
    const plan = proposal.review ? markdown(proposal.review) : `### ${proposal.stack}: no plan\n`;
    // The files are not listed here, because their names could contain Markdown.
    const leftOut = proposal.files?.leftOut.length
      ? "\n⚠️ **Other files have changed too, and are not in this plan.** The proposal's page lists them.\n"
      : "";
    const replacement =
      replaces === undefined
        ? ""
        : `\n⚠️ **If this proposal is applied, it replaces [proposal ${replaces}](${urlOf(replaces)}), which waits for a maintenance window.**\n`;
    const until = proposal.state === "held" ? ` until the maintenance window opens at ${proposal.held?.opensAt}` : "";
    const status = `[Proposal #${id}](${urlOf(id)}): ${proposal.state}${until}`;
    return textReply(`${plan}${leftOut}${replacement}\n${status}\n`, "text/markdown");
  }

  return createServer({ requestTimeout: 30_000 }, (request, response) => {
    void handleRequest(request)
      .catch((error: unknown) => errorReply(error, request))
      .then(({ status, type, body, location }) => {
        const replyHeaders = {
          "content-type": `${type}; charset=utf-8`,
          ...(location === undefined ? {} : { location }),
        };
        response.writeHead(status, { ...HEADERS, ...replyHeaders }).end(body);
        request.resume();
      });
  });
}

/** Markdown must be requested by name, and must not have a lower weight (`q`) than JSON. */
function prefersMarkdown({ headers }: IncomingMessage): boolean {
  const weights = new Map(
    (headers.accept ?? "")
      .toLowerCase()
      .split(",")
      .map((entry) => {
        const [type = ""] = entry.split(";");
        return [type.trim(), Number(/;\s*q=([\d.]+)/.exec(entry)?.[1] ?? 1)];
      }),
  );
  const markdown = weights.get("text/markdown") ?? 0;
  return markdown > 0 && markdown >= (weights.get("application/json") ?? weights.get("*/*") ?? 0);
}

function errorReply(error: unknown, { url = "" }: IncomingMessage): HttpReply {
  if (!(error instanceof HttpRequestError)) console.error(error);
  const { status, message } =
    error instanceof HttpRequestError
      ? error
      : new HttpRequestError(500, "An internal error occurred. See the service's log.");
  return url.startsWith("/api/") ? jsonReply({ error: message }, status) : htmlReply(renderErrorPage(message), status);
}

/** Every state always has a series, so that an alert can detect the change from 0 to 1. */
function formatMetrics(proposals: ProposalManager): string {
  const all = proposals.all();
  const series = proposals.stacks().flatMap((stack) =>
    PROPOSAL_STATES.map((state) => {
      const { length } = all.filter((proposal) => proposal.stack === stack && proposal.state === state);
      return `kafka_platform_proposals{stack="${stack}",state="${state}"} ${length}\n`;
    }),
  );
  const about =
    "# HELP kafka_platform_proposals Proposals by stack and state.\n# TYPE kafka_platform_proposals gauge\n";
  return about + series.join("");
}
