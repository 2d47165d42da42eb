/** Runs projects of vitest.config.ts in the current folder, and counts their results. */
import { relative } from 'node:path'
import { createVitest, type TestModule } from 'vitest/node'
import { isStory, type Priorities } from './sequencer.ts'
import type { Tally } from './tally.ts'
import { FileReporter, ProgressReporter } from './reporters.ts'

export interface RunOptions {
  projects: string[]
  /** Parts of paths; empty runs all files. */
  filters?: string[]
  priorities?: Priorities
  /** Epoch milliseconds of the real clock. Stories that have not finished by then count as skipped, and other tests as failed. */
  deadline?: number
  /** With it, the run prints a progress line and failures, and not the files that pass or their output. */
  progressLabel?: string
  /** Called with the name of its project when a file starts. */
  onFileStart?: (project: string) => void
}

const messagesOf = (errors: readonly { message: string }[] = []): string => errors.map(({ message }) => message).join('\n')

/** Node names the file and line of a syntax error only in the first line of its stack. */
const describeError = ({ message, stack = '' }: Error): string => [/^\S+:\d+$/m.exec(stack)?.[0] ?? [], message].flat().join(' ')

function countTests(path: string, module: TestModule, tally: Tally): void {
  for (const suite of [module, ...module.children.allSuites()]) if (suite.errors().length > 0) tally.fail(path, messagesOf(suite.errors()))
  for (const test of module.children.allTests()) {
    // The project runs only a part of the file.
    if (module.project.config.testNamePattern?.test(test.fullName) === false) continue
    const name = `${path} > ${test.fullName}`
    const { state, errors } = test.result()
    if (state === 'passed') tally.passed += 1
    else if (state === 'failed') tally.fail(name, messagesOf(errors))
    else tally.skipped.push(name)
    if (test.diagnostic()?.flaky === true) tally.retried.push(`${name}: ${messagesOf(errors).split('\n').slice(0, 3).join(' ')}`)
  }
}

/** @returns the files that finished */
export async function runTests(
  { projects, filters, priorities, deadline, progressLabel, onFileStart }: RunOptions,
  tally: Tally,
): Promise<TestModule[]> {
  const finished = new Set<TestModule>()
  const failing = new Set<TestModule>()
  let isLate = false
  let timer: NodeJS.Timeout | undefined
  let errorsInTime: unknown[] | undefined
  const vitest = await createVitest('test', {
    watch: false,
    project: projects,
    reporters: [
      progressLabel === undefined ? new FileReporter() : new ProgressReporter(progressLabel),
      {
        onTestModuleQueued({ project }) {
          onFileStart?.(project.name)
          // A run can only be cancelled once it has begun.
          if (deadline !== undefined) timer ??= setTimeout(cancel, Math.max(0, deadline - performance.timeOrigin - performance.now()))
        },
        onTestCaseResult: (test) => void (!isLate && !test.ok() && failing.add(test.module)),
        onTestModuleEnd: (module) => void (!isLate && finished.add(module)),
      },
    ],
  })
  const cancel = (): void => {
    isLate = true
    errorsInTime ??= vitest.state.getUnhandledErrors()
    void vitest.cancelCurrentRun('keyboard-input')
    // A worker that is still starting misses the request. Repeating it ends the workers by force.
    timer = setTimeout(cancel, 5000)
  }
  try {
    const files = await vitest.globTestSpecifications(filters)
    if (files.length === 0) return []
    // Global set-ups run in this order. That of the stories builds the pages while the database is migrated and seeded.
    files.sort((a, b) => Number(b.project.name.startsWith('browser')) - Number(a.project.name.startsWith('browser')))
    vitest.provide('priorities', priorities)
    await vitest.standalone()
    const { unhandledErrors } = await vitest.runTestSpecifications(files, true)
    for (const { testModule, moduleId, project } of files) {
      const path = `[${project.name}] ${relative('.', moduleId)}`
      if (testModule !== undefined && (finished.has(testModule) || failing.has(testModule))) countTests(path, testModule, tally)
      else if (isLate && isStory(moduleId)) tally.skipped.push(`${path}: not reached before the deadline`)
      else tally.fail(path, isLate ? 'not reached before the deadline' : 'its worker hung or crashed; see above')
    }
    // A cancelled story loses its browser in mid-step, and those errors mean nothing.
    for (const error of errorsInTime ?? unhandledErrors) tally.fail('an error outside any test', (error as Error).message)
  } catch (error) {
    console.error(error)
    tally.fail('the set-up', describeError(error as Error))
  } finally {
    clearTimeout(timer)
    await vitest.close()
  }
  return [...finished]
}

/** The files that `runTests` would run, relative to the current folder. */
export async function listTestFiles({ projects, filters }: RunOptions): Promise<string[]> {
  if (projects.length === 0) return []
  const vitest = await createVitest('test', { watch: false, project: projects })
  const files = await vitest.globTestSpecifications(filters).finally(() => vitest.close())
  return files.map(({ moduleId }) => relative('.', moduleId)).sort()
}
