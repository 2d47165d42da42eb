/** Renders a gathering's PDFs in a worker thread. */
import { paperKinds } from '#contract/portal/papers'
import { domainError, WorkerThread } from '#platform'
import { type Reader, shortDigest } from './verification.ts'
import type { SheetOptions } from './pdfDocument.ts'
import { dayOf, fileName, type Gathering } from './format.ts'

export type PaperKind = (typeof paperKinds)[number]

const nothing = (zh: string, en: string) => domainError('NOTHING_ON_RECORD', zh, en)

/** @throws DomainError NOTHING_ON_RECORD if the gathering has no content for this kind of document */
function refuseEmpty(gathering: Gathering, kind: PaperKind): void {
  if (kind === 'SIGN_IN_SHEET' && gathering.roster.length === 0) {
    throw nothing('还没有应到名单，请先发出通知，再打印签到表。', 'There is no roster yet; notify the members first.')
  }
  if (kind === 'MINUTES' && gathering.actualEnd === null) {
    throw nothing('还没有会议记录，写好记录后再来打印。', 'There are no minutes yet; write the record first.')
  }
  if (kind === 'RESOLUTIONS' && gathering.resolutions.length === 0) {
    throw nothing('这次会议没有决议，无需摘录。', 'Nothing was resolved at this gathering.')
  }
}

export interface Wanted {
  gathering: Gathering
  kind: PaperKind
  reader: Reader
  now: Date
  options: SheetOptions
}
export type Written = Uint8Array | { failed: string }

const writing = new WorkerThread<Wanted, Written>(new URL('./render.worker.ts', import.meta.url), 'a paper')

/** Renders one document of a gathering. @param now used only as the date of a notice */
export async function writePaper(
  gathering: Gathering,
  kind: PaperKind,
  reader: Reader,
  now: Date,
): Promise<{ name: string; content: Buffer }> {
  refuseEmpty(gathering, kind)
  const proved = kind === 'MINUTES' || kind === 'RESOLUTIONS' ? [shortDigest(gathering)] : []
  const options = {
    title: `${gathering.title}${paperKinds.words[kind].zh}`,
    foot: [gathering.organisationName, paperKinds.words[kind].zh, ...proved].join('　'),
    at: new Date(gathering.actualEnd ?? gathering.plannedStart),
  }
  const written = await writing.ask({ gathering, kind, reader, now, options })
  if ('failed' in written) throw new Error(written.failed)
  return {
    name: fileName([gathering.organisationName, dayOf(gathering), gathering.title, paperKinds.words[kind].zh], 'pdf'),
    content: Buffer.from(written.buffer, written.byteOffset, written.byteLength),
  }
}
