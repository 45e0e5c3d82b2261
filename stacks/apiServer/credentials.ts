/**
 * Lets all clients of this process share the result of a kubeconfig's credential plugin, such as `aws eks get-token`.
 * The Kubernetes client would run the plugin for each client, and for each request that starts before the first result.
 */
import { createHash } from "node:crypto";
import type { KubeConfig, User } from "@kubernetes/client-node";

interface ExecCredential {
  readonly status: { readonly expirationTimestamp?: string };
}

/** The private parts of the library's `ExecAuth`. A test counts the plugin's runs, in case a release renames them. */
interface PluginAuthenticator {
  tokenCache: object;
  getCredential: (user: User) => Promise<ExecCredential>;
}

interface PluginRun {
  readonly credential: Promise<ExecCredential>;
  usableUntil: number;
  finishedAt?: number;
}

const runs = new Map<string, PluginRun>();
/** A service that runs for months sees many clusters and environments. */
const MAX_RUNS = 100;
/** A plugin may wait for a login in a browser, but a plugin that hangs must not block every later request. */
const MAX_PLUGIN_WAIT_MS = 60_000;

/**
 * Identifies everything that the plugin's result depends on, including the variables that the plugin inherits.
 * @returns undefined if the current user has no plugin
 */
function identifyPlugin(kubeconfig: KubeConfig): string | undefined {
  const user = kubeconfig.getCurrentUser();
  const plugin = user?.exec as { readonly env?: readonly { name: string; value?: string }[] | null } | undefined;
  if (!user || !plugin) return undefined;
  const variables = {
    ...process.env,
    ...Object.fromEntries((plugin.env ?? []).map(({ name, value }) => [name, value])),
  };
  const env = Object.entries(variables).sort(([a], [b]) => (a < b ? -1 : 1));
  const parts = [kubeconfig.getCurrentCluster()?.server, user.name, { ...plugin, env }];
  return createHash("sha256").update(JSON.stringify(parts)).digest("hex");
}

function getCredential(key: string, runPlugin: () => Promise<ExecCredential>): Promise<ExecCredential> {
  const known = runs.get(key);
  if (known && Date.now() < known.usableUntil) return known.credential;
  const run: PluginRun = { credential: runPlugin(), usableUntil: Date.now() + MAX_PLUGIN_WAIT_MS };
  run.credential
    .then(({ status: { expirationTimestamp } }) => {
      run.usableUntil = expirationTimestamp ? Date.parse(expirationTimestamp) : Number.POSITIVE_INFINITY;
      run.finishedAt = performance.now();
    })
    .catch(() => {
      run.usableUntil = 0;
    });
  runs.set(key, run);
  const [oldest] = runs.keys();
  if (runs.size > MAX_RUNS && oldest !== undefined) runs.delete(oldest);
  return run.credential;
}

export function shareCredentials(kubeconfig: KubeConfig): void {
  const { authenticators } = kubeconfig as unknown as { readonly authenticators: readonly object[] };
  const authenticator = authenticators.find((candidate) => "getCredential" in candidate) as PluginAuthenticator;
  const runPlugin = authenticator.getCredential.bind(authenticator);
  authenticator.getCredential = (user) => {
    const key = identifyPlugin(kubeconfig);
    if (key === undefined) return runPlugin(user);
    return getCredential(key, () => {
      // The library's own cache would return a credential that the API server has rejected.
      authenticator.tokenCache = {};
      return runPlugin(user);
    });
  };
}

/**
 * Forgets a plugin's credential that the API server has rejected, for example because it was revoked before its expiry.
 * @param sentAt the `performance.now()` at the start of the rejected request. A newer credential is kept.
 * @returns false if the credential does not come from a plugin, so that another attempt would fail too
 */
export function discardCredential(kubeconfig: KubeConfig, sentAt: number): boolean {
  const key = identifyPlugin(kubeconfig);
  if (key === undefined) return false;
  const finishedAt = runs.get(key)?.finishedAt;
  if (finishedAt !== undefined && finishedAt <= sentAt) runs.delete(key);
  return true;
}
