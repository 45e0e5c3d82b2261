import { get } from "node:https";
import { connect } from "node:net";
import { join } from "node:path";
import { goBinariesFolder } from "../build/go.ts";
import type { GoBuildName } from "../build/goRecipes.ts";
import { kubernetesFolder } from "../build/kubernetes.ts";
import {
  CONTAINERD_SOCKET,
  EMBEDDED_NETWORK,
  type EmbeddedClusterPaths,
  type EmbeddedNode,
  MACHINE_NODE,
} from "../layout.ts";
import { EMBEDDED_IMAGE_NAMES } from "../versions.ts";
import { STRICT_API_SERVER_FLAGS } from "./admission.ts";
import { callEmbeddedApiServer } from "./api.ts";
import { daemonPath } from "./daemons.ts";

/** A process that is part of the embedded cluster. */
export interface ControlPlaneProcess {
  name: string;
  command: string;
  args: string[];
  /** The configuration files of the process. It is restarted when any of them changes. */
  files: string[];
  /** The health check. A process without a health check counts as healthy while it is running. */
  healthy?: () => Promise<boolean>;
}

/**
 * Returns all processes of the cluster, in the order in which they start.
 * @param node the Kubernetes node that the kubelet and kube-proxy belong to
 */
export function controlPlaneProcesses(
  cache: string,
  paths: EmbeddedClusterPaths,
  node: EmbeddedNode = MACHINE_NODE,
): Record<ClusterProcessName, ControlPlaneProcess> {
  const builtBinary = (set: GoBuildName, name: string): string => join(goBinariesFolder(cache, set), name);
  const kube = (name: string): string => join(kubernetesFolder(cache, "kubernetes"), name);
  const pki = (file: string): string => join(paths.pki, file);
  const config = (file: string): string => join(paths.config, file);
  const kubeconfig = `--kubeconfig=${paths.kubeconfig}`;
  return {
    containerd: {
      name: "containerd",
      command: daemonPath(cache, "containerd"),
      args: ["--config", config("containerd.toml")],
      files: [config("containerd.toml"), config("cni/10-pods.conflist")],
      healthy: () => isUnixSocketListening(CONTAINERD_SOCKET),
    },
    etcd: {
      name: "etcd",
      command: daemonPath(cache, "etcd"),
      args: [
        `--data-dir=${paths.etcd}`,
        `--listen-client-urls=${EMBEDDED_NETWORK.etcd}`,
        `--advertise-client-urls=${EMBEDDED_NETWORK.etcd}`,
        "--listen-peer-urls=http://127.0.0.1:23800",
        "--initial-advertise-peer-urls=http://127.0.0.1:23800",
        "--initial-cluster=default=http://127.0.0.1:23800",
        // A disposable cluster does not need to survive a power failure.
        "--unsafe-no-fsync",
        "--log-level=warn",
        "--logger=zap",
      ],
      files: [],
      healthy: () => isHttpHealthy(`${EMBEDDED_NETWORK.etcd}/health`),
    },
    "kube-apiserver": {
      name: "kube-apiserver",
      command: kube("kube-apiserver"),
      args: [
        `--etcd-servers=${EMBEDDED_NETWORK.etcd}`,
        `--bind-address=${EMBEDDED_NETWORK.node}`,
        `--advertise-address=${EMBEDDED_NETWORK.node}`,
        "--secure-port=6443",
        `--service-cluster-ip-range=${EMBEDDED_NETWORK.services}`,
        `--tls-cert-file=${pki("api.crt")}`,
        `--tls-private-key-file=${pki("api.key")}`,
        `--client-ca-file=${pki("ca.crt")}`,
        `--token-auth-file=${pki("tokens.csv")}`,
        "--authorization-mode=RBAC",
        ...STRICT_API_SERVER_FLAGS,
        "--service-account-issuer=https://kubernetes.default.svc",
        `--service-account-key-file=${pki("sa.key")}`,
        `--service-account-signing-key-file=${pki("sa.key")}`,
        "--allow-privileged=true",
        `--kubelet-client-certificate=${pki("kubelet-client.crt")}`,
        `--kubelet-client-key=${pki("kubelet-client.key")}`,
        "--kubelet-preferred-address-types=InternalIP",
        // Both features wait for progress notifications, which Kubernetes only requests from etcd 3.4.31 and newer, and
        // Debian's etcd is older. With WatchList, a watch with bookmarks and no resourceVersion, which is how Java
        // informers start, would fail with status 500.
        "--feature-gates=SizeBasedListCostEstimate=false,WatchList=false",
      ],
      files: [pki("api.crt")],
      healthy: () => callEmbeddedApiServer(paths, "/readyz").then(Boolean, () => false),
    },
    "kube-controller-manager": {
      name: "kube-controller-manager",
      command: kube("kube-controller-manager"),
      args: [
        kubeconfig,
        "--bind-address=127.0.0.1",
        `--cert-dir=${paths.pids}`,
        `--service-account-private-key-file=${pki("sa.key")}`,
        `--root-ca-file=${pki("ca.crt")}`,
        `--flex-volume-plugin-dir=${join(paths.kubelet, "volume-plugins")}`,
        "--leader-elect=false",
      ],
      files: [paths.kubeconfig],
      healthy: () => isHttpsHealthy("https://127.0.0.1:10257/healthz"),
    },
    "kube-scheduler": {
      name: "kube-scheduler",
      command: kube("kube-scheduler"),
      args: [kubeconfig, "--bind-address=127.0.0.1", `--cert-dir=${paths.pids}`, "--leader-elect=false"],
      files: [paths.kubeconfig],
      healthy: () => isHttpsHealthy("https://127.0.0.1:10259/healthz"),
    },
    kubelet: {
      name: "kubelet",
      command: kube("kubelet"),
      args: [
        kubeconfig,
        `--config=${config("kubelet.json")}`,
        `--hostname-override=${node.name}`,
        `--node-ip=${node.address}`,
        `--node-labels=topology.kubernetes.io/zone=${node.zone},topology.kubernetes.io/region=local`,
        `--root-dir=${paths.kubelet}`,
        `--cert-dir=${join(paths.kubelet, "pki")}`,
      ],
      files: [config("kubelet.json")],
      healthy: () => isHttpHealthy("http://127.0.0.1:10248/healthz"),
    },
    "kube-proxy": {
      name: "kube-proxy",
      command: kube("kube-proxy"),
      args: [
        kubeconfig,
        "--proxy-mode=nftables",
        `--cluster-cidr=${node.pods}`,
        `--hostname-override=${node.name}`,
        "--healthz-bind-address=127.0.0.1:10256",
        "--metrics-bind-address=127.0.0.1:10249",
        "--conntrack-max-per-core=0",
        "--conntrack-tcp-timeout-established=0",
        "--conntrack-tcp-timeout-close-wait=0",
      ],
      files: [paths.kubeconfig],
      healthy: () => isHttpHealthy("http://127.0.0.1:10256/livez"),
    },
    coredns: {
      name: "coredns",
      command: builtBinary("coredns", "coredns"),
      args: ["-conf", config("Corefile")],
      files: [config("Corefile")],
      healthy: () => isHttpHealthy(`http://${EMBEDDED_NETWORK.node}:8081/health`),
    },
    "local-path-provisioner": {
      name: "local-path-provisioner",
      command: builtBinary("local-path-provisioner", "local-path-provisioner"),
      args: [
        "start",
        `--kubeconfig=${paths.kubeconfig}`,
        `--config=${config("local-path.json")}`,
        `--helper-pod-file=${config("helper-pod.json")}`,
        `--helper-image=${EMBEDDED_IMAGE_NAMES.node}`,
        "--namespace=local-path-storage",
        "--service-account-name=default",
        "--configmap-name=local-path-config",
      ],
      files: [config("local-path.json"), config("helper-pod.json")],
    },
    "cert-manager": {
      name: "cert-manager",
      command: builtBinary("cert-manager", "cert-manager"),
      args: [paths.kubeconfig],
      files: [paths.kubeconfig],
    },
    "cert-manager-webhook": {
      name: "cert-manager-webhook",
      command: builtBinary("cert-manager-webhook", "cert-manager-webhook"),
      args: [paths.kubeconfig, EMBEDDED_NETWORK.certManagerWebhook, pki("webhook/tls.crt"), pki("webhook/tls.key")],
      files: [paths.kubeconfig, pki("webhook/tls.crt")],
      healthy: () => isHttpsHealthy(`https://${EMBEDDED_NETWORK.certManagerWebhook}/healthz`),
    },
  };
}

export const CLUSTER_PROCESS_NAMES = [
  "containerd",
  "etcd",
  "kube-apiserver",
  "kube-controller-manager",
  "kube-scheduler",
  "kubelet",
  "kube-proxy",
  "coredns",
  "local-path-provisioner",
  "cert-manager",
  "cert-manager-webhook",
] as const;

/** See {@link CLUSTER_PROCESS_NAMES}. */
export type ClusterProcessName = (typeof CLUSTER_PROCESS_NAMES)[number];

async function isHttpHealthy(url: string): Promise<boolean> {
  return await fetch(url, { signal: AbortSignal.timeout(2000) }).then(
    (response) => response.ok,
    () => false,
  );
}

/**
 * Checks a process that has a self-signed certificate. The certificate is not verified, because this only reads the
 * health status.
 */
async function isHttpsHealthy(url: string): Promise<boolean> {
  return await new Promise((resolve) => {
    const call = get(url, { rejectUnauthorized: false, timeout: 2000, agent: false }, (response) => {
      response.resume();
      resolve(response.statusCode === 200);
    });
    call.once("timeout", () => call.destroy());
    call.once("error", () => {
      resolve(false);
    });
  });
}

/** Returns whether a process is listening on the Unix socket. */
export async function isUnixSocketListening(socket: string): Promise<boolean> {
  return await new Promise((resolve) => {
    const connection = connect(socket);
    connection.once("connect", () => {
      connection.destroy();
      resolve(true);
    });
    connection.once("error", () => {
      resolve(false);
    });
  });
}
