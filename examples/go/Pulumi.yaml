name: shop
runtime: go
description: Kafka for a shop, from a Go program
