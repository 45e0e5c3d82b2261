/** The deploy library sets this variable to `true` for `--refresh`, because Pulumi does not tell a program about that flag. */
export const REFRESH_ENV = "KAFKA_PLATFORM_REFRESH";
