/** Creates the failover CronJobs as children of a caller's resource. */
import type * as pulumi from "@pulumi/pulumi";
import { connectWorkersUrl } from "../../components/connect/workersObjects.ts";
import { MIRROR_MAKER_NAME } from "../../components/mirrorMaker/connectors.ts";
import { failoverObjects } from "../../components/mirrorMaker/failoverObjects.ts";
import type { PlatformObject } from "../../components/shared/objects.ts";
import { registerObjects } from "../../components/shared/register.ts";

type ChangeOverArgs = Parameters<typeof failoverObjects>[0] & {
  readonly context: { readonly namespace: pulumi.Output<string> };
  /** The URL of the workers' REST API. */
  readonly url: string;
  /** The ConfigMap with the declared connectors. */
  readonly connectors: string;
};

export function createFailoverCronJobs(name: string, args: ChangeOverArgs, parent: pulumi.Resource): void {
  const { context, url, connectors } = args;
  // The current code always uses the platform's own names, so they are replaced by the caller's.
  const replacements = new Map<unknown, string>([
    [connectWorkersUrl(MIRROR_MAKER_NAME, context.stack.namespace), url],
    [`${MIRROR_MAKER_NAME}-connectors`, connectors],
    [`${MIRROR_MAKER_NAME}-back`, `${connectors.replace(/-connectors$/, "")}-back`],
  ]);
  const json = JSON.stringify(failoverObjects(args), (_, value: unknown) => replacements.get(value) ?? value);
  registerObjects(parent, name, context.namespace, JSON.parse(json) as PlatformObject[]);
}
