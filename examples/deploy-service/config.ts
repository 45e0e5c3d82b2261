/** Reads the service's configuration from environment variables. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";

export interface DeployServiceConfig {
  /** The public origin of the service. */
  readonly url: string;
  readonly host: string;
  readonly port: number;
  readonly proxySecret: string;
  /** Undefined if pipelines are not allowed to propose changes. */
  readonly ciToken: string | undefined;
  readonly approvers: string;
  readonly approvalHours: number;
  readonly repository: string;
  /** The repository's web address, without credentials. Undefined if it is unknown, in which case pages have no links to it. */
  readonly repositoryPage: string | undefined;
  readonly branch: string;
  /** The folder that contains a `<stack>.env` file for each stack. */
  readonly stacks: string;
  readonly data: string;
}

/** REPOSITORY counts as a secret, because its URL may contain a token. */
export const SECRET_ENV_VARIABLES = ["PROXY_SECRET", "CI_TOKEN", "REPOSITORY"];

const isWebAddress = (text: string): boolean => /^https?:\/\//.test(text) && URL.canParse(text);
/** Keeps only the origin and the path, because the other parts of a git address can contain a token. */
const toRepositoryPage = ({ origin, pathname }: URL): string => origin + pathname.replace(/(?:\.git)?\/*$/, "");

/**
 * Reads and validates the configuration.
 * @throws Error with the name of the invalid variable
 */
export function readServiceConfig(env: NodeJS.ProcessEnv): DeployServiceConfig {
  function read(name: string, expected: string, isValid: (text: string) => boolean, fallback = ""): string {
    const text = env[name] || fallback;
    if (text !== "" && isValid(text)) return text;
    const found =
      text === "" ? "nothing" : SECRET_ENV_VARIABLES.includes(name) ? "another value" : JSON.stringify(text);
    throw new Error(`${name}: found ${found}, expected ${expected}. README.md lists the variables.`);
  }
  const matches = (pattern: RegExp) => (text: string) => pattern.test(text);
  const upTo = (max: number) => (text: string) => Number(text) > 0 && Number(text) <= max;
  const secret = (name: string) =>
    read(name, "32 or more letters and digits, for example from `openssl rand -hex 32`", matches(/^[\w-]{32,}$/));
  const url = read("PUBLIC_URL", "an origin such as https://deploys.example.com", matches(/^https?:\/\/[\w.:-]+\/?$/));
  const repository = read("REPOSITORY", "the git address or absolute path of your project", matches(/^(?:\/|\w.*:)/));
  const page = env["REPOSITORY_PAGE"]
    ? read("REPOSITORY_PAGE", "an address such as https://git.example.com/shop/platform", isWebAddress)
    : repository.replace(/^git@([\w.-]+):/, "https://$1/");
  return {
    url: new URL(url).origin,
    host: env["HOST"] || "127.0.0.1",
    port: Number(read("PORT", "a port", upTo(65_535), "8080")),
    proxySecret: secret("PROXY_SECRET"),
    ciToken: env["CI_TOKEN"] ? secret("CI_TOKEN") : undefined,
    approvers: env["APPROVERS"] || "kafka-approvers",
    approvalHours: Number(read("APPROVAL_HOURS", "hours, at most 720", upTo(720), "8")),
    repository,
    repositoryPage: isWebAddress(page) ? toRepositoryPage(new URL(page)) : undefined,
    branch: read("BRANCH", "the name of a branch", matches(/^\w[\w./-]*$/), "main"),
    stacks: resolve(read("STACKS", "a folder with a file <stack>.env for each stack", existsSync, "stacks")),
    data: resolve(env["DATA"] || "data"),
  };
}
