/**
 * A stub that replaces the Kafka library's schema registry client, which the agent does not use and which would pull in
 * more packages.
 */
export default {};
