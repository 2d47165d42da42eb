/** The applicant's papers on the intranet: import, and the office's check of each page. */
import type * as contract from '#contract/intranet/judging'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type { Stream } from '#modules/core/exchange'
import { type Paper, paperStream } from '#modules/public-services/talents'
import { type Context, domainError, insert, type Node, sql, assertUnchanged, versionOf } from '#platform'
import { type ApplicationDetail, assertUndecided, hasVerdict, type Keys, lockUnlessOwn, type State } from './application.ts'

type PaperSummary = ReturnsOf<typeof contract.getJudged>['papers'][number]
type PageParams = Record<'applicationId' | 'pageId', string>
type PageCheck = Pick<PaperSummary['pages'][number], 'state' | 'covers'>

export const pageVersionOf = ({ state, covers }: PageCheck): number => versionOf({ state, covers })

/** Imports a paper. One that arrives before its application is rejected, and the exchange retries it after the next import. */
export const incomingPaperStream: Stream<Paper> = {
  ...paperStream,
  async receive(ctx, { secrets }, _key, paper) {
    // The withdrawal of the application deletes its papers.
    if (paper === null) return
    const { applicationId, number, name, pageCount, pages } = paper
    const application = await ctx.find(sql<{ county: string; path: string; state: State }>`
      select county, path, state from judging.application where id = ${applicationId} for update`)
    if (application === undefined)
      throw domainError(
        'WRONG_STATE',
        '所属申报尚未导入，请先导入缺少的交换包。',
        'Its application has not arrived. Import the missing package.',
      )
    if (application.state === 'WITHDRAWN') return
    const owner = { county: application.county, path: application.path, applicationId }
    const row = { ...owner, number, nameSealed: secrets.seal(name), pageCount }
    if ((await ctx.find(sql`${insert('judging.paper', row)} on conflict do nothing returning number`)) === undefined) return
    for (const [index, picture] of pages.entries())
      await ctx.query(insert('judging.page', { ...owner, paperNumber: number, number: index + 1, pictureSealed: secrets.seal(picture) }))
  },
}

/** Lists the papers that have arrived, without their pictures, and counts those still on their way. */
export async function summarisePapers(
  ctx: Context,
  { secrets }: Keys,
  { county, id, said }: ApplicationDetail,
): Promise<{ papers: PaperSummary[]; missingPapers: number }> {
  const rows = await ctx.query(sql<
    Pick<PaperSummary, 'number' | 'pageCount'> & { nameSealed: Buffer; pages: (PageCheck & { id: string })[] }
  >`
    select number, name_sealed, page_count, (
      select coalesce(jsonb_agg(jsonb_build_object('id', g.id, 'state', g.state, 'covers', g.covers) order by g.number), '[]')
      from judging.page g where g.county = p.county and g.application_id = p.application_id and g.paper_number = p.number) as pages
    from judging.paper p where county = ${county} and application_id = ${id} order by number`)
  const papers = rows.map(({ nameSealed, pages, ...paper }) => ({
    ...paper,
    name: secrets.open(nameSealed),
    pages: pages.map((page) => ({ ...page, version: pageVersionOf(page) })),
  }))
  return { papers, missingPapers: Math.max(0, (said.papers ?? 0) - papers.length) }
}

/** @throws DomainError WRONG_STATE while a paper has not arrived or a page is unchecked */
export async function assertPapersChecked(ctx: Context, keys: Keys, application: ApplicationDetail): Promise<void> {
  const { papers, missingPapers } = await summarisePapers(ctx, keys, application)
  if (missingPapers > 0)
    throw domainError(
      'WRONG_STATE',
      `还有${missingPapers}份送审附件未到达，请先导入后续交换包。`,
      `Papers that have not arrived: ${missingPapers}. Import the next exchange package first.`,
    )
  const unchecked = papers.flatMap(({ pages }) => pages).filter(({ state }) => state === 'UNCHECKED').length
  if (unchecked > 0)
    throw domainError(
      'WRONG_STATE',
      `送审附件还有${unchecked}页待核对，请逐页选择“送审”或“不送审”。`,
      `Unchecked pages: ${unchecked}. Release or withhold each page first.`,
    )
}

/** Returns a page without its covers. @throws DomainError NOT_FOUND */
export async function getOriginalPage(
  ctx: Context,
  keys: Keys,
  office: Node,
  { applicationId, pageId }: PageParams,
): Promise<{ picture: string }> {
  const { county } = await lockUnlessOwn(ctx, keys, office, applicationId)
  const { sealed } = await ctx.get(sql<{ sealed: Buffer }>`
    select picture_sealed as sealed from judging.page where county = ${county} and application_id = ${applicationId} and id = ${pageId}`)
  ctx.audit({ operation: 'judging.getOriginalPage', county, subjectId: applicationId, rows: 1 })
  return { picture: keys.secrets.open(sealed) }
}

/**
 * Releases a page with its covers, withholds it, or reopens its check. The first verdict fixes the pages, so that all reviewers judge the
 * same material. A page that reveals the applicant can still be withheld.
 * @throws DomainError NOT_FOUND, WRONG_STATE, STALE_VERSION
 */
export async function checkPage(
  ctx: Context,
  keys: Keys,
  office: Node,
  { applicationId, pageId }: PageParams,
  { state, covers, version }: BodyOf<typeof contract.checkPage>,
): Promise<void> {
  const application = await lockUnlessOwn(ctx, keys, office, applicationId)
  const isPage = sql`county = ${office.county} and application_id = ${applicationId} and id = ${pageId}`
  const coversJson = sql`${JSON.stringify(covers)}::jsonb`
  const { isSame } = await ctx.get(sql<{ isSame: boolean }>`
    select state = ${state} and covers = ${coversJson} as is_same from judging.page where ${isPage}`)
  if (isSame) return
  assertUndecided(application)
  if (state !== 'WITHHELD' && application.seats.some(hasVerdict))
    throw domainError('WRONG_STATE', '已有专家提交意见，送审附件不可修改。', 'The pages cannot be changed after a review is submitted.')
  const read = () => ctx.get(sql<PageCheck>`select state, covers from judging.page where ${isPage}`)
  await assertUnchanged(ctx, { key: `judged page ${pageId}`, version, read })
  await ctx.query(sql`update judging.page set state = ${state}, covers = ${coversJson} where ${isPage}`)
  ctx.happened('judging.page.checked', office, applicationId)
}
