/** What a run prints while it works. */
import { DefaultReporter, type TestModule, type TestSpecification } from 'vitest/node'
import { ProgressLine } from '../../../bin/progressLine.mjs'
import { formatDuration } from './timings.ts'

/** Lists every file. */
export class FileReporter extends DefaultReporter {
  /** After a failed set-up, vitest's reporter would say that no test files were found. */
  override onTestRunEnd(...result: Parameters<DefaultReporter['onTestRunEnd']>): void {
    if (result[0].length > 0) super.onTestRunEnd(...result)
  }
}

/** Shows a progress line, and lists only the files that fail. Vitest's own summaries would count the tests outside the main paths as skipped. */
export class ProgressReporter extends FileReporter {
  readonly #progress = new ProgressLine()
  readonly #label: string
  #isSettingUp = true
  #total = 0
  #finished = 0
  #failed = 0

  constructor(label: string) {
    super({ silent: 'passed-only', summary: false, isTTY: false })
    this.#label = label
  }

  override onTestModuleQueued(module: TestModule): void {
    super.onTestModuleQueued(module)
    this.#isSettingUp = false
  }

  override onTestRunStart(files: readonly TestSpecification[]): void {
    super.onTestRunStart(files)
    this.#total = files.length
    this.#progress.show(() => this.#describeProgress() + (this.#isSettingUp ? ', 正在准备 setting up' : ''))
  }

  protected override printTestModule(module: TestModule): void {
    this.#finished += 1
    if (module.state() !== 'failed') return
    this.#failed += 1
    this.#progress.print(`✗ [${module.project.name}] ${module.relativeModuleId}`)
    // The details follow at the end of the run.
    for (const { message } of module.errors()) this.#progress.print(`    ${message.split('\n')[0]}`)
    for (const test of module.children.allTests('failed'))
      this.#progress.print(`    ${test.fullName}: ${test.result().errors?.[0]?.message.split('\n')[0]}`)
  }

  override reportTestSummary(): void {
    this.log(`${this.#failed === 0 ? '✓' : '✗'} ${this.#describeProgress()}`)
  }

  #describeProgress(): string {
    const failed = this.#failed === 0 ? '' : `, ${this.#failed} 未通过 failing`
    return `${formatDuration(performance.now())}  ${this.#label} ${this.#finished}/${this.#total} 个文件 files${failed}`
  }

  override onTestRunEnd(...result: Parameters<DefaultReporter['onTestRunEnd']>): void {
    this.#progress.hide()
    super.onTestRunEnd(...result)
  }
}
