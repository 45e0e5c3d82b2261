/** Checks that the needed objects exist. Of Services, ConfigMaps and Secrets, it requests only the metadata. */
import type { KubernetesObject } from "@kubernetes/client-node";
import { summarizeList } from "../../kafka/values/messageText.ts";
import { explainForbidden } from "../cluster/direct/permissions.ts";
import { PLATFORM_SELECTOR } from "../cluster/network/certificates.ts";
import type { StatusContext } from "./context.ts";
import type { NeededKind, NeededObject } from "./neededObjects.ts";
import type { PlatformStatus, StatusFinding } from "./report.ts";

/** An object that cannot be listed is recorded as not seen, and does not count as missing. */
export async function findMissingObjects(
  needed: readonly NeededObject[],
  context: StatusContext,
): Promise<NeededObject[]> {
  const byKind = [...Map.groupBy(needed, ({ kind }) => kind)].map(async ([kind, objects]) => {
    const errors = new Map<string, unknown>();
    const missing = await Promise.all(
      [...Map.groupBy(objects, ({ namespace }) => namespace)].map(([namespace, expected]) =>
        findMissingInNamespace(kind, namespace, expected, context).catch((error: unknown) => {
          errors.set(namespace, error);
          return [];
        }),
      ),
    );
    // A stack can have hundreds of client namespaces, so they share one entry.
    const unread = [...errors.keys()].sort();
    if (unread[0] !== undefined) context.skip(`${kind}s in ${summarizeList(unread)}`)(errors.get(unread[0]));
    return missing.flat();
  });
  return (await Promise.all(byKind)).flat();
}

/** Never lists unrelated objects, because `kubectl apply` copies a Secret's data into its metadata. */
async function findMissingInNamespace(
  kind: NeededKind,
  namespace: string,
  expected: readonly NeededObject[],
  { kubernetes }: StatusContext,
): Promise<NeededObject[]> {
  const listNames = async (
    selector: { labelSelector: string } | { fieldSelector: string },
  ): Promise<Set<string | undefined>> => {
    const query = { namespace, ...selector };
    const request: Promise<{ readonly items: readonly KubernetesObject[] }> =
      kind === "Deployment" || kind === "StatefulSet"
        ? kubernetes.apps[`listNamespaced${kind}`](query)
        : kubernetes.metadata[`listNamespaced${kind}`](query);
    const { items } = await request.catch(explainForbidden(`list ${kind.toLowerCase()}s`, namespace));
    return new Set(items.map(({ metadata }) => metadata?.name));
  };
  const labelled = await listNames({ labelSelector: PLATFORM_SELECTOR });
  const exists = await Promise.all(
    expected.map(
      async ({ name }) => labelled.has(name) || (await listNames({ fieldSelector: `metadata.name=${name}` })).has(name),
    ),
  );
  return expected.filter((_, index) => !exists[index]);
}

type Circumstances = Pick<PlatformStatus, "certificates" | "repair">;

export function describeMissingObjects(
  missing: readonly NeededObject[],
  circumstances: Circumstances,
  context: StatusContext,
): { readonly problems: StatusFinding[]; readonly warnings: StatusFinding[] } {
  const { command, kubectl } = context;
  const { certificates } = circumstances;
  const describe = (objects: readonly NeededObject[], remedy: Omit<StatusFinding, "message">): StatusFinding[] =>
    objects.length === 0 ? [] : [{ message: formatMissing(objects, context), ...remedy }];
  // A Certificate has the name of the Secret that it fills.
  const unmanagedRemedy = ({ kind, name }: NeededObject): Omit<StatusFinding, "message"> =>
    kind === "Secret" && certificates.some((certificate) => certificate.name === name)
      ? {
          detail: "cert-manager issues this Secret. To see why it has not, run:",
          command: kubectl(`describe certificate ${name}`),
        }
      : {
          detail: `If you provide this ${kind}, create it again. Otherwise, run:`,
          command: command("up", "--refresh"),
        };
  return {
    problems: [
      ...describe(
        missing.filter(({ isManaged, isCertain }) => isManaged && isCertain),
        suggestRecreation(circumstances, context),
      ),
      ...missing.filter(({ isManaged }) => !isManaged).flatMap((object) => describe([object], unmanagedRemedy(object))),
    ],
    warnings: describe(
      missing.filter(({ isCertain }) => !isCertain),
      {
        detail:
          "Without the Pulumi state, it is unknown whether this part of the stack file has been deployed. To find out, run:",
        command: command("preview", "--refresh"),
      },
    ),
  };
}

function suggestRecreation({ repair }: Circumstances, { command }: StatusContext): Omit<StatusFinding, "message"> {
  const state = repair?.state;
  if (state === "paused")
    return {
      detail: "The repair recreates no object while the stack is paused. When the work is finished, run:",
      command: command("resume"),
    };
  return {
    detail:
      state === "on"
        ? "The repair recreates most objects within two minutes. If an object is still missing then, run:"
        : "To recreate the stack's missing objects, run:",
    command: command("up", "--refresh"),
  };
}

function formatMissing(objects: readonly NeededObject[], context: StatusContext): string {
  const names = objects.map(
    ({ kind, namespace, name }) => `${kind} ${namespace === context.namespace ? "" : `${namespace}/`}${name}`,
  );
  const users = [...new Set(objects.flatMap((object) => object.users))];
  const effect = users.length === 0 ? "" : `, so new pods of ${summarizeList(users)} cannot start`;
  return `${summarizeList(names.sort(), 10)} ${names.length === 1 ? "is" : "are"} missing${effect}.`;
}
