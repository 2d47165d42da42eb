/** Lists and renders the documents that an election has so far. */
import type { CaseDetail } from '#modules/core/cases'
import { electedOffices } from '#contract/membership/elections'
import { findNode } from '#modules/directory/organisations'
import { body, formatDay, fileName, finished, fonts, note, PdfDocument, small } from '#modules/portal/papers'
import { type Context, DomainError, type LocalizedText } from '#platform'
import { stateOf } from '#procedures'
import { type Round, roundsAhead } from '#rules'
import { officeOf, writeBallot, writeCount, writeEmptySheet } from './ballots.ts'
import { courseIn, kindOfStep, requestOf, saidLast, sheetsIn, upTo } from './history.ts'
import { letters, methodOf } from './letters.ts'
import { organisationOf } from './people.ts'
import { newTermOf } from './seat.ts'

interface Paper {
  /** The id of the case entry that produced the document, or `method.<id>`, `ballot.MEMBER`, `sheet.MEMBER`. */
  paper: string
  words: LocalizedText
  /** Loads any extra data for the document. @returns a function that renders it */
  read(ctx: Context): Promise<(sheet: PdfDocument) => void> | ((sheet: PdfDocument) => void)
}

const named = (round: Round, zh: string, en: string): LocalizedText => ({
  zh: `${officeOf(round)}${zh}`,
  en: `${en}: ${electedOffices.words[round.office].en}`,
})

/** Lists ballots and counting sheets for the coming rounds. They exist only after the candidates are approved. */
function ahead(whole: CaseDetail): Paper[] {
  const course = courseIn(whole)
  if (course.round === null || !['MEETING', 'SESSION', 'VOTING'].includes(stateOf(whole.life))) return []
  return [course.round, ...roundsAhead(course).slice(1)].flatMap((round): Paper[] => [
    { paper: `ballot.${round.office}`, words: named(round, '选票', 'Ballot'), read: () => (sheet) => writeBallot(sheet, whole, round) },
    {
      paper: `sheet.${round.office}`,
      words: named(round, '计票单（空白）', 'Empty counting sheet'),
      read: () => (sheet) => writeEmptySheet(sheet, whole, round),
    },
  ])
}

function letterOf(whole: CaseDetail, { id, step, on, nodeId, answers }: CaseDetail['rows'][number]): Paper[] {
  const letter = letters[kindOfStep(step)]
  if (letter === undefined) return []
  const { zh, en, write, isReply } = letter
  const read = async (ctx: Context) => {
    const [then, { whose }] = [upTo(whole, id), requestOf(whole)]
    const { title, paragraphs, sums = [] } = write(then, await newTermOf(ctx, await organisationOf(ctx, whole), then))
    // A higher organisation than the addressee may have made the decision.
    const decided = whole.rows.slice(then.rows.length - 1).find(({ side }) => side === 'superior')?.nodeId
    const superior = (await findNode(ctx, (isReply ? nodeId : decided) ?? whole.offices.get('superior')?.id ?? id))?.name ?? ''
    return (sheet: PdfDocument) => {
      sheet.title(isReply ? superior : whose, title)
      if (typeof answers['documentNo'] === 'string') sheet.centred(answers['documentNo'], small)
      sheet.paragraph(`${isReply ? whose : superior}：`, body, 0)
      paragraphs.forEach((text, n) => sheet.paragraph(text, body, undefined, n === paragraphs.length - 1 ? body.lead * 2 : 0))
      sheet.closing(isReply ? superior : whose, `（盖章）${formatDay((step === 'consent' && saidLast(then, 'consent')?.consent.on) || on)}`)
      if (sums.length > 0) sheet.gap(16)
      for (const sum of sums) sheet.paragraph(`注：${sum}`, note, 0)
    }
  }
  return [{ paper: id, words: { zh, en }, read }, ...(step === 'consent' ? [methodAfter(upTo(whole, id), id)] : [])]
}

const methodAfter = (then: CaseDetail, entryId: string): Paper => ({
  paper: `method.${entryId}`,
  words: { zh: '选举办法', en: 'Method of the election' },
  read: () => (sheet) => {
    sheet.title(requestOf(then).whose, '选举办法')
    sheet.centred('（草案，提请会议通过）', small)
    sheet.gap(8)
    for (const text of methodOf(then)) sheet.paragraph(text)
  },
})

/** Lists the documents to print now, then the filed documents, newest first. */
export function papersOf(whole: CaseDetail): Paper[] {
  const sheets = sheetsIn(whole)
  const filed = whole.rows.flatMap((row): Paper[] => {
    const counted = sheets.find(({ entryId }) => entryId === row.id)
    if (counted === undefined) return letterOf(whole, row)
    const [zh, en] = counted.struck ? ['（已作废）', ', struck out'] : counted.noted.isVoid ? ['（投票无效）', ', void'] : ['', '']
    return [
      {
        paper: row.id,
        words: named(counted.noted.round, `计票结果${zh}`, `Count${en}`),
        read: () => (sheet) => writeCount(sheet, whole, counted),
      },
    ]
  })
  return [...ahead(whole), ...filed.toReversed()]
}

/** Loads the data for one document. @returns a function that renders it outside the transaction @throws DomainError NOT_FOUND */
export async function paperOf(ctx: Context, whole: CaseDetail, which: string): Promise<() => Promise<{ content: Buffer; name: string }>> {
  const found = which === '' ? papersOf(whole)[0] : papersOf(whole).find(({ paper }) => paper === which)
  if (found === undefined) throw new DomainError('NOT_FOUND')
  const [write, title, { whose }] = [await found.read(ctx), found.words.zh, requestOf(whole)]
  return async () => {
    const sheet = new PdfDocument(await fonts(), { title, foot: `${whose}　${title}`, at: ctx.now })
    write(sheet)
    return { content: await finished(sheet), name: fileName([whose, title], 'pdf') }
  }
}
