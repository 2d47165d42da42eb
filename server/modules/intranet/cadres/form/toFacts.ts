/**
 * Extracts facts from an imported form. A form is less structured than a file, so every assumption and skipped item is reported in a note.
 */
import type { importLrmx } from '#contract/intranet/dossier'
import type { ReturnsOf } from '#contract/operation'
import { type FactKind, factKinds } from '#contract/intranet/personnel'
import { validateAnswer, type Answers, pickVisibleAnswers } from '#procedures'
import { factForms } from '#procedures/intranet'
import { isDay } from '#rules'
import { type ApprovalForm, isMonth, formatCareerPeriod } from './content.ts'

type ImportResult = ReturnsOf<typeof importLrmx>

const firstDayOf = (month: string) => (isMonth(month) && month >= '1900' && month < '2200' ? `${month}-01` : '')
/** Returns an option's code from its Chinese label. 汉 also matches 汉族. */
const codeOf = (kind: FactKind, key: string, label: string) =>
  Object.entries(factForms[kind][key]?.options ?? {}).find(([, { zh }]) => zh === label || zh === `${label}族`)?.[0] ?? label

class FactCollector {
  readonly facts: ImportResult['facts'] = []
  readonly notes: ImportResult['notes'] = []
  readonly today: string

  constructor(today: string) {
    this.today = today
  }

  leave(text: string, why = { zh: '', en: '' }): void {
    this.notes.push({ zh: `未导入，请手工补录：“${text}”。${why.zh}`, en: `Not imported; enter manually: “${text}”. ${why.en}` })
  }

  /**
   * Adds a fact if it is valid, or else a note.
   * @param text the form's original text, quoted in the note
   */
  take(kind: FactKind, text: string, answers: Answers, from = this.today, until: string | null = null): void {
    const fault = Object.entries(factForms[kind])
      .map(([key, field]) => validateAnswer(key, field, answers, { today: this.today }))
      .find(Boolean)
    if (fault !== undefined || !isDay(from) || (until !== null && until < from)) this.leave(text, fault)
    else this.facts.push({ kind, from, until, answers: pickVisibleAnswers(factForms[kind], answers) })
  }

  /** Converts a month to its first day. Other text produces a note. */
  day(month: string): string {
    if (month !== '' && firstDayOf(month) === '') this.leave(month)
    return firstDayOf(month)
  }
}

export function extractFacts(form: ApprovalForm, today: string): ImportResult {
  const collector = new FactCollector(today)
  collector.take('PARTICULARS', factKinds.words.PARTICULARS.zh, {
    bornOn: collector.day(form.bornIn),
    ethnicity: codeOf('PARTICULARS', 'ethnicity', form.ethnicity),
    nativePlace: form.nativePlace,
    birthPlace: form.birthplace,
    joinedOn: collector.day(form.joinedPartyIn),
    workingSince: collector.day(form.beganWorkIn),
    health: form.health,
    title: form.professionalTitle,
    expertise: form.speciality,
  })
  readCareer(collector, form)
  for (const { bornIn, ...one } of form.kin) collector.take('KIN', `${one.relation} ${one.name}`, { ...one, bornOn: collector.day(bornIn) })
  for (const text of splitItems(form.assessments, /[。；;，,\n]/)) {
    const [, year, outcome = ''] = /^((?:19|20)\d\d)年?度?(?:年度)?(?:考核)?(?:结果)?为?(\S+)$/.exec(text) ?? []
    collector.take('ASSESSMENT', text, { of: 'YEAR', year, outcome: codeOf('ASSESSMENT', 'outcome', outcome) }, `${year}-12-31`)
  }
  for (const text of splitItems(form.rewards, /[。；;\n]/)) {
    const [, year, month = '', by, what = ''] =
      /^((?:19|20)\d\d)年(\d\d?)月，?[经被](.{1,60}?)(?:批准，?(?:获|受|授予)?|评为|授予)(.+)$/.exec(text) ?? []
    const from = `${year}-${month.padStart(2, '0')}-01`
    if (/处分|警告|记大?过|降级|撤/.test(what))
      collector.take('SANCTION', text, { by, sanction: codeOf('SANCTION', 'sanction', what.replace(/处分$/, '')) }, from)
    else collector.take('REWARD', text, { by, name: what }, from)
  }
  const assumed = {
    zh: '原表不含具体日期、职务层次和职级，日期暂记为当月 1 日，任职暂记为“非领导职务”。导入后请对照档案更正。',
    en: 'Dates default to the first of the month and positions to “Non-leadership”. Correct them from the archive after import.',
  }
  return { name: form.name, facts: collector.facts, notes: [assumed, ...collector.notes] }
}

const splitItems = (text: string, between: RegExp) =>
  text
    .split(between)
    .map((part) => part.trim())
    .filter((part) => part !== '' && part !== '无')

/** Education takes its dates from the career line that names its school. The other lines become offices. */
function readCareer(collector: FactCollector, form: ApprovalForm): void {
  const lines = new Set(form.career)
  for (const [way, { education, degree, school, degreeSchool }] of [
    ['FULL_TIME', form.fullTime],
    ['IN_SERVICE', form.inService],
  ] as const) {
    if (education + degree + school === '') continue
    const line = form.career.findLast(({ text }) => school !== '' && text.includes(school) && text.includes('学习'))
    const [from = '', until = ''] =
      (line ? formatCareerPeriod(line) + line.text : '').match(/\d{4}\.\d\d/g)?.map((one) => firstDayOf(one.replace('.', '-'))) ?? []
    if (line !== undefined) lines.delete(line)
    if (from === '')
      collector.notes.push({
        zh: `简历中缺少“${school}”的起止时间，暂记为今天。`,
        en: `No dates were found for “${school}”. Today’s date is used.`,
      })
    collector.take('EDUCATION', `${education} ${school}`, { way, education, degree, school }, from || collector.today, until || null)
    if (degreeSchool !== '' && degreeSchool !== school) collector.leave(`${degree} ${degreeSchool}`)
  }
  for (const line of lines) {
    const text = `${formatCareerPeriod(line)} ${line.text}`.trim()
    if (line.text.endsWith('学习')) collector.leave(text)
    else collector.take('OFFICE', text, { title: line.text, level: 'STAFF' }, firstDayOf(line.from), firstDayOf(line.until) || null)
  }
  const isCurrentOffice = (part: string) => form.career.some(({ from, until, text }) => from !== '' && until === '' && text.includes(part))
  for (const part of splitItems(form.holds, /，/)) if (!isCurrentOffice(part)) collector.leave(part)
}
