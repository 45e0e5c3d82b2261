"""Kafka for a shop, with a Schema Registry, through the program's own Kubernetes provider."""

import pulumi
import pulumi_kubernetes as kubernetes
from pulumi_kafka_platform import KafkaPlatform

cluster = kubernetes.Provider("cluster", context=pulumi.Config().get("context"))

kafka = KafkaPlatform(
    "kafka",
    settings={
        "environment": "dev",
        "namespace": {"name": "shop-kafka"},
        "topics": {
            "items": {"orders": {"partitions": 6, "retention": "7d"}},
            "drift": {"schedule": None},
        },
        "schema_registry": {"enabled": True, "schemas": {"orders-value": "order.avsc"}},
    },
    opts=pulumi.ResourceOptions(providers=[cluster]),
)

pulumi.export("brokers", kafka.brokers)
pulumi.export("schemaRegistry", kafka.schema_registry)
