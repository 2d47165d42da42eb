/**
 * Mirrors cases of the procedure `event` into the queue. Pages no longer offer that procedure, but stored cases run to their end and
 * programs may still open new ones. Their steps stay on the case's page.
 */
import { type IncidentLevel, incidentLevels } from '#contract/command/alarms'
import { type IncidentSource, type IncidentState, incidentStates, type TimelineEntry } from '#contract/command/incidents'
import { type CaseDetail, readCaseDetail, type StepHooks } from '#modules/core/cases'
import { addJob, type Context, forEachInSavepoint, insert, type Job, put, type Services, sql } from '#platform'
import { getEarliestDueTime, isChosen } from '#procedures'
import { isMoreSevere, lockIncident, type StoredIncident } from './incident.ts'
import { withdrawForEnded } from './instructions.ts'
import { announce, changePage, pageUnit, updatePage } from './paging.ts'
import { reportUpwards } from './reportUpwards.ts'
import { listDutyOffices } from './units.ts'

const states: Record<string, IncidentState> = {
  CALLED: 'RESPONDING',
  ON_SITE: 'RESPONDING',
  TOWN_CHECKS: 'RESPONDING',
  COUNTY_CHECKS: 'RESPONDING',
  REVIEW: 'CLOSED',
  CLOSED: 'CLOSED',
  REVIEWED: 'REVIEWED',
  DISMISSED: 'DISMISSED',
}
const sources: Record<string, IncidentSource> = { HOTLINE: 'HOTLINE', SENSOR: 'WARNING' }
const kinds: Record<string, TimelineEntry['kind']> = {
  open: 'RECEIVE',
  call: 'DISPATCH',
  respond: 'DISPATCH',
  arrive: 'ARRIVE',
  finish: 'FINISH',
  close: 'CLOSE',
  standDown: 'CLOSE',
  review: 'REVIEW',
}
const batchSize = 100

const toState = (caseState: string): IncidentState => states[caseState] ?? 'RECEIVED'
const textOf = (answer: unknown): string => (typeof answer === 'string' ? answer : isChosen(answer) ? answer.name : '')
const momentOf = ({ at, on }: CaseDetail['rows'][number]): string => at ?? `${on}T00:00:00+08:00`

function toEntries({ id: incidentId, defined, rows, offices }: CaseDetail) {
  return rows.map((row) => {
    const step = defined.steps[row.step]
    const form = defined.forms[(step ?? defined.opens).form ?? ''] ?? {}
    const lines = Object.entries(form).flatMap(([key, { short, words, options }]) => {
      const answer = textOf(row.answers[key])
      return answer === '' || key === 'caller' ? [] : `${(short ?? words).zh}：${options?.[answer]?.zh ?? answer}`
    })
    return {
      id: row.id,
      incidentId,
      kind: kinds[row.step] ?? 'NOTE',
      at: momentOf(row),
      recordedAt: momentOf(row),
      actor: offices.get(row.side)?.name ?? '',
      summary: step?.words ?? { zh: '接报', en: 'Received' },
      text: lines.join('\n'),
      changes: { state: toState(row.state), level: row.answers['level'] },
      aboutIds: row.step === 'tell' || row.step === 'finish' ? [incidentId] : [],
    }
  })
}

async function mirror(ctx: Context, detail: CaseDetail): Promise<void> {
  const { id, number, areaCode, rows, life, offices, receivedBy, defined, county } = detail
  const [first, last] = [rows[0], rows.at(-1)]
  if (first === undefined || last === undefined || detail.key === undefined) return
  const { answers } = life
  const state = toState(last.state)
  const level = answers['level'] as IncidentLevel
  const isOpen = state === 'RECEIVED' || state === 'RESPONDING'
  await ctx.query(
    put('incidents.incident', ['id'], {
      id,
      caseId: id,
      number,
      areaCode,
      commandAreaCode: level === 'ROUTINE' ? `${areaCode.slice(0, 9)}000` : `${county}000000`,
      deskUnitId: receivedBy,
      unitIds: [...new Set([...offices.values()].map((office) => office.id))],
      leadUnitId: offices.get('unit')?.id ?? null,
      source: sources[textOf(answers['source'])] ?? 'DUTY',
      category: textOf(answers['kind']),
      level,
      state,
      receivedAt: momentOf(first),
      closedAt: isOpen ? null : momentOf(rows.find((row) => !['RECEIVED', 'RESPONDING'].includes(toState(row.state))) ?? last),
      dueAt: isOpen ? (getEarliestDueTime(defined, life) ?? null) : null,
    }),
  )
  const description = { incidentId: id, title: textOf(answers['what']), description: '', address: textOf(answers['where']) }
  await ctx.query(sql`${insert('incidents.description', description)} on conflict do nothing`)
  await ctx.query(sql`${insert('incidents.entry', toEntries(detail))} on conflict do nothing`)
  ctx.emit({ type: 'incidents.incident.changed', county, nodeId: receivedBy, path: '', subjectId: id, data: { areaCode } })
}

/** Mirrors a step, and pages the same people as that change to any other incident does. A case's typed text stays out of the inbox. */
const mirrorStep: StepHooks['moved'] = async (ctx, services, detail, added) => {
  if (detail.key === undefined) return
  const before = await ctx.find(
    sql<Pick<StoredIncident, 'level' | 'closedAt'>>`select level, closed_at from incidents.incident where id = ${detail.id}`,
  )
  await mirror(ctx, detail)
  const incident = await lockIncident(ctx, detail.id)
  if (before?.closedAt === null && incident.closedAt !== null) await withdrawForEnded(ctx, services, incident)
  if (isMoreSevere(incident.level, before?.level ?? 'ROUTINE')) await reportUpwards(ctx, services, incident)
  else if (before?.closedAt === null && (incident.closedAt !== null || incident.level !== before.level)) {
    const { zh, en } = incident.closedAt === null ? incidentLevels.words[incident.level] : incidentStates.words[incident.state]
    await announce(ctx, services, incident, changePage(incident, { zh: `事件变更：${zh}`, en: `Incident changed: ${en}` }))
  }
  if (!added.some(({ step }) => step === 'tell')) return
  const [desk] = await listDutyOffices(ctx, incident.commandAreaCode)
  if (desk !== undefined) await pageUnit(ctx, services, desk.unitId, updatePage(incident, { zh: '事件续报', en: 'Incident update' }, ''))
}

export const eventCaseHooks: Partial<StepHooks> = {
  isOffered: () => Promise.resolve(false),
  moved: mirrorStep,
  erased: async (ctx, { id }) => void (await ctx.query(sql`delete from incidents.incident where id = ${id} and case_id = ${id}`)),
}

const unmirrored = sql`from cases.case k where k.procedure = 'event' and k.key_sealed is not null and not exists (select from incidents.incident i where i.id = k.id)`

/** Mirrors the cases that were stored before this module existed. A migration queues it. */
export const mirrorCasesJob = (services: Services): Job => ({
  name: 'incidents.mirrorCases',
  async work(ctx, { after }) {
    const cases = await ctx.query(sql<{ id: string }>`
      select k.id ${unmirrored} and k.id > coalesce(${after ?? null}::uuid, '00000000-0000-0000-0000-000000000000') order by k.id limit ${batchSize}`)
    await forEachInSavepoint(ctx, cases, async (own, { id }) => mirror(own, await readCaseDetail(own, services, sql`k.id = ${id}`)))
    if (cases.length === batchSize) await addJob(ctx, 'incidents.mirrorCases', { after: cases.at(-1)?.id })
  },
})
