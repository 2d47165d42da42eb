/**
 * The home visit list (上门清单) of a station's agent. It is not stored, but derived from requested visits, mandates with an address, and
 * the cases of the people who gave them. The agent's location and visit times are not tracked.
 */
import { withPredecessorIds } from '#modules/directory/agencies'
import { type StepHooks, loadListedAnswers, listOpenCasesOfCaller, assertBelowCaseLimit } from '#modules/core/cases'
import type { ReturnsOf } from '#contract/operation'
import { holds } from '#contract/roles'
import type { listRound as operation } from '#contract/public-services/services'
import { type Context, type Node, type LocalizedText, type Services, sql, type TaskSource } from '#platform'
import type { Answers } from '#procedures'
import { findProcedure } from '#procedures/definitions'

type Errand = ReturnsOf<typeof operation>['items'][number]
type Keys = Pick<Services, 'secrets'>

interface ErrandRow extends Pick<Errand, 'id' | 'errand' | 'due'> {
  county: string
  procedure: string
  version: number
  state: string
  /** The case that has the address: this case, or the same person's mandate. */
  housedBy: string
  name: string | null
}

/** States in which a service case waits for documents from its applicant. */
const missingDocumentStates = ['CORRECTING', 'DEFICIENT', 'AWAITING']

const findErrands = (ctx: Context, { id }: Node): Promise<ErrandRow[]> =>
  ctx.query(sql<ErrandRow>`
    with waiting as (select county, case_id from cases.turn where node_id = ${id} and done_on is null),
    mandate as (
      select k.county, k.id, k.state, k.opened_on, c.name, c.identity_hash,
        (select e.step = 'takeOriginals' from cases.entry e where e.county = k.county and e.case_id = k.id and e.step in ('takeOriginals', 'returnOriginals')
          order by e.place desc limit 1) as holds_originals
      from cases.case k join cases.concerned c on c.county = k.county and c.case_id = k.id
      where k.received_by = any(${withPredecessorIds(id)}) and k.closed_on is null and k.procedure = 'mandate'),
    theirs as (
      select distinct on (k.id) k.county, k.id, k.state, m.id as mandate_id, m.name, m.identity_hash
      from mandate m join cases.concerned c on c.identity_hash = m.identity_hash and c.field in ('applicant', 'person')
      join cases.case k on k.county = c.county and k.id = c.case_id and k.closed_on is null and k.procedure <> 'mandate'
      where m.state = 'IN_FORCE' order by k.id, m.opened_on desc),
    errand(county, id, errand, housed_by, name) as (
      select k.county, k.id, 'VISIT', k.id, null from cases.case k where (k.county, k.id) in (select * from waiting) and k.procedure = 'home-visit'
      union all select county, id, 'AGREE', id, name from mandate where state = 'ASKED'
      union all select county, id, 'RETURN', id, name from mandate m
        where state = 'RETURNING' or holds_originals and not exists (select from theirs t where t.identity_hash = m.identity_hash and t.state <> 'AT_STATION')
      union all select county, id, 'DELIVER', mandate_id, name from theirs where state = 'AT_STATION' and (county, id) in (select * from waiting)
      union all select county, id, 'COLLECT', mandate_id, name from theirs t where state = any(${missingDocumentStates}::text[])
        and exists (select from cases.entry e where e.county = t.county and e.case_id = t.id and e.place = 1 and e.node_id = any(${withPredecessorIds(id)})))
    select k.county, k.id, k.procedure, k.version, k.state, e.errand, e.housed_by, e.name,
      (select min(t.due_on) from cases.turn t where t.county = k.county and t.case_id = k.id and t.done_on is null) as due
    from errand e join cases.case k on k.county = e.county and k.id = e.id`)

const text = (answer: unknown): string => (typeof answer === 'string' ? answer : '')

/** Describes the requested help, the missing documents or the originals to return, as they were entered. */
function describeErrand({ errand, state, procedure, version }: ErrandRow, answers: Answers): LocalizedText {
  if (errand === 'COLLECT' && state !== 'CORRECTING') {
    const { options = {} } = findProcedure(procedure, version)?.forms['apply']?.['lacking'] ?? {}
    const papers = [answers['lacking']].flat().flatMap((key) => options[text(key)] ?? [])
    return { zh: papers.map(({ zh }) => zh).join('、'), en: papers.map(({ en }) => en).join(', ') }
  }
  const words = errand === 'RETURN' ? text(answers['papers']) : errand === 'VISIT' || errand === 'COLLECT' ? text(answers['what']) : ''
  return { zh: words, en: words }
}

const byHouse = new Intl.Collator('zh', { numeric: true })

export async function listHomeVisits(ctx: Context, keys: Keys, station: Node): Promise<Errand[]> {
  const found = await findErrands(ctx, station)
  const mandates = found.flatMap(({ id, county, housedBy }) =>
    housedBy === id ? [] : { id: housedBy, county, procedure: 'mandate', version: 1 },
  )
  const answers = await loadListedAnswers(ctx, keys, [...found, ...mandates], ['what', 'phone', 'lacking', 'papers'])
  return found
    .flatMap((one): Errand[] => {
      const { id, errand, procedure, version, housedBy, name, due } = one
      const [own = {}, house, words] = [
        answers.get(id),
        text(answers.get(housedBy)?.['house']).trim(),
        findProcedure(procedure, version)?.words,
      ]
      if (house === '' || words === undefined) return []
      const phone = errand === 'VISIT' ? text(own['phone']) : ''
      return [{ id, errand, house, name: name ?? text(own['who']), phone, words, what: describeErrand(one, own), due }]
    })
    .toSorted((a, b) => byHouse.compare(a.house, b.house) || byHouse.compare(a.errand, b.errand))
}

/** Limits pending requests per account, so that one user cannot fill a village's visit list. @throws DomainError INVALID */
export async function assertWithinRequestLimit(ctx: Context, procedure: string): Promise<void> {
  const pending = (await listOpenCasesOfCaller(ctx, procedure)).filter(({ state }) => state === 'ASKED')
  assertBelowCaseLimit(pending, (limit) => ({
    zh: `您已有${limit}件申请待代办员处理，请先取消一件或致电服务站。`,
    en: `You have ${limit} pending requests. Cancel one or call the station.`,
  }))
}

export const homeVisitHooks: Partial<StepHooks> = {
  async opens(ctx, _keys, { defined, atOffice }) {
    if (!atOffice) await assertWithinRequestLimit(ctx, defined.code)
    return {}
  },
}

const maxListedHouses = 4

/**
 * Returns one summary task for the Today page (今天). Collecting documents and returning originals create no case tasks, so they would not
 * appear otherwise.
 */
export const listHomeVisitTasks: TaskSource = async (ctx, keys) => {
  const { post } = ctx.caller
  if (post?.node.kind !== 'STATION' || !holds(post.role, 'handle:case')) return []
  const errands = await listHomeVisits(ctx, keys, post.node)
  const houses = [...new Set(errands.map(({ house }) => house))]
  if (houses.length === 0) return []
  const named = [...houses.slice(0, maxListedHouses), ...(houses.length > maxListedHouses ? ['…'] : [])]
  return [
    {
      key: `round ${post.node.id}`,
      kind: 'services.round',
      title: { zh: `待上门：${houses.length}户`, en: `Home visits due: ${houses.length}` },
      note: { zh: named.join('、'), en: named.join(', ') },
      act: { zh: '查看清单', en: 'View list' },
      href: '/console/round',
      postId: post.id,
      since: null,
      due: errands.flatMap(({ due }) => due ?? []).toSorted()[0] ?? null,
    },
  ]
}
