/** The agent commands that keep the connectors in their declared state. */
import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";
import { AGENT_EXIT_CODES } from "../../shared/runtime/exit.ts";
import type { ConnectorOffsetsInput } from "./offsets.ts";
import type { ConnectorRestartInput } from "./requestedRestart.ts";

export interface ConnectorsCommandInput {
  /** The folder that contains the declared connectors. */
  readonly connectors: string;
  /** The URL of the workers' REST API, such as `http://kafka-mirror-maker:8083`. */
  readonly url: string;
}

export const reconcileConnectorsCommand = defineJsonCommand<ConnectorsCommandInput>({
  name: "connectors",
  description: "Create, update, pause and stop connectors to match the stack file",
  async run({ connectors, url }, { deadline, out }) {
    const { reconcileConnectors } = await import("./connectors.ts");
    const { readConnectorFolder } = await import("./connectorFolder.ts");
    const { ConnectRestClient } = await import("./rest.ts");
    return reconcileConnectors(new ConnectRestClient(url), readConnectorFolder(connectors), deadline, out);
  },
});

export interface RestartConnectorsInput extends ConnectorsCommandInput {
  /** The port of the readiness probe. */
  readonly port: number;
}

export const restartConnectorsCommand = defineJsonCommand<RestartConnectorsInput>({
  name: "restart-connectors",
  description: "Restart failed connectors and tasks, with growing waits between the attempts; runs until stopped",
  async run({ connectors, url, port }, { stopped, out }) {
    const signal = stopped();
    const { startReadinessServer } = await import("../../shared/runtime/readinessServer.ts");
    const { readConnectorFolder } = await import("./connectorFolder.ts");
    const { ConnectRestClient } = await import("./rest.ts");
    const { ConnectorRestarter } = await import("./restarter.ts");
    const restarter = new ConnectorRestarter({
      api: new ConnectRestClient(url),
      readDeclared: () => readConnectorFolder(connectors),
      log: (line) => {
        out.line(`${new Date().toISOString()} ${line}`);
      },
    });
    const server = await startReadinessServer(port, () => restarter.isWatching());
    await restarter.run(signal);
    server.close();
    return AGENT_EXIT_CODES.ok;
  },
});

export const requestedConnectorRestartCommand = defineJsonCommand<ConnectorRestartInput>({
  name: "connector-restart",
  description: "Restart one connector and its tasks once, and wait until they are running",
  async run(input, { deadline, out }) {
    const { runConnectorRestart } = await import("./requestedRestart.ts");
    const report = await runConnectorRestart(input, { deadline, say: out.progress });
    out.document(report);
    if (report.outcome === "unhealthy") return AGENT_EXIT_CODES.failed;
    return report.outcome === "refused" || report.outcome === "unknown"
      ? AGENT_EXIT_CODES.refused
      : AGENT_EXIT_CODES.ok;
  },
});

export const connectorOffsetsCommand = defineJsonCommand<ConnectorOffsetsInput>({
  name: "connector-offsets",
  description: "Read the offsets of one connector, or change them while it is stopped",
  async run(input, { deadline, out }) {
    const { runConnectorOffsets } = await import("./offsets.ts");
    const report = await runConnectorOffsets(input, { deadline, say: out.progress });
    out.document(report);
    return report.outcome === "refused" || report.outcome === "unknown"
      ? AGENT_EXIT_CODES.refused
      : AGENT_EXIT_CODES.ok;
  },
});
