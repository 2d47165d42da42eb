/** PDFs of the activity pass (流动党员活动证) and the membership letter for floating members. */
import { floatReasons } from '#contract/party-life/floating'
import type { printCopy } from '#modules/party-life/floating'
import { maskName, qrLevel } from '#pass'
import type { Node } from '#platform'
import { citationOf, countDaysInclusive } from '#rules'
import { fonts } from './fonts.ts'
import { body, centred, note, PdfDocument, small } from './pdfDocument.ts'
import { formatDay } from './format.ts'

type PrintedCopy = Awaited<ReturnType<typeof printCopy>>

/** QR code size in points, large enough to scan at arm's length. */
const passQrSize = 196
/** The letter's code has only twenty characters, so it can be smaller. */
const letterQrSize = 84

export async function writePass(
  { copy, registration, pass }: PrintedCopy,
  { home, issuer, origin }: { home: string; issuer: string; origin: string },
  now: Date,
  today: string,
) {
  const pdf = new PdfDocument(await fonts(), { title: '流动党员活动证', foot: `${home}　流动党员活动证`, at: now })
  pdf.title('流动党员活动证')
  pdf.table(
    [110, 338],
    [
      [centred('姓名', true), { text: registration.name }],
      [centred('所在党支部', true), { text: home }],
      [centred('发证党组织', true), { text: issuer }],
      [centred('有效期', true), { text: `至${formatDay(pass.validUntil)}` }],
      [centred('外出地点', true), { text: [registration.place, registration.unit].filter((part) => part !== '').join('，') }],
    ],
  )
  pdf.gap(16)
  pdf.code(copy.text, qrLevel(copy.text), passQrSize)
  pdf.gap(6)
  pdf.centred(`二维码仅含“${maskName(registration.name)}”和支部名称，不含身份证号和电话。`, note)
  pdf.gap(10)
  pdf.paragraph('请持本证到流入地党组织报到并参加组织生活；不在流入地参加表决、选举。党费向组织关系所在支部交纳。', small)
  pdf.paragraph('核验时请同时查验本人身份证件。返回后交验；如有遗失，请立即报告党支部。', small)
  pdf.gap(8)
  pdf.paragraph(`核验方式：使用手机访问 ${origin}/verify，扫描上方二维码，支持离线核验。依据：${citationOf('FLOW-PASS')}`, note, 0)
  pdf.gap(14)
  pdf.right(`${issuer}　${formatDay(today)}`, small)
  return pdf.finish(1)
}

interface LetterData {
  name: string
  home: Node
  place: string
  reason: (typeof floatReasons)[number]
  from: string
  until: string | null
  /** The letter's number and date. Undefined if it is printed before it is recorded; it is then numbered by hand. */
  written: { number: string; on: string; code: string | null } | undefined
}

/** Private reasons, which the letter omits. */
const privateReasons: readonly string[] = ['RETIREMENT_MOVE', 'OTHER']

/** Writes the membership letter (党员证明信), to be signed and stamped by hand. */
export async function writeLetter(
  { name, home, place, reason, from, until, written }: LetterData,
  now: Date,
  today: string,
): Promise<Buffer> {
  const day = written?.on ?? today
  const days = until !== null && until >= day ? String(countDaysInclusive(day, until)) : '　　'
  const title = '党员证明信'
  const pdf = new PdfDocument(await fonts(), { title, foot: `${home.name}　${title}`, at: now })
  pdf.title(title)
  pdf.right(written?.number ?? '第　　　号', small)
  pdf.gap(10)
  pdf.paragraph('　　　　　　　　党组织：', undefined, 0)
  pdf.paragraph(
    `${name}同志是中国共产党党员，组织关系在${home.name}。自${formatDay(from)}起外出${privateReasons.includes(reason) ? '' : floatReasons.words[reason].zh}${place === '' ? '' : `，地点是${place}`}${until === null ? '' : `，预计${formatDay(until)}返回`}，请准予参加组织生活。`,
  )
  pdf.paragraph(`本信有效期${days}天。`)
  pdf.gap(body.lead)
  pdf.right(home.name)
  pdf.right(`（盖章）${formatDay(day)}`)
  pdf.gap(20)
  if (typeof written?.code === 'string') {
    pdf.code(written.code, 'M', letterQrSize)
    pdf.gap(12)
    pdf.centred(`在流入地参加活动时请出示本信，扫码或输入 ${written.code}，参加情况将同步至所在支部。`, note)
    pdf.gap(10)
  }
  pdf.paragraph(`依据：${citationOf('FLOW-CERTIFICATE')}`, note, 0)
  return pdf.finish(1)
}
