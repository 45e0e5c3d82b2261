/** The names that the StatefulSets of brokers, controllers and ZooKeeper share with the Jobs that restart their pods. */

/** The annotation of a pod that changes whenever a setting changes that the server reads only at startup. */
export const CONFIG_REVISION_ANNOTATION = "kafka-platform/config";

/** Returns the name of the ConfigMap with a node set's configuration. */
export const nodeSetConfigMapName = (statefulSet: string): string => `${statefulSet}-config`;
