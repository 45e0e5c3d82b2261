/** What a plan takes away, for every form of the plan: records, resources that hold data, access and safeguards. */
import { isNotice, type Notices, parseNotices } from "../../stacks/lastUp/noticeText.ts";
import type { OperationResult, Step } from "../engine/results.ts";
import { losesData, whyItMatters } from "./dataLoss.ts";

export interface Losses extends Notices {
  /** Whether `lostData` has any line. People must confirm such a plan by typing the stack's name. */
  readonly losesData: boolean;
}

type Plan = Pick<OperationResult, "steps" | "warnings">;

const stepLine = ({ op, type, name }: Step): string =>
  `${op} ${type.slice(type.lastIndexOf(":") + 1)} ${name}: ${whyItMatters(type)}`;

/** What a preview would take away, or what a deployment took away. No list in it is shortened. */
export function losses({ steps, warnings }: Plan): Losses {
  const notices = parseNotices(warnings.map(({ text }) => text));
  const lostData = [...notices.lostData, ...losesData(steps).map(stepLine)];
  return { losesData: lostData.length > 0, ...notices, lostData };
}

/** The sections with which a plan begins. Sections without lines are left out. */
export function lossSections(plan: Plan): { readonly title: string; readonly lines: readonly string[] }[] {
  const { lostData, revokedAccess, disabledSafeguards } = losses(plan);
  return [
    { title: "Data that is lost", lines: lostData },
    { title: "Access that is revoked", lines: revokedAccess },
    { title: "Safeguards that are switched off", lines: disabledSafeguards },
  ].filter(({ lines }) => lines.length > 0);
}

/** The same sections as lines for a terminal. */
export const lossLines = (plan: Plan): string[] =>
  lossSections(plan).flatMap(({ title, lines }) => [`${title}:`, ...lines.map((line) => `  ${line}`)]);

/** The warnings, topics and users of a plan, without the lines that {@link lossSections} has. */
export function withoutLosses(plan: OperationResult): Readonly<Record<"warnings" | "topics" | "users", string[]>> {
  const listed = new Set(lossSections(plan).flatMap(({ lines }) => lines));
  return {
    warnings: plan.warnings.map(({ text }) => text).filter((text) => !isNotice(text)),
    topics: plan.topicPlan.filter((line) => !listed.has(line)),
    users: (plan.userPlan ?? []).filter((line) => !listed.has(line)),
  };
}
