/**
 * Chooses the proxy for an API server from HTTPS_PROXY and NO_PROXY. It follows the rules of kubectl and of Pulumi's
 * Kubernetes provider, so that all three take the same route. Node.js and undici have their own rules, without CIDRs.
 */
import { BlockList, isIP } from "node:net";
import { networkInterfaces } from "node:os";

type Environment = Readonly<Record<string, string | undefined>>;

const readVariable = (env: Environment, name: string): string => env[name] || env[name.toLowerCase()] || "";
export const withoutBrackets = (host: string): string => host.replace(/^\[(.*)\]$/, "$1");
const familyOf = (address: string): "ipv4" | "ipv6" => (isIP(address) === 6 ? "ipv6" : "ipv4");

/** Returns the URL of the proxy for an API server, or undefined for a direct connection. */
export function proxyForServer(server: string, env: Environment = process.env): string | undefined {
  const proxy = readVariable(env, "HTTPS_PROXY");
  const url = URL.parse(server);
  if (proxy === "" || url?.protocol !== "https:") return undefined;
  const [host, port] = [withoutBrackets(url.hostname), url.port || "443"];
  const exemptions = readVariable(env, "NO_PROXY").toLowerCase().split(",");
  if (isThisMachine(host) || exemptions.some((entry) => isExemptedBy(entry.trim(), host, port))) return undefined;
  // Like kubectl, this assumes HTTP for a proxy without a scheme, and ignores a value that is not a valid URL.
  const proxyUrl = URL.parse(proxy.includes("://") ? proxy : `http://${proxy}`);
  if (proxyUrl === null || /%(?![\da-f]{2})/i.test(proxy)) return undefined;
  // kubectl always lets the proxy resolve the server's name. The client's `exec` does so only with `socks5h`.
  return proxyUrl.href.replace(/^socks5:/, "socks5h:");
}

/**
 * Returns the variable with which kubectl and Pulumi connect to a server directly, or no variable if there is no proxy.
 */
export function proxyExemption(server: string, env: Environment = process.env): Record<string, string> {
  const host = URL.parse(server)?.hostname;
  if (readVariable(env, "HTTPS_PROXY") === "" || host === undefined) return {};
  const entries = [...readVariable(env, "NO_PROXY").split(","), withoutBrackets(host)];
  return { NO_PROXY: [...new Set(entries.filter((entry) => entry !== ""))].join(",") };
}

/**
 * kubectl exempts only loopback. The machine's other addresses are exempt here too, because local clusters listen on
 * them and a proxy cannot reach them.
 */
function isThisMachine(host: string): boolean {
  if (isIP(host) === 0) return host === "localhost";
  const ownAddresses = Object.values(networkInterfaces()).flatMap((list = []) => list.map(({ address }) => address));
  return ["127.0.0.0/8", "::1", "0.0.0.0", ...ownAddresses].some((range) => isInRange(host, range));
}

function isExemptedBy(entry: string, host: string, port: string): boolean {
  if (entry === "*") return true;
  const [, name = entry, entryPort = ""] = /^(\[.*\]|[^:]*):(\d*)$/.exec(entry) ?? [];
  if (name === "" || (entryPort !== "" && entryPort !== port)) return false;
  if (isIP(host) !== 0) return isInRange(host, withoutBrackets(name));
  // An entry that starts with a dot covers only subdomains.
  const domain = name.replace(/^\*\./, ".");
  return domain.startsWith(".") ? host.endsWith(domain) : `.${host}`.endsWith(`.${domain}`);
}

/** @param range an address or a CIDR. Any other text contains no address. */
function isInRange(address: string, range: string): boolean {
  const [, network = "", prefix] = /^([^/]+)(?:\/(\d+))?$/.exec(range) ?? [];
  if (isIP(network) !== isIP(address)) return false;
  const bits = isIP(network) === 6 ? 128 : 32;
  if (Number(prefix ?? bits) > bits) return false;
  const list = new BlockList();
  list.addSubnet(network, Number(prefix ?? bits), familyOf(network));
  return list.check(address, familyOf(address));
}
