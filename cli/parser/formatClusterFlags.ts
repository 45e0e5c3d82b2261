/** Formats the flags that suggested commands need to select the same cluster. */

interface SelectedCluster {
  readonly local?: boolean | undefined;
  readonly kubeconfig?: string | null | undefined;
  readonly context?: string | null | undefined;
}

export function formatClusterFlags({ local, kubeconfig, context }: SelectedCluster): string {
  if (local) return "--local";
  return [kubeconfig && `--kubeconfig ${kubeconfig}`, context && `--context ${context}`].filter(Boolean).join(" ");
}
