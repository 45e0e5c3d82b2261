/** The role that exports consumer lag and topic sizes to Prometheus. */
import { EXIT } from "../shared/runtime/exit.ts";
import { orderedRole } from "../shared/runtime/role.ts";
import type { ServeOptions } from "./exporter/serve.ts";

export const exportRole = orderedRole<Omit<ServeOptions, "timeout" | "login" | "stopped">>({
  name: "export",
  description: "Export consumer lag and topic sizes until stopped; the last values are kept for --timeout",
  timeout: 120_000,
  async run(order, { timeout, login, stopped, connected, out }) {
    const { serve } = await import("./exporter/serve.ts");
    await serve({ ...order, timeout, login, stopped: stopped() }, connected, out);
    return EXIT.ok;
  },
});
