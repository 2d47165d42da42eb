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

const scanHint = '扫码查看原记录，核对校验码、更正记录和附件；内容以原记录为准。'

/** Adds a footer with the record's digest, or with a warning if the record is unconfirmed or was altered. */
export function addVerificationFooter(pdf: PdfDocument, gathering: Gathering, reader: ReaderOptions): void {
  const { digest } = gathering
  const lines =
    digest === null
      ? ['本件尚未确认，内容可能变动，不作为归档依据。', scanHint]
      : gathering.altered
        ? ['本件确认后在数据库中被篡改，不作为归档依据。请联系审计人员。', scanHint]
        : ['记录校验码（SHA-256）', formatDigest(digest), scanHint]
  const amended = isConfirmedRecord(gathering) && gathering.amendments.length > 0
  pdf.proof(
    recordUrl(gathering, reader),
    amended ? [...lines, `确认后更正${gathering.amendments.length}处，原文和更正见会议记录。`] : lines,
  )
}

/** Adds a footer with only a link, for documents printed before the meeting. */
export function addLinkFooter(pdf: PdfDocument, gathering: Gathering, reader: ReaderOptions): void {
  pdf.proof(recordUrl(gathering, reader), ['扫码查看最新时间、地点和议程；如有变动，以平台通知为准。'])
}

/** Formats the digest's first digits for a page footer. */
export const shortDigest = ({ digest, altered }: Gathering): string =>
  digest === null ? '未确认' : altered ? '确认后被改动' : `校验码 ${digest.slice(0, 12)}`
