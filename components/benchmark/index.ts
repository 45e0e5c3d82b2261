/** The benchmark component. A deployment creates nothing for it, because the `benchmark` command starts its Job on demand. */
import type { ComponentDefinition } from "../definition.ts";
import { BENCHMARK_RULES } from "./rules.ts";

export const benchmark = { id: "benchmark", title: "Benchmark", rules: BENCHMARK_RULES } satisfies ComponentDefinition;
