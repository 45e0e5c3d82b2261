/** The text that is rendered in place of the cluster ID. This module has no imports, because `--help` loads it. */
export const CLUSTER_ID_PLACEHOLDER = "REPLACE-WITH-CLUSTER-ID";
