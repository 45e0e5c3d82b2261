/** Lists what the owner of a stack file must change before the operator may deploy it. */
import { certManager } from "../../components/certificates/index.ts";
import type { Settings } from "../../components/settings.ts";
import { formatSettingPath } from "../../components/shared/settings/path.ts";

/** Returns the paths of the `create` settings that are true, by namespace. */
function listCreateSettings({ namespace, clients }: Pick<Settings, "namespace" | "clients">): Map<string, string> {
  const created = Object.entries(clients.namespaces).filter(([name, { create }]) => create && name !== namespace.name);
  return new Map([
    ...(namespace.create ? [[namespace.name, "namespace.create"] as const] : []),
    ...created.map(([name]) => [name, formatSettingPath(["clients", "namespaces", name, "create"])] as const),
  ]);
}

export function describeNeededSettings(stack: string, settings: Settings): string[] {
  const { unattended, deletionProtection, kubernetes } = settings;
  const changes = [
    ...(unattended ? [] : ["Set unattended to true, or a commit deletes data without an approval."]),
    ...(deletionProtection || unattended ? [] : ["Set deletionProtection to true, which an unattended stack needs."]),
    ...(["context", "kubeconfig"] as const)
      .filter((key) => kubernetes[key] !== null)
      .map((key) => `Remove kubernetes.${key}, because the operator's pod has no kubeconfig.`),
    ...(certManager.isEnabled(settings)
      ? [
          "The operator's account may not manage cert-manager, which certificates.certManager=install needs. Grant it those rights.",
        ]
      : []),
  ];
  const created = listCreateSettings(settings);
  if (created.size > 0)
    changes.push(
      `If the stack has never been deployed, create ${[...created.keys()].join(" and ")} yourself, and set ${[...created.values()].join(" and ")} to false.`,
    );
  if (changes.length === 0) return [];
  return [`Before you apply the Stack, change Pulumi.${stack}.yaml:`, ...changes.map((change) => `  ${change}`)];
}
