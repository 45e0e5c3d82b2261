/** The service's addresses: pages for people, /api for pipelines, health and metrics for anybody. */
import { readFileSync } from "node:fs";
import { createServer, type IncomingMessage, type Server } from "node:http";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { personOf, requireOwnPage, requirePipeline } from "./callers.ts";
import type { Config } from "./config.ts";
import { homePage } from "./homePage.ts";
import { errorPage, type Html } from "./html.ts";
import { changeOf, formOf, jsonOf } from "./input.ts";
import { isBusy, Refusal, STATES } from "./proposal.ts";
import { proposalPage } from "./proposalPage.ts";
import type { Library, Proposals } from "./proposals.ts";

interface Answer {
  readonly status: number;
  readonly type: string;
  readonly body: string;
  readonly location?: string;
}
const plain = (body: string, type = "text/plain"): Answer => ({ status: 200, type, body });
const page = ({ text }: Html, status = 200): Answer => ({ status, type: "text/html", body: text });
const json = (value: unknown, status = 200): Answer => ({
  ...plain(JSON.stringify(value), "application/json"),
  status,
});
const seeProposal = (id: number): Answer => ({ ...plain(""), status: 303, location: `/proposals/${id}` });

const FILES = new Map(
  Object.entries({ "style.css": "text/css", "live.mjs": "text/javascript", "icon.svg": "image/svg+xml" }).map(
    ([name, type]) => [`GET /${name}`, plain(readFileSync(join(import.meta.dirname, "public", name), "utf8"), type)],
  ),
);
const HEADERS = {
  "content-security-policy": "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'",
  "x-content-type-options": "nosniff",
  // With `no-referrer` the browser would send forms with `Origin: null`.
  "referrer-policy": "same-origin",
  "cache-control": "no-store",
};
const LONGEST_WAIT = 600;

export function createService(config: Config, proposals: Proposals, markdown: Library["reviewMarkdown"]): Server {
  async function answer(request: IncomingMessage): Promise<Answer> {
    const [path = "", query] = (request.url ?? "").split("?");
    const id = Number(/\/proposals\/(\d{1,9})(?:\/|$)/.exec(path)?.[1]);
    const route = `${request.method ?? ""} ${path.replace(`/proposals/${id}`, "/proposals/:id")}`;
    if (route === "GET /health") return plain("ok\n");
    if (route === "GET /metrics") return plain(metrics(proposals));
    const found = path.startsWith("/api/")
      ? await forPipeline(request, route, id, new URLSearchParams(query))
      : (FILES.get(route) ?? (await forPerson(request, route, id)));
    if (found === undefined) throw new Refusal(404, "There is nothing at this address.");
    return found;
  }

  async function forPerson(request: IncomingMessage, route: string, id: number): Promise<Answer | undefined> {
    const person = personOf(request, config);
    if (route === "GET /") return page(homePage(proposals.all(), proposals.stacks(), person));
    if (route === "GET /proposals/:id") return page(proposalPage(proposals.get(id), person));
    if (request.method !== "POST") return undefined;
    requireOwnPage(request, config);
    const form = await formOf(request);
    if (route === "POST /proposals")
      return seeProposal(proposals.propose(changeOf(form, proposals.stacks()), person.name).id);
    const verbs = ["approve", "apply", "stop", "again", "close", "unlock"] as const;
    const verb = verbs.find((one) => route === `POST /proposals/:id/${one}`);
    if (verb === undefined) return undefined;
    const { fingerprint = "", confirmed = "" } = form;
    await proposals[verb](id, person, { fingerprint, confirmed });
    return seeProposal(id);
  }

  async function forPipeline(request: IncomingMessage, route: string, id: number, query: URLSearchParams) {
    requirePipeline(request, config);
    const urlOf = (number: number) => `${config.url}/proposals/${number}`;
    if (route === "POST /api/proposals") {
      const change = changeOf(await jsonOf(request), proposals.stacks());
      // It would have no author, so whoever knows the token could approve their own change.
      if (change.text !== undefined) throw new Refusal(400, "text: a pipeline proposes a commit or a pull request.");
      const one = proposals.propose(change, "CI");
      return json({ ...one, url: urlOf(one.id) }, 201);
    }
    if (route !== "GET /api/proposals/:id") return undefined;
    const end = Date.now() + Math.min(Number(query.get("wait")), LONGEST_WAIT) * 1_000;
    while (isBusy(proposals.get(id)) && Date.now() < end && !request.socket.destroyed) await sleep(250);
    const one = proposals.get(id);
    if (request.headers.accept !== "text/markdown") return json({ ...one, url: urlOf(id) });
    const plan = one.review ? markdown(one.review) : `### ${one.stack}: no plan\n`;
    return plain(`${plan}\n[Proposal #${id}](${urlOf(id)}): ${one.state}\n`, "text/markdown");
  }

  return createServer({ requestTimeout: 30_000 }, (request, response) => {
    void answer(request)
      .catch((error: unknown) => failure(error, request))
      .then(({ status, type, body, location }) => {
        const own = { "content-type": `${type}; charset=utf-8`, ...(location === undefined ? {} : { location }) };
        response.writeHead(status, { ...HEADERS, ...own }).end(body);
        request.resume();
      });
  });
}

function failure(error: unknown, { url = "" }: IncomingMessage): Answer {
  if (!(error instanceof Refusal)) console.error(error);
  const { status, message } =
    error instanceof Refusal ? error : new Refusal(500, "The service's log says what failed.");
  return url.startsWith("/api/") ? json({ error: message }, status) : page(errorPage(message), status);
}

/** Every state has a series, so that an alert sees the step from 0 to 1. */
function metrics(proposals: Proposals): string {
  const all = proposals.all();
  const series = proposals.stacks().flatMap((stack) =>
    STATES.map((state) => {
      const { length } = all.filter((one) => one.stack === stack && one.state === state);
      return `kafka_platform_proposals{stack="${stack}",state="${state}"} ${length}\n`;
    }),
  );
  const about =
    "# HELP kafka_platform_proposals Proposals by stack and state.\n# TYPE kafka_platform_proposals gauge\n";
  return about + series.join("");
}
