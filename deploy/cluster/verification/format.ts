/** Formats the result of `verify` for a terminal. */
import { indentDetail } from "../../../components/verify/job/results.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import { type Colors, NO_COLORS } from "../../colors.ts";
import type { Verification } from "../verify.ts";
import type { VerificationCheck } from "./agentLog.ts";

const COLOR_BY_STATE = { ok: "success", FAIL: "danger", warn: "warning", skip: "faint" } as const;

export function formatVerificationCheck(
  { state, title, detail }: VerificationCheck,
  colors: Colors = NO_COLORS,
): string {
  const label = colors[COLOR_BY_STATE[state]](state) + " ".repeat("FAIL".length - state.length);
  // A title such as "no offline partition" would otherwise contradict the failure.
  const expectation = state === "FAIL" && title.startsWith("no ") ? `expected ${title}` : title;
  return `${label}  ${expectation}: ${indentDetail(state === "ok" ? colors.faint(detail) : detail)}`;
}

/**
 * Lists the checks with the failures last, where the reader looks first. Failures with the same cause share one line.
 * @param printed the checks that were printed while the verification ran. The summary repeats their titles, because
 * they usually explain the other failures.
 */
export function formatVerification(
  { checks, warnings: allWarnings, healthy }: Verification,
  colors: Colors = NO_COLORS,
  printed: readonly VerificationCheck[] = [],
): string {
  // The check of an unready pod already reports its containers.
  const pods = printed.map(({ title }) => title.split(" ")[0]);
  const warnings = allWarnings.filter(
    (warning) => !pods.includes(/^Container \S+ of pod \S+\/(\S+) /.exec(warning)?.[1] ?? ""),
  );
  const remaining = checks.filter((check) => !printed.includes(check));
  const byCause = Map.groupBy(
    remaining.filter(({ state }) => state === "FAIL"),
    ({ detail }) => detail,
  );
  const failures = [...byCause].map(([detail, same]): VerificationCheck => {
    const titles = same.map(({ title }) => title);
    const title = same.length === 1 ? titles.join() : `${same.length} checks (${summarizeList(titles, 2)})`;
    return { state: "FAIL", title, detail };
  });
  const format = (check: VerificationCheck): string => formatVerificationCheck(check, colors);
  const causes = printed.length > 0 ? ` (${summarizeList(printed.map(({ title }) => title))})` : "";
  return [
    ...remaining.filter(({ state }) => state !== "FAIL").map(format),
    ...warnings.map((warning) => `${colors.warning("warn")}  ${warning}`),
    ...failures.map(format),
    (healthy ? colors.success : colors.danger)(`${summarize(checks, warnings.length)}${causes}`),
  ].join("\n");
}

function summarize(checks: readonly VerificationCheck[], otherWarnings: number): string {
  const count = (wanted: VerificationCheck["state"]): number => checks.filter(({ state }) => state === wanted).length;
  const warnings = count("warn") + otherWarnings;
  return [
    `verify: ${count("ok")} ok`,
    `${count("FAIL")} failed`,
    ...(count("skip") > 0 ? [`${count("skip")} skipped`] : []),
    ...(warnings > 0 ? [pluralize(warnings, "warning")] : []),
  ].join(", ");
}
