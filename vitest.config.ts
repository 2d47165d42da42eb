import { defineConfig } from 'vitest/config'

const outside = ['**/node_modules/**', '**/dist/**', '**/.data/**']
const postgres = './server/test/postgres.setup.ts'
const properties = './server/test/properties.setup.ts'
const clock = './server/test/clock.setup.ts'
/** Half of a test is PostgreSQL's, and half of a story the browser's: with two at a time, two processors are idle a seventh of the time. */
const maxWorkers = 3
/** Files share what they import; to read the whole house anew for each took a quarter of the time. Each has its own database all the same. */
const isolate = false

/** How long is asked again whether something has happened: a machine that others use too stands still for seconds at times. */
const patient = { poll: { timeout: 90_000 } }

/** What `npm run check` asks of the whole house without a database: doors, words, tables, the interface. */
const gates = [
  'server/test/{architecture,docs,forbidden,translationLoading}.test.ts',
  'server/test/compatibility/*.test.ts',
  'contract/{openapi,vocabulary}.test.ts',
  'web/shared/{styles,i18n/translations}.test.ts',
]

/** What the issues ask to see from end to end, and the weight of the first visit. Everything else in a browser is `pages` (docs/adr/0033). */
const stories = ['web/e2e/{story,border-village,floating-member,snap-and-report,station,video,bundle,go-live}.test.ts']

/** Needs a spreadsheet program, and neither database nor pages. */
const office = ['server/modules/intranet/cadres/form/office.test.ts']

/** Long, and about processes, chance or who may ask rather than about SQL: they are not repeated on a second PostgreSQL. */
const onlyOnce = [
  'server/{main,postgres,station/station,test/access,test/membershipSimulation}.test.ts',
  'server/modules/*/*/{histories,protocol}.test.ts',
]

/** What CI repeats on the oldest supported PostgreSQL: migrations, upgrades, and a sample of the SQL of the main jobs. */
const smoke = [
  'server/platform/*/{migrate,roles,projections,database}.test.ts',
  'server/test/upgrade/*.test.ts',
  'server/test/{placement,province}.test.ts',
  'server/modules/*/{members/members,meetings/meetings,cases/cases,reports/reports,services/services,overview/overview}.test.ts',
  'server/modules/*/{imports,sms,setup,holidays}/{imports,sms,setup,holidays}.test.ts',
]

const onServer = {
  include: ['server/**/*.test.ts'],
  exclude: [...outside, ...gates, ...office],
  globalSetup: [postgres],
  setupFiles: [clock, properties],
  // Long enough for a machine that others use too; nothing here waits for a time.
  testTimeout: 60_000,
  hookTimeout: 120_000,
  expect: patient,
  isolate,
  maxWorkers,
}

const inBrowser = {
  globalSetup: [postgres, './web/e2e/demo.setup.ts'],
  setupFiles: [clock],
  testTimeout: 120_000,
  hookTimeout: 180_000,
  expect: patient,
  // A list that should be empty is printed with what it holds.
  chaiConfig: { truncateThreshold: 0 },
  // A story that failed is told once more on CI, where a machine may stand still for a moment; what is wrong fails twice.
  retry: process.env['CI'] === 'true' ? 1 : 0,
  isolate,
  maxWorkers,
  sequence: { groupOrder: 1 },
}

/** `gates` and `pure` need nothing, `server` a PostgreSQL, `stories` and `pages` a PostgreSQL and a browser; each brings its own. */
export default defineConfig({
  test: {
    projects: [
      { test: { name: 'gates', include: gates, testTimeout: 60_000, isolate, maxWorkers } },
      {
        test: {
          name: 'pure',
          include: [
            'rules/**/*.test.ts',
            'procedures/**/*.test.ts',
            'pass/**/*.test.ts',
            'witness/**/*.test.ts',
            'contract/**/*.test.ts',
            'web/**/*.test.{ts,tsx}',
          ],
          exclude: [...outside, ...gates, 'web/e2e/**'],
          setupFiles: [properties],
          // Its files name each other without their endings, which Node does not follow.
          server: { deps: { inline: ['@ldclabs/cose-ts'] } },
          maxWorkers,
        },
      },
      { test: { name: 'server', ...onServer } },
      { test: { name: 'second', ...onServer, exclude: [...onServer.exclude, ...onlyOnce] } },
      { test: { name: 'smoke', ...onServer, include: smoke } },
      { test: { name: 'stories', include: stories, ...inBrowser } },
      { test: { name: 'browser-smoke', include: ['web/e2e/story.test.ts'], ...inBrowser } },
      // Needs Debian's `janus`, and neither database nor pages.
      { test: { name: 'janus', include: ['web/e2e/video.test.ts'], ...inBrowser, globalSetup: [], env: { ENGINE: 'janus' } } },
      { test: { name: 'office', include: office, testTimeout: 120_000 } },
      // Both of them, on one demo.
      { test: { name: 'browser', include: ['web/e2e/**/*.test.ts'], exclude: outside, ...inBrowser } },
      { test: { name: 'pages', include: ['web/e2e/**/*.test.ts'], exclude: [...outside, ...stories], ...inBrowser } },
    ],
  },
})
