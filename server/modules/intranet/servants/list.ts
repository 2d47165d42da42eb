/** The list of civil servants (always sorted by name), the office's tasks, and the choice providers for people and units. */
import {
  logCadreListAccess,
  isOwnOrKinFile,
  listUnitsAndPositions,
  isUndated,
  latestEffectiveDay,
  namesNoPost,
} from '#modules/intranet/cadres'
import type { ChoiceProvider } from '#modules/core/cases'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { quarters } from '#contract/intranet/personnel'
import { holds } from '#contract/roles'
import type { listServants } from '#contract/intranet/servants'
import { type Context, createMatcher, type LocalizedText, matchesSearch, type Node, sql, type Task, type TaskSource } from '#platform'
import { addMonths, annualDeadline, dayOf, endOfMonth } from '#rules'
import { grades, checkGradeVacancy } from '#rules/grades'
import {
  latestFact,
  listOpenServantCases,
  quarterlyFactsOf,
  type Person,
  promotionProspect,
  unitQuota,
  retirementFor,
  factText,
  loadStaffAsOf,
  probationEndDate,
  pendingUnfitAction,
  findComingChange,
  personAsOf,
  listMissingRatingWarnings,
} from './people.ts'

/** Lists the files that the caller may handle, sorted by name. */
const listAccessibleFiles = (ctx: Context, office: Node, condition = sql`true`) =>
  ctx.query(
    sql<{
      id: string
      name: string
    }>`select id, name from cadres.file f where node_id = ${office.id} and ${condition} and not ${isOwnOrKinFile(ctx)} order by spelt, id`,
  )

/** Loads the office's staff and open cases. `servants` has only those whose files the caller may handle. */
export async function loadOfficeData(ctx: Context, office: Node, on = dayOf(ctx.now)) {
  const [staff, cases, files] = await Promise.all([
    loadStaffAsOf(ctx, office, on),
    listOpenServantCases(ctx, office),
    listAccessibleFiles(ctx, office),
  ])
  const open = new Set(files.map(({ id }) => id))
  return { staff, cases, open, servants: staff.servants.filter(({ id }) => open.has(id)) }
}

export async function listOfficeServants(
  ctx: Context,
  office: Node,
  { unitId, on }: QueryOf<typeof listServants>,
): Promise<ReturnsOf<typeof listServants>> {
  const { staff, cases, servants } = await loadOfficeData(ctx, office, on)
  const quotas = new Map(staff.units.map(({ id }) => [id, unitQuota(staff, id)]))
  const items = servants
    .filter((person) => unitId === undefined || person.unitId === unitId)
    .map((person) => {
      const { to, from, lines } = promotionProspect(person)
      const room = to && checkGradeVacancy(quotas.get(person.unitId ?? '') ?? unitQuota(staff, null), person.grade, to)
      return {
        id: person.id,
        name: person.name,
        unitId: person.unitId,
        offices: person.offices.flatMap((officeFact) => (namesNoPost(officeFact) ? [] : factText(officeFact, 'title'))),
        grade: person.grade && grades[person.grade],
        registeredOn: person.registration?.from ?? staff.on,
        isRegistrationUndated: person.registration !== undefined && isUndated(person.registration),
        trialUntil: probationEndDate(person, staff.at),
        next: {
          grade: to && grades[to],
          from,
          lines: [...lines, ...(from !== null && from <= staff.on ? listMissingRatingWarnings(person) : [])],
          room,
        },
        unfit: pendingUnfitAction(person),
        retires: retirementFor(person),
        cases: cases.flatMap(({ aboutId, ...open }) => (aboutId === person.id ? [open] : [])),
        changesOn: findComingChange(person, staff.today),
      }
    })
  const quota = (quotas.get(unitId ?? '') ?? []).map(({ grades: _grades, ...line }) => line)
  return { items, quota, watermark: await logCadreListAccess(ctx, office, 'GRADE', ['BASIC', 'CAREER', 'CONDUCT'], null) }
}

const findCallerOffice = ({ caller: { post } }: Context): Node | undefined =>
  post && holds(post.role, 'keep:personnel', true) ? post.node : undefined

/** How many months before a retirement its task appears. */
const monthsAhead = 3

/** Reminders for personnel officers. There is none for promotions, because completing the required years gives no right to one. */
export const tasks: TaskSource = async (ctx) => {
  const office = findCallerOffice(ctx)
  if (office === undefined || holds(ctx.post.role, 'decide:personnel', true)) return []
  const { staff, cases, open, servants } = await loadOfficeData(ctx, office)
  const { on, at } = staff
  const hasNoOpenCase = ({ id }: { id: string }) =>
    !cases.some(({ aboutId, procedure }) => aboutId === id && procedure !== 'quarterly-assessment')
  const task = (what: string, title: LocalizedText, note: LocalizedText, href: string, due: string | null = null): Task => {
    return {
      key: `servants ${what} ${office.id}`,
      kind: `servants.${what}`,
      title,
      note,
      act: { zh: '去办理', en: 'Process' },
      href,
      postId: ctx.post.id,
      since: null,
      due,
    }
  }
  const found: Task[] = []
  const remind = (view: string, zh: string, en: string, note: LocalizedText, due: readonly { id: string }[]) => {
    const href = `/console/servants?view=${view}${due.length === 1 ? `&servant=${due[0]?.id}` : ''}`
    if (due.length > 0) found.push(task(view, { zh: `${due.length}名公务员${zh}`, en: `${en}: ${due.length}` }, note, href))
  }
  // A change that takes effect next month may already have settled the matter.
  const lastOf = (person: Person) => personAsOf(person, person.allFacts, latestEffectiveDay(on), person.history)
  const free = servants.filter((person) => hasNoOpenCase(person) && lastOf(person).registration !== undefined)
  const soon = addMonths(on, monthsAhead).slice(0, 7)
  remind(
    'trial',
    '试用期已满',
    'Probation ended',
    { zh: '考核合格的任职定级，不合格的取消录用。', en: 'Give a grade, or cancel the recruitment.' },
    free.filter((person) => (probationEndDate(person, at) ?? on) < on),
  )
  remind(
    'retiring',
    '已到或临近退休年龄',
    'At or near retirement age',
    { zh: '退休时间已按渐进式延迟退休政策计算。', en: 'Dates reflect the gradual rise in retirement age.' },
    free.filter((person) => (retirementFor(person)?.month ?? '9') <= soon),
  )
  remind(
    'unfit',
    '考核不称职，待处理',
    'Rated not competent, action pending',
    { zh: '降低一个层次；连续两年的予以辞退。', en: 'Demote by one grade, or dismiss after two consecutive years.' },
    servants
      .filter(({ id }) => cases.every(({ aboutId, procedure }) => aboutId !== id || procedure === 'grade-promotion'))
      .filter(
        (person) =>
          lastOf(person).registration !== undefined && pendingUnfitAction(person) !== null && pendingUnfitAction(lastOf(person)) !== null,
      ),
  )
  // The yearly assessment task appears from December to the year's last day.
  const year = Number(addMonths(on, 1).slice(0, 4)) - 1
  // Each sheet lists the people of the last day of its period.
  const groupByUnit = (lastDay: string) => Map.groupBy(staff.asOf(lastDay < on ? lastDay : on).people, ({ unitId }) => unitId)
  const atYearEnd = groupByUnit(`${year}-12-31`)
  const pendingUnits = staff.units.filter((unit) => {
    const unitStaff = atYearEnd.get(unit.id) ?? []
    return (
      hasNoOpenCase(unit) && unitStaff.every(({ id }) => open.has(id)) && unitStaff.some(({ outcomes }) => outcomes[year] === undefined)
    )
  })
  const lastDay = annualDeadline(year, at)
  if (on <= lastDay && pendingUnits[0] !== undefined) {
    const title = {
      zh: `${pendingUnits.length}个单位的${year}年度考核待报送`,
      en: `Units yet to submit the ${year} assessment: ${pendingUnits.length}`,
    }
    const note = { zh: '等次默认为“称职”，请按实际调整。', en: 'Ratings default to “Competent”. Adjust as needed.' }
    found.push(task('yearly', title, note, `/console/yearly?unit=${pendingUnits[0].id}&year=${year}`, lastDay))
  }
  // An office that assesses quarterly is reminded in the month after each quarter.
  const previous = addMonths(`${on.slice(0, 7)}-01`, -1)
  const [lastYear, quarter] = [Number(previous.slice(0, 4)), `Q${Number(previous.slice(5, 7)) / 3}`]
  const atQuarterEnd = groupByUnit(endOfMonth(previous))
  const unrated = staff.units.filter(({ id }) => {
    const unitStaff = (atQuarterEnd.get(id) ?? []).filter(({ registration }) => registration !== undefined && registration.from <= previous)
    const isRated = (person: Person) => quarterlyFactsOf(person, lastYear).some((fact) => factText(fact, 'quarter') === quarter)
    const hasCase = cases.some(({ aboutId, procedure }) => aboutId === id && procedure === 'quarterly-assessment')
    return (
      !hasCase &&
      unitStaff.every((person) => open.has(person.id) && !isRated(person)) &&
      unitStaff.some((person) => latestFact(person, 'QUARTERLY'))
    )
  })
  if (quarters.some((each) => each === quarter) && unrated[0] !== undefined) {
    const title = {
      zh: `${unrated.length}个单位的上季度平时考核待报送`,
      en: `Units yet to submit last quarter’s assessment: ${unrated.length}`,
    }
    const note = { zh: '等次默认为“较好”，请按实际调整。', en: 'Ratings default to “Fairly good”. Adjust as needed.' }
    found.push(task('quarterly', title, note, `/console/quarterly?unit=${unrated[0].id}&year=${lastYear}&quarter=${quarter}`))
  }
  return found
}

const toChoices = (office: Node, rows: readonly { id: string; name: string }[]) =>
  rows.map(({ id, name }) => ({ entryId: id, name, organisationId: office.id, organisationName: office.name }))

export const personChoices: ChoiceProvider = async (ctx, { id, q = '' }) => {
  const office = findCallerOffice(ctx)
  const condition = id === undefined ? matchesSearch({ names: [sql`name`] }, q) : sql`id::text = ${id}`
  return office ? toChoices(office, (await listAccessibleFiles(ctx, office, condition)).slice(0, 50)) : []
}

export const unitChoices: ChoiceProvider = async (ctx, { id, q = '' }) => {
  const office = findCallerOffice(ctx)
  const { units = [] } = office ? await listUnitsAndPositions(ctx, office) : {}
  const matches = createMatcher(q)
  const found = units.filter((unit) => (id === undefined ? matches({ names: [unit.name] }) : unit.id === id))
  return office ? toChoices(office, found) : []
}
