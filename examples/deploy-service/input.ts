/** What callers send, bounded and checked before anything else sees it. */
import type { IncomingMessage } from "node:http";
import { type Change, Refusal } from "./proposal.ts";

const MOST_BYTES = 2 ** 20;
const KEYS = ["stack", "title", "commit", "pullRequest", "text", "apply"];

type Fields = Readonly<Record<string, unknown>>;

async function bodyOf(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  // Destroying the request would also take away the answer that says why.
  for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > MOST_BYTES) throw new Refusal(413, `Expected a request of at most ${MOST_BYTES} bytes.`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

/** Without the fields that were left empty. */
export async function formOf(request: IncomingMessage): Promise<Partial<Record<string, string>>> {
  return Object.fromEntries([...new URLSearchParams(await bodyOf(request))].filter(([, text]) => text.trim() !== ""));
}

export async function jsonOf(request: IncomingMessage): Promise<Fields> {
  const body = await bodyOf(request);
  try {
    return { ...(JSON.parse(body) as Fields) };
  } catch {
    throw new Refusal(400, 'Expected a JSON object such as { "stack": "prod", "title": "…", "pullRequest": 42 }.');
  }
}

export function changeOf(fields: Fields, stacks: readonly string[]): Change {
  function refuse(key: string, expected: string): never {
    const found = fields[key] === undefined ? "nothing" : JSON.stringify(fields[key]).slice(0, 80);
    throw new Refusal(400, `${key}: found ${found}, expected ${expected}.`);
  }
  function optional(key: string, pattern: RegExp, expected: string): string | undefined {
    const value = fields[key];
    if (value === undefined) return undefined;
    const text = typeof value === "string" ? value.trim() : JSON.stringify(value);
    return pattern.test(text) ? text : refuse(key, expected);
  }
  const stray = Object.keys(fields).find((key) => !KEYS.includes(key));
  if (stray !== undefined) throw new Refusal(400, `Found the key ${stray.slice(0, 80)}, expected ${KEYS.join(", ")}.`);
  const stack = stacks.find((name) => name === fields["stack"]) ?? refuse("stack", `one of ${stacks.join(", ")}`);
  const oneLine = "one line of at most 200 characters";
  const title = optional("title", /^.{1,200}$/u, oneLine) ?? refuse("title", oneLine);
  // Nothing else reaches git's command line: no option, no refspec, no other repository.
  const commit = optional("commit", /^(?:[0-9a-f]{40}|[0-9a-f]{64})$/, "the full hash of a commit");
  const number = optional("pullRequest", /^[1-9]\d{0,8}$/, "the number of a pull request");
  const text = typeof fields["text"] === "string" ? fields["text"] : undefined;
  if ([commit, number, fields["text"]].filter((one) => one !== undefined).length > 1)
    throw new Refusal(400, "Found several sources of settings, expected one of commit, pull request and stack file.");
  const apply = optional("apply", /^(?:true|false)$/, "true or false") === "true";
  return { stack, title, commit, pullRequest: number === undefined ? undefined : Number(number), text, apply };
}
