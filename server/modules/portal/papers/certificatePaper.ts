/** PDFs of a certificate, and of the revocation decision that replaces a revoked one. */
import type { SignedCertificate } from '#modules/core/certificates'
import { numberInParts } from '#contract/core/cases'
import { type Answers, isPerson, getPersonAnswers } from '#procedures'
import { findItem, findProcedure } from '#procedures/definitions'
import { maskIdentity } from '#rules'
import {
  withFullStop,
  type Case,
  finishPdf,
  formOf,
  type Guide,
  formatYuan,
  answersAtEntry,
  appealNotice,
  rulingParagraphs,
  formatAnswers,
} from './caseFormat.ts'
import { fillTemplate } from './casePaper.ts'
import { fonts } from './fonts.ts'
import { body, centred, note, PdfDocument, small } from './pdfDocument.ts'
import { formatDay, dayOfMoment } from './format.ts'

/** QR code size in points. About 105 modules of 0.5 mm, which a phone can scan from a photocopy. */
const qrSize = 148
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
function certifiedFacts({ procedure, version }: Case, guide: Guide, answers: Answers): [name: string, text: string][] {
  const { questions = {} } = findItem(procedure, version) ?? {}
  const keys = [...Object.keys(questions), 'childName', 'childBorn', 'programme']
  const facts = Object.entries(formOf(guide, guide.opens)).filter(
    ([key, { type, telephone }]) => keys.includes(key) && type !== 'account' && telephone !== true && key !== 'story',
  )
  const masked = Object.entries(answers).map(([key, answer]): [string, unknown] => [
    key,
    isPerson(answer) ? { name: answer.name, identityNumber: maskIdentity(answer.identityNumber), phone: '' } : answer,
  ])
  const { amount } = answers
  return [
    ...formatAnswers(Object.fromEntries(facts), Object.fromEntries(masked)),
    ['金额', typeof amount === 'number' ? formatYuan(amount) : ''],
  ]
}

export function writeCertificate(
  caseDetail: Case,
  certificate: SignedCertificate,
  guide: Guide,
): Promise<{ title: string; content: Buffer }> {
  const { address } = certificate
  return address === null ? writeRevocation(caseDetail, certificate) : writeValidCertificate(caseDetail, certificate, guide, address)
}

async function writeValidCertificate(caseDetail: Case, certificate: SignedCertificate, guide: Guide, address: string) {
  const {
    entryId,
    title: { zh: title },
    holder,
    validFrom,
    validUntil,
    earlier,
    present,
  } = certificate
  // Use the latest correction of a typo, if there is one.
  const entry = caseDetail.entries.findLast(({ id, step }) => id === entryId || step === 'mendIssued')
  const answers = entry === undefined ? {} : answersAtEntry(guide, caseDetail, entry)
  const [[, person] = []] = getPersonAnswers(answers)
  // Some results are decisions, which have no holder.
  const ruling = rulingParagraphs(answers)
  const isDecision = ruling !== undefined || /(决定|裁决)书$/.test(title)
  const reissueNote = `第${earlier.length}次，${formatDay(dayOfMoment(present.issuedAt))}；原证作废`
  const facts = [
    [isDecision || holder !== person?.name ? '申请人' : '持证人', person?.name ?? ''],
    ['身份证号', person === undefined ? '' : maskIdentity(person.identityNumber)],
    ['事项', caseDetail.words.zh === title ? '' : caseDetail.words.zh],
    ...certifiedFacts(caseDetail, guide, answers),
    ['有效期', validUntil === null ? '' : `${formatDay(validFrom)}至${formatDay(validUntil)}`],
    ['补发', earlier.length === 0 ? '' : reissueNote],
  ].filter(([, text]) => text !== '')
  const basis = answers['promise'] === true ? '和申请人的承诺' : ruling === undefined ? '，经审查符合条件' : ''
  const isFull = facts.length > 6 || ruling !== undefined
  const pdf = new PdfDocument(await fonts(), { title, foot: `${title}　${caseDetail.number}`, at: new Date(present.issuedAt) })
  pdf.centred(title, { ...heading, size: Math.max(20, Math.min(heading.size, Math.floor(440 / title.length))) }, true)
  pdf.centred(`编号　${numberInParts(caseDetail.number)}`, { size: 12, lead: 30 })
  pdf.gap(isFull ? 8 : 28)
  const { reads } =
    Object.values(findProcedure(caseDetail.procedure, caseDetail.version)?.states ?? {}).find(({ paper }) => paper?.zh === title) ?? {}
  if (reads !== undefined && entry !== undefined) {
    for (const text of fillTemplate(reads, guide, caseDetail, entry)) pdf.paragraph(text)
    if (earlier.length > 0) pdf.paragraph(`补发：${reissueNote}`, note)
  } else {
    pdf.paragraph(`根据${guide.source.zh}${basis}，${isDecision ? '作出本决定' : '特发此证'}。`, isFull ? small : body)
    pdf.gap(14)
    const rows = facts.map(([name = '', text = '']) => [centred(name, true), { text }])
    pdf.table([120, 328], rows, { height: isFull ? 0 : 36 })
  }
  if (isDecision) {
    pdf.gap(8)
    for (const text of ruling ?? []) pdf.paragraph(text, small)
    pdf.paragraph(appealNotice, note, 0)
  }
  // Keep the QR code and signature at the bottom of the page, even if the text is short.
  const footerHeight = qrSize + 10 + note.lead * 2
  pdf.gap(Math.max(14, pdf.room - footerHeight - 1))
  pdf.keep(footerHeight)
  pdf.codeBeside(address, qrSize)
  pdf.attach('certificate.sd-jwt', 'application/dc+sd-jwt', new URL(address).hash.slice(1))
  const below = pdf.room - qrSize - 10
  pdf.gap(36)
  pdf.right(`${isDecision ? '决定' : '发证'}${reads === undefined ? '机关' : '单位'}（盖章）`, small, 0)
  pdf.right(present.office, present.office.length > 19 ? note : small, 0)
  pdf.right(formatDay(validFrom), small, 0)
  pdf.gap(pdf.room - below)
  pdf.paragraph(`扫码即可核验，无需登录；请认准网址 ${new URL(address).host}。\n二维码含电子签名，不含完整姓名和身份证号。`, note, 0)
  for (let index = 0; index < pdf.pages; index += 1) pdf.onPage(index, () => pdf.frame())
  return { title, content: await pdf.finish(pdf.pages) }
}

/** Source: 行政许可法 69, 70. */
async function writeRevocation(caseDetail: Case, { title: { zh: name }, holder, validFrom, present, issuer }: SignedCertificate) {
  const title = '撤销决定书'
  const day = present.endedOn ?? validFrom
  const pdf = new PdfDocument(await fonts(), { title, foot: `${name}　${caseDetail.number}`, at: new Date(`${day}T00:00:00+08:00`) })
  pdf.title(title)
  pdf.right(`办件编号　${numberInParts(caseDetail.number)}`, small, 0)
  pdf.gap(8)
  if (holder !== '') pdf.paragraph(`${holder}：`, body, 0)
  pdf.paragraph(`${formatDay(validFrom)}向您核发的“${name}”，现决定撤销，自${formatDay(day)}起不得再使用。理由如下：`)
  pdf.paragraph(withFullStop(present.reason))
  pdf.paragraph(appealNotice)
  pdf.closing(issuer.name, `（盖章）${formatDay(day)}`)
  return { title, content: await finishPdf(pdf) }
}
