/** Sends a dry run, and tells a refusal of the object from a request that ended without a verdict. */
import { refusalCause } from "../refusals.ts";
import { type ApiClient, isUnauthorized, readApiError } from "./requests.ts";

/** A dry run needs a namespace that exists. This one shows at least the policies that apply to the whole cluster. */
export const FALLBACK_NAMESPACE = "default";
export const DRY_RUN = { dryRun: "All" } as const;
/** The statuses with which validation and admission refuse an object. */
const REFUSAL_STATUSES = [400, 403, 422];

export interface DryRunTarget {
  readonly client: ApiClient;
  readonly namespace: string;
  /** Called with the error of a dry run that ended without a verdict. */
  readonly onSkipped: (error: unknown) => void;
}

export async function sendDryRun<T>(
  { onSkipped }: DryRunTarget,
  request: Promise<T>,
): Promise<{ readonly admitted?: T; readonly refusal?: string }> {
  try {
    return { admitted: await request };
  } catch (error) {
    const { status = 0, message } = readApiError(error);
    // The API server looks for an object of the same name last, so a conflict means that admission has passed.
    if (status === 409) return {};
    if (REFUSAL_STATUSES.includes(status) && !isUnauthorized(error) && refusalCause(message) !== "noVerdict")
      return { refusal: message };
    onSkipped(error);
    return {};
  }
}
