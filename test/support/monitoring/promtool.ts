/** Prometheus' own tests of rules. */
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { PrometheusRuleGroup } from "../../../components/monitoring/alerts/ruleGroups.ts";
import { findExecutable } from "../../../local/host.ts";
import { runHostCommand } from "../../../local/run.ts";
import { unpackDebianPackages } from "../processes/debianPrograms.ts";

/** That of this machine, else of Debian's package. */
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

/** Rejects with what promtool says where a test fails. */
export async function testRules(groups: readonly PrometheusRuleGroup[], tests: readonly RuleTest[]): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), "kafka-rules-"));
  try {
    // JSON is YAML.
    const write = (file: string, content: object) => {
      writeFileSync(join(folder, file), JSON.stringify(content));
      return join(folder, file);
    };
    const rules = write("rules.json", { groups });
    const file = write("tests.json", { rule_files: [rules], evaluation_interval: "1m", tests });
    // Each test has a database of its own, and waits for its disk.
    const memory = "/dev/shm";
    const env = existsSync(memory) ? { ...process.env, TMPDIR: memory } : process.env;
    await runHostCommand(await promtool(), ["test", "rules", file], { env });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Has promtool of Debian 12 read a configuration beside its files; rejects with what it does not take. */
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
