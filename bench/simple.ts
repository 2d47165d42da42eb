/** Benchmarks simple writes and reads on the real server against the same SQL in the baseline server. */
import { callerColumns } from './callers.ts'
import { type LoadGenerator, buildRequest } from './load.ts'
import { compareWithBaseline, type Comparison, type ComparisonOptions } from './comparison.ts'
import type { RunningServer } from './server.ts'

const memberHeaders = { cookie: `yigongli=${callerColumns.token}`, 'x-device-id': callerColumns.member }
const secretaryHeaders = { cookie: `yigongli=${callerColumns.secretaryToken}`, 'x-device-id': callerColumns.secretaryDevice }
const planned = { title: '主题党日', mode: 'ONSITE', plannedStart: '2026-03-02T01:00:00.000Z' }
const gathering = `00000000-0000-7000-9{r}-${callerColumns.own}`
const segment = `00000000-0000-7000-a{r}-${callerColumns.own}`
const choices = { muted: ['meetings.leave'], digest: true }

export const planTemplate = buildRequest(
  'PUT',
  `/api/organisations/${callerColumns.organisation}/gatherings/${gathering}`,
  secretaryHeaders,
  {
    ...planned,
    segments: [{ id: segment, kind: 'THEME_DAY' }],
  },
)
const baselinePlanPath = `${callerColumns.county}/${gathering}/${callerColumns.organisation}/${callerColumns.path}/${callerColumns.secretaryDevice}`

/** Each operation with its request to the real server and to the baseline. */
const operations: [name: string, ours: string, bare: string][] = [
  [
    'write: mark a notification as read',
    buildRequest('PUT', `/api/me/notifications/${callerColumns.notification}/read`, memberHeaders),
    buildRequest('PUT', `/read/${callerColumns.member}/${callerColumns.notification}`),
  ],
  [
    'write: save notification settings',
    buildRequest('PUT', '/api/me/notification-choices', memberHeaders, choices),
    buildRequest('PUT', `/choices/${callerColumns.member}`, {}, choices),
  ],
  [
    'write: plan a gathering, against the same statements one by one',
    planTemplate,
    buildRequest('PUT', `/gathering-alike/${baselinePlanPath}`, {}, { ...planned, segment, kind: 'THEME_DAY' }),
  ],
  [
    'write: plan a gathering, against its inserts alone in one statement',
    planTemplate,
    buildRequest('PUT', `/gathering/${baselinePlanPath}`, {}, { ...planned, segment, kind: 'THEME_DAY' }),
  ],
  [
    'read: one organisation',
    buildRequest('GET', `/api/organisations/${callerColumns.organisation}`, secretaryHeaders),
    buildRequest('GET', `/organisation/${callerColumns.organisation}`),
  ],
  [
    'read: my notifications',
    buildRequest('GET', '/api/me/notifications', memberHeaders),
    buildRequest('GET', `/notifications/${callerColumns.member}`),
  ],
]

export async function measureSimple(
  generator: LoadGenerator,
  servers: { ours: RunningServer; bare: RunningServer },
  options: ComparisonOptions,
): Promise<[name: string, Comparison][]> {
  const measured: [string, Comparison][] = []
  for (const [name, ours, bare] of operations) {
    // Gathering ids are derived from the round. A random round avoids the ids of earlier runs on a reused database.
    const round = Math.floor(Math.random() * 2000)
    measured.push([
      name,
      await compareWithBaseline(
        generator,
        { server: servers.ours, template: ours, round },
        { server: servers.bare, template: bare, round: round + 2000 },
        options,
      ),
    ])
  }
  return measured
}
