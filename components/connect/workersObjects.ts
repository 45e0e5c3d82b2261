/**
 * Kafka Connect workers: a Deployment of their own for each part that runs connectors. Whoever reaches their REST API can point a
 * connector elsewhere, so a network policy stands in front of it whatever the rest of the stack does.
 */

import { NODE_PATHS } from "../../kafka/paths.ts";
import { type Properties, renderProperties } from "../../kafka/properties.ts";
import { type Distribution, imagePaths } from "../../kafka/versions.ts";
import { shortDigest } from "../shared/digest.ts";
import { heapOptions, KEEP_ADDRESSES } from "../shared/jvm.ts";
import { ownPods, selector } from "../shared/labels.ts";
import { loggingConfig } from "../shared/logging.ts";
import type { PlatformObject } from "../shared/objects.ts";
import type { PartContext, PartInput, PartStack } from "../shared/part.ts";
import { accountObject } from "../shared/partObjects.ts";
import {
  besideNodes,
  type ContainerResources,
  hardenedContainer,
  hardenedPod,
  placement,
  scratch,
} from "../shared/pod.ts";
import type { Plugin } from "./config/plugins.ts";
import { type ClusterAccess, REST_PORT, WORKER_PATHS, workerProperties } from "./config/workers.ts";
import { pluginPods } from "./pluginPods.ts";
import { workerMetrics } from "./workerMetrics.ts";

/** REST API, for pods in the cluster. */
export const workersUrl = (name: string, { name: namespace, clusterDomain }: PartStack["namespace"]): string =>
  `http://${name}.${namespace}.svc.${clusterDomain}:${REST_PORT}`;

export interface ConnectWorkersArgs<Context extends PartInput = PartContext> {
  readonly context: Context;
  /** Name of the Deployment, of its Service and of the workers' group; value of the pods' label `app`. */
  readonly name: string;
  readonly replicas: number;
  readonly heap: string;
  readonly resources: ContainerResources;
  readonly distribution: Distribution;
  /** How the workers reach the stack's brokers. */
  readonly own: ClusterAccess;
  /** Folder below {@link WORKER_PATHS}.logins → Secret. */
  readonly logins: Readonly<Record<string, string>>;
  /** Changes with whatever the workers read at their start alone, such as a password. */
  readonly revision: unknown;
  /** Values of the label `app` whose pods may use the REST API, beside the workers themselves. */
  readonly restFrom: readonly string[];
  /** Further names of the Service. Default none. */
  readonly aliases?: readonly string[];
  /** By which a cloud lends the workers a role. Default none. */
  readonly accountAnnotations?: Readonly<Record<string, string>>;
  /** Beside Kafka's own. Default none. */
  readonly plugins?: Readonly<Record<string, Plugin>>;
  /** Changes the properties that all workers have. Default as they are. */
  readonly settings?: (common: Properties) => Properties;
}

/** Pods of applications would wait for a worker that is gone for this long. */
const GRACE_SECONDS = 60;

const asTheyAre = (common: Properties): Properties => common;

export function workersObjects(args: ConnectWorkersArgs<PartInput>): PlatformObject[] {
  const { context, name, replicas, aliases = [], accountAnnotations = {}, settings = asTheyAre } = args;
  const { stack, imagePullSecrets } = context;
  const labels = context.labels(name);
  const selected = selector(name);
  const own = ownPods(selected);
  const logging = loggingConfig({
    version: stack.kafka.version,
    logVolume: false,
    paths: { ...NODE_PATHS, rendered: WORKER_PATHS.config },
  });
  const plugins = pluginPods(args.plugins ?? {}, context);
  const metrics = workerMetrics(stack);
  const common = [...workerProperties(name, args.own, stack.kafka), ...metrics.properties];
  const files = {
    [WORKER_PATHS.properties]: renderProperties(settings(common)),
    [logging.file]: logging.text,
    ...plugins.files,
  };
  const annotations = Object.keys(accountAnnotations).length > 0 ? accountAnnotations : undefined;
  const service = (id: string, of: string): PlatformObject => ({
    kind: "Service",
    id,
    name: of,
    labels,
    annotations: { "pulumi.com/skipAwait": "true" },
    body: { spec: { selector: own, ports: [{ name: "rest", port: REST_PORT, targetPort: REST_PORT }] } },
  });
  const logins = Object.entries(args.logins);
  const probe = (path: string) => ({ httpGet: { path, port: REST_PORT }, timeoutSeconds: 10 });
  return [
    { kind: "ConfigMap", id: "config", name, labels, body: { data: files } },
    accountObject(name, labels, { imagePullSecrets, annotations }),
    {
      kind: "NetworkPolicy",
      id: "rest",
      name: `${name}-rest`,
      labels,
      body: {
        spec: {
          podSelector: { matchLabels: own },
          policyTypes: ["Ingress"],
          ingress: [
            {
              from: [name, ...args.restFrom].map((app) => ({ podSelector: { matchLabels: ownPods(selector(app)) } })),
              ports: [{ protocol: "TCP", port: REST_PORT }],
            },
            ...metrics.ingress,
          ],
        },
      },
    },
    service("service", name),
    ...aliases.map((alias) => service(`alias-${alias}`, alias)),
    ...(replicas > 1
      ? [
          {
            kind: "PodDisruptionBudget" as const,
            id: "budget" as const,
            name,
            labels,
            body: { spec: { maxUnavailable: 1, selector: { matchLabels: own } } },
          },
        ]
      : []),
    {
      kind: "Deployment",
      id: "workers",
      name,
      labels,
      after: ["config", "account", "rest"],
      body: {
        spec: {
          replicas,
          selector: { matchLabels: selected },
          strategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 1, maxSurge: 0 } },
          template: {
            metadata: { labels, annotations: { "kafka-platform/config": shortDigest([files, args.revision]) } },
            spec: {
              ...hardenedPod,
              ...placement(besideNodes(stack.scheduling), selected),
              serviceAccountName: name,
              terminationGracePeriodSeconds: GRACE_SECONDS,
              ...(plugins.containers.length > 0 ? { initContainers: [...plugins.containers] } : {}),
              containers: [
                {
                  ...hardenedContainer,
                  name: "connect",
                  image: stack.kafka.image,
                  resources: args.resources,
                  command: [imagePaths(args.distribution).connectDistributed],
                  args: [`${WORKER_PATHS.config}/${WORKER_PATHS.properties}`],
                  env: [
                    { name: "POD_IP", valueFrom: { fieldRef: { fieldPath: "status.podIP" } } },
                    { name: "KAFKA_HEAP_OPTS", value: heapOptions(args.heap) },
                    {
                      name: "KAFKA_OPTS",
                      value: [KEEP_ADDRESSES, "-XX:+ExitOnOutOfMemoryError", ...metrics.options].join(" "),
                    },
                    { name: "KAFKA_LOG4J_OPTS", value: logging.option },
                    { name: "LOG_DIR", value: "/tmp" },
                    { name: "EXTRA_ARGS", value: "-name connectDistributed" },
                  ],
                  ports: [{ name: "rest", containerPort: REST_PORT }, ...metrics.ports],
                  startupProbe: { ...probe("/"), periodSeconds: 2, failureThreshold: 150 },
                  livenessProbe: { ...probe("/"), periodSeconds: 15, failureThreshold: 6 },
                  // Well once a worker has read the connectors and is one of the group; before, it answers that there are none.
                  readinessProbe: { ...probe("/health"), periodSeconds: 5, failureThreshold: 3 },
                  volumeMounts: [
                    { name: "config", mountPath: WORKER_PATHS.config, readOnly: true },
                    { name: "tmp", mountPath: "/tmp" },
                    { name: "logins", mountPath: WORKER_PATHS.logins },
                    ...logins.map(([folder], index) => ({
                      name: `login-${index}`,
                      mountPath: `${WORKER_PATHS.logins}/${folder}`,
                      readOnly: true,
                    })),
                    ...metrics.mounts,
                    ...plugins.mounts,
                  ],
                },
              ],
              volumes: [
                { name: "config", configMap: { name: name } },
                scratch("tmp"),
                // There without a login too: Connect does not start over a folder that is missing.
                scratch("logins", "1Mi"),
                ...logins.map(([, secretName], index) => ({ name: `login-${index}`, secret: { secretName } })),
                ...metrics.volumes,
                ...plugins.volumes,
              ],
            },
          },
        },
      },
    },
  ];
}
