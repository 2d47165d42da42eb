/**
 * `npm run bench -- questions`: asks a running demo the labelled questions, and classes each first result. Wait for the demo's history.
 * It lists the misses of the tuning sets only. Targets: 90 % right in `heldOut`; 85 % right and under 1 % misleading in `faqHeldOut`.
 *   --port <n>    default: 8080
 *   --set <name>  tuning (default), heldOut, faqTuning, faqHeldOut or spokenTuning; do not tune on a held-out set
 *   --held-out    the same as --set heldOut
 */
import { randomUUID } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { putKnowledgeDocument, putKnowledgeWithdrawal } from '#contract/administration/knowledge'
import { search, type SearchItem } from '#contract/data/search'
import { requestCode, signIn } from '#contract/portal/identity'
import type { ReturnsOf } from '#contract/operation'
import { call, send } from '../api.ts'
import type { Headers } from '../installation.ts'
import { formatTable } from '../table.ts'
import { hasExpected, type Outcome, outcomeOf, outcomes } from './outcome.ts'
import { questionSets, readQuestions } from './questions.ts'

const { values } = parseArgs({
  options: {
    port: { type: 'string', default: '8080' },
    set: { type: 'string', default: 'tuning' },
    'held-out': { type: 'boolean', default: false },
  },
})
const set = values['held-out'] ? 'heldOut' : questionSets.find((name) => name === values.set)
if (set === undefined) throw new Error(`--set must be one of ${questionSets.join(', ')}`)
const server = { port: Number(values.port) }

async function signInAs(phone: string, role?: string): Promise<Headers> {
  const deviceId = randomUUID()
  const { demoCode } = await call(server, {}, requestCode, { params: {}, body: { phone } })
  const response = await send(server, {}, signIn, { params: {}, body: { phone, code: demoCode, deviceId } })
  if (!response.ok) throw new Error(`The demo user ${phone} cannot sign in: ${await response.text()}`)
  const post = ((await response.json()) as ReturnsOf<typeof signIn>).posts.find((each) => each.role === role)
  const cookie = response.headers.getSetCookie().map((header) => header.split(';')[0])
  return { cookie: cookie.join('; '), 'x-device-id': deviceId, ...(post && { 'x-post': post.id }) }
}

/** Publishes a file with a title and one article a line. @returns the document's id */
async function publish(headers: Headers, file: string): Promise<string> {
  const [title = '', ...lines] = readFileSync(file, 'utf8').trim().split(/\n+/)
  const articles = lines.map((line) => line.split('　')).map(([label = '', text = '']) => ({ label, text }))
  const documentId = randomUUID()
  const body = { kind: 'DOCUMENT', title, audience: 'STAFF', effectiveFrom: '2026-05-01', articles } as const
  await call(server, headers, putKnowledgeDocument, { params: { documentId }, body })
  return documentId
}

/** Waits while a figure is being built, as the search box does. */
async function findFirst(headers: Headers, query: Record<string, string>): Promise<SearchItem | undefined> {
  const [item] = (await call(server, headers, search, { params: {}, query })).items
  return item?.isPending ? pause(3000).then(() => findFirst(headers, query)) : item
}

const askers = {
  resident: await signInAs('19900000051'),
  member: await signInAs('19900000004', 'MEMBER'),
  secretary: await signInAs('19900000001', 'BRANCH_SECRETARY'),
  official: await signInAs('19900000032', 'ORG_DEPARTMENT'),
}
const folder = join(import.meta.dirname, 'documents')
const documentIds = await Promise.all(readdirSync(folder).map((name) => publish(askers.official, join(folder, name))))
const results: { group: string; outcome: Outcome; isFound: boolean }[] = []
for (const question of readQuestions(set)) {
  const { group, asker, q, expect } = question
  const query = { q, app: asker === 'official' ? 'console' : 'phone' }
  const item = await findFirst(askers[asker], query)
  const outcome = outcomeOf(question, item)
  results.push({ group, outcome, isFound: hasExpected(question, item) })
  if (outcome !== 'Right' && !/heldOut/i.test(set))
    console.log(
      `${q} /${expect.join('/ /')}/\n    ${item === undefined ? outcome : `${outcome}, ${item.kind}: ${item.title} ${item.text.slice(0, 100)}`}`,
    )
}
for (const documentId of documentIds)
  await call(server, askers.official, putKnowledgeWithdrawal, { params: { documentId }, body: { isWithdrawn: true } })
const rows = [...Map.groupBy(results, ({ group }) => group), ['all', results] as const].map(([group, all]) =>
  [
    group,
    all.length,
    ...outcomes.map((name) => all.filter(({ outcome }) => outcome === name).length),
    all.filter(({ isFound }) => isFound).length,
  ].map(String),
)
console.log(formatTable(['Group', 'Questions', ...outcomes, 'Expected result first'], rows))
