/** Until deploy/plan/planTarget.ts uses stacks/apiServer/client.ts. */
export { retried as ask } from "../../stacks/apiServer/retry.ts";
