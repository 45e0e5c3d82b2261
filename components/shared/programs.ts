/** The programs that components put into ConfigMaps. agent/bundle.ts builds them. */

/** The bundled code of the programs that run in the cluster, and the hex digest of the agent. */
export interface InClusterProgramBundles {
  readonly agent: { readonly code: string; readonly digest: string };
  readonly sidecar: { readonly code: string };
  readonly fetcher: { readonly code: string };
  /** The base64-encoded JAR with which Kafka nodes report their metrics. */
  readonly reporter: string;
}
