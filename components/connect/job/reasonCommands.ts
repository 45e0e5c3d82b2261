/** Builds the shell commands with which a person who has access to the workers reads a message that was withheld. */
import { REST_LOGIN_KEYS, restLoginSecretName } from "../config/restLogin.ts";
import { CONNECT_WORKER_CONTAINER } from "../config/workers.ts";

interface WorkersApi {
  readonly url: string;
  readonly hasLogin: boolean;
}

/** @param url the URL of the workers' Service, whose host starts with the Service's name and namespace */
export function parseWorkersUrl(url: string): {
  readonly workers: string;
  readonly kubectl: string;
  readonly port: string;
} {
  const { hostname, port } = new URL(url);
  const [workers = "", namespace] = hostname.split(".");
  return { workers, kubectl: namespace === undefined ? "kubectl" : `kubectl -n ${namespace}`, port };
}

/** Returns the start of a curl command. curl reads the login from a pipe, so that no command line contains the password. */
function curlCommand({ url, hasLogin }: WorkersApi): string {
  if (!hasLogin) return "curl -s";
  const { workers, kubectl } = parseWorkersUrl(url);
  const login = Object.values(REST_LOGIN_KEYS).map((key) => `{{.data.${key} | base64decode}}`);
  return `curl -s -K <(${kubectl} get secret ${restLoginSecretName(workers)} -o go-template='user = "${login.join(":")}"')`;
}

/** curl retries until the port-forward, which starts in the background, accepts connections. */
function withPortForward(url: string, request: (origin: string) => readonly string[]): string {
  const { workers, kubectl, port } = parseWorkersUrl(url);
  const origin = `localhost:${port}`;
  const commands = [
    `${kubectl} port-forward service/${workers} ${port} &`,
    `curl -s -o /dev/null --retry 5 --retry-connrefused ${origin}`,
    ...request(origin),
    // The API may have no authentication, so its port must not stay open.
    "kill $!",
  ];
  return ["to read the message, run:", ...commands.map((command) => `  ${command}`)].join("\n");
}

/**
 * Returns the commands that validate a connector again. The workers neither log nor store a rejected config, so it is
 * taken from the workers' ConfigMaps. The one that ends in `-back` has MirrorMaker's connectors for a failback.
 */
export function validationCommands(api: WorkersApi, connector: string, connectorClass: string): string {
  const { workers, kubectl } = parseWorkersUrl(api.url);
  return withPortForward(api.url, (origin) => [
    [
      `${kubectl} get configmap ${workers}-connectors ${workers}-back --ignore-not-found -o json`,
      `jq '.items[].data["${connector}.json"] // empty | fromjson | .config + {name}'`,
      `${curlCommand(api)} -X PUT -H 'content-type: application/json' -d @- '${origin}/connector-plugins/${connectorClass}/config/validate'`,
      `jq '.message // (.configs[].value | select(.errors | length > 0) | {name, errors})'`,
    ].join(" | "),
  ]);
}

/** Returns the commands that show the stack traces of a connector and its tasks. */
export const statusCommands = (api: WorkersApi, connector: string): string =>
  withPortForward(api.url, (origin) => [
    `${curlCommand(api)} ${origin}/connectors/${encodeURIComponent(connector)}/status`,
  ]);

/** Returns the command that shows the workers' logs, which contain the exceptions of failed requests. */
export function workerLogCommand(url: string): string {
  const { workers, kubectl } = parseWorkersUrl(url);
  return `to read the message, run: ${kubectl} logs -l app=${workers} -c ${CONNECT_WORKER_CONTAINER} --tail=500`;
}
