/** What a run prints while it works. */
import { DefaultReporter, type TestModule, type TestSpecification } from 'vitest/node'
import { formatDuration } from './timings.ts'

/** Lists every file. */
export class FileReporter extends DefaultReporter {
  /** After a failed set-up, vitest's reporter would say that no test files were found. */
  override onTestRunEnd(...result: Parameters<DefaultReporter['onTestRunEnd']>): void {
    if (result[0].length > 0) super.onTestRunEnd(...result)
  }
}

const progressMilliseconds = process.env['CI'] === 'true' ? 60_000 : 15_000

/** Lists only the files that fail. A terminal shows vitest's live summary, and a log gets a line of progress at intervals. */
export class ProgressReporter extends FileReporter {
  #total = 0
  #finished = 0
  #failed = 0
  #timer: NodeJS.Timeout | undefined

  override onTestRunStart(files: readonly TestSpecification[]): void {
    super.onTestRunStart(files)
    this.#total = files.length
    if (!this.isTTY) this.#timer = setInterval(() => this.#printProgress(), progressMilliseconds).unref()
  }

  protected override printTestModule(module: TestModule): void {
    this.#finished += 1
    if (module.state() !== 'failed') return
    this.#failed += 1
    this.log(`✗ [${module.project.name}] ${module.relativeModuleId}`)
    // The details follow at the end of the run.
    for (const { message } of module.errors()) this.log(`    ${message.split('\n')[0]}`)
    for (const test of module.children.allTests('failed'))
      this.log(`    ${test.fullName}: ${test.result().errors?.[0]?.message.split('\n')[0]}`)
  }

  /** Vitest would count the tests outside the main paths as skipped. The runner prints its own count. */
  override reportTestSummary(): void {
    this.#printProgress()
  }

  #printProgress(): void {
    const failed = this.#failed === 0 ? '' : `, ${this.#failed} 未通过 failing`
    this.log(`${formatDuration(performance.now())}  ${this.#finished}/${this.#total} 个文件 files${failed}`)
  }

  override onTestRunEnd(...result: Parameters<DefaultReporter['onTestRunEnd']>): void {
    clearInterval(this.#timer)
    super.onTestRunEnd(...result)
  }
}
