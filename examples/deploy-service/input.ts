/** Reads request bodies, limits their size and validates them before any other code uses them. */
import type { IncomingMessage } from "node:http";
import { type ChangeRequest, HttpRequestError } from "./proposal.ts";

const MAX_BODY_BYTES = 2 ** 20;
const ALLOWED_KEYS = ["stack", "title", "commit", "branch", "pullRequest", "text", "apply"];

type Fields = Readonly<Record<string, unknown>>;

async function readBody(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  // The request is not destroyed, because that would prevent sending the error response.
  for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > MAX_BODY_BYTES)
      throw new HttpRequestError(413, `Expected a request of at most ${MAX_BODY_BYTES} bytes.`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}

/** Returns the submitted form's fields, omitting empty fields. */
export async function readFormBody(request: IncomingMessage): Promise<Partial<Record<string, string>>> {
  return Object.fromEntries([...new URLSearchParams(await readBody(request))].filter(([, text]) => text.trim() !== ""));
}

export async function readJsonBody(request: IncomingMessage): Promise<Fields> {
  const body = await readBody(request);
  try {
    return { ...(JSON.parse(body) as Fields) };
  } catch {
    throw new HttpRequestError(
      400,
      'Expected a JSON object such as { "stack": "prod", "title": "…", "pullRequest": 42 }.',
    );
  }
}

export function parseChangeRequest(fields: Fields, stacks: readonly string[]): ChangeRequest {
  function reject(key: string, expected: string): never {
    const found = fields[key] === undefined ? "nothing" : JSON.stringify(fields[key]).slice(0, 80);
    throw new HttpRequestError(400, `${key}: found ${found}, expected ${expected}.`);
  }
  function optional(key: string, pattern: RegExp, expected: string): string | undefined {
    const value = fields[key];
    if (value === undefined) return undefined;
    const text = typeof value === "string" ? value.trim() : JSON.stringify(value);
    return pattern.test(text) ? text : reject(key, expected);
  }
  const unknownKey = Object.keys(fields).find((key) => !ALLOWED_KEYS.includes(key));
  if (unknownKey !== undefined)
    throw new HttpRequestError(400, `Found the key ${unknownKey.slice(0, 80)}, expected ${ALLOWED_KEYS.join(", ")}.`);
  const stack = stacks.find((name) => name === fields["stack"]) ?? reject("stack", `one of ${stacks.join(", ")}`);
  const oneLine = "one line of at most 200 characters";
  const title = optional("title", /^.{1,200}$/u, oneLine) ?? reject("title", oneLine);
  // These strict patterns keep options, refspecs and other repositories out of git's command line.
  const commit = optional("commit", /^[0-9a-f]{7,64}$/, "the hash of a commit, with 7 or more characters");
  const branch = optional("branch", /^(?!.*\.\.)\w[\w./+-]{0,199}$/, "the name of a branch, such as topics/refunds");
  const number = optional("pullRequest", /^[1-9]\d{0,8}$/, "the number of a pull request");
  const text = typeof fields["text"] === "string" ? fields["text"] : undefined;
  if ([commit, branch, number, fields["text"]].filter((source) => source !== undefined).length > 1)
    throw new HttpRequestError(
      400,
      "Found several sources of settings, expected only one of pull request, branch, commit and stack file.",
    );
  const apply = optional("apply", /^(?:true|false)$/, "true or false") === "true";
  return { stack, title, commit, branch, pullRequest: number === undefined ? undefined : Number(number), text, apply };
}
