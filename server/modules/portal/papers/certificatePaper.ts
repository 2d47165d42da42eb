/** PDFs of a certificate, and of the revocation decision that replaces a revoked one. */
import type { HandedOut } from '#modules/core/certificates'
import { numberInParts } from '#contract/core/cases'
import { type Answers, isPerson, peopleIn } from '#procedures'
import { findItem, findProcedure } from '#procedures/definitions'
import { maskIdentity } from '#rules'
import { asSentence, type Case, finished, formOf, type Guide, inYuan, latest, remedy, ruled, saidIn } from './caseFormat.ts'
import { fonts } from './fonts.ts'
import { body, centred, note, PdfDocument, small } from './pdfDocument.ts'
import { formatDay, dayOfMoment } from './format.ts'

/** QR code size in points. About 105 modules of 0.5 mm, which a phone can scan from a photocopy. */
const codeSide = 148
const heading = { size: 30, lead: 46 } as const

/** Checks whether this entry's document is a certificate. */
export function isCertificate({ procedure, version, entries }: Case, entryId: string): boolean {
  const title = entries.find(({ id }) => id === entryId)?.paper?.zh
  const states = Object.values(findProcedure(procedure, version)?.states ?? {})
  return title !== undefined && states.some(({ paper, certificate }) => certificate !== undefined && paper?.zh === title)
}

/**
 * Selects the facts to print. Third parties see a certificate for years, so it omits bank accounts, phone numbers and the applicant's own
 * narrative.
 */
function certified({ procedure, version }: Case, guide: Guide, known: Answers): [name: string, text: string][] {
  const { questions = {} } = findItem(procedure, version) ?? {}
  const keys = [...Object.keys(questions), 'childName', 'childBorn', 'programme']
  const facts = Object.entries(formOf(guide, guide.opens)).filter(
    ([key, { type, telephone }]) => keys.includes(key) && type !== 'account' && telephone !== true && key !== 'story',
  )
  const masked = Object.entries(known).map(([key, answer]): [string, unknown] => [
    key,
    isPerson(answer) ? { name: answer.name, identityNumber: maskIdentity(answer.identityNumber), phone: '' } : answer,
  ])
  const { amount } = known
  return [...saidIn(Object.fromEntries(facts), Object.fromEntries(masked)), ['金额', typeof amount === 'number' ? inYuan(amount) : '']]
}

export function writeCertificate(whole: Case, certificate: HandedOut, guide: Guide): Promise<{ title: string; content: Buffer }> {
  const { address } = certificate
  return address === null ? writeRevocation(whole, certificate) : writeValid(whole, certificate, guide, address)
}

async function writeValid(whole: Case, certificate: HandedOut, guide: Guide, address: string) {
  const {
    entryId,
    title: { zh: title },
    holder,
    validFrom,
    validUntil,
    present,
  } = certificate
  // Use the latest correction of a typo, if there is one.
  const entry = whole.entries.findLast(({ id, step }) => id === entryId || step === 'mendIssued')
  const known = entry === undefined ? {} : latest(guide, whole, entry)
  const [[, person] = []] = peopleIn(known)
  // Some results are decisions, which have no holder.
  const ruling = ruled(known)
  const isDecision = ruling !== undefined || /(决定|裁决)书$/.test(title)
  const again = `第${present.edition - 1}次，${formatDay(dayOfMoment(present.issuedAt))}；以前所发的作废`
  const facts = [
    [isDecision || holder !== person?.name ? '申请人' : '持证人', person?.name ?? ''],
    ['身份证号', person === undefined ? '' : maskIdentity(person.identityNumber)],
    ['事项', whole.words.zh === title ? '' : whole.words.zh],
    ...certified(whole, guide, known),
    ['有效期', validUntil === null ? '' : `${formatDay(validFrom)}至${formatDay(validUntil)}`],
    ['补发', present.edition === 1 ? '' : again],
  ].filter(([, text]) => text !== '')
  const ground = known['promise'] === true ? '和申请人的承诺' : ruling === undefined ? '，经审查符合条件' : ''
  const isFull = facts.length > 6 || ruling !== undefined
  const sheet = new PdfDocument(await fonts(), { title, foot: `${title}　${whole.number}`, at: new Date(present.issuedAt) })
  sheet.centred(title, { ...heading, size: Math.max(20, Math.min(heading.size, Math.floor(440 / title.length))) }, true)
  sheet.centred(`编号　${numberInParts(whole.number)}`, { size: 12, lead: 30 })
  sheet.gap(isFull ? 8 : 28)
  sheet.paragraph(`根据${guide.source.zh}${ground}，${isDecision ? '作出本决定' : '特发此证'}。`, isFull ? small : body)
  sheet.gap(14)
  const rows = facts.map(([name = '', text = '']) => [centred(name, true), { text }])
  sheet.table([120, 328], rows, { height: isFull ? 0 : 36 })
  if (isDecision) {
    sheet.gap(8)
    for (const text of ruling ?? []) sheet.paragraph(text, small)
    sheet.paragraph(remedy, note, 0)
  }
  // Keep the QR code and signature at the bottom of the page, even if the text is short.
  const foot = codeSide + 10 + note.lead * 2
  sheet.gap(Math.max(14, sheet.room - foot - 1))
  sheet.keep(foot)
  sheet.codeBeside(address, codeSide)
  sheet.attach('certificate.sd-jwt', 'application/dc+sd-jwt', new URL(address).hash.slice(1))
  const below = sheet.room - codeSide - 10
  sheet.gap(36)
  sheet.right(`${isDecision ? '决定' : '发证'}机关（盖章）`, small, 0)
  sheet.right(present.office, present.office.length > 19 ? note : small, 0)
  sheet.right(formatDay(validFrom), small, 0)
  sheet.gap(sheet.room - below)
  sheet.paragraph(`用手机扫码核验，不用登录；请认准网址 ${new URL(address).host}。\n码里有电子签名，没有完整姓名和身份证号。`, note, 0)
  for (let index = 0; index < sheet.pages; index += 1) sheet.onPage(index, () => sheet.frame())
  return { title, content: await sheet.finish(sheet.pages) }
}

/** Source: 行政许可法 69, 70. */
async function writeRevocation(whole: Case, { title: { zh: name }, holder, validFrom, present, issuer }: HandedOut) {
  const title = '撤销决定书'
  const day = present.endedOn ?? validFrom
  const sheet = new PdfDocument(await fonts(), { title, foot: `${name}　${whole.number}`, at: new Date(`${day}T00:00:00+08:00`) })
  sheet.title(title)
  sheet.right(`办件编号　${numberInParts(whole.number)}`, small, 0)
  sheet.gap(8)
  if (holder !== '') sheet.paragraph(`${holder}：`, body, 0)
  sheet.paragraph(`${formatDay(validFrom)}发给您的“${name}”，现决定撤销，自${formatDay(day)}起不得再使用。理由如下：`)
  sheet.paragraph(asSentence(present.reason))
  sheet.paragraph(remedy)
  sheet.closing(issuer.name, `（盖章）${formatDay(day)}`)
  return { title, content: await finished(sheet) }
}
