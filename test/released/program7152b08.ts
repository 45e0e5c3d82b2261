/** A program for commit 7152b08 that uses classes and functions by the paths and names of that release. */
import * as pulumi from "@pulumi/pulumi";
import { clientAccess } from "kafka-platform/components/access/clientAccess";
import { bucketOf } from "kafka-platform/components/backup/place";
import { KafkaClusterId } from "kafka-platform/components/brokers/component";
import { COMPONENTS } from "kafka-platform/components/index";
import { KafkaMonitoring } from "kafka-platform/components/monitoring/component";
import { monitoringObjects } from "kafka-platform/components/monitoring/objects";
import { KafkaNamespace, type KafkaNamespaceArgs } from "kafka-platform/components/namespace/component";
import { zoneAccess } from "kafka-platform/components/nodes/zone";
import { PARTS } from "kafka-platform/components/parts";
import { learned, textOf } from "kafka-platform/components/shared/learned";
import { idsOf, type PlatformObject } from "kafka-platform/components/shared/objects";
import { isOn, type Part, type PartStack, podsOf } from "kafka-platform/components/shared/part";
import { Component } from "kafka-platform/components/shared/register";
import { orderedRole } from "kafka-platform/components/shared/runtime/role";
import { KafkaUi } from "kafka-platform/components/ui/component";
import { type UiStack, ui, uiUrl } from "kafka-platform/components/ui/part";
import { verifyRole } from "kafka-platform/components/verify/job";
import { context, labels, stack } from "./stack.ts";

const greeter: Part = {
  title: "Greeter",
  resource: { type: "Greeter", id: "greeter" },
  isOn: ({ kafka }: PartStack) => kafka.replicas > 1,
  pods: () => [{ app: "greeter", ports: [] }],
};

const greetRole = orderedRole<{ readonly name: string }>({
  name: "greet",
  description: "Greets somebody",
  run: () => Promise.resolve(0),
});

export function program(): Record<string, unknown> {
  const args: KafkaNamespaceArgs = { name: "kafka", create: true, labels: labels("kafka"), deletionProtection: true };
  const { namespace } = new KafkaNamespace("my-namespace", args);
  new KafkaClusterId("my-cluster", { deletionProtection: true });
  new KafkaMonitoring("my-monitoring", context);
  const { url } = new KafkaUi("my-ui", context);

  const greeting = textOf([learned("password")], (password = "") => `Hello ${password}`);
  const accounts = [{ name: "till", of: "shop", namespace: "shop" }];
  const objects: PlatformObject[] = [
    { kind: "Password", id: "password" },
    { kind: "Secret", id: "secret", name: "greeting", labels: {}, body: { stringData: { greeting } } },
    ...zoneAccess("kafka", "greeter", {}),
    ...clientAccess({ labels: {}, role: "reader", platformNamespace: "kafka", accounts }),
  ];
  new Component("Greeter", "my-greeter", { namespace }, objects);

  const part: Part<UiStack> = ui;
  return {
    namespace: pulumi.interpolate`${namespace}`,
    url: [url, uiUrl(stack)],
    objects: idsOf(objects),
    bucket: bucketOf({ backup: { ...stack.backup, bucket: "mine" } }),
    ui: { ...part.resource, key: part.settings?.key, isOn: isOn(part, stack), logins: part.logins },
    components: COMPONENTS.map(({ resource }) => resource.id),
    parts: PARTS.map(({ title }) => title).length,
    pods: podsOf([...PARTS, greeter], stack).map(({ app }) => app),
    monitoring: idsOf(monitoringObjects(context)),
    orders: [greetRole.order({ name: "$you" }, 1000), verifyRole.order({ spec: "spec.json" }).role],
  };
}
