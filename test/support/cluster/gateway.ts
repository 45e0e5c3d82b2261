/**
 * A real gateway in front of the local cluster: the Gateway API's CRDs from their Go module, and Traefik from conda-forge as their
 * controller. Traefik runs on this machine, listens on a loopback address and connects to the pods directly.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once as event } from "node:events";
import { closeSync, openSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { KubeConfig, type KubernetesObject, KubernetesObjectApi } from "@kubernetes/client-node";
import { buildFolderOnce, cacheFolder } from "../../../local/cache.ts";
import { findKubectl } from "../../../local/embedded.ts";
import { embeddedClusterPaths } from "../../../local/layout.ts";
import { runHostCommand } from "../../../local/run.ts";
import { pollUntil } from "./kube.ts";

const VERSIONS = { gatewayApi: "1.6.3", traefik: "3.7.1" };
const API = "gateway.networking.k8s.io/v1";
const KUBECONFIG = embeddedClusterPaths(cacheFolder()).kubeconfig;
const control = (...args: string[]) =>
  runHostCommand(findKubectl(cacheFolder()), ["--kubeconfig", KUBECONFIG, ...args]);

/** Installs the CRDs of the standard channel. They are never removed, because concurrent tests share them. */
export async function installGatewayApi(): Promise<void> {
  const module = await runHostCommand("go", [
    "mod",
    "download",
    "-json",
    `sigs.k8s.io/gateway-api@v${VERSIONS.gatewayApi}`,
  ]);
  const { Dir: folder } = JSON.parse(module) as { Dir: string };
  const applied = await control("apply", "--server-side", "-o", "name", "-f", join(folder, "config/crd/standard"));
  const kinds = applied.split("\n").filter((name) => name.startsWith("customresourcedefinition"));
  await control("wait", "--for=condition=Established", "--timeout=60s", ...kinds);
}

/** Needs `micromamba` on the PATH the first time. */
async function traefik(): Promise<string> {
  const folder = await buildFolderOnce(join(cacheFolder(), `traefik-${VERSIONS.traefik}`), async (temporary) => {
    const prefix = join(temporary, "env");
    await runHostCommand("micromamba", [
      "create",
      "-y",
      "-q",
      "-p",
      prefix,
      "-c",
      "conda-forge",
      `traefik=${VERSIONS.traefik}`,
    ]);
  });
  return join(folder, "env/bin/traefik");
}

export interface GatewayListener {
  readonly name: string;
  readonly port: number;
  readonly [more: string]: unknown;
}

/** A listener with TLS passthrough that accepts the routes of one namespace. */
export const passthroughListener = (name: string, port: number, routesOf: string): GatewayListener => ({
  name,
  port,
  protocol: "TLS",
  tls: { mode: "Passthrough" },
  allowedRoutes: {
    namespaces: { from: "Selector", selector: { matchLabels: { "kubernetes.io/metadata.name": routesOf } } },
  },
});

export interface GatewayArgs {
  readonly name: string;
  /** A namespace that is created for the gateway and deleted with it. */
  readonly namespace: string;
  /** A loopback address, such as `127.0.0.21`. Each gateway needs a different address. */
  readonly address: string;
  readonly listeners: readonly GatewayListener[];
  /** The namespaces whose routes the controller watches. They may be created later. */
  readonly watches: readonly string[];
}

export interface RunningGateway {
  /** The Traefik process. Send it SIGSTOP to simulate a site that stops responding. */
  readonly process: ChildProcess;
  /** The path of Traefik's log file. */
  readonly log: string;
  close(): Promise<void>;
}

/**
 * Starts a gateway, and resolves once the Gateway is programmed. Several gateways can run at once, because each
 * controller watches only its own GatewayClass and namespaces.
 */
export async function startGateway({
  name,
  namespace,
  address,
  listeners,
  watches,
}: GatewayArgs): Promise<RunningGateway> {
  const [program] = await Promise.all([traefik(), installGatewayApi()]);
  const config = new KubeConfig();
  config.loadFromFile(KUBECONFIG);
  const api = KubernetesObjectApi.makeApiClient(config);
  const remove = () => control("delete", "--ignore-not-found", `namespace/${namespace}`, `gatewayclass/${namespace}`);
  await remove();
  const gateway = { apiVersion: API, kind: "Gateway", metadata: { name, namespace } };
  await api.create({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
  await api.create({
    apiVersion: API,
    kind: "GatewayClass",
    metadata: { name: namespace, labels: { gateway: namespace } },
    spec: { controllerName: "traefik.io/gateway-controller" },
  });
  await api.create({ ...gateway, spec: { gatewayClassName: namespace, listeners } });

  const log = join(tmpdir(), `traefik-${namespace}.log`);
  const output = openSync(log, "w");
  const options = [
    ...[...new Set(listeners.map(({ port }) => port))].map(
      (port) => `--entryPoints.p${port}.address=${address}:${port}`,
    ),
    `--providers.kubernetesgateway.labelselector=gateway=${namespace}`,
    `--providers.kubernetesgateway.namespaces=${[namespace, ...watches].join(",")}`,
    `--providers.kubernetesgateway.statusaddress.ip=${address}`,
    "--global.sendanonymoususage=false",
    "--global.checknewversion=false",
    "--log.level=INFO",
  ];
  const child = spawn(program, options, { env: { KUBECONFIG }, stdio: ["ignore", output, output] });
  closeSync(output);
  const ended = event(child, "exit");
  const close = async () => {
    child.kill("SIGKILL");
    await ended;
    await remove();
  };
  type Status = KubernetesObject & { status?: { conditions?: { type: string; status: string }[] } };
  await pollUntil(`Gateway ${name} is programmed, see ${log}`, 60, async () => {
    const { status } = await api.read<Status>(gateway);
    return status?.conditions?.some((one) => one.type === "Programmed" && one.status === "True");
  }).catch(async (error: unknown) => {
    await close();
    throw error;
  });
  return { process: child, log, close };
}
