/**
 * Deploys Kafka from your own Pulumi program, together with an application that uses it. See docs/package.md for the
 * commands.
 */
import * as k8s from "@pulumi/kubernetes";
import { KafkaPlatform } from "kafka-platform";

const cluster = new k8s.Provider("cluster");

const kafka = new KafkaPlatform(
  "orders",
  {
    preset: "none",
    environment: "dev",
    namespace: { name: "shop-kafka" },
    kafka: { replicas: 1 },
    security: { mode: "scram-tls" },
    topics: { items: { orders: { partitions: 6, retention: "7d" } } },
    users: { items: { app: { roles: [{ role: "producer", topics: ["orders"] }] } } },
    // This namespace gets the ConfigMap kafka-client and the Secret kafka-client-app, and its pods may connect.
    clients: { namespaces: { shop: { create: true } } },
  },
  { providers: [cluster] },
);

const produce =
  "/opt/kafka/bin/kafka-console-producer.sh --bootstrap-server $KAFKA_BOOTSTRAP_SERVERS --topic orders --sync" +
  " --command-config /kafka/client.properties";
new k8s.batch.v1.Job(
  "first-order",
  {
    metadata: { namespace: "shop" },
    spec: {
      template: {
        spec: {
          restartPolicy: "Never",
          containers: [
            {
              name: "producer",
              image: "docker.io/apache/kafka:4.3.2",
              command: ["sh", "-c", `echo "one coffee" | ${produce}`],
              envFrom: [{ configMapRef: { name: "kafka-client" } }],
              volumeMounts: [{ name: "kafka", mountPath: "/kafka", readOnly: true }],
            },
          ],
          volumes: [{ name: "kafka", secret: { secretName: "kafka-client-app" } }],
        },
      },
    },
  },
  // The Job starts after the brokers are running and the topic exists.
  { provider: cluster, dependsOn: kafka },
);

export const brokers = kafka.brokers;
