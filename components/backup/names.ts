/** The names of the backup's pods and Kafka users. */

export const BACKUP_APP = "kafka-backup";
/** The Kafka user is `kafka-platform-backup`, because many clusters already have a user named `kafka-backup`. */
export const BACKUP_USER = "platform-backup";
/** The user that reads the archived topics. It has no other permissions. */
export const ARCHIVE_USER = "platform-archive";
/** The user that reads the archived topics and restores a sample of them into a temporary topic. */
export const RESTORE_DRILL_USER = "platform-drill";
