import { defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'

const ignored = ['**/node_modules/**', '**/dist/**', '**/.data/**']
const postgres = './server/test/harness/postgres.setup.ts'
const properties = './server/test/harness/properties.setup.ts'
const clock = './server/test/harness/clock.setup.ts'
/** Tests often wait for PostgreSQL or the browser, so two workers would leave two cores partly idle. */
const maxWorkers = 3
/** Test files share their imports, because loading the app for each file is slow. Each file still has its own database. */
const isolate = false
/** Node imports the server's code itself, as in production. That is faster than transforming it with Vite. */
const experimental = { viteModuleRunner: false, nodeLoader: false }

/** Timeouts are generous, because a shared machine can stall for seconds. */
const polling = { poll: { timeout: 90_000 } }

/** The tests of `npm run check`. They need no database. */
const staticTests = [
  'server/test/static/*.test.ts',
  'server/test/compatibility/*.test.ts',
  '**/*.static.test.ts',
]

/** The main user stories and the size of the first visit. The other browser tests are the project `pages` (docs/adr/0033). */
const stories = ['web/e2e/{story,border-village,floating-member,snap-and-report,station,video,bundle,go-live}.test.ts']

/** Need LibreOffice, and neither database nor pages. */
const office = ['server/modules/intranet/cadres/form/form.office.test.ts', 'server/modules/party-life/study/documents/slides.office.test.ts']

/** Server tests that read the seeded demo. They run in the browser projects, whose global setup seeds it once. */
const demoTest = 'server/modules/party-life/meetings/demo.province.test.ts'
const demoTests = [demoTest, 'server/seed.history.test.ts', 'server/modules/data/analytics/sourceComparison.history.test.ts']

/** Real-time audio and video fail on an overloaded machine, so this file runs after all others. */
const videoTest = 'web/e2e/video.realtime.test.ts'

/**
 * Browser tests that would take CI past its 45 minutes (docs/adr/0033). `LONG_TESTS=skip` leaves them out, and `--long` runs only them.
 * Add a file here if it takes more than half a minute alone.
 */
const longBrowserTests = [
  'web/e2e/{analytics,command,concurrentEdits,counter,documents,mainProcedures,media,members-life,navigation,offlineTransfer}.test.ts',
  'web/e2e/{personnel,posts,remote-assessment,reviews,screen,sms,subsidy,training,usability}.test.ts',
  'server/modules/data/analytics/sourceComparison.history.test.ts',
]
const skippedTests = process.env['LONG_TESTS'] === 'skip' ? longBrowserTests : []

/** Long tests of processes, simulations and access. They say little about SQL, so `--integration` skips them. */
const longTests = [
  'server/{demo,main,postgres,station/station,test/access,test/membershipSimulation}.test.ts',
  'server/modules/*/*/{simulation,protocol}.test.ts',
]

/** What CI repeats on the oldest supported PostgreSQL: migrations, upgrades, and a sample of the SQL of the main jobs. */
const smoke = [
  'server/platform/*/{migrate,roles,projections,database}.test.ts',
  'server/test/upgrade/*.test.ts',
  'server/test/{tableDefinitions,province}.test.ts',
  'server/modules/*/{members/members,meetings/meetings,cases/cases,reports/reports,services/services,overview/overview}.test.ts',
  'server/modules/*/{imports,sms,setup,holidays}/{imports,sms,setup,holidays}.test.ts',
]

const onServer = {
  include: ['server/**/*.test.ts'],
  exclude: [...ignored, ...staticTests, ...office, ...demoTests],
  globalSetup: [postgres],
  setupFiles: [clock, properties],
  experimental,
  testTimeout: 60_000,
  hookTimeout: 120_000,
  expect: polling,
  isolate,
  maxWorkers,
}

const inBrowser = {
  globalSetup: [postgres, './web/e2e/demo.setup.ts'],
  setupFiles: [clock],
  testTimeout: 600_000,
  hookTimeout: 300_000,
  expect: polling,
  // Print the whole list when it should have been empty.
  chaiConfig: { truncateThreshold: 0 },
  // CI retries once, in case the machine stalled.
  retry: process.env['CI'] === 'true' ? 1 : 0,
  isolate,
  maxWorkers,
  experimental,
}

const slowest =
  /\/(navigation|demoHistory|remote-assessment|mainProcedures|mobile|two-zones|go-live|snap-and-report|transcoding|restore|members-life|console|fuzz|upgrade|access|main|secrecy)\.test/
const projectOrder = ['browser', 'browser-smoke', 'server', 'gates', 'pure']

/** Starts the slowest projects and files first, so that a run does not end with one long file and an idle core. */
class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ project, moduleId }: TestSpecification): number =>
      projectOrder.indexOf(project.name) * 2 + (slowest.test(moduleId) ? 0 : 1)
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b))
  }
}

/** `gates` (static checks) and `pure` (unit tests) need no services. The other projects start their own PostgreSQL and browser. */
export default defineConfig({
  test: {
    sequence: { sequencer: SlowestFirst },
    projects: [
      { test: { name: 'gates', include: staticTests, experimental, testTimeout: 60_000, isolate, maxWorkers } },
      {
        test: {
          name: 'pure',
          include: [
            'rules/**/*.test.ts',
            'procedures/**/*.test.ts',
            'pass/**/*.test.ts',
            'witness/**/*.test.ts',
            'contract/**/*.test.ts',
            'deploy/cluster/*.test.ts',
            'web/**/*.test.{ts,tsx}',
          ],
          exclude: [...ignored, ...staticTests, 'web/e2e/**'],
          setupFiles: [properties],
          // This package imports its files without extensions, which Node cannot resolve.
          server: { deps: { inline: ['@ldclabs/cose-ts'] } },
          testTimeout: 60_000,
          isolate,
          maxWorkers,
        },
      },
      { test: { name: 'server', ...onServer } },
      { test: { name: 'second', ...onServer, exclude: [...onServer.exclude, ...longTests] } },
      { test: { name: 'smoke', ...onServer, include: smoke } },
      { test: { name: 'stories', include: stories, ...inBrowser } },
      { test: { name: 'browser-smoke', include: ['web/e2e/story.smoke.test.ts', demoTest], ...inBrowser } },
      // Needs Debian's `janus`, and neither database nor pages.
      { test: { name: 'janus', include: [videoTest], ...inBrowser, globalSetup: [], env: { ENGINE: 'janus' } } },
      // Needs the npm registry.
      { test: { name: 'package', include: ['deploy/package.test.ts'], testTimeout: 1_200_000, hookTimeout: 600_000 } },
      { test: { name: 'office', include: office, testTimeout: 120_000 } },
      { test: { name: 'video', include: [videoTest], ...inBrowser, globalSetup: [], sequence: { groupOrder: 1 } } },
      { test: { name: 'long', include: longBrowserTests, ...inBrowser } },
      // The other browser tests and the tests of the demo together, sharing one demo database.
      {
        test: {
          name: 'browser',
          include: ['web/e2e/**/*.test.ts', ...demoTests],
          exclude: [...ignored, videoTest, ...skippedTests],
          ...inBrowser,
        },
      },
      { test: { name: 'pages', include: ['web/e2e/**/*.test.ts'], exclude: [...ignored, ...stories], ...inBrowser } },
    ],
  },
})
