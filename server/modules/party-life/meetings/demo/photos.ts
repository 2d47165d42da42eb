/**
 * Attaches pictures to past gatherings of the demo users' branches. They are `web/shared/illustrations/*.svg` saved as WebP, because the
 * server does not decode SVG.
 */
import { createReadStream } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { demoId } from '#modules/directory/organisations'
import { type Context, type Services, sql } from '#platform'

/** Pictures with a pattern for the titles that they suit. */
const titlePatterns = {
  stream: '河|水|巡边|界碑',
  tea: '茶|种植|产业|林',
  road: '路|外出',
  terraces: '田|耕|收',
  counter: '服务|医保|代办',
  books: '党课|学习',
  village: '党日',
  meeting: '',
}

async function storePicture(ctx: Context, { files }: Services, name: string): Promise<string> {
  const content = createReadStream(new URL(`photos/${name}.webp`, import.meta.url))
  const id = demoId('file', 'activity', name)
  await files.keepMade(ctx, await files.make({ id, name: '活动照片.webp', mediaType: 'image/webp' }, content))
  return id
}

/** A photo that the demo's secretary uploaded and did not use. */
async function storeUnusedUpload(ctx: Context, { files }: Services): Promise<void> {
  const photo = await files.prepare(await readFile(new URL('photos/village.webp', import.meta.url)))
  await files.put(ctx, demoId('file', 'unused'), '主题党日合影（重拍）.webp', photo, demoId('account', '19900000001'))
}

/**
 * Leads with each picture once per branch, and adds the meeting room.
 * Skips records with audit rows, because a new attachment would mark them as altered.
 */
export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  await storeUnusedUpload(ctx, services)
  const roomId = await storePicture(ctx, services, 'meeting')
  for (const [name, pattern] of Object.entries(titlePatterns)) {
    const fileIds = name === 'meeting' ? [roomId] : [await storePicture(ctx, services, name), roomId]
    await ctx.query(sql`
      update meetings.gathering set file_ids = ${fileIds}::uuid[] where (county, id) in (
        select distinct on (g.organisation_id) g.county, g.id from meetings.gathering g
        where g.organisation_id in (select node_id from platform.post where role in ('MEMBER', 'GUEST', 'BRANCH_SECRETARY'))
          and g.state in ('CONFIRMED', 'ARCHIVED') and g.file_ids = '{}' and g.title ~ ${pattern}
          and exists (select from meetings.segment s where s.county = g.county and s.gathering_id = g.id and s.kind in ('THEME_DAY', 'PARTY_LECTURE'))
          and not exists (select from platform.audit a where a.county = g.county and a.subject_id = g.id)
        order by g.organisation_id, g.planned_start desc)`)
  }
}
