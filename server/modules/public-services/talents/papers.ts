/** Sends an applicant's papers to the intranet as pictures of their pages, so that no metadata or hidden text goes with them. */
import { buffer } from 'node:stream/consumers'
import { z } from 'zod'
import { chooseLongestEdge } from '#contract/portal/pictureSize'
import { type CaseDetail, readCaseDetail } from '#modules/core/cases'
import { sendToOtherZone, sizeLimitBytes, type Stream } from '#modules/core/exchange'
import {
  addJob,
  assertNoTransaction,
  type Context,
  DomainError,
  type FileOnDisk,
  type Job,
  readStoredFile,
  renderPdfPages,
  type Services,
  sql,
  loadSharp,
} from '#platform'
import { type Attached, getCaseState } from '#procedures'

const maxPages = 20
/** Leaves room for the item's other fields. */
const maxBase64Length = sizeLimitBytes - 4096
const longestEdge = 1600

const Paper = z.strictObject({
  applicationId: z.guid(),
  /** Its place among the application's papers, from 1. */
  number: z.int().min(1).max(100),
  name: z.string().max(500),
  /** The pages of the original, which can be more than `pages`. 0 if the file could not be rendered. */
  pageCount: z.int32().min(0),
  /** WebP in base64. */
  pages: z.array(z.string().min(1)).max(maxPages),
})
export type Paper = z.output<typeof Paper>
type Rendering = Pick<Paper, 'pageCount' | 'pages'>

/** The paper stream as the extranet has it. The intranet replaces `receive`. A null value cancels a paper that has not arrived yet. */
export const paperStream: Stream<Paper> = {
  name: 'talent-paper',
  words: { zh: '人才申报的送审附件', en: 'Papers of talent applications' },
  from: 'extranet',
  schema: Paper,
  line: ({ name, pages }) => `${name}（${pages.length}页）`,
  receive: () => Promise.reject(new Error('only the intranet can receive talent papers')),
}

/** Lists the files that the applicant attached for the reviewers. Other attachments never leave the extranet. */
export const listPapers = ({ life }: CaseDetail): Attached[] => (life.answers.papers ?? []) as Attached[]

const keyOf = (caseId: string, number: number): string => `${caseId}/${number}`

/** Adds a job for each paper of the application. */
export async function queuePapers(ctx: Context, detail: CaseDetail): Promise<void> {
  for (const index of listPapers(detail).keys()) await addJob(ctx, 'talents.sendPaper', { caseId: detail.id, number: index + 1 })
}

/** Replaces the papers that still wait for a package, so that they do not cross after a withdrawal. */
export async function cancelPapers(ctx: Context, services: Services, detail: CaseDetail): Promise<void> {
  for (const index of listPapers(detail).keys()) await sendToOtherZone(ctx, services, paperStream, keyOf(detail.id, index + 1), null)
}

/** Renders a PDF's first pages, as many as fit in one item. */
async function renderPdf(pdf: Buffer): Promise<Rendering> {
  const rendering: Rendering = { pageCount: 0, pages: [] }
  let length = 0
  for await (const { picture, pageCount } of renderPdfPages(pdf)) {
    const page = picture.toString('base64')
    rendering.pageCount = pageCount
    length += page.length
    if (length > maxBase64Length || rendering.pages.push(page) === maxPages) break
  }
  return rendering
}

async function renderPhoto(photo: Buffer): Promise<Rendering> {
  assertNoTransaction('a photo')
  const sharp = loadSharp()
  const edge = chooseLongestEdge(await sharp(photo).metadata(), longestEdge)
  const picture = await sharp(photo)
    .resize({ width: edge, height: edge, fit: 'inside', withoutEnlargement: true })
    .flatten({ background: '#fff' })
    .webp({ quality: 70, effort: 2 })
    .toBuffer()
  return { pageCount: 1, pages: [picture.toString('base64')] }
}

const unreadable: Rendering = { pageCount: 0, pages: [] }

/** A file that is neither a readable PDF nor a photo gives no pages. A storage error is thrown, so that the job runs again. */
async function renderPaper(file: FileOnDisk): Promise<Rendering> {
  const render = file.mediaType === 'application/pdf' ? renderPdf : file.mediaType.startsWith('image/') ? renderPhoto : undefined
  return render === undefined ? unreadable : render(await buffer(readStoredFile(file))).catch(() => unreadable)
}

/** Renders one paper and queues it for the next package. An unreadable paper is sent without pages, so that the office learns of it. */
export const sendPaperJob = (services: Services): Job => ({
  name: 'talents.sendPaper',
  slow: true,
  async steps(within, payload) {
    const { caseId, number } = payload as { caseId: string; number: number }
    const findPaperUnderReview = async (ctx: Context): Promise<Attached | undefined> => {
      const detail = await readCaseDetail(ctx, services, sql`k.id = ${caseId}`, true)
      return getCaseState(detail.life) === 'INSIDE' ? listPapers(detail)[number - 1] : undefined
    }
    const paper = await within(findPaperUnderReview)
    if (paper === undefined) return
    const rendering = await within((ctx) => services.files.openHeld(ctx, paper.fileId))
      .then(renderPaper)
      .catch((error: unknown) => {
        if (error instanceof DomainError && error.code === 'NOT_FOUND') return unreadable
        throw error
      })
    await within(async (ctx) => {
      // The applicant may have withdrawn during the rendering.
      if ((await findPaperUnderReview(ctx)) === undefined) return
      const value = { applicationId: caseId, number, name: paper.name, ...rendering }
      await sendToOtherZone(ctx, services, paperStream, keyOf(caseId, number), value)
    })
  },
})
