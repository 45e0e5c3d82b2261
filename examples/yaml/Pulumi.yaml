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

outputs:
  brokers: ${kafka.brokers}
  clientConfigMap: ${kafka.clientConfigMaps["shop-apps"]}
