/** The pages that reviewers see: only released ones, with the office's covers drawn into the picture, and without file names. */
import type { Cover } from '#contract/intranet/judging'
import { assertNoTransaction, type Context, type Node, type RunInTransaction, sql, loadSharp } from '#platform'
import { belongsToOffice, type Keys, undecidedStates } from './application.ts'

/** Lists the ids of an application's released pages, in reading order. */
export async function listReleasedPageIds(ctx: Context, county: string, applicationId: string): Promise<string[]> {
  const pages = await ctx.query(sql<{ id: string }>`
    select id from judging.page where county = ${county} and application_id = ${applicationId} and state = 'RELEASED'
    order by paper_number, number`)
  return pages.map(({ id }) => id)
}

/** Replaces the pixels under each cover with black. Edges are rounded outwards. */
async function drawCovers(picture: Buffer, covers: readonly Cover[]): Promise<Buffer> {
  assertNoTransaction('a page')
  const sharp = loadSharp()
  const { data, info } = await sharp(picture).removeAlpha().raw().toBuffer({ resolveWithObject: true })
  const { width, height, channels } = info
  const toPixels = (start: number, length: number, size: number): [first: number, end: number] => [
    Math.floor((start * size) / 100),
    Math.min(size, Math.ceil(((start + length) * size) / 100)),
  ]
  for (const cover of covers) {
    const [left, right] = toPixels(cover.left, cover.width, width)
    const [top, bottom] = toPixels(cover.top, cover.height, height)
    for (let y = top; y < bottom; y++) data.fill(0, (y * width + left) * channels, (y * width + right) * channels)
  }
  return sharp(data, { raw: { width, height, channels } }).webp({ quality: 80, effort: 2 }).toBuffer()
}

/** Returns a released page to a reviewer of its application. @throws DomainError NOT_FOUND, also after a recusal or the decision */
export async function getReleasedPage(
  within: RunInTransaction,
  { secrets }: Keys,
  office: Node,
  { seatId, pageId }: Record<'seatId' | 'pageId', string>,
): Promise<{ picture: string }> {
  const { sealed, covers } = await within(async (ctx) => {
    const page = await ctx.get(sql<{ sealed: Buffer; covers: Cover[] }>`
      select g.picture_sealed as sealed, g.covers from judging.seat s
      join judging.application a on a.county = s.county and a.id = s.application_id
      join judging.page g on g.county = s.county and g.application_id = s.application_id
      where ${belongsToOffice('s', office)} and s.id = ${seatId} and s.account_id = ${ctx.account.id} and s.verdict is distinct from 'ASIDE'
        and a.state = any(${undecidedStates}::text[]) and g.id = ${pageId} and g.state = 'RELEASED'`)
    ctx.audit({ operation: 'judging.getReleasedPage', county: office.county, subjectId: pageId, rows: 1 })
    return page
  })
  return { picture: (await drawCovers(Buffer.from(secrets.open(sealed), 'base64'), covers)).toString('base64') }
}
