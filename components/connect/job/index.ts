/** The agent command that keeps the connectors in their declared state. */
import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";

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
