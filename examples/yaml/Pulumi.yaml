name: shop
runtime: yaml
description: Kafka for a shop, from a YAML program

resources:
  kafka:
    type: kafka-platform:KafkaPlatform
    properties:
      settings:
        environment: dev
        namespace: { name: shop-kafka }
        topics:
          items:
            orders: { partitions: 6, retention: 7d }
        clients:
          namespaces:
            shop-apps: { create: true }
      # Pulumi leaves a null of YAML out, so a setting that shall be null is named here.
      nulls: [topics.drift.schedule]

outputs:
  brokers: ${kafka.brokers}
  clientConfigMap: ${kafka.clientConfigMaps["shop-apps"]}
