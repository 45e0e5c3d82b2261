/** Reads the approved losses from the ConfigMaps that components/topics/approvals.ts describes. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { APPROVALS_ID_KEY, type LossApproval } from "../approvals.ts";

/** The folders in which the two ConfigMaps are mounted. Either folder may be missing. */
export interface ApprovalFolders {
  readonly listed: string;
  readonly used: string;
}

function readId(folder: string): string | undefined {
  const file = join(folder, APPROVALS_ID_KEY);
  return existsSync(file) ? readFileSync(file, "utf8") : undefined;
}

export function readUnusedApprovals({ listed, used }: ApprovalFolders): LossApproval[] {
  const usedId = readId(used);
  if (!existsSync(listed) || (usedId !== undefined && usedId === readId(listed))) return [];
  return readdirSync(listed)
    .filter((name) => /^\d+$/.test(name))
    .map((name) => JSON.parse(readFileSync(join(listed, name), "utf8")) as LossApproval)
    .filter(({ earlierIds = [] }) => !earlierIds.some((id) => id === usedId));
}
