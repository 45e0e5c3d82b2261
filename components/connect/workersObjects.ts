/**
 * The objects of a group of Kafka Connect workers. Each component that runs connectors has its own Deployment. Anyone
 * who can reach the REST API can redirect a connector, so a network policy always protects it, whatever the rest of the
 * stack does.
 */

import type { LogLevels } from "../../kafka/logLevels.ts";
import { KAFKA_NODE_PATHS } from "../../kafka/paths.ts";
import { type GroupedProperties, renderProperties } from "../../kafka/properties.ts";
import { type KafkaDistribution, kafkaImagePaths } from "../../kafka/versions.ts";
import { serviceAccountObject } from "../shared/commonObjects.ts";
import type { BaseSettings, ComponentClassArgs, ComponentContext } from "../shared/componentContext.ts";
import { shortDigest } from "../shared/digest.ts";
import { jvmHeapFlags, workerJvmFlags } from "../shared/jvm.ts";
import { appSelector, platformPodSelector } from "../shared/labels.ts";
import { loggingJars, nodeLoggingConfig } from "../shared/logging.ts";
import { withLogWrapper } from "../shared/logs/wrapper.ts";
import type { PlatformObject } from "../shared/objects.ts";
import {
  type ContainerResources,
  emptyDirVolume,
  HARDENED_CONTAINER_SPEC,
  HARDENED_POD_SPEC,
  podPlacement,
  withBracketedAddress,
  withPreferredSpreading,
} from "../shared/pod.ts";
import { REST_LOGIN_ID, WITHOUT_AUTHENTICATION, workerAuthenticationParts } from "./authentication.ts";
import type { ConnectPlugin } from "./config/plugins.ts";
import {
  type ClusterConnection,
  CONNECT_REST_PORT,
  CONNECT_WORKER_CONTAINER,
  CONNECT_WORKER_PATHS,
  commonWorkerProperties,
} from "./config/workers.ts";
import { buildPluginPodParts } from "./pluginPods.ts";
import { workerMetricsPodParts } from "./workerMetrics.ts";

/** Returns the URL of the workers' REST API, for pods in the cluster. */
export const connectWorkersUrl = (
  name: string,
  { name: namespace, clusterDomain }: BaseSettings["namespace"],
): string => `http://${name}.${namespace}.svc.${clusterDomain}:${CONNECT_REST_PORT}`;

export interface ConnectWorkersArgs<Context extends ComponentContext = ComponentClassArgs> {
  readonly context: Context;
  /** The name of the Deployment, its Service and the worker group. It is also the value of the pods' `app` label. */
  readonly name: string;
  readonly replicas: number;
  readonly heap: string;
  /** Extra JVM flags, which take precedence over the platform's flags. The default is none. */
  readonly jvmOptions?: readonly string[];
  /** The workers read their levels only at startup, so a change restarts them. The default is none. */
  readonly logLevels?: LogLevels | undefined;
  readonly resources: ContainerResources;
  readonly distribution: KafkaDistribution;
  /** How the workers connect to the stack's brokers. */
  readonly own: ClusterConnection;
  /** Maps each folder under {@link CONNECT_WORKER_PATHS}.logins to the Secret that is mounted there. */
  readonly logins: Readonly<Record<string, string>>;
  /** A value that changes whenever something changes that the workers only read at startup, such as a password. */
  readonly revision: unknown;
  /** The `app` labels of the pods that may use the REST API, in addition to the workers themselves. */
  readonly restFrom: readonly string[];
  /** Whether the REST API requires a generated login. The default is false. */
  readonly authentication?: boolean | undefined;
  /** Additional names for the Service. The default is none. */
  readonly aliases?: readonly string[];
  /** The ServiceAccount annotations that give the workers a cloud role. The default is none. */
  readonly accountAnnotations?: Readonly<Record<string, string>>;
  /** The plugins to install in addition to Kafka's own. The default is none. */
  readonly plugins?: Readonly<Record<string, ConnectPlugin>>;
  /** Modifies the properties that all workers share. By default they are left unchanged. */
  readonly settings?: (common: GroupedProperties) => GroupedProperties;
}

/** How long a stopping worker gets to shut down. Application pods would wait this long for a worker that is gone. */
const GRACE_SECONDS = 60;

const unchanged = (common: GroupedProperties): GroupedProperties => common;

export function connectWorkersObjects(args: ConnectWorkersArgs<ComponentContext>): PlatformObject[] {
  const { context, name, replicas, aliases = [], accountAnnotations = {}, settings = unchanged } = args;
  const { stack, imagePullSecrets } = context;
  const labels = context.labels(name);
  const selected = appSelector(name);
  const podSelector = platformPodSelector(selected);
  const logFormat = stack.logging?.format;
  const jars = loggingJars({ version: stack.kafka.version, logFormat });
  const logging = nodeLoggingConfig({
    version: stack.kafka.version,
    logVolume: false,
    levels: args.logLevels,
    logFormat,
    paths: { ...KAFKA_NODE_PATHS, rendered: CONNECT_WORKER_PATHS.config },
  });
  const plugins = buildPluginPodParts(args.plugins ?? {}, context);
  const metrics = workerMetricsPodParts(stack);
  const authentication = args.authentication ? workerAuthenticationParts(name, labels, stack) : WITHOUT_AUTHENTICATION;
  const common = [
    ...commonWorkerProperties(name, args.own, stack.kafka),
    ...authentication.properties,
    ...metrics.properties,
  ];
  const files = {
    [CONNECT_WORKER_PATHS.properties]: renderProperties(settings(common)),
    [logging.file]: logging.text,
    ...plugins.files,
  };
  const annotations = Object.keys(accountAnnotations).length > 0 ? accountAnnotations : undefined;
  const service = (id: string, serviceName: string): PlatformObject => ({
    kind: "Service",
    id,
    name: serviceName,
    labels,
    annotations: { "pulumi.com/skipAwait": "true" },
    body: {
      spec: {
        type: "ClusterIP",
        selector: podSelector,
        ports: [{ name: "rest", port: CONNECT_REST_PORT, targetPort: CONNECT_REST_PORT }],
      },
    },
  });
  const program = kafkaImagePaths(args.distribution).connectDistributed;
  const logins = Object.entries(args.logins);
  const probe = (path: string) => ({ ...authentication.probe(path), timeoutSeconds: 10 });
  const revision = shortDigest([files, args.revision, ...authentication.revision]);
  return [
    ...authentication.objects,
    {
      kind: "ConfigMap",
      id: "config",
      name,
      labels,
      body: { data: files, ...(Object.keys(jars).length > 0 && { binaryData: jars }) },
    },
    serviceAccountObject(name, labels, { imagePullSecrets, annotations }),
    {
      kind: "NetworkPolicy",
      id: "rest",
      name: `${name}-rest`,
      labels,
      body: {
        spec: {
          podSelector: { matchLabels: podSelector },
          policyTypes: ["Ingress"],
          ingress: [
            {
              from: [name, ...args.restFrom].map((app) => ({
                podSelector: { matchLabels: platformPodSelector(appSelector(app)) },
              })),
              ports: [{ protocol: "TCP", port: CONNECT_REST_PORT }],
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
            body: { spec: { maxUnavailable: 1, selector: { matchLabels: podSelector } } },
          },
        ]
      : []),
    {
      kind: "Deployment",
      id: "workers",
      name,
      labels,
      after: ["config", "account", "rest", ...(args.authentication ? [REST_LOGIN_ID] : [])],
      body: {
        spec: {
          replicas,
          selector: { matchLabels: selected },
          strategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 1, maxSurge: 0 } },
          template: {
            metadata: { labels, annotations: { "kafka-platform/config": revision } },
            spec: {
              ...HARDENED_POD_SPEC,
              ...podPlacement(withPreferredSpreading(stack.scheduling), selected),
              serviceAccountName: name,
              terminationGracePeriodSeconds: GRACE_SECONDS,
              ...(plugins.containers.length > 0 ? { initContainers: [...plugins.containers] } : {}),
              containers: [
                {
                  ...HARDENED_CONTAINER_SPEC,
                  name: CONNECT_WORKER_CONTAINER,
                  // Pulumi prints a termination message, and the end of the log may quote a connector's password.
                  terminationMessagePolicy: "File",
                  image: stack.kafka.image,
                  resources: args.resources,
                  command: withLogWrapper(
                    [
                      ...authentication.command,
                      ...(stack.podDefaults === 2 ? withBracketedAddress("POD_IP", program) : [program]),
                    ],
                    logFormat,
                  ),
                  args: [`${CONNECT_WORKER_PATHS.config}/${CONNECT_WORKER_PATHS.properties}`],
                  env: [
                    { name: "POD_IP", valueFrom: { fieldRef: { fieldPath: "status.podIP" } } },
                    { name: "KAFKA_HEAP_OPTS", value: jvmHeapFlags(args.heap) },
                    {
                      name: "KAFKA_OPTS",
                      value: workerJvmFlags(
                        [...metrics.options, ...authentication.options],
                        args.jvmOptions ?? [],
                      ).join(" "),
                    },
                    { name: "KAFKA_LOG4J_OPTS", value: logging.option },
                    { name: "LOG_DIR", value: "/tmp" },
                    { name: "EXTRA_ARGS", value: "-name connectDistributed" },
                  ],
                  ports: [{ name: "rest", containerPort: CONNECT_REST_PORT }, ...metrics.ports],
                  startupProbe: { ...probe("/"), periodSeconds: 2, failureThreshold: 150 },
                  livenessProbe: { ...probe("/"), periodSeconds: 15, failureThreshold: 6 },
                  // This succeeds once the worker has read the connectors and joined the group. Until then it reports
                  // that there are no connectors.
                  readinessProbe: { ...probe("/health"), periodSeconds: 5, failureThreshold: 3 },
                  volumeMounts: [
                    { name: "config", mountPath: CONNECT_WORKER_PATHS.config, readOnly: true },
                    { name: "tmp", mountPath: "/tmp" },
                    { name: "logins", mountPath: CONNECT_WORKER_PATHS.logins },
                    ...logins.map(([folder], index) => ({
                      name: `login-${index}`,
                      mountPath: `${CONNECT_WORKER_PATHS.logins}/${folder}`,
                      readOnly: true,
                    })),
                    ...authentication.mounts,
                    ...metrics.mounts,
                    ...plugins.mounts,
                  ],
                },
              ],
              volumes: [
                { name: "config", configMap: { name } },
                emptyDirVolume("tmp"),
                // The folder must exist even without credentials, because Connect does not start if it is missing.
                emptyDirVolume("logins", "1Mi"),
                ...logins.map(([, secretName], index) => ({ name: `login-${index}`, secret: { secretName } })),
                ...authentication.volumes,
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
