/** Channels (栏目): the built-in ones, and those that an organisation adds. */
import type { z } from 'zod'
import { builtInChannels, type Channel as ChannelSchema, disclosureCategories } from '#contract/media/news'
import type * as contract from '#contract/media/newsEditing'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import type { Words } from '#contract/vocabulary'
import { ancestorsOf, superiorsOf } from '#modules/directory/organisations'
import {
  advisoryLock,
  assertUnchanged,
  type Context,
  DomainError,
  type Node,
  put,
  type RawBuilder,
  sql,
  validationError,
  versionOf,
} from '#platform'
import { isBuiltInChannel } from './content.ts'

type Channel = z.output<typeof ChannelSchema>
type OwnChannels = ReturnsOf<typeof contract.listOwnChannels>

const fixedNames: Record<string, Words> = {
  ...builtInChannels.words,
  ...disclosureCategories.words,
  DISCLOSURE: { zh: '三务公开', en: 'Public disclosure' },
}

/** SQL: the name of an organisation's own channel, or null for a built-in one. */
export const ownChannelName = (id: RawBuilder<unknown>): RawBuilder<string | null> =>
  sql`(select c.name from news.channel c where c.id = case when length(${id}) = 36 then (${id})::uuid end)`

export const toChannel = (id: string, ownName: string | null = null): Channel => ({
  id,
  name: fixedNames[id] ?? { zh: ownName ?? '', en: ownName ?? '' },
})

const builtIn = builtInChannels.map((id) => toChannel(id))

/** Lists the own channels of these organisations, in the order of the ids. */
const queryChannels = (ctx: Context, organisationIds: readonly string[]) =>
  ctx.query(sql<{ id: string; organisationId: string; name: string; isHidden: boolean }>`
    select id, organisation_id, name, is_hidden from news.channel where organisation_id = any(${organisationIds}::uuid[])
    order by array_position(${organisationIds}::uuid[], organisation_id), position`)

/** Lists a reader's tabs. @param organisationIds the reader's organisations, nearest first */
export async function listReaderChannels(ctx: Context, organisationIds: readonly string[]): Promise<Channel[]> {
  const own = (await queryChannels(ctx, organisationIds)).filter(({ isHidden }) => !isHidden)
  return [...builtIn, toChannel('DISCLOSURE'), ...own.map(({ id, name }) => toChannel(id, name))]
}

const settingsOf = ({ id, name, isHidden }: { id: string; name: string; isHidden: boolean }) => ({ id, name, isHidden })

export async function listOwnChannels(ctx: Context, node: Node): Promise<OwnChannels> {
  const superiors = ancestorsOf(node.path, await superiorsOf(ctx, [node.path])).toReversed()
  const rows = await queryChannels(ctx, [node.id, ...superiors.map(({ id }) => id)])
  const rowsOf = (id: string) => rows.filter(({ organisationId }) => organisationId === id)
  return {
    items: [
      ...builtIn.map((channel) => ({ ...channel, isBuiltIn: true, isHidden: false })),
      ...rowsOf(node.id).map(({ id, name, isHidden }) => ({ ...toChannel(id, name), isBuiltIn: false, isHidden })),
    ],
    version: versionOf(rowsOf(node.id).map(settingsOf)),
    superiors: superiors.map(({ id, name }) => ({
      id,
      name,
      channels: [...builtIn, ...rowsOf(id).flatMap((row) => (row.isHidden ? [] : [toChannel(row.id, row.name)]))],
    })),
  }
}

/**
 * Gets a built-in channel or one of the organisation's own.
 * @throws DomainError INVALID at `field` if there is none, or if it is hidden
 */
export async function getChannel(ctx: Context, organisationId: string, id: string, field: string, allowHidden = false): Promise<Channel> {
  if (isBuiltInChannel(id)) return toChannel(id)
  const row = await ctx.find(sql<{ name: string }>`
    select name from news.channel where id = ${id} and organisation_id = ${organisationId} and (${allowHidden} or not is_hidden) for share`)
  if (row !== undefined) return toChannel(id, row.name)
  throw validationError('INVALID', field, '该栏目不存在或已停用，请重新选择。', 'This channel is missing or hidden. Choose another.')
}

/**
 * Replaces the organisation's own channels.
 * @throws DomainError INVALID for a repeated name or the removal of a channel in use, ID_TAKEN for another organisation's channel
 */
export async function putOwnChannels(
  ctx: Context,
  node: Node,
  channels: BodyOf<typeof contract.putOwnChannels>['channels'],
  version?: number,
): Promise<void> {
  const reserved = Object.values(fixedNames).map(({ zh }) => zh)
  const repeated = channels.findIndex(
    ({ id, name }, n) => reserved.includes(name) || channels.slice(0, n).some((other) => other.name === name || other.id === id),
  )
  if (repeated >= 0)
    throw validationError('INVALID', `body.channels.${repeated}.name`, '栏目名称重复，请修改。', 'This channel exists. Use another name.')
  await advisoryLock(ctx, `news channels ${node.id}`)
  const read = async () => (await queryChannels(ctx, [node.id])).map(settingsOf)
  await assertUnchanged(ctx, { key: `news channels ${node.id}`, version, read, next: channels })
  const ids = channels.map(({ id }) => id)
  if (await ctx.find(sql`select from news.channel where id = any(${ids}::uuid[]) and organisation_id <> ${node.id}`))
    throw new DomainError('ID_TAKEN')
  const removed = await ctx.query(sql<{ id: string; name: string }>`
    delete from news.channel where organisation_id = ${node.id} and id <> all(${ids}::uuid[]) returning id, name`)
  for (const { id, name } of removed) {
    const use = await ctx.find(sql`
      select from news.article where organisation_id = ${node.id} and content ->> 'channelId' = ${id}
      union all select from news.submission where superior_id = ${node.id} and channel_id = ${id} limit 1`)
    if (use !== undefined)
      throw validationError(
        'INVALID',
        'body.channels',
        `“${name}”已有稿件，不能删除，可改为停用。`,
        `“${name}” has articles. Hide it instead.`,
      )
  }
  const rows = channels.map((channel, position) => ({ ...channel, position, organisationId: node.id }))
  await ctx.query(put('news.channel', ['id'], rows))
  ctx.happened('news.channels.changed', node, node.id)
}
