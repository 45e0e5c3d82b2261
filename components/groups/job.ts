/** The role behind `npm run deploy -- groups`. */
import { EXIT } from "../shared/runtime/exit.ts";
import { orderedRole } from "../shared/runtime/role.ts";
import type { GroupsOrder } from "./order.ts";

export const groupsRole = orderedRole<GroupsOrder>({
  name: "groups",
  description: "List consumer groups with their lag, or plan or commit other offsets for one",
  async run(order, { connected, retry, out }) {
    const { runOrder } = await import("./job/groups.ts");
    const { retryUntil } = await import("../../kafka/client/retry.ts");
    const report = await connected((cluster) => retryUntil("consumer groups", retry(), () => runOrder(cluster, order)));
    out.document(report);
    return report.outcome === "refused" ? EXIT.refused : EXIT.ok;
  },
});
