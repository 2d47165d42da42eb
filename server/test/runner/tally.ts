/** Counts the results of a run, and writes its last lines. */

export class Tally {
  passed = 0
  readonly failed: string[] = []
  readonly skipped: string[] = []
  readonly retried: string[] = []

  /** Records a failure with the first six lines of its message. */
  fail(name: string, message = ''): void {
    const lines = message.trim().split('\n')
    const rest = lines.length > 6 ? [`… 另有 ${lines.length - 6} 行，见上文 / ${lines.length - 6} more lines above`] : []
    this.failed.push([name, ...lines.slice(0, 6), ...rest].join('\n    '))
  }

  /** Names all that did not simply pass, for readers who see only the end of the log. The last line is `N passed, N failed`. */
  format(): string {
    const section = (title: string, lines: string[]): string[] => (lines.length === 0 ? [] : [[title, ...lines].join('\n- ')])
    return [
      ...section('重试后通过 Passed only on retry:', this.retried),
      ...section('已跳过 Skipped:', this.skipped),
      ...section('未通过 Failed:', this.failed),
      `${this.passed} passed, ${this.failed.length} failed${this.skipped.length === 0 ? '' : `, ${this.skipped.length} skipped`}`,
    ].join('\n\n')
  }
}
