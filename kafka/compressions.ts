/** The compression codecs that Kafka supports (KIP-110). */
export const COMPRESSION_CODECS = ["none", "gzip", "snappy", "lz4", "zstd"] as const;
export type CompressionCodec = (typeof COMPRESSION_CODECS)[number];

/** The allowed values of a topic's `compression.type`. The value `producer` keeps the codec of each record batch. */
export const TOPIC_COMPRESSION_TYPES = ["producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"] as const;
