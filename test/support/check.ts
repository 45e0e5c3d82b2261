#!/usr/bin/env node
/** Types and lint over one reading of the program, which is most of the time that either takes: `npm run check:types` and `check:lint` in one. */
import { ESLint } from "eslint";
import ts from "typescript";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { projectPath } from "./paths.ts";

const host = {
  getCurrentDirectory: () => PROJECT_ROOT,
  getCanonicalFileName: (name: string) => name,
  getNewLine: () => "\n",
};
const file = ts.readJsonConfigFile(projectPath("tsconfig.json"), (path) => ts.sys.readFile(path));
const { options, fileNames, errors } = ts.parseJsonSourceFileConfigFileContent(file, ts.sys, PROJECT_ROOT);
const program = ts.createProgram({ rootNames: fileNames, options, configFileParsingDiagnostics: errors });

const diagnostics = ts.getPreEmitDiagnostics(program);
console.log(ts.formatDiagnostics(diagnostics, host));

const eslint = new ESLint({
  cwd: PROJECT_ROOT,
  overrideConfig: {
    files: ["**/*.ts"],
    languageOptions: { parserOptions: { projectService: false, programs: [program] } },
  },
});
const results = await eslint.lintFiles(["."]);
const formatter = await eslint.loadFormatter("stylish");
console.log(await formatter.format(results));
const problems = results.reduce((sum, { errorCount, warningCount }) => sum + errorCount + warningCount, 0);
process.exitCode = diagnostics.length + problems > 0 ? 1 : 0;
