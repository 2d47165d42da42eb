/** Stores the site details and the notice. */
import { isDeepStrictEqual } from 'node:util'
import type { getSiteSettings } from '#contract/administration/site'
import type { ReturnsOf } from '#contract/operation'
import { assertTopOrganisation } from '#modules/directory/organisations'
import {
  advisoryLock,
  assertUnchanged,
  checkIdempotency,
  type Context,
  type Node,
  sql,
  update,
  validationError,
  versionOf,
} from '#platform'

type Settings = ReturnsOf<typeof getSiteSettings>
export type SiteDetails = Settings['details']
export type SiteNotice = NonNullable<Settings['notice']>

const hasEnded = ({ endsAt }: SiteNotice, now: Date): boolean => endsAt !== null && new Date(endsAt) <= now

/** Loads the settings. After its end, a maintenance notice is returned as `endedNotice`. */
export async function loadSiteSettings(ctx: Context): Promise<Settings> {
  const { notice, ...details } = await ctx.get(sql<SiteDetails & Pick<Settings, 'notice'>>`
    select operator, contact, icp_number, police_number, app_number, version, notice from site.settings`)
  const noticeVersion = versionOf(notice)
  return notice !== null && hasEnded(notice, ctx.now)
    ? { details, notice: null, endedNotice: notice, noticeVersion }
    : { details, notice, endedNotice: null, noticeVersion }
}

const findStoredNotice = async (ctx: Context): Promise<SiteNotice | null> =>
  (await ctx.get(sql<Pick<Settings, 'notice'>>`select notice from site.settings`)).notice

/** @throws DomainError KIND_NOT_APPLICABLE below the top organisation, STALE_VERSION */
export async function putDetails(ctx: Context, top: Node, { version, ...content }: SiteDetails): Promise<void> {
  assertTopOrganisation(top)
  await advisoryLock(ctx, 'site details')
  const { details } = await loadSiteSettings(ctx)
  if (checkIdempotency<SiteDetails>(details, {}, content, version) !== undefined) return
  await ctx.query(update('site.settings', { singleton: true }, content))
  ctx.happened('site.details.changed', top, top.id)
}

function assertValidEnd(notice: SiteNotice, now: Date): void {
  const { kind, startsAt, endsAt } = notice
  const invalid = (zh: string, en: string) => validationError('INVALID', 'body.endsAt', zh, en)
  if (kind === 'SHUTDOWN' && endsAt !== null)
    throw invalid('停服公告不填结束时间。临时停止服务请发布维护公告。', 'A shutdown has no end. For a temporary stop, choose maintenance.')
  if (kind === 'MAINTENANCE' && (endsAt === null || new Date(endsAt) <= new Date(startsAt) || hasEnded(notice, now)))
    throw invalid('请填写晚于开始时间和当前时间的结束时间。', 'Enter an end that is after the start and in the future.')
}

/**
 * Replaces the notice; null withdraws it.
 * @throws DomainError KIND_NOT_APPLICABLE below the top organisation, INVALID, STALE_VERSION
 */
export async function putNotice(ctx: Context, top: Node, notice: SiteNotice | null, version?: number): Promise<void> {
  assertTopOrganisation(top)
  if (notice !== null) assertValidEnd(notice, ctx.now)
  await assertUnchanged(ctx, { key: 'site notice', version, read: () => findStoredNotice(ctx), next: notice })
  if (isDeepStrictEqual((await loadSiteSettings(ctx)).notice, notice)) return
  await ctx.query(sql`update site.settings set notice = ${notice && JSON.stringify(notice)}::text::jsonb`)
  if (notice === null) ctx.happened('site.notice.withdrawn', top, top.id)
  else ctx.happened('site.notice.published', top, top.id)
}
