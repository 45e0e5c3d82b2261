/** Derives how many brokers may restart at the same time. */
import { countBrokers } from "./ids.ts";

interface RestartSettings {
  readonly kafka: Parameters<typeof countBrokers>[0]["kafka"] & { readonly maxConcurrentRestarts?: number };
  readonly coordination: { readonly mode: string };
  readonly controllers: { readonly mode: string };
}

export function restartBatchSize(settings: RestartSettings): number {
  // Settings that an earlier release applied lack the value.
  const { maxConcurrentRestarts = 1 } = settings.kafka;
  if (settings.coordination.mode === "kraft" && settings.controllers.mode === "combined") return 1;
  // A sidecar reports its broker as isolated if more than half of the brokers are silent.
  return Math.max(1, Math.min(maxConcurrentRestarts, Math.floor(countBrokers(settings) / 2)));
}
