/** Runs Prometheus rule tests and configuration checks with promtool. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { PrometheusRuleGroup } from "../../../components/monitoring/alerts/ruleGroups.ts";
import { findExecutable } from "../../../local/host.ts";
import { runHostCommand } from "../../../local/run.ts";
import { unpackDebianPackages } from "../processes/debianPrograms.ts";

/** Returns the path of the installed promtool or, if there is none, of the promtool in Debian's package. */
export const promtool = async (): Promise<string> =>
  findExecutable("promtool") ?? join(await unpackDebianPackages("prometheus"), "usr/bin/promtool");

export interface RuleTest {
  readonly name: string;
  readonly interval: string;
  readonly input_series: readonly { readonly series: string; readonly values: string }[];
  readonly promql_expr_test: readonly {
    readonly expr: string;
    readonly eval_time: string;
    readonly exp_samples: readonly { readonly labels: string; readonly value: number }[];
  }[];
}

/** Runs the rule tests, and rejects with promtool's output if a test fails. */
export async function testRules(groups: readonly PrometheusRuleGroup[], tests: readonly RuleTest[]): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "kafka-rules-"));
  try {
    // promtool reads these files as YAML, of which JSON is a subset.
    const write = (file: string, content: object) => {
      writeFileSync(join(folder, file), JSON.stringify(content));
      return join(folder, file);
    };
    const rules = write("rules.json", { groups });
    const file = write("tests.json", { rule_files: [rules], evaluation_interval: "1m", tests });
    // Each test creates its own database and waits for disk writes, so a folder in memory is faster.
    const memory = "/dev/shm";
    const env = existsSync(memory) ? { ...process.env, TMPDIR: memory } : process.env;
    await runHostCommand(await promtool(), ["test", "rules", file], { env });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Checks a configuration and its files with Debian 12's promtool, and rejects with the errors that it reports. */
export async function checkConfig(files: Readonly<Record<string, string>>, config: string): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "kafka-config-"));
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
    await runHostCommand(join(await unpackDebianPackages("prometheus"), "usr/bin/promtool"), [
      "check",
      "config",
      join(folder, config),
    ]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}
