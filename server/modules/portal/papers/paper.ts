/** Renders a gathering's PDFs in a worker thread. */
import { paperKinds } from '#contract/portal/papers'
import { domainError, WorkerThread } from '#platform'
import { type ReaderOptions, shortDigest } from './verification.ts'
import type { PdfOptions } from './pdfDocument.ts'
import type { RecordPhotos } from './recordPhotos.ts'
import { dayOf, fileName, type Gathering } from './format.ts'

export type PaperKind = (typeof paperKinds)[number]

const nothingOnRecordError = (zh: string, en: string) => domainError('NOTHING_ON_RECORD', zh, en)

/** @throws DomainError NOTHING_ON_RECORD if the gathering has no content for this kind of document */
function assertHasContent(gathering: Gathering, kind: PaperKind): void {
  if (kind === 'SIGN_IN_SHEET' && gathering.roster.length === 0) {
    throw nothingOnRecordError('暂无应到名单，请先发布通知，再打印签到表。', 'No attendee list yet. Send the notice first.')
  }
  if (kind === 'MINUTES' && gathering.actualEnd === null) {
    throw nothingOnRecordError('暂无会议记录，请填写后再打印。', 'No minutes yet. Complete them before printing.')
  }
  if (kind === 'RESOLUTIONS' && gathering.resolutions.length === 0) {
    throw nothingOnRecordError('本次会议未形成决议，无需摘录。', 'This meeting has no resolutions.')
  }
}

export interface RenderRequest {
  gathering: Gathering
  kind: PaperKind
  reader: ReaderOptions
  now: Date
  options: PdfOptions
  photos: RecordPhotos | undefined
}
export type RenderResult = Uint8Array | { failed: string }

const renderWorker = new WorkerThread<RenderRequest, RenderResult>(new URL('./render.worker.ts', import.meta.url), 'a paper')

/** Renders one document of a gathering. @param now used only as the date of a notice */
export async function writePaper(
  gathering: Gathering,
  kind: PaperKind,
  reader: ReaderOptions,
  now: Date,
  photos?: RecordPhotos,
): Promise<{ name: string; content: Buffer }> {
  assertHasContent(gathering, kind)
  const digestLabel = kind === 'MINUTES' || kind === 'RESOLUTIONS' ? [shortDigest(gathering)] : []
  const options = {
    title: `${gathering.title}${paperKinds.words[kind].zh}`,
    foot: [gathering.organisationName, paperKinds.words[kind].zh, ...digestLabel].join('　'),
    at: new Date(gathering.actualEnd ?? gathering.plannedStart),
    voidNotice: gathering.state === 'CANCELLED' ? '会议已取消，本文书已作废' : undefined,
  }
  const result = await renderWorker.ask({ gathering, kind, reader, now, options, photos })
  if ('failed' in result) throw new Error(result.failed)
  return {
    name: fileName([gathering.organisationName, dayOf(gathering), gathering.title, paperKinds.words[kind].zh], 'pdf'),
    content: Buffer.from(result.buffer, result.byteOffset, result.byteLength),
  }
}
