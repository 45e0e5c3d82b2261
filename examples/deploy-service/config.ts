/** The service's own settings, from environment variables. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";

export interface Config {
  /** Origin at which people reach the service. */
  readonly url: string;
  readonly host: string;
  readonly port: number;
  readonly proxySecret: string;
  /** Absent where no pipeline may propose. */
  readonly ciToken: string | undefined;
  readonly approvers: string;
  readonly approvalHours: number;
  readonly repository: string;
  readonly branch: string;
  /** Folder with `<stack>.env` for each stack. */
  readonly stacks: string;
  readonly data: string;
}

/** A repository's address may hold a token. */
export const SECRET_VARIABLES = ["PROXY_SECRET", "CI_TOKEN", "REPOSITORY"];

/** @throws Error that names the variable */
export function readConfig(env: NodeJS.ProcessEnv): Config {
  function read(name: string, expected: string, isValid: (text: string) => boolean, fallback = ""): string {
    const text = env[name] || fallback;
    if (text !== "" && isValid(text)) return text;
    const found = text === "" ? "nothing" : SECRET_VARIABLES.includes(name) ? "another value" : JSON.stringify(text);
    throw new Error(`${name}: found ${found}, expected ${expected}. README.md lists the variables.`);
  }
  const matches = (pattern: RegExp) => (text: string) => pattern.test(text);
  const upTo = (most: number) => (text: string) => Number(text) > 0 && Number(text) <= most;
  const secret = (name: string) =>
    read(name, "32 or more letters and digits, as of `openssl rand -hex 32`", matches(/^[\w-]{32,}$/));
  const url = read("PUBLIC_URL", "an origin such as https://deploys.example.com", matches(/^https?:\/\/[\w.:-]+\/?$/));
  return {
    url: new URL(url).origin,
    host: env["HOST"] || "127.0.0.1",
    port: Number(read("PORT", "a port", upTo(65_535), "8080")),
    proxySecret: secret("PROXY_SECRET"),
    ciToken: env["CI_TOKEN"] ? secret("CI_TOKEN") : undefined,
    approvers: env["APPROVERS"] || "kafka-approvers",
    approvalHours: Number(read("APPROVAL_HOURS", "hours, at most 720", upTo(720), "8")),
    repository: read("REPOSITORY", "the git address or absolute path of your project", matches(/^(?:\/|\w.*:)/)),
    branch: read("BRANCH", "the name of a branch", matches(/^\w[\w./-]*$/), "main"),
    stacks: resolve(read("STACKS", "a folder with a file <stack>.env for each stack", existsSync, "stacks")),
    data: resolve(env["DATA"] || "data"),
  };
}
