/** Compares the logins and ACLs that end or return with the plan and the stack file. */
import { getAtPath, type JsonObject } from "../../../../components/shared/settings/path.ts";
import { subjectOf } from "../observations/printedPlan.ts";
import { type Deployment, isManual } from "../transition.ts";
import type { PropertyCheck } from "./property.ts";

const isLogin = (right: string): boolean => right.startsWith("login ");

/** The users of the platform's own Jobs and components are not those of applications, so no plan lists them. */
const isPlatformUser = (user: string): boolean => user.startsWith("kafka-");

const isShutOut = (settings: JsonObject, user: string): boolean =>
  ["locked", "absent"].includes(String(getAtPath(settings, ["users", "items", user, "state"])));

/** A command that was killed cannot correct its plan, and plain `pulumi up` does not know the plan's meaning. */
const canCorrectPlan = ({ step, result }: Deployment): boolean =>
  step.way !== "pulumi" && result.code !== null && result.code !== 137;

export const checkAccess: PropertyCheck = ({ step, deployment, after }, { history }) => {
  const [before, current] = [history.kafka?.access, after.kafka.state?.access];
  if (before === undefined || current === undefined || isManual(step)) return [];
  const violations: string[] = [];
  for (const user of new Set([...before.keys(), ...current.keys()])) {
    const [had, has] = [[...(before.get(user) ?? [])], [...(current.get(user) ?? [])]];
    const ended = had.filter((right) => !has.includes(right));
    if (ended.length > 0) history.revokedUsers.add(user);
    if (ended.length > 0 && !isPlatformUser(user) && !history.listedUsers.has(user))
      violations.push(`User ${user} lost "${ended[0]}", although no plan listed that.`);
    for (const login of ended.filter(isLogin)) history.revokedLogins.add(login);
    for (const login of has.filter((right) => history.revokedLogins.delete(right))) {
      if (deployment === undefined || isShutOut(deployment.settings, user))
        violations.push(`The revoked "${login}" works again.`);
    }
    if (deployment?.end === "finished" && isShutOut(deployment.settings, user) && has.some(isLogin))
      violations.push(`User ${user} can still log in after a finished deployment that locks or removes the user.`);
  }
  if (deployment === undefined || deployment.end === "refused") return violations;
  for (const line of deployment.plan.revocations) {
    const user = subjectOf(line);
    if (history.revokedUsers.has(user) || (current.get(user)?.size ?? 0) === 0) continue;
    // The plan cannot know whether an unfinished deployment has granted an ACL, so it lists the ACL in either case.
    if (history.wasUnfinished && line.includes(": loses ")) continue;
    // Nor can it know whether that deployment has unlocked the user.
    if (history.wasUnfinished && line.includes(": locked: ") && ![...(current.get(user) ?? [])].some(isLogin)) continue;
    const isCorrected = deployment.result.output
      .split("\n")
      .some((each) => /^ +(?:not done|unknown):/.test(each) && each.endsWith(line));
    if (deployment.end === "finished" || (canCorrectPlan(deployment) && !isCorrected))
      violations.push(`The plan listed "${line}", but the access has not ended, and the command did not say so.`);
  }
  return violations;
};
