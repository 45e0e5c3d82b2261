/** The former place of the progress display, which the commands still import. */
export { startProgressDisplay } from "../progress/liveProgress.ts";
