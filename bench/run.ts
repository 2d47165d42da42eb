/**
 * `npm run bench -- NAME [arguments]` runs one of benchmarks.ts, and `npm run bench -- --list` lists them.
 * Without a name, it runs the main benchmark, whose options are in main.ts.
 */
import { benchmarks } from './benchmarks.ts'

const nameWidth = Math.max(...benchmarks.map(({ name }) => name.length))
const list = benchmarks.map(({ name, summary }) => `${name.padEnd(nameWidth)}  ${summary}`).join('\n')

const firstArgument = process.argv[2]
const benchmark = benchmarks.find(({ name }) => name === firstArgument)

if (benchmark !== undefined) {
  // The benchmark reads its own arguments from process.argv, so remove its name.
  process.argv.splice(2, 1)
  await import(`./${benchmark.file}`)
} else if (firstArgument === '--list') {
  console.log(list)
} else if (firstArgument === undefined || firstArgument.startsWith('-')) {
  await import('./main.ts')
} else {
  console.error(`Unknown benchmark "${firstArgument}". Choose one of:\n${list}`)
  process.exitCode = 2
}
