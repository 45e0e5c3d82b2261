/** The role that keeps connectors as they are declared. */
import { orderedRole } from "../shared/runtime/role.ts";

export interface ConnectorsOrder {
  /** Folder of the declared connectors. */
  readonly connectors: string;
  /** REST API of the workers, such as `http://kafka-mirror-maker:8083`. */
  readonly url: string;
}

export const connectorsRole = orderedRole<ConnectorsOrder>({
  name: "connectors",
  description: "Create, update, pause and stop connectors so that the workers run those that are declared",
  async run({ connectors, url }, { deadline, out }) {
    const { reconcileConnectors } = await import("./job/connectors.ts");
    const { readConnectors } = await import("./job/connectorFolder.ts");
    const { ConnectApi } = await import("./job/rest.ts");
    return reconcileConnectors(new ConnectApi(url), readConnectors(connectors), deadline, out);
  },
});
