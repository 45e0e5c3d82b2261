#!/usr/bin/env node
/** Earlier releases documented running this file by its path. It behaves like `kafka-platform deploy`. */
import { runCommandLine } from "../../cli/main.ts";

await runCommandLine(["deploy", ...process.argv.slice(2)]);
