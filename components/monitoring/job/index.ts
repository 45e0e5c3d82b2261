/** Defines the agent command that exports consumer lag and topic sizes to Prometheus. */

import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";
import { AGENT_EXIT_CODES } from "../../shared/runtime/exit.ts";
import type { MetricsExporterOptions } from "./serve.ts";

export const exportMetricsCommand = defineJsonCommand<Omit<MetricsExporterOptions, "timeout" | "login" | "stopped">>({
  name: "export",
  description: "Export consumer lag and topic sizes until stopped; the last values are kept for --timeout",
  timeout: 120_000,
  async run(input, { timeout, login, stopped, connected, out }) {
    const { runMetricsExporter } = await import("./serve.ts");
    await runMetricsExporter({ ...input, timeout, login, stopped: stopped() }, connected, out);
    return AGENT_EXIT_CODES.ok;
  },
});
