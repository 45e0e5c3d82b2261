import { join } from "node:path";

/** The addresses and network names of the embedded cluster. All of them are local to this machine. */
export const EMBEDDED_NETWORK = {
  /**
   * The address of the Kubernetes node. The kubelet, the API server and DNS listen on it, and both pods and the host
   * can reach it.
   */
  node: "10.244.0.1",
  pods: "10.244.0.0/24",
  services: "10.96.0.0/16",
  firstService: "10.96.0.1",
  bridge: "kafkalocal0",
  cniNetwork: "kafka-platform-local",
  api: "https://10.244.0.1:6443",
  etcd: "http://127.0.0.1:23790",
  certManagerWebhook: "127.0.0.1:10260",
} as const;

/** The name of the Kubernetes node, and the value of its zone label. */
export const EMBEDDED_NODE_NAME = "local";
export const EMBEDDED_NODE_ZONE = "local-a";

/** The cgroup that contains all pods. */
export const POD_CGROUP_NAME = "kafka-platform";

/** The folder for sockets and other files that must not survive a reboot. */
export const CLUSTER_RUNTIME_FOLDER = "/run/kafka-platform";
export const CONTAINERD_SOCKET = join(CLUSTER_RUNTIME_FOLDER, "containerd.sock");

/** Returns the paths of the cluster's folders and files inside the cache. */
export function embeddedClusterPaths(cache: string) {
  const root = join(cache, "cluster");
  return {
    root,
    kubeconfig: join(root, "kubeconfig"),
    pki: join(root, "pki"),
    config: join(root, "config"),
    logs: join(root, "logs"),
    pids: join(root, "pids"),
    etcd: join(root, "etcd"),
    containerd: join(root, "containerd"),
    kubelet: join(root, "kubelet"),
    podLogs: join(root, "pod-logs"),
    volumes: join(root, "volumes"),
    imported: join(root, "imported"),
  };
}

/** See {@link embeddedClusterPaths}. */
export type EmbeddedClusterPaths = ReturnType<typeof embeddedClusterPaths>;
