// check-types.js FILE… - checks the types of scripts as `tsc --checkJs --strict` does, but reports
// nothing about the files that they import, which may be older than this check.
import { fileURLToPath } from 'node:url';
import ts from 'typescript';

const files = process.argv.slice(2);
const program = ts.createProgram(files, {
  allowJs: true,
  checkJs: true,
  noEmit: true,
  strict: true,
  target: ts.ScriptTarget.ES2022,
  module: ts.ModuleKind.Preserve,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  types: ['node'],
  typeRoots: [fileURLToPath(new URL('node_modules/@types', import.meta.url))],
});
const errors = ts.sortAndDeduplicateDiagnostics(
  files.flatMap(file => ts.getPreEmitDiagnostics(program, program.getSourceFile(file)))
);

process.stdout.write(ts.formatDiagnostics(errors, ts.createCompilerHost({})));
process.exitCode = Number(errors.length > 0);
