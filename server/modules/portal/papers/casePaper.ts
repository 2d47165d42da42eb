/** PDFs of a case: the receipt, the documents that steps issue, and the blank form. Service items have their own wording (itemPaper.ts). */
import { numberInParts } from '#contract/core/cases'
import { asked, type CompiledCondition, type Field, type Form, isOffice, isPerson, list, membersIn, peopleIn } from '#procedures'
import { findProcedure } from '#procedures/definitions'
import { type Case, type Entry, finished, formOf, type Guide, latest, machine, remedy, rowsOf, saidIn, written } from './caseFormat.ts'
import { fonts } from './fonts.ts'
import { body, type Cell, centred, note, PdfDocument, small } from './pdfDocument.ts'
import { formatDay, timeOf } from './format.ts'

/** Writes a blank form, to be filled in by hand and taken to a counter. */
export async function writeEmptyForm(guide: Guide, now: Date): Promise<Buffer> {
  const title = `${guide.words.zh}申请表`
  const sheet = new PdfDocument(await fonts(), { title, foot: title, at: now })
  sheet.title(title)
  const hasPlace = guide.of === 'place'
  const home: Cell[][] = hasPlace ? [[{ text: '您住在哪个乡镇、哪个村？', bold: true }, { text: '' }]] : []
  sheet.table([150, 298], [...home, ...rowsOf(formOf(guide, guide.opens), undefined)], { height: 44 })
  sheet.gap(12)
  const where = hasPlace ? '村便民服务站或乡镇便民服务中心' : '所在党支部'
  sheet.paragraph(`依据：${guide.source.zh}。填好后交给${where}，也可以用手机办。不收费。`, note, 0)
  sheet.signatures(['申请人签名', '日期'])
  return finished(sheet)
}

/** Writes a published case as a notice-board poster, without an addressee. Omits choice fields, which only serve as filters in the app. */
async function writePoster(whole: Case, entry: Case['entries'][number], guide: Guide, now: Date): Promise<Buffer> {
  const told = whole.entries.slice(0, whole.entries.indexOf(entry)).findLast(({ form }) => form === guide.opens)
  const [[, title] = [whole.words.zh, whole.words.zh], ...rest] = asked(formOf(guide, guide.opens), told?.answers ?? {}).flatMap(
    ([key, field]): [Field<CompiledCondition>, string][] => {
      const text = field.options === undefined ? written(field, told?.answers[key]) : ''
      return text === '' ? [] : [[field, text]]
    },
  )
  const sheet = new PdfDocument(await fonts(), { title, foot: `${whole.words.zh}　${whole.number}`, at: now })
  sheet.title(title)
  for (const [{ long, words, short = words }, text] of rest)
    if (long === true) sheet.paragraph(text)
    else sheet.paragraph(`${short.zh}：${text}`, small)
  sheet.gap(body.lead)
  sheet.right(whole.office, body)
  sheet.right(formatDay(entry.on), body)
  return sheet.finish(1)
}

/** Writes the office's file copy of a case: its details, and each step up to this entry with its time. */
async function writeRecord(whole: Case, entry: Entry, guide: Guide, title: string, now: Date, foot: string): Promise<Buffer> {
  const sheet = new PdfDocument(await fonts(), { title, foot, at: now })
  sheet.title(title)
  sheet.right(`办件编号　${numberInParts(whole.number)}`, small, 0)
  sheet.gap(8)
  const known = latest(guide, whole, entry)
  const facts = [['登记单位', whole.office], ...saidIn(formOf(guide, guide.opens), known)]
  sheet.table(
    [110, 338],
    facts.map(([question = '', text = '']) => [centred(question, true), { text }]),
  )
  sheet.gap(12)
  const taken = whole.entries.slice(0, whole.entries.indexOf(entry) + 1).filter(({ by }) => by.zh !== machine)
  const rows = taken.map(({ step, words, by, on, at, form, answers }): Cell[] => {
    // For the opening step, show only answers that differ from the table above.
    const said = step === 'open' ? Object.fromEntries(Object.entries(answers).filter(([key, answer]) => known[key] !== answer)) : answers
    const lines = [step === 'open' ? '登记' : words.zh, ...saidIn(formOf(guide, form), said).map((row) => row.join('：'))]
    return [centred([formatDay(on), ...(at === undefined ? [] : [timeOf(at)])].join('\n')), centred(by.zh), { text: lines.join('\n') }]
  })
  sheet.table([110, 112, 226], rows, { head: ['时间', '经办', '经过'].map((text) => centred(text, true)) })
  sheet.signatures(['经办人签名', '负责人签名'])
  return sheet.finish()
}

/** Selects the fields to print: the application's, this step's, and those shown in lists. The reader may have nothing but this document. */
function toldIn(guide: Guide, whole: Case, entry: Entry): Form<CompiledCondition> {
  const known = latest(guide, whole, entry)
  const fields = Object.keys(guide.forms).flatMap((name) =>
    Object.entries(formOf(guide, name)).filter(
      ([key, { listed }]) => name === guide.opens || name === entry.form || (listed === true && key in known),
    ),
  )
  return Object.fromEntries(fields)
}

/** Fills in a document's template paragraphs (`reads` in procedures/engine/procedure.ts) with the answers at this entry. */
function worded(reads: readonly string[], guide: Guide, whole: Case, entry: Entry): string[] {
  const known = latest(guide, whole, entry)
  const steps = whole.entries.slice(0, whole.entries.indexOf(entry) + 1)
  const fields = Object.fromEntries(Object.keys(guide.forms).flatMap((name) => Object.entries(formOf(guide, name))))
  const said = (key: string): string | undefined => {
    if (key.startsWith('@')) return key === '@' ? whole.office : steps.findLast(({ step }) => `@${step}` === key)?.by.zh
    const [field, value] = [fields[key], known[key]]
    if (field === undefined || value === undefined) return undefined
    if (isPerson(value)) return value.name
    const { options } = field
    if (options !== undefined)
      return list(value as string)
        .map((one) => options[one]?.zh)
        .join('、')
    // The template supplies the full stop.
    return written(field, value).trim().replace(/。$/, '')
  }
  const filledIn = (name: string): string | undefined =>
    name.includes('~') ? [...new Set(name.split('~').map(said))].join('至') : name.split('|').map(said).find(Boolean)
  return reads.flatMap((paragraph) => {
    const parts = paragraph.split(/\{(.+?)\}/).map((part, n) => (n % 2 === 0 ? part : filledIn(part)))
    return parts.includes(undefined) ? [] : [parts.join('')]
  })
}

/**
 * Writes the document that an entry issued, or the receipt for the opening entry.
 * @param mark footer text that identifies this copy
 */
export async function writeCasePaper(
  whole: Case,
  entryId: string,
  guide: Guide,
  now: Date,
  mark = '',
): Promise<{ title: string; content: Buffer } | undefined> {
  const entry = whole.entries.find(({ id }) => id === entryId)
  const title = entry?.step === 'open' ? '收件回执' : entry?.paper?.zh
  if (entry === undefined || title === undefined) return undefined
  const { states = {}, steps = {}, sides = {} } = findProcedure(whole.procedure, whole.version) ?? {}
  const { shown, reads, record } = Object.values(states).find(({ paper }) => paper?.zh === title) ?? {}
  if (shown !== undefined && reads === undefined) return { title, content: await writePoster(whole, entry, guide, now) }
  const foot = `${whole.words.zh}　${whole.number}　${mark}`.trim()
  if (record === true) return { title, content: await writeRecord(whole, entry, guide, title, now, foot) }
  const [opening] = whole.entries
  const [[, person] = []] = peopleIn(opening?.answers ?? {})
  const [[, member] = []] = membersIn(opening?.answers ?? {})
  const sheet = new PdfDocument(await fonts(), { title, foot, at: now })
  sheet.title(title)
  sheet.right(`办件编号　${numberInParts(whole.number)}`, small, 0)
  sheet.gap(8)
  const ofOrganisation = guide.of !== 'place'
  // The acting office signs. For a party organisation's case, or a step by the applicant, the responsible organisation or office signs.
  const isByOffice = list(steps[entry.step]?.by ?? []).every((side) => isOffice(sides[side]))
  const signed = whole.organisationId === null && isByOffice ? entry.by.zh : (entry.superior ?? whole.office)
  // There is no salutation if a resident's form does not ask for a name.
  const name = (person ?? member)?.name ?? (whole.organisationId === null ? undefined : opening?.by.zh)
  if (name !== undefined && reads === undefined) sheet.paragraph(`${name}：`, body, 0)
  const asks = member === undefined ? `您于${formatDay(whole.openedOn)}申请的“${whole.words.zh}”` : `您的“${whole.words.zh}”`
  if (reads !== undefined) {
    // A salutation is not indented.
    for (const text of worded(reads, guide, whole, entry)) sheet.paragraph(text, body, text.endsWith('：') ? 0 : undefined)
    sheet.gap(8)
  } else if (entry.step === 'open') {
    sheet.paragraph(`${asks}已经收到。`)
    sheet.table([150, 298], rowsOf(formOf(guide, guide.opens), entry.answers))
    sheet.gap(8)
    if (guide.promised !== null) sheet.paragraph(`受理后${guide.promised.zh}内办完。`, small)
  } else {
    const by = entry.by.zh === '' || entry.by.zh === machine ? '按规定' : `经${signed}办理`
    const last = entry.id === whole.entries.at(-1)?.id
    sheet.paragraph(
      `${asks}，${by}，现通知如下：${last && steps[entry.step]?.paper === undefined ? whole.stateWords.zh : entry.words.zh}。`,
    )
    const rows = rowsOf(ofOrganisation ? toldIn(guide, whole, entry) : formOf(guide, entry.form), latest(guide, whole, entry))
    if (rows.length > 0) sheet.table([150, 298], rows)
    sheet.gap(8)
    if (last && whole.end === 'refused' && !ofOrganisation) sheet.paragraph(remedy, small)
    const [turn] = whole.waitsFor
    const [promised] = whole.clocks
    if (last && turn?.due !== undefined && turn.due !== null && turn.name.zh !== whole.office)
      sheet.paragraph(`请在${formatDay(turn.due)}前办理。`, small)
    else if (last && promised?.due !== undefined && promised.due !== null)
      sheet.paragraph(`承诺在${formatDay(promised.due)}前办完。`, small)
  }
  sheet.paragraph(`依据：${guide.source.zh}`, note, 0)
  sheet.closing(entry.step === 'open' ? whole.office : signed, `（盖章）${formatDay(entry.on)}`)
  return { title, content: await (mark === '' ? finished(sheet) : sheet.finish()) }
}
