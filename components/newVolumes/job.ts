/** The role behind `npm run deploy -- next <stack> volumes`. */
import { EXIT } from "../shared/runtime/exit.ts";
import { orderedRole } from "../shared/runtime/role.ts";
import type { VolumesOrder } from "./order.ts";

export const newVolumesRole = orderedRole<VolumesOrder>({
  name: "new-volumes",
  description: "Replace the brokers' volumes one broker at a time, each while all other replicas are in sync",
  async run(order, { env, clusterId, deadline, connected, out }) {
    const { newVolumes } = await import("./job/replace.ts");
    const { ownBrokers } = await import("./job/kubernetes.ts");
    const { ownApi } = await import("../shared/runtime/apiServer.ts");
    const brokers = ownBrokers(ownApi(env), order);
    const report = await connected((cluster) =>
      newVolumes({ cluster, brokers, clusterId, deadline, say: out.progress }, order),
    );
    out.document(report);
    return report.outcome === "refused" ? EXIT.refused : EXIT.ok;
  },
});
