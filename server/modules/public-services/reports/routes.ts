import { hash } from 'node:crypto'
import * as office from '#contract/public-services/dispatch'
import type { Operation, ReturnsOf } from '#contract/operation'
import * as contract from '#contract/public-services/reports'
import { withGeographicCounty } from '#modules/directory/organisations'
import {
  rateLimit,
  type Call,
  type Context,
  DomainError,
  done,
  handle,
  type RouteHandler,
  handleInSteps,
  preferStandby,
  handleWithSecret,
  type Services,
  sql,
  anonymousOwner,
  validationError,
} from '#platform'
import { listRoutingRuleVersions, putRoutingRules } from './routingRules.ts'
import { fileReport, joinExistingReport, findSubmittedNumber } from './submit.ts'
import { respondToReport, trackReport, withdraw } from './track.ts'
import { sendLink } from './jobs.ts'
import { getReportStatistics } from './statistics.ts'
import { StatisticsCache } from './statisticsCache.ts'
import { isPublic, listPublic, getNearbyReports } from './public.ts'
import { selectReports } from './row.ts'
import { findToken, storedSecretHash, type NewToken, type Token } from './tokens.ts'
import { revealReporter } from './revealReporter.ts'
import { getOfficeReport, listOfficeReports, publishSummary } from './worklist.ts'

/** Rate limits per network per ten minutes. A village may share one network; a throttled phone keeps its report and retries later. */
const networkLimits = { report: 60, 'report file': 180 }
/** Daily limits per network. Voice notes have a lower limit because they are stored at full size. */
const dailyLimits = { files: 1500, voices: 100 }
/**
 * Reports run at low priority, so that members can sign in during a flood of reports (ADR 0044). Each of three groups gets a tenth of the
 * time: reports with their follow-up work, file uploads, and nearby queries.
 */
const reportQueue = { atOnce: 1, mostWaiting: 100, givesWay: { restPerWork: 18 } }
const uploadQueue = { atOnce: 1, mostWaiting: 20, givesWay: { restPerWork: 9 } }
const nearbyQueue = { atOnce: 1, mostWaiting: 50, givesWay: { restPerWork: 9 } }

export function routes(services: Services): RouteHandler[] {
  const { files, secrets } = services
  const statisticsCache = new StatisticsCache()

  const throttle = (ctx: Context, kind: keyof typeof networkLimits, network: string) =>
    rateLimit(ctx, kind, secrets.passing(kind, network), networkLimits[kind], 600)

  /** Runs `work` once per token, and texts the tracking link if the reporter gave a phone number. */
  async function submitOnce(
    ctx: Context,
    operation: Operation,
    { network, origin }: Pick<Call<Operation>, 'network' | 'origin'>,
    token: NewToken,
    work: () => Promise<string>,
  ) {
    const existing = await findSubmittedNumber(ctx, token)
    if (existing !== undefined) return { number: existing }
    await throttle(ctx, 'report', network)
    const number = await work()
    await sendLink(ctx, services, operation.id, origin, token, number)
    return { number }
  }

  function byToken<O extends Operation>(
    operation: O,
    work: (ctx: Context, token: Token, call: Call<O>) => Promise<ReturnsOf<O>>,
  ): RouteHandler {
    const find = async (ctx: Context, { params }: Call<O>, secret: string) => {
      const token = await findToken(ctx, (params as unknown as { tokenId: string }).tokenId, secret)
      return token && { record: token.caseId, token }
    }
    return handleWithSecret(operation, services, find, (ctx, call, { token }) => work(ctx, token, call))
  }

  return [
    handleInSteps(
      contract.putReportFile,
      async ({ params: { fileId }, body, network }, within) => {
        const bytes: unknown = body
        if (!Buffer.isBuffer(bytes) || bytes.length === 0)
          throw validationError('INVALID', 'body', '文件为空，请重新拍摄。', 'The file is empty. Please retake it.')
        const existing = await within(async (ctx) => {
          await throttle(ctx, 'report file', network)
          await rateLimit(ctx, 'report files', secrets.passing('report files', network), dailyLimits.files, 86_400)
          return files.find(ctx, fileId, { source: hash('sha256', bytes, 'buffer'), bytes: bytes.length }, anonymousOwner)
        })
        if (existing !== undefined) return existing
        const prepared = await files.prepare(bytes, anonymousOwner)
        // Drop the original file name, because it could identify the phone's owner.
        const name = prepared.mediaType.startsWith('image/') ? '照片' : '录音'
        return within(async (ctx) => {
          if (name === '录音') await rateLimit(ctx, 'report voices', secrets.passing('report voices', network), dailyLimits.voices, 86_400)
          return files.put(ctx, fileId, name, prepared, anonymousOwner)
        })
      },
      uploadQueue,
    ),
    handle(
      contract.putReport,
      (ctx, call) => {
        const { secret, reporter, helped, ...input } = call.body
        const token = { id: call.params.tokenId, secret, reporter }
        return submitOnce(ctx, contract.putReport, call, token, () =>
          fileReport(ctx, services, token, { ...input, source: helped ? 'HELPED' : 'PHONE' }),
        )
      },
      reportQueue,
    ),
    handle(
      contract.joinReport,
      (ctx, call) => {
        const token = { id: call.params.tokenId, ...call.body }
        return submitOnce(ctx, contract.joinReport, call, token, async () =>
          joinExistingReport(ctx, services, token, await ctx.get(selectReports(sql`r.id = ${call.params.caseId} and ${isPublic}`))),
        )
      },
      reportQueue,
    ),
    byToken(contract.followReport, (ctx, token) => trackReport(ctx, services, token)),
    byToken(contract.getFollowedFile, async (ctx, token, call) => {
      const { before, after, line } = await trackReport(ctx, services, token)
      const { fileId } = call.params
      if (![...before, ...after, ...line.flatMap((entry) => entry.files)].some((file) => file.fileId === fileId))
        throw new DomainError('NOT_FOUND')
      call.answer.kept(await files.openHeld(ctx, fileId))
    }),
    byToken(contract.answerReport, (ctx, token, { params, body }) => done(respondToReport(ctx, services, token, params.entryId, body))),
    byToken(contract.replaceReportSecret, (ctx, { county, id }, { body }) =>
      done(ctx.query(sql`update reports.token set secret_hash = ${storedSecretHash(body.secret)} where county = ${county} and id = ${id}`)),
    ),
    byToken(contract.withdrawReport, async (ctx, token) => ({ erased: await withdraw(ctx, services, token) })),
    handle(contract.getSurroundings, (ctx, { body }) => getNearbyReports(ctx, body), nearbyQueue),
    handle(contract.listPublicReports, (ctx, { query }) => listPublic(ctx, query)),
    handle(contract.getPublicPhoto, async (ctx, call) => {
      const { caseId, fileId } = call.params
      await ctx.get(selectReports(sql`r.id = ${caseId} and ${isPublic} and ${fileId} = any(r.photo_ids)`))
      call.answer.kept(await files.openHeld(ctx, fileId))
    }),
    handle(office.listReports, async (ctx, { node, query }) =>
      listOfficeReports(ctx, services, await withGeographicCounty(ctx, node), query),
    ),
    handle(office.getReport, async (ctx, { node, params }) =>
      getOfficeReport(ctx, services, await withGeographicCounty(ctx, node), params.caseId),
    ),
    handle(office.publishReport, (ctx, { node, params, body }) => done(publishSummary(ctx, services, node, params.caseId, body))),
    handle(office.unsealReporter, (ctx, { node, params }) => revealReporter(ctx, services, node, params.caseId)),
    preferStandby(
      handle(
        office.countReports,
        async (ctx, { node, query }) => getReportStatistics(ctx, await withGeographicCounty(ctx, node), query.month, statisticsCache),
        {
          atOnce: 2,
          mostWaiting: 100,
        },
      ),
    ),
    handle(office.getBook, (ctx, { node }) => listRoutingRuleVersions(ctx, node)),
    handle(office.putBook, (ctx, { node, body }) => putRoutingRules(ctx, node, body)),
  ]
}
