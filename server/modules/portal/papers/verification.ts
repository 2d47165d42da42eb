/** PDF footers that link a document to its record: URL, digest and confirmation status. */
import type { PdfDocument } from './pdfDocument.ts'
import { type Gathering, isConfirmedRecord } from './format.ts'

/** `origin` is the platform's public URL. `tellsReasons` prints leave reasons, and is true only for users who may edit the record. */
export interface ReaderOptions {
  origin: string
  tellsReasons: boolean
}

/** Returns the record's URL in the mobile app. */
const recordUrl = (gathering: Gathering, { origin }: ReaderOptions) => `${origin}/meetings/${gathering.organisationId}/${gathering.id}`

/** 64 hexadecimal digits in groups of eight, so that they can be compared by eye. */
export const formatDigest = (digest: string): string => (digest.match(/.{8}/g) ?? [digest]).join(' ')

const scanHint = '扫码打开平台上的原记录，核对指纹、更正和附件；内容以原记录为准。'

/** Adds a footer with the record's digest, or with a warning if the record is unconfirmed or was altered. */
export function addVerificationFooter(pdf: PdfDocument, gathering: Gathering, reader: ReaderOptions): void {
  const { digest } = gathering
  const lines =
    digest === null
      ? ['本件尚未经第二人确认，内容可能变动，不作为归档依据。', scanHint]
      : gathering.altered
        ? ['本件在确认之后被人直接在数据库里改过，不作为归档依据。请联系审计人员。', scanHint]
        : ['记录指纹（SHA-256）', formatDigest(digest), scanHint]
  const amended = isConfirmedRecord(gathering) && gathering.amendments.length > 0
  pdf.proof(
    recordUrl(gathering, reader),
    amended ? [...lines, `确认后更正${gathering.amendments.length}处，原文和更正见会议记录。`] : lines,
  )
}

/** Adds a footer with only a link, for documents printed before the meeting. */
export function addLinkFooter(pdf: PdfDocument, gathering: Gathering, reader: ReaderOptions): void {
  pdf.proof(recordUrl(gathering, reader), ['扫码在手机上打开，可看最新的时间、地点和议程；有变动以平台通知为准。'])
}

/** Formats the digest's first digits for a page footer. */
export const shortDigest = ({ digest, altered }: Gathering): string =>
  digest === null ? '未确认' : altered ? '确认后被改动' : `指纹 ${digest.slice(0, 12)}`
