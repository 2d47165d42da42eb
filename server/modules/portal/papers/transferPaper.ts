/**
 * PDFs of the transfer letter (党员组织关系介绍信), in the standard three parts on one page, and of its separate receipt. Source:
 * TRF-RECEIPT.
 */
import { type Answers, isChosen, isMember, isPerson } from '#procedures'
import { type Case, type Entry, finished, formOf, type Guide, latest } from './caseFormat.ts'
import { fonts } from './fonts.ts'
import { note, PdfDocument, small } from './pdfDocument.ts'
import { formatDay } from './format.ts'

const text = { size: 12, lead: 20 } as const
const sealRoom = 20
const blankDay = '　　　年　　月　　日'

const said = (answers: Answers, key: string): string => {
  const value = answers[key]
  if (isChosen(value) || isMember(value) || isPerson(value)) return value.name
  return typeof value === 'string' || typeof value === 'number' ? String(value) : ''
}

/** Returns a notice of why the letter is no longer valid, or an empty string if it is valid. */
function voidance(whole: Case, entry: Entry): string {
  const later = whole.entries.slice(whole.entries.indexOf(entry) + 1)
  const next = later.find(({ step }) => step === 'issue')
  if (next !== undefined) return `本介绍信已作废，${formatDay(next.on)}重开为第${said(next.answers, 'letterNo')}号。`
  if (whole.end === 'done') return '本介绍信已经用过，仅供存档。'
  return later.some(({ step }) => ['expire', 'refuse', 'cancel', 'lapse'].includes(step)) ? '本介绍信已失效，不能凭此转接。' : ''
}

function writeLetter(sheet: PdfDocument, whole: Case, entry: Entry, guide: Guide): void {
  const answers = latest(guide, whole, entry)
  const of = (key: string) => said(answers, key)
  const chosen = (key: string) => formOf(guide, 'letter')[key]?.options?.[of(key)]?.zh ?? ''
  const [name, to, day, ended] = [of('member'), of('committee') || of('addressee'), formatDay(entry.on), voidance(whole, entry)]
  const part = (title: string, place: string) => {
    sheet.centred(title, small, true)
    sheet.right(`${place}　第${of('letterNo')}号`, note, 0)
  }
  const cut = (words: string) => {
    sheet.gap(6)
    sheet.centred(`${'- '.repeat(14)}（${words}）${' -'.repeat(14)}`, note)
    sheet.gap(6)
  }
  part('党员介绍信存根', '第一联')
  sheet.paragraph(`${name}同志系中共${chosen('stage')}，组织关系由${of('fromBranch')}转到${to}。`, text)
  sheet.right(day, text)
  cut('加盖骑缝章')
  part('中国共产党党员组织关系介绍信', '第二联')
  if (ended !== '') sheet.centred(ended, text, true)
  sheet.paragraph(`${to}：`, text, 0)
  const who = [
    `${name}同志${chosen('gender') && `（${chosen('gender')}）`}`,
    `${of('age')}岁`,
    chosen('ethnicity'),
    `系中共${chosen('stage')}`,
  ]
  const paid = formatDay(of('duesUntil')).replace(/\d+日$/, '')
  sheet.paragraph(
    `${who.filter(Boolean).join('，')}，身份证号前六位${of('identity').slice(0, 6)}、末位${of('identity').slice(-1)}（请核对本人身份证），由${of('fromBranch')}去你处，请转接组织关系。该同志党费已交至${paid}。本年度民主评议${chosen('review')}${chosen('grade') && `；${of('gradeYear')}年度评为${chosen('grade')}`}。`,
    text,
  )
  sheet.paragraph(`有效期${of('days')}天，至${formatDay(of('validUntil'))}。`, text)
  sheet.gap(sealRoom)
  sheet.right(`${of('issuer')}（盖章）`, text)
  sheet.right(day, text)
  sheet.paragraph(`党员原所在基层党委通讯地址、电话：${of('issuerContact')}`, note, 0)
  cut('回执联由此撕下')
  part('中国共产党党员组织关系介绍信回执联', '第三联')
  sheet.paragraph(`${of('issuer')}：`, text, 0)
  sheet.paragraph(`${name}同志的党员组织关系已转达我处，特此回复。`, text)
  sheet.gap(sealRoom)
  sheet.right(`（盖章）${blankDay}`, text)
  sheet.paragraph('经办人：　　　　　　　　联系电话：', note, 0)
  const how =
    of('where') === 'INSIDE' ? '接收支部在平台上确认报到后，回执自动送达，不用邮寄。' : '回执联由接收的基层党委直接寄回或传真给转出党委。'
  sheet.paragraph(`注：${how}`, note, 0)
}

function writeReceipt(sheet: PdfDocument, whole: Case, entry: Entry, guide: Guide): void {
  const answers = latest(guide, whole, entry)
  const of = (key: string) => said(answers, key)
  sheet.title('党员组织关系介绍信回执')
  sheet.right(`第${of('letterNo')}号`, small, 0)
  sheet.gap(8)
  sheet.paragraph(`${of('issuer')}：`, undefined, 0)
  sheet.paragraph(
    `${of('member') || of('person')}同志的党员组织关系已转达我处，本人于${formatDay(entry.on)}到${of('newBranch')}报到，特此回复。`,
  )
  sheet.closing(of('committee') || whole.office, `（盖章）${formatDay(entry.on)}`)
  sheet.paragraph(`经办人：${entry.by.zh}`, small, 0)
  if (of('receiptBy') !== '') sheet.paragraph(`请在${formatDay(of('receiptBy'))}前直接寄回或传真给转出党委。`, note, 0)
}

/** @returns a function that renders this entry's document; undefined unless it is a transfer letter or receipt */
export function transferPaper(whole: Case, entryId: string, guide: Guide, now: Date) {
  const entry = whole.entries.find(({ id }) => id === entryId)
  if (!['transfer', 'transfer-in'].includes(whole.procedure) || entry === undefined || !['issue', 'arrive'].includes(entry.step))
    return undefined
  const title = entry.paper?.zh ?? ''
  return async () => {
    const sheet = new PdfDocument(await fonts(), { title, foot: `${whole.words.zh}　${whole.number}`, at: now })
    const write = entry.step === 'issue' ? writeLetter : writeReceipt
    write(sheet, whole, entry, guide)
    return { title, content: await finished(sheet) }
  }
}
