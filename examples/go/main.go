// Kafka for a shop.
package main

import (
	kafka "example.com/pulumi-kafka-platform/sdk/go/kafkaplatform"
	"github.com/pulumi/pulumi/sdk/v3/go/pulumi"
)

func main() {
	pulumi.Run(shop)
}

func shop(ctx *pulumi.Context) error {
	platform, err := kafka.NewKafkaPlatform(ctx, "kafka", &kafka.KafkaPlatformArgs{
		Settings: kafka.SettingsArgs{
			Environment: pulumi.String("dev"),
			Namespace:   kafka.NamespaceArgs{Name: pulumi.String("shop-kafka")},
			Topics: kafka.TopicsArgs{
				Items: kafka.TopicMap{
					"orders": kafka.TopicArgs{Partitions: pulumi.Int(6), Retention: pulumi.String("7d")},
				},
			},
		},
		// Go leaves a nil out, so a setting that shall be null is named here.
		Nulls: pulumi.ToStringArray([]string{"topics.drift.schedule"}),
	})
	if err != nil {
		return err
	}
	ctx.Export("brokers", platform.Brokers)
	return nil
}
