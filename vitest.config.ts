/** The path of a test file decides its project. CONTRIBUTING.md explains the suffixes, and server/test/run.ts chooses the projects. */
import { defineConfig, type TestProjectInlineConfiguration } from 'vitest/config'
import { PrioritySequencer } from './server/test/runner/sequencer.ts'
import { defaultStart, calendarStarts } from './server/test/harness/testClock.ts'
import { listMainPathFiles, mainPathTag } from './server/test/runner/mainPaths.ts'

type Options = NonNullable<TestProjectInlineConfiguration['test']>

const setup = (name: string): string => `./server/test/harness/${name}.setup.ts`
const withSuffix = (...suffixes: string[]): string[] => suffixes.map((suffix) => `**/*.${suffix}.test.ts`)

const staticTests = ['server/test/{static,compatibility}/*.test.ts', ...withSuffix('static')]
const provinceTests = withSuffix('province', 'history')
const browserTests = 'web/e2e/**/*.test.ts'
const packageTest = 'deploy/package.test.ts'
const mainPathTests = listMainPathFiles().map(({ path }) => path)
/** These modules count by the day. */
const midnightTests = mainPathTests.filter((path) => /\/(meetings|decisions|duties|dues|overview|stations|roster|harness)\//.test(path))

const unit: Options = {
  provide: { clockStart: defaultStart },
  setupFiles: [setup('watchdog'), setup('clock'), setup('properties')],
  // Timeouts are generous, because a shared machine can stall for seconds. The watchdog ends a hung test sooner.
  testTimeout: 120_000,
  hookTimeout: 300_000,
  // Test files share their imports, because loading the app for each file is slow. Each file still starts on an empty database.
  isolate: false,
  // Tests often wait for PostgreSQL or a page, so two workers would leave two cores partly idle.
  maxWorkers: 3,
}

/** Node imports the code itself, as in production. That is faster than transforming it with Vite. */
const native: Options = {
  ...unit,
  setupFiles: [setup('resolveCache'), setup('watchdog'), setup('clock'), setup('properties')],
  experimental: { viteModuleRunner: false, nodeLoader: false },
}

/** These never wait, so a third worker would only import the contract once more. Vitest needs a group for each number of workers. */
const staticCheck: Options = { ...native, maxWorkers: 2, sequence: { groupOrder: 3 } }

const onServer: Options = {
  ...native,
  globalSetup: [setup('postgres')],
  expect: { poll: { timeout: 90_000 } },
}

const mainPathsAt = (clockStart: string): Options & { testNamePattern: RegExp } => ({
  ...onServer,
  testNamePattern: mainPathTag,
  provide: { clockStart },
})

/** Vite transforms only the pages. */
const inDom: Options = {
  ...onServer,
  experimental: {},
  server: { deps: { external: [/^(?!.*\/web\/(console|mobile|screen|shared|test)\/).*(?<!\.setup)\.ts$/] } },
  globalSetup: [setup('tours')],
  setupFiles: [setup('resolveCache'), setup('watchdog'), setup('clock'), './web/test/dom.setup.ts'],
}

const inBrowser: Options = {
  ...onServer,
  globalSetup: ['./web/e2e/demo.setup.ts'],
  setupFiles: [setup('resolveCache'), setup('watchdog'), './web/e2e/waitForDemo.setup.ts', setup('clock')],
  testTimeout: 600_000,
  sequence: { groupOrder: 1 },
  // Print the whole list when it should have been empty.
  chaiConfig: { truncateThreshold: 0 },
  // CI retries once, in case the machine stalled. The summary names each test that needed it.
  retry: process.env['CI'] === 'true' ? 1 : 0,
}

const withoutDemo: Options = { ...inBrowser, maxWorkers: 2, globalSetup: [], setupFiles: [setup('watchdog'), setup('clock')] }

const project = (name: string, options: Options, include: string[], exclude: string[] = []): TestProjectInlineConfiguration => ({
  // Vite warns about each source map of a package that ships without its sources.
  logLevel: 'error',
  test: { ...options, name, include, exclude: ['**/node_modules/**', '**/dist/**', '**/.*/**', ...exclude] },
})

export default defineConfig({
  test: {
    sequence: { sequencer: PrioritySequencer },
    projects: [
      project('gates', staticCheck, staticTests, withSuffix('slow')),
      project('slow-gates', staticCheck, ['server/test/{static,compatibility}/*.slow.test.ts']),
      // This package imports its files without extensions, which Node cannot resolve.
      project(
        'pure',
        { ...unit, server: { deps: { inline: ['@ldclabs/cose-ts'] } } },
        ['**/*.test.ts'],
        ['server/**', browserTests, packageTest, ...staticTests, ...withSuffix('slow')],
      ),
      project('component', inDom, ['web/**/*.test.tsx']),
      project('server', onServer, ['server/**/*.test.ts'], [...staticTests, ...provinceTests, ...withSuffix('slow', 'office')]),
      project('slow', onServer, withSuffix('slow'), staticTests),
      project('office', unit, withSuffix('office')),
      project('browser', inBrowser, [browserTests], [...provinceTests, ...withSuffix('realtime')]),
      project('province', { ...inBrowser, globalSetup: ['./web/e2e/province.setup.ts'] }, provinceTests),
      // Real-time audio and video fail on an overloaded machine, so they run after all others.
      project('video', { ...withoutDemo, sequence: { groupOrder: 2 } }, withSuffix('realtime')),
      // Needs the npm registry.
      project('package', { testTimeout: 1_200_000, hookTimeout: 600_000 }, [packageTest]),

      // These repeat files of the projects above.
      project('browser-smoke', { ...inBrowser, sequence: {} }, ['web/e2e/*.smoke.test.ts']),
      project('main', mainPathsAt(defaultStart), mainPathTests),
      // There it is still 2 January, which shows code that takes the machine's date for China's.
      project('january', { ...mainPathsAt(calendarStarts.january), env: { TZ: 'America/Los_Angeles' } }, mainPathTests),
      project('midnight', mainPathsAt(calendarStarts.midnight), midnightTests),
      project('smoke', onServer, ['server/**/*.smoke.test.ts', 'server/test/{upgrade,schema}/*.test.ts']),
      project('janus', { ...withoutDemo, env: { ENGINE: 'janus' } }, withSuffix('realtime')),
      project('navigation', { ...inBrowser, globalSetup: ['./web/e2e/province.setup.ts'], env: { NAVIGATION: 'full' } }, [
        'web/e2e/navigation.*.test.ts',
      ]),
    ],
  },
})
