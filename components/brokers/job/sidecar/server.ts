/** The sidecar's two HTTP servers. The status server is open to other pods, and the gate server is local to the pod. */
import type { Server } from "node:net";
import { type ListenerSecretProblem, SIDECAR_CONTRACT } from "../../sidecarContract.ts";
import type { SafeShutdownGate } from "./gate.ts";
import { createMinimalHttpServer, type SidecarHttpResponse } from "./http.ts";
import type { NodeReadiness } from "./readiness.ts";

export interface SidecarState {
  readonly readiness: NodeReadiness;
  readonly gate: SafeShutdownGate;
  readonly serving: () => Promise<boolean>;
  /** Whether this container has received SIGTERM, as all containers do when their pod is deleted. */
  readonly leaving: () => boolean;
  /** Resolves to whether the stopping server is waiting for a quorum that no longer exists. */
  readonly isQuorumGone: () => Promise<boolean>;
  readonly listenerProblems?: () => Promise<readonly ListenerSecretProblem[]>;
}

/** The request handlers, by path. */
type Routes = Readonly<Record<string, () => SidecarHttpResponse | Promise<SidecarHttpResponse>>>;

const ok = (text: string): SidecarHttpResponse => ({ status: 200, text });
const unavailable = (text: string): SidecarHttpResponse => ({ status: 503, text });

const LIVENESS_ROUTES: Routes = { [SIDECAR_CONTRACT.paths.live]: () => ok("alive\n") };

/**
 * The routes until server.properties is written. No server is running yet, so there is nothing to query or to protect.
 */
const STARTUP_ROUTES: Routes = {
  ...LIVENESS_ROUTES,
  [SIDECAR_CONTRACT.paths.ready]: () => unavailable("the node is not prepared yet\n"),
  [SIDECAR_CONTRACT.paths.state]: () => unavailable(""),
};
const GATE_STARTUP_ROUTES: Routes = {
  [SIDECAR_CONTRACT.paths.gate]: () => ok("the Kafka server has not started yet\n"),
};

type GetSidecarState = () => SidecarState | undefined;

/**
 * Creates the read-only server for the kubelet, peers, restart Jobs and the exporter. The caller must call `listen`.
 * @param sidecar returns undefined until the node is prepared
 */
export const createStatusServer = (sidecar: GetSidecarState): Server =>
  createRoutedServer(sidecar, statusRoutes, STARTUP_ROUTES);

/** Creates the server for the preStop hook. Any request to the gate marks this node as stopping, for its peers too. */
export const createShutdownGateServer = (sidecar: GetSidecarState): Server =>
  createRoutedServer(sidecar, gateRoutes, GATE_STARTUP_ROUTES);

const createRoutedServer = (
  sidecar: GetSidecarState,
  routesFor: (state: SidecarState) => Routes,
  startupRoutes: Routes,
): Server =>
  createMinimalHttpServer((path) => {
    const state = sidecar();
    const routes = state ? routesFor(state) : startupRoutes;
    const handler = Object.hasOwn(routes, path) ? routes[path] : undefined;
    return handler?.() ?? { status: 404, text: `expected one of ${Object.keys(routes).join(", ")}\n` };
  });

const statusRoutes = ({ readiness, gate, serving, leaving, listenerProblems }: SidecarState): Routes => ({
  ...LIVENESS_ROUTES,
  [SIDECAR_CONTRACT.paths.ready]: () =>
    readiness.reasons.length === 0 ? ok("ready\n") : unavailable(`${readiness.reasons.join("\n")}\n`),
  [SIDECAR_CONTRACT.paths.state]: async () => {
    // Peers cannot rely on a server that does not accept connections, whatever the cause.
    const up = await serving().catch(() => false);
    // Peers need the rest of the state to stop safely, even if a key store cannot be read.
    const problems = await listenerProblems?.().catch(() => undefined);
    const state = gate.state();
    // A crashed container runs no preStop hook, so report it as stopping, or other stopping peers would wait for it.
    const stopping = state.stopping || (leaving() && !up);
    return ok(JSON.stringify({ ...state, stopping, serving: up, listenerProblems: problems }));
  },
});

const gateRoutes = ({ gate, isQuorumGone }: SidecarState): Routes => ({
  [SIDECAR_CONTRACT.paths.gate]: async () => ok(`${await gate.enter()}\n`),
  // 200 tells ../../start/shell/combined.sh to kill the stopping server.
  "/quorum-gone": async () => ((await isQuorumGone()) ? ok("gone\n") : unavailable("the server has stopped\n")),
});
