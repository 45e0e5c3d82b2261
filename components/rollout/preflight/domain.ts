/** Names: whether the stack's end as those of this Kubernetes cluster do, as with others every broker would seem to be missing. */
import { lookup } from "node:dns/promises";
import { readFile } from "node:fs/promises";
import { explain, retryUntil, TransientError } from "../../../kafka/client/retry.ts";

/**
 * Why the name of a Service cannot be one of this Kubernetes cluster, or nothing.
 * @param resolver text of the pod's `resolv.conf`, in which the kubelet lists `<namespace>.svc.<domain> svc.<domain> <domain>`
 */
export function foreignName(service: string, resolver: string): string | undefined {
  const searched = [...resolver.matchAll(/^\s*search\s(.*)$/gm)].flatMap(([, list = ""]) => list.trim().split(/\s+/));
  const domains = searched.flatMap((name) => (name.startsWith("svc.") ? [name.slice("svc.".length)] : []));
  const [own] = domains;
  if (own === undefined || !service.includes(".svc.")) return undefined;
  if (domains.some((domain) => service.endsWith(`.svc.${domain}`))) return undefined;
  return `${service} is no name of this Kubernetes cluster, in which they end with svc.${own}: set namespace.clusterDomain=${own}`;
}

/** What this pod looks names up by; empty where there is no such file. */
export async function resolverConfig(): Promise<string> {
  try {
    return await readFile("/etc/resolv.conf", "utf8");
  } catch {
    return "";
  }
}

/** Whether a name has an address; a name server that is ill is asked again. */
export async function exists(name: string): Promise<boolean> {
  const retry = { deadline: Date.now() + 30_000, say: () => undefined };
  return retryUntil(`address of ${name}`, retry, async () => {
    try {
      await lookup(name);
      return true;
    } catch (error) {
      const code = error instanceof Error && "code" in error ? error.code : undefined;
      if (code === "ENOTFOUND" || code === "ENODATA") return false;
      throw new TransientError(`${name}: ${explain(error)}`);
    }
  });
}
