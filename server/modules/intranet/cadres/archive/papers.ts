/** The documents (papers) in a person's archive, and their scanned pages. */
import { randomUUID } from 'node:crypto'
import type { z } from 'zod'
import type * as contract from '#contract/intranet/dossier'
import { paperClasses } from '#contract/intranet/dossier'
import { holds } from '#contract/roles'
import {
  type Call,
  domainError,
  type Context,
  DomainError,
  type Node,
  put,
  save,
  checkIdempotency,
  type Services,
  sql,
  type RunInTransaction,
  validationError,
} from '#platform'
import { dayOf } from '#rules'
import { getFile } from '../file.ts'

export type Paper = z.output<typeof contract.Paper>

const columns = sql`id, class, title, formed_on, pages, is_copy, source, fact_id, states, version`

/** Lists a file's documents in catalogue order. */
export const listPapers = (ctx: Context, { county }: Node, cadreId: string): Promise<Paper[]> =>
  ctx.query(sql<Paper>`
    select ${columns}, s.scanned, s.first_unscanned from cadres.paper p, lateral (
      select count(s.page)::int as scanned, min(n) filter (where s.page is null) as first_unscanned
      from generate_series(1, p.pages) n left join cadres.scan s on s.county = p.county and s.paper_id = p.id and s.page = n) s
    where county = ${county} and cadre_id = ${cadreId} and not struck
    order by array_position(${[...paperClasses]}::text[], class), formed_on, id`)

export async function putPaper(ctx: Context, { node, params, body }: Call<typeof contract.putPaper>): Promise<void> {
  const { cadreId, paperId: id } = params
  const { version, ...input } = body
  const { county } = node
  await getFile(ctx, node, cadreId, true)
  const before = await ctx.find(sql<Paper & { cadreId: string; struck: boolean }>`
    select ${columns}, cadre_id, struck from cadres.paper where county = ${county} and id = ${id} for update`)
  if (checkIdempotency(before, { cadreId, struck: false }, input, version) !== undefined) return
  if (input.formedOn > dayOf(ctx.now))
    throw validationError('INVALID', 'body.formedOn', '材料形成时间不能晚于今天。', 'The document date cannot be in the future.')
  const later = Object.entries(input.states).find(([, statedDate]) => statedDate > input.formedOn)
  if (later !== undefined)
    throw validationError(
      'INVALID',
      `body.states.${later[0]}`,
      '材料记载的时间不能晚于材料形成的时间。',
      'A stated date cannot be after the document date.',
    )
  const isOwnFact = sql`select from cadres.fact where county = ${county} and id = ${input.factId} and cadre_id = ${cadreId}`
  if (input.factId !== null && input.factId !== before?.factId && (await ctx.find(isOwnFact)) === undefined)
    throw validationError('INVALID', 'body.factId', '档案中无此项，请从列表中选择。', 'Entry not found. Select one from the list.')
  // Only a head may change these dates. Otherwise an officer could edit a conflict away, or make another document the earliest.
  const stated = Object.entries(before?.states ?? {})
  const isRestated = stated.some(([age, statedDate]) => input.states[age as keyof Paper['states']] !== statedDate)
  if (stated.length > 0 && (isRestated || before?.formedOn !== input.formedOn) && !holds(ctx.post.role, 'decide:personnel', true))
    throw domainError(
      'DECIDED',
      '该材料是“三龄”认定依据，记载时间和形成时间须由负责人更正。',
      'This document supports a key date. Only the head can correct its dates.',
    )
  const { last } = await ctx.get(sql<{ last: number }>`
    select coalesce(max(page), 0) as last from cadres.scan where county = ${county} and paper_id = ${id}`)
  if (input.pages < last)
    throw validationError(
      'INVALID',
      'body.pages',
      `已扫描至第 ${last} 页，页数不能小于该页码。`,
      `Page ${last} is already scanned. The page count cannot be lower.`,
    )
  await ctx.query(save('cadres.paper', before, { county, id }, input, { nodeId: node.id, path: node.path, cadreId }))
  ctx.happened('cadres.paper.saved', node, cadreId)
}

/** Marks a document as deleted. Idempotent. */
export async function strikePaper(ctx: Context, { node, params }: Call<typeof contract.strikePaper>): Promise<void> {
  await getFile(ctx, node, params.cadreId, true)
  const struck = await ctx.find(sql`
    update cadres.paper set struck = true, version = version + 1
    where county = ${node.county} and id = ${params.paperId} and cadre_id = ${params.cadreId} and not struck returning id`)
  if (struck !== undefined) ctx.happened('cadres.paper.struck', node, params.cadreId)
}

type PageRequest = Pick<Call<typeof contract.putScan>, 'node' | 'params' | 'query'>

/**
 * Returns the file id of a page's scan, or null if it is not scanned.
 * @throws DomainError NOT_FOUND, or INVALID if the document has no such page
 */
export async function findScan(ctx: Context, { node, params, query: { page } }: PageRequest): Promise<string | null> {
  const { pages, fileId } = await ctx.get(sql<{ pages: number; fileId: string | null }>`
    select p.pages, s.file_id from cadres.paper p left join cadres.scan s on s.county = p.county and s.paper_id = p.id and s.page = ${page}
    where p.county = ${node.county} and p.id = ${params.paperId} and p.cadre_id = ${params.cadreId} and not p.struck`)
  if (page > pages)
    throw validationError(
      'INVALID',
      'query.page',
      `该材料登记为 ${pages} 页，请先更正页数。`,
      `The document is listed with ${pages} pages. Correct the count first.`,
    )
  return fileId
}

/** Stores a page's scan, replacing any earlier one. Uploading the same image again changes nothing. */
export async function putScan({ files }: Services, call: Call<typeof contract.putScan>, within: RunInTransaction): Promise<void> {
  const { node, params, query } = call
  const findCurrentScan = async (ctx: Context, lock = false) => (await getFile(ctx, node, params.cadreId, lock), findScan(ctx, call))
  await within(findCurrentScan)
  const bytes: unknown = call.body
  if (!Buffer.isBuffer(bytes) || !/^(\xFF\xD8\xFF|\x89PNG|RIFF....WEBP)/s.test(bytes.toString('latin1', 0, 12)))
    throw new DomainError('FILE_TYPE_REFUSED', {
      status: 415,
      sentence: {
        zh: '请上传 JPG 或 PNG 图片，每页一张。TIFF、PDF、HEIC 文件请先逐页另存为 JPG。',
        en: 'Upload one JPG or PNG image per page. Save each page of a TIFF, PDF or HEIC file as JPG first.',
      },
    })
  const prepared = await files.prepare(bytes)
  await within(async (ctx) => {
    const before = await findCurrentScan(ctx, true)
    if (before !== null && (await files.openHeld(ctx, before)).sha256 === prepared.sha256) return
    const fileId = randomUUID()
    await files.keepMade(ctx, { ...prepared, id: fileId, name: `${params.paperId}-${query.page}` })
    const row = { county: node.county, paperId: params.paperId, page: query.page, path: node.path, fileId }
    await ctx.query(put('cadres.scan', ['county', 'paperId', 'page'], row))
    ctx.happened('cadres.scan.saved', node, params.cadreId)
  })
}
