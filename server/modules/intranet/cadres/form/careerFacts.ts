/** Turns the career history, education and current post of an imported form into facts. */
import { levels } from '#contract/intranet/personnel'
import { addDays, addYears } from '#rules'
import { type Grade, grades } from '#rules/grades'
import { listDates } from '../datesInText.ts'
import { isUndated, levelOnlyTitle } from '../factDates.ts'
import { findPeriodBefore, isCareerEvent, isCareerNote, schoolNameOf } from './career.ts'
import { type ApprovalForm, type CareerLine, formatCareerPeriod, unknownText } from './content.ts'
import { type FactCollector, firstDayOf, undated } from './factCollector.ts'
import { findDoubtfulRemark } from './titleRemarks.ts'
import { type Establishment, hasUnsureLevel, type Level, type NamedOffice, parseLevel, readTitle, splitGrade } from './titles.ts'
import { hasLeadingWord, hasSubsequence, isUnitOnly, namesRecruit, splitArea, splitPosts, withoutBrackets } from './titleText.ts'

/** Columns of a spreadsheet that a form does not have. Dates are days or months. */
export interface Placement {
  postSince?: string | undefined
  /** Replaces `postSince` if its cell has a date for each post. */
  postStarts?: string[] | undefined
  level?: Level | undefined
  levelSince?: string | undefined
  grade?: Grade | undefined
  gradeSince?: string | undefined
  /** The start dates of the grades that the file already has; '' keeps a start unknown. */
  knownGrades?: Partial<Record<Grade, string>>
  /** The source has a column for in-service education, so its other one is full-time. */
  separatesEducation?: boolean
  isServant?: boolean | undefined
  registeredOn?: string | undefined
  /** The answer `way` of the registration. */
  way?: string | undefined
}

const periodOf = ({ from, until }: Pick<CareerLine, 'from' | 'until'>) => ({ from: firstDayOf(from), until: firstDayOf(until) || null })
const withoutNote = (text: string): string => text.replace(/([（(]\s*([其期]间|\d{4})|[其期]间[：:，,]).*$/s, '')
const isStudy = (text: string): boolean =>
  /(学习|学生|学员|研究生|毕业|读书|就读|培训|进修|待业|待分配)[。；]?$/.test(withoutNote(text).replace(/[，,]获.*$/, ''))
const isWork = ({ from, text }: CareerLine): boolean => from !== '' && !isStudy(text) && !isCareerEvent(text) && !isCareerNote(text)

/** Education takes its dates from the career entry that names its school. @returns the entries that say nothing more */
function addEducation(collector: FactCollector, form: ApprovalForm, { separatesEducation }: Placement): Set<CareerLine> {
  const covered = new Set<CareerLine>()
  for (const [way, { education, degree, school, degreeSchool }] of [
    ['FULL_TIME', form.fullTime],
    ['IN_SERVICE', form.inService],
  ] as const) {
    if (education + degree + school + degreeSchool === '') continue
    const periodIn = (line: CareerLine, name: string) => {
      const at = name === '' ? -1 : line.text.indexOf(name)
      return at < 0 ? undefined : (findPeriodBefore(line.text, at) ?? (line.from !== '' && isStudy(line.text) ? line : undefined))
    }
    const name = [school, degreeSchool, schoolNameOf(school)].find((text) => form.career.some((line) => periodIn(line, text))) ?? ''
    const line = form.career.findLast((each) => periodIn(each, name))
    const period = line && periodIn(line, name)
    if (way === 'FULL_TIME' && line?.text === `${school}学习`) covered.add(line)
    // A roster's only column of education may hold either kind.
    const isStated = separatesEducation === true || form.inService.education !== '' || education.includes('全日制')
    const assumed = way === 'FULL_TIME' && !isStated ? ['way'] : []
    const answers = { way, education: education || unknownText, degree, school: school || unknownText, degreeSchool }
    collector.add(
      'EDUCATION',
      `${education} ${school}`,
      { ...answers, ...(period === undefined && undated) },
      { ...(period && periodOf(period)), assumed },
    )
  }
  return covered
}

function addOffice(
  collector: FactCollector,
  office: NamedOffice,
  line: CareerLine | undefined,
  stated: Placement & { jointTitle?: string } = {},
): void {
  const { title, unitId, positionId } = office
  const from = firstDayOf(stated.postSince ?? line?.from ?? '')
  const until = firstDayOf(line?.until ?? '') || null
  const answers = {
    title,
    level: stated.level ?? office.level,
    formText: line?.text === title ? '' : line?.text,
    jointTitle: stated.jointTitle,
    ...(from === '' && undated),
  }
  const assumed = (stated.level ?? parseLevel(title)) === undefined ? ['level'] : []
  collector.add('OFFICE', title, answers, { ...(from !== '' && { from }), until, unitId, positionId, assumed })
}

const officesIn = ({ text }: CareerLine, establishment: Establishment): NamedOffice[] =>
  readTitle(splitGrade(withoutNote(text)).title || text, establishment)

/** Adds every entry but those in `skipped`. */
function addHistory(collector: FactCollector, career: readonly CareerLine[], skipped: ReadonlySet<unknown>, establishment: Establishment) {
  let dated = career.find(({ from }) => from !== '')
  for (const line of career) {
    if (line.from !== '') dated = line
    if (skipped.has(line)) continue
    const quoted = `${formatCareerPeriod(line)} ${line.text}`.trim()
    const offices = isWork(line) && line.until !== '' ? officesIn(line, establishment) : []
    for (const office of offices) addOffice(collector, office, line)
    for (const { title, level } of offices.filter(
      (office) => hasUnsureLevel(office) || (office.level !== 'STAFF' && findDoubtfulRemark(office.title) !== undefined),
    ))
      collector.note(
        `简历中“${title}”的职务层次无法确定，暂按“${levels.words[level].zh}”计算年限。如不符，请在职务后注明，如“（副科级）”。`,
        `The level of “${title}” in the career is uncertain, and counts as “${levels.words[level].en}”. If that is wrong, add it after the post, such as （副科级）.`,
      )
    if (offices.some(({ level }) => level !== 'STAFF') && /历任|先后|(?<!级|主任)(科员|干部|办事员)、|副(.长)、\2/.test(line.text))
      collector.note(
        `“${quoted}”含先后担任的职务，整段按其中最高的层次计算年限。请分段填写。`,
        `“${quoted}” names successive posts, and all of it counts at the highest level. Write a line for each post.`,
      )
    if (offices.length > 0) continue
    const isUnread = line.from === '' && !isCareerNote(line.text)
    const period = isUnread ? undefined : dated && periodOf(dated)
    collector.add('EXPERIENCE', quoted, { text: line.text, ...(period === undefined && undated) }, period)
    if (isUnread)
      collector.note(
        `简历“${quoted}”没有可识别的起止年月，已照录原文，不计任职年限。请写成“2015.03--2020.06 某镇副镇长”。`,
        `The career entry “${quoted}” has no readable months, so it is kept as text and counts no years. Write it as 2015.03--2020.06 某镇副镇长.`,
      )
  }
}

/** A roster may say since when a person has been at their level, but not in which posts. Promotions need those years. */
function addEarlierYears(collector: FactCollector, level: Level, levelSince = '', postSince = ''): void {
  const [from, next, title] = [firstDayOf(levelSince), firstDayOf(postSince) || collector.today, levelOnlyTitle(level)]
  if (from !== '' && from.slice(0, 7) < next.slice(0, 7))
    collector.add('OFFICE', title, { title, level }, { from, until: addDays(next, -1) })
  if (from.slice(0, 7) > next.slice(0, 7))
    collector.note(
      `任现职务层次时间（${levelSince}）晚于任现职时间，未采用。请核对，或在简历中分段填写。`,
      `The start at this level (${levelSince}) is after the start in the post, so it is not used. Check it, or divide the career entry.`,
    )
}

function noteDoubts(collector: FactCollector, office: NamedOffice): void {
  const { title, level, unitId, positionId, matchedUnit, subordinatePost } = office
  if (subordinatePost !== undefined)
    collector.note(
      `“${title}”中的“${subordinatePost}”按内设或下属机构的职务记载，不占职数。属本单位领导职务的，请写在最前面。`,
      `“${subordinatePost}” in “${title}” is read as a post of the subordinate body, and fills no place. If it is the unit’s own, write it first.`,
    )
  if (matchedUnit !== undefined)
    collector.note(
      `“${title}”已按简称对应到“${matchedUnit}”，请核对。`,
      `“${title}” is matched to “${matchedUnit}” by abbreviation. Check it.`,
    )
  if (level !== 'STAFF' && title.includes('试用'))
    collector.note(`“${title}”有试用期，请在档案中补录“试用期至”。`, `“${title}” names a probation. Enter its last day in the file.`)
  const isClerk = unitId !== null && level === 'STAFF'
  const unread = isClerk && positionId === null && subordinatePost === undefined && hasLeadingWord(title) ? title : office.unreadPost
  if (unread !== undefined)
    collector.note(
      `“${unread}”未识别为本单位的领导职务。属领导职务的，请按编制职数中的职位名称填写，或补充该职位。`,
      `“${unread}” is not read as a leading post of its unit. If it is one, write the name of its position, or add that position.`,
    )
  if (positionId !== null || title.includes('挂职') || isClerk) return
  const { zh, en } = levels.words[level]
  collector.noteUnseated(
    title,
    `编制职数中没有“${title}”的${unitId === null ? '单位' : '职位'}，暂按“${zh}”记载，不占职数。补充编制职数后再次导入，即可对应。`,
    `The ${unitId === null ? 'unit' : 'position'} of “${title}” is not recorded, so it is stored as “${en}” and fills no place. Add it, then import this row again.`,
  )
}

/** The main office is the highest that is no secondment. Among equals it is not a concurrent one (兼). */
const precedenceOf = ({ title, level }: NamedOffice): number =>
  (title.includes('挂职') ? 100 : 0) + 2 * levels.indexOf(level) + Number(/[（(]兼/.test(title))

function mayBeSame(a: NamedOffice, b: NamedOffice): boolean {
  if (a.unitId !== null && b.unitId !== null)
    return a.unitId === b.unitId && a.positionId === b.positionId && (a.positionId !== null || a.level === b.level)
  const [one = '', other = ''] = [a, b].map(({ title }) => splitArea(withoutBrackets(title)).core)
  return hasSubsequence(one, other) || hasSubsequence(other, one)
}

/** Some offices end the last career entry in the month of writing, although the person still holds that post. */
function reopenCurrentEntry(
  collector: FactCollector,
  { career, holds }: ApprovalForm,
  establishment: Establishment,
  postSince = '',
): CareerLine[] {
  const last = career
    .filter(isWork)
    .toSorted((a, b) => (a.until || '9').localeCompare(b.until || '9'))
    .at(-1)
  if (last === undefined || last.until <= postSince) return career
  const seats = new Set(readTitle(splitGrade(holds).title, establishment).map(({ positionId, title }) => positionId ?? title))
  if (!officesIn(last, establishment).every(({ positionId, title }) => seats.has(positionId ?? title))) return career
  collector.note(
    `简历中的“${last.text}”止于${last.until}，但仍是现任职务，按任职至今记载。`,
    `The career entry “${last.text}” ends in ${last.until} but is the current post, so it is stored as ongoing.`,
  )
  return career.with(career.indexOf(last), { ...last, until: '' })
}

/** Pairs the dates of one cell with the posts, or else with the units, in the written order. @returns the start of each office */
function pairStarts(
  collector: FactCollector,
  title: string,
  offices: readonly NamedOffice[],
  dates: readonly string[] = [],
): (string | undefined)[] {
  if (dates.length === 0) return []
  const isPerPost = dates.length === splitPosts(title).length
  if (!isPerPost && dates.length !== new Set(offices.map(({ unitIndex }) => unitIndex)).size) {
    collector.note(
      '任现职时间的个数与职务不符，未采用。请按职务的顺序各填一个。',
      'The numbers of starts and of posts differ, so the starts are not used. Give one for each post, in order.',
    )
    return []
  }
  const starts = offices.map(({ postIndex, unitIndex = 0 }) => dates[isPerPost ? postIndex : unitIndex])
  const pairs = offices.map((office, n) => `${office.title} ${starts[n] ?? '?'}`)
  collector.note(
    `任现职时间按顺序对应为：${pairs.join('；')}。请核对。`,
    `The starts are paired in order: ${pairs.join('; ')}. Check them.`,
  )
  return starts
}

/** Adds the current offices, each dated by the open career entry that names it. @returns those entries */
function addCurrentOffices(collector: FactCollector, form: ApprovalForm, establishment: Establishment, placement: Placement): CareerLine[] {
  const open = form.career
    .filter((line) => isWork(line) && line.until === '')
    .map((line) => ({ line, named: officesIn(line, establishment) }))
  const { title } = splitGrade(form.holds)
  const written = readTitle(title, establishment)
  const inCareer = open.flatMap(({ named }) => named)
  // A row that names only the unit leaves the post to its career.
  const isInCareer = title === '' || (isUnitOnly(title) && inCareer.some(({ unitId }) => unitId === written[0]?.unitId))
  const offices = title === '无' ? [] : (isInCareer ? inCareer : written).toSorted((a, b) => precedenceOf(a) - precedenceOf(b))
  const starts = pairStarts(collector, title, offices, placement.postStarts)
  const jointTitle = written.length > 1 ? title : ''
  const used = offices.flatMap((office, n) => {
    const { line } =
      open.find(({ named }) => named.includes(office)) ??
      open.findLast(({ named }) => named.some((other) => mayBeSame(office, other))) ??
      {}
    const postSince = starts[n] ?? placement.postSince
    const month = postSince?.slice(0, 7)
    // A career starts a new entry when only the grade changes, and dates a concurrent post by itself.
    const followsLine = line !== undefined && line.from !== month && (n > 0 || form.career.some(({ from }) => from === month))
    const stated = { jointTitle, postSince: followsLine ? undefined : postSince, level: n === 0 ? placement.level : undefined }
    if (line !== undefined && stated.postSince !== undefined && line.from !== month)
      collector.note(
        `任现职时间（${month}）与简历（${line.from}）不一致，按前者记载。`,
        `The start in the post (${month}) is stored, but the career says ${line.from}.`,
      )
    addOffice(collector, office, line, stated)
    noteDoubts(collector, { ...office, level: stated.level ?? office.level })
    if (n === 0) addEarlierYears(collector, stated.level ?? office.level, placement.levelSince, stated.postSince ?? line?.from)
    return line ?? []
  })
  for (const { line } of open.filter((entry) => !used.includes(entry.line)))
    collector.note(
      `简历中的“${line.text}”没有结束时间，且与现任职务不一致，只记为经历。请核对。`,
      `The career entry “${line.text}” has no end but is not the current post, so it is stored only as an experience. Check it.`,
    )
  if (offices.length === 0 && (placement.level ?? placement.postSince ?? placement.levelSince) !== undefined)
    collector.note('未填写现任职务，职务层次和任职时间未导入。', 'The row has no current post, so its level and start are left out.')
  return used
}

/** A recruit who began work longer ago than this had another job first. */
const maxRecruitYears = 2

/** Returns the start of a recruit's probation from the other dates of the row, or '' if they do not give it. */
function inferProbationStart(collector: FactCollector, postSince: string, workingSince: string): string {
  const isRecent = workingSince <= collector.today && workingSince > addYears(collector.today, -maxRecruitYears)
  const start = postSince || (isRecent ? workingSince : '')
  if (start === '')
    collector.note(
      '缺少录用时间，无法确定试用期。请填写“公务员登记时间”；否则，写明试用期的人员暂从导入之日起算。',
      'The date of recruitment is missing. Enter “Registered on”; without it, a stated probation counts from the day of the import.',
    )
  else
    collector.note(
      `未填写录用时间，试用期从${start.slice(0, 7)}起算，请核对。`,
      `The date of recruitment is missing, so probation counts from ${start.slice(0, 7)}. Check it.`,
    )
  return start
}

/** A person is a civil servant if the row says so, or else if they have a grade or lead a party or government body. */
function addRegistration(collector: FactCollector, form: ApprovalForm, placement: Placement, { units }: Establishment): void {
  const current = collector.facts.filter(({ kind, until }) => kind === 'OFFICE' && until === null)
  const main = current.find(({ unitId }) => unitId !== null) ?? current[0]
  const isInstitution = units.some(({ id, kind }) => id === main?.unitId && kind === 'INSTITUTION')
  const titles = current.map(({ answers }) => String(answers['title']))
  const hasGrade = collector.facts.some(({ kind }) => kind === 'GRADE')
  const isPlaced = hasGrade || current.some(({ answers }) => answers['level'] !== 'STAFF')
  const isRecruit = !isPlaced && (titles.some(namesRecruit) || (placement.way === 'RECRUITED' && titles.every(isUnitOnly)))
  const isOfficial =
    isRecruit ||
    current.some(({ answers }, n) => (answers['level'] !== 'STAFF' || titles[n]?.endsWith('科员')) && !titles[n]?.includes('挂职'))
  if (!(placement.isServant ?? (hasGrade || placement.registeredOn !== undefined || (isOfficial && !isInstitution)))) return
  if (hasGrade && titles.some(namesRecruit))
    collector.note(
      '已填写职级，不按试用期人员记载。尚未定级的，请删去职级。',
      'The row has a grade, so no probation is recorded. Remove the grade if it is not yet given.',
    )
  const given = firstDayOf(placement.registeredOn ?? '')
  const postSince = main === undefined || isUndated(main) ? '' : main.from
  const from = given || (isRecruit ? inferProbationStart(collector, postSince, firstDayOf(form.beganWorkIn)) : '')
  const answers = { way: placement.way ?? (isRecruit ? 'RECRUITED' : 'OTHER'), ...(from === '' && undated) }
  const assumed = [...(given === '' ? ['from'] : []), ...(answers.way === 'OTHER' ? ['way'] : [])]
  collector.add('REGISTRATION', '公务员登记', answers, {
    from: from || postSince || collector.today,
    unitId: main?.unitId ?? null,
    assumed,
  })
}

function addGrade(collector: FactCollector, { holds, career }: ApprovalForm, placement: Placement): void {
  const named = splitGrade(holds).grade
  const open = career.filter(({ from, until }) => from !== '' && until === '')
  const grade = placement.grade ?? named ?? splitGrade(open.map(({ text }) => text).join('，')).grade
  if (grade === undefined) {
    if (placement.gradeSince !== undefined)
      collector.note('未填写职级，任现职级时间未导入。', 'The row has no grade, so its start is left out.')
    return
  }
  const { zh, en } = grades[grade]
  if ((named ?? grade) !== grade)
    collector.note(
      `职务中的职级与“职级”一栏不一致，按${zh}记载。`,
      `The post names another grade than the grade column. “${en}” is stored.`,
    )
  const line = career.toSorted((a, b) => (a.from || '9').localeCompare(b.from || '9')).find(({ text }) => text.includes(zh))
  // A note may date the grade within its entry: 副局长（2022.03晋升三级主任科员）.
  const clause =
    line?.text
      .slice(0, line.text.indexOf(zh))
      .split(/[（()）；;]/)
      .at(-1) ?? ''
  const inCareer = findPeriodBefore(clause, clause.length)?.from ?? listDates(clause).at(-1)?.date ?? line?.from
  const known = placement.gradeSince ?? inCareer ?? placement.knownGrades?.[grade]
  // In 县财政局二级主任科员 the grade is the post, so the dates of the post are its own.
  const { title } = splitGrade(holds)
  const asPost = named === grade && isUnitOnly(title) ? (placement.postSince ?? placement.levelSince) : undefined
  if (known === undefined && asPost !== undefined && (placement.levelSince ?? asPost) !== asPost)
    collector.note(
      `${zh}从任现职时间（${asPost}）起算。如不符，请填写“任现职级时间”。`,
      `The grade “${en}” counts from the start in the post (${asPost}). If that is wrong, enter “In this grade since”.`,
    )
  const from = firstDayOf(known ?? asPost ?? '')
  const assumed = placement.gradeSince === undefined ? ['from'] : []
  collector.add('GRADE', zh, { grade, ...(from === '' && undated) }, from === '' ? {} : { from, assumed })
  if (from === '')
    collector.note(
      `缺少任${zh}的时间，晋升年限暂从导入之日起算，请补录。`,
      `The start of the grade “${en}” is missing, so its years count from the day of the import. Enter the date.`,
    )
}

/** Adds the education, the offices, the grade and the registration. A doubt about the current post leaves only the past. */
export function addCareerFacts(collector: FactCollector, written: ApprovalForm, establishment: Establishment, placement: Placement): void {
  const open = written.career.filter((line) => isWork(line) && line.until === '')
  const { title } = splitGrade(written.holds)
  const current = [written.holds, ...(title === '' || isUnitOnly(title) ? open.map(({ text }) => text) : [])].filter(Boolean)
  const remark = current.map(findDoubtfulRemark).find(Boolean)
  if (remark !== undefined) {
    collector.note(
      `“${current.join('，')}”注有“${remark}”，不能确认是否在任，现任职务（含简历中未结束的）、职级和公务员登记均未导入。在任的，请只写现任职务；已离任的，请在简历中写明起止年月，或办理免职、退出。`,
      `“${current.join('，')}” has the remark “${remark}”, so the current post, open career entries, grade and registration are left out. Write only the posts held now. For one that has ended, give its period in the career, or start a removal or an exit.`,
    )
    addHistory(collector, written.career, new Set([...addEducation(collector, written, placement), ...open]), establishment)
    return
  }
  const form = { ...written, career: reopenCurrentEntry(collector, written, establishment, placement.postSince) }
  const used = [...addEducation(collector, form, placement), ...addCurrentOffices(collector, form, establishment, placement)]
  addHistory(collector, form.career, new Set(used), establishment)
  addGrade(collector, form, placement)
  addRegistration(collector, form, placement, establishment)
}
