/**
 * The probes and the preStop hook of a Kafka node, as plain data. They query only the node or its sidecar and never its
 * peers, so an unhealthy broker does not affect the others.
 */
import { toSecondsRoundedUp } from "../../shared/availability.ts";
import { preStopHookTimeoutMs, SIDECAR_CONTRACT } from "../sidecarContract.ts";

interface Timing {
  readonly periodSeconds: number;
  readonly timeoutSeconds: number;
  readonly failureThreshold: number;
}
export interface TcpProbe extends Timing {
  readonly tcpSocket: { readonly port: string };
}
interface HttpGet {
  readonly httpGet: { readonly path: string; readonly port: number };
}
export interface HttpProbe extends Timing, HttpGet {}

const LIVENESS_PERIOD_SECONDS = 10;
/** This period is short, because every start and every step of a rolling restart waits for the next probe. */
const FAST_PERIOD_SECONDS = 1;
/** How long a node may be out of sync before clients are sent elsewhere. */
const UNREADY_AFTER_SECONDS = 20;

const timing = (periodSeconds: number, failureThreshold: number): Timing => ({
  periodSeconds,
  timeoutSeconds: 5,
  failureThreshold,
});
const sidecarGet = (path: string): HttpGet => ({ httpGet: { path, port: SIDECAR_CONTRACT.port } });

/**
 * Returns the probes of a Kafka node. Startup and liveness check that a port is open. The port opens only after log
 * recovery (KAFKA-14658), so the startup probe gets the whole budget. The liveness probe is patient, because a kill
 * forces another recovery. Readiness is defined in components/brokers/job/sidecar/rules.ts.
 * @param port the name of the port that peers use
 * @param startupBudget the time allowed for startup, in milliseconds
 */
export function kafkaProbes(
  port: string,
  startupBudget: number,
): { startupProbe: TcpProbe; livenessProbe: TcpProbe; readinessProbe: HttpProbe } {
  const tcpSocket = { port };
  const starts = Math.max(1, Math.ceil(toSecondsRoundedUp(startupBudget) / FAST_PERIOD_SECONDS));
  return {
    startupProbe: { tcpSocket, ...timing(FAST_PERIOD_SECONDS, starts) },
    livenessProbe: { tcpSocket, ...timing(LIVENESS_PERIOD_SECONDS, 6) },
    readinessProbe: {
      ...sidecarGet(SIDECAR_CONTRACT.paths.ready),
      ...timing(FAST_PERIOD_SECONDS, UNREADY_AFTER_SECONDS / FAST_PERIOD_SECONDS),
    },
  };
}

/**
 * Returns a bash script that polls the pod's gate until the node may stop. It retries if the sidecar restarts. If the
 * sidecar never responds, the stop proceeds after the limit.
 * @param limit the maximum wait in seconds
 */
export function stopGateScript(port: number, limit: number): string {
  const request = `printf 'GET ${SIDECAR_CONTRACT.paths.gate} HTTP/1.0\\r\\n\\r\\n' >&3`;
  const answer = `read -r -t $((${limit} - SECONDS)) _ status _ <&3 && [ "$status" = 200 ]`;
  return `until { ${request} && ${answer}; } 3<>/dev/tcp/127.0.0.1/${port}
do [ $SECONDS -lt ${limit} ] || exit 1; sleep 1; done`;
}

/**
 * Returns the preStop hook that delays a stop until the cluster can spare the node. It is an `exec` hook, because a
 * port that the kubelet can reach is also open to other pods, which could block nodes or fake a full shutdown, and a
 * password would be visible in every pod manifest. An `httpGet` hook would also release the node whenever its sidecar
 * restarts. Every Kafka image has bash for its launchers, and bash can open sockets.
 * @param terminationGrace the pod's grace period in milliseconds
 */
export const stopGateLifecycle = (terminationGrace: number) => ({
  preStop: {
    exec: {
      command: [
        "bash",
        "-c",
        stopGateScript(SIDECAR_CONTRACT.gatePort, toSecondsRoundedUp(preStopHookTimeoutMs(terminationGrace))),
      ],
    },
  },
});
