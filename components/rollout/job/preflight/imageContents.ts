/** Finds out from the containers of the image check, and from the running pods, whether an image has the files that its pods need. */
import type { V1Pod } from "@kubernetes/client-node";
import type { ApiJson } from "../../../shared/runtime/apiObjects.ts";
import { type ApiServerClient, responseBodyOrThrow } from "../../../shared/runtime/apiServer.ts";
import type { ContainerStatus } from "../../../shared/runtime/containerState.ts";
import { splitWords } from "./splitWords.ts";

/** One container of the image check. */
export interface ImageToCheck {
  readonly container: string;
  readonly image: string;
  readonly setting: string;
  /** The paths and programs that appear in the pods' containers, each with the setting that selects it, or "". */
  readonly needs?: Readonly<Record<string, string>>;
  /** The programs that the pods' scripts run. */
  readonly tools?: readonly string[];
  /** The program that the container starts. The pods need it only if it is one of `needs`. */
  readonly program?: string;
}

export interface ReadyContainer {
  readonly image: string | undefined;
  readonly words: readonly string[];
}

/** A pod that the images are meant for. */
export interface CheckedPod {
  readonly nodeSelector: Readonly<Record<string, string>>;
  /** The images that its Kubernetes node already has. */
  readonly images: readonly string[];
  /** The containers that work. An init container is ready once it has succeeded. */
  readonly readyContainers: readonly ReadyContainer[];
}

export async function readCheckedPods(api: ApiServerClient, apps: readonly string[]): Promise<CheckedPod[]> {
  if (apps.length === 0) return [];
  const query = { labelSelector: `app in (${apps.join(",")})` };
  const answer = await api.send<{ items: ApiJson<V1Pod>[] }>("GET", { api: "api/v1", plural: "pods", query });
  return responseBodyOrThrow(answer, "pods").items.map(({ spec, status }) => {
    const statuses = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
    const containersWhere = (test: (found: ContainerStatus) => boolean) =>
      [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].filter(({ name }) =>
        statuses.some((found) => found.name === name && test(found)),
      );
    return {
      nodeSelector: spec?.nodeSelector ?? {},
      images: containersWhere(({ ready, imageID }) => ready === true || Boolean(imageID)).map(
        ({ image = "" }) => image,
      ),
      readyContainers: containersWhere(({ ready }) => ready === true).map((container) => ({
        image: container.image,
        words: splitWords(JSON.stringify(container)),
      })),
    };
  });
}

/** An admission policy may have pinned the declared tag to a digest. An image from another registry proves nothing. */
export const runsImage = (running: string | undefined, declared: string): boolean =>
  running === declared || running?.startsWith(`${declared}@`) === true;

/** Removes the needs that a working container of the same image already has. */
export function withoutProvenNeeds(checked: ImageToCheck, ready: readonly ReadyContainer[]): ImageToCheck {
  const proven = ready.flatMap(({ image, words }) => (runsImage(image, checked.image) ? words : []));
  const needs = Object.entries(checked.needs ?? {}).filter(([need]) => !proven.includes(need));
  return { ...checked, needs: Object.fromEntries(needs) };
}

export const hasNeeds = ({ needs = {} }: ImageToCheck): boolean => Object.keys(needs).length > 0;

/** Returns why the container has failed, "" if it has succeeded, or undefined if it has not finished. */
export function readFailure({ state, lastState }: ContainerStatus): string | undefined {
  const exit = state?.terminated ?? lastState?.terminated;
  if (exit) return exit.exitCode === 0 ? "" : (exit.message ?? `exit code ${exit.exitCode}`);
  const { reason = "", message = reason } = state?.waiting ?? {};
  return /Container\w*Error/.test(reason) ? message : undefined;
}

/** Matches the errors of runc and crun about a container's program. */
const PROGRAM_NOT_FOUND = /executable file|\bexec\b.*no such file/i;

/** Returns a line if the failure is about a file that the pods need. Other failures say nothing about the image. */
export function describeMissingFiles(checked: ImageToCheck, failure: string): string[] {
  const { setting, image, needs = {}, tools = [], program } = checked;
  const words = splitWords(failure);
  // A program that did start also puts its name in front of its errors.
  const missing = [...Object.keys(needs), ...tools].filter(
    (need) => words.includes(need) && (need === program) === PROGRAM_NOT_FOUND.test(failure),
  );
  if (missing.length === 0) return [];
  const settings = [...new Set([setting, ...missing.map((need) => needs[need] ?? "")])].filter(Boolean);
  return [
    `${setting}: found "${image}", expected an image that contains ${missing.join(", ")}. Correct ${settings.join(" or ")}, and deploy again.`,
  ];
}
