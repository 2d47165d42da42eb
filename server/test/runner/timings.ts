/** Reports where each test file spends its time. */
import { mkdirSync, writeFileSync } from 'node:fs'
import type { TestModule } from 'vitest/node'

const file = 'test-results/timings.txt'

/** Milliseconds of imports, of set-up and teardown hooks around the file's tests, and of the tests. */
function measure(module: TestModule): [imports: number, hooks: number, tests: number] {
  const { setupDuration, collectDuration, duration } = module.diagnostic()
  const tests = [...module.children.allTests()].reduce((sum, test) => sum + (test.diagnostic()?.duration ?? 0), 0)
  return [setupDuration + collectDuration, duration - tests, tests]
}

/** Prints the slowest files, and writes all to a file. */
export function reportTimings(modules: readonly TestModule[], printedCount: number): void {
  if (modules.length === 0) return
  const row = (cells: string[], name: string): string => `${cells.map((cell) => cell.padStart(8)).join('')}  ${name}`
  const lines = [
    row(['imports', 'hooks', 'tests'], 'seconds'),
    ...modules
      .toSorted((a, b) => b.diagnostic().duration - a.diagnostic().duration)
      .map((module) =>
        row(
          measure(module).map((milliseconds) => (milliseconds / 1000).toFixed(1)),
          `[${module.project.name}] ${module.relativeModuleId}`,
        ),
      ),
  ]
  mkdirSync('test-results', { recursive: true })
  writeFileSync(file, `${lines.join('\n')}\n`)
  if (printedCount > 0) console.log([`最慢的文件 Slowest files (all are in ${file}):`, ...lines.slice(0, printedCount + 1)].join('\n'))
}

/** @returns minutes and seconds, such as `12:05` */
export function formatDuration(milliseconds: number): string {
  const seconds = Math.round(milliseconds / 1000)
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}
