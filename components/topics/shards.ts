export { shardTopics } from "../shared/shards.ts";
