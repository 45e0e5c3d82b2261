/**
 * DNS checks. The stack's cluster domain must match that of the Kubernetes cluster, because otherwise every broker
 * would appear to be missing.
 */
import { lookup } from "node:dns/promises";
import { readFile } from "node:fs/promises";
import { describeError, retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";

/**
 * Returns the reason why a Service name cannot belong to this Kubernetes cluster, or undefined if it can.
 * @param resolver the text of the pod's `resolv.conf`, in which the kubelet lists `<namespace>.svc.<domain>
 * svc.<domain> <domain>`
 */
export function findClusterDomainMismatch(service: string, resolver: string): string | undefined {
  const searched = [...resolver.matchAll(/^\s*search\s(.*)$/gm)].flatMap(([, list = ""]) => list.trim().split(/\s+/));
  const domains = searched.flatMap((name) => (name.startsWith("svc.") ? [name.slice("svc.".length)] : []));
  const [clusterDomain] = domains;
  if (clusterDomain === undefined || !service.includes(".svc.")) return undefined;
  if (domains.some((domain) => service.endsWith(`.svc.${domain}`))) return undefined;
  return `${service} does not resolve in this Kubernetes cluster, whose Service names end with svc.${clusterDomain}: set namespace.clusterDomain=${clusterDomain}`;
}

/** Returns the text of this pod's `resolv.conf`, or an empty string if the file does not exist. */
export async function readResolvConf(): Promise<string> {
  try {
    return await readFile("/etc/resolv.conf", "utf8");
  } catch {
    return "";
  }
}

/** Returns whether a host name has an address. It retries if the DNS server fails. */
export async function hostnameResolves(name: string): Promise<boolean> {
  const retry = { deadline: Date.now() + 30_000, say: () => undefined };
  return retryUntilDeadline(`address of ${name}`, retry, async () => {
    try {
      await lookup(name);
      return true;
    } catch (error) {
      const code = error instanceof Error && "code" in error ? error.code : undefined;
      if (code === "ENOTFOUND" || code === "ENODATA") return false;
      throw new TransientError(`${name}: ${describeError(error)}`);
    }
  });
}
