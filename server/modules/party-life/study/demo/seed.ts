/** Demo data: a few study packs with content, and the collective study of 金水河镇 since the start of last year. */
import type { z } from 'zod'
import type { Part, StudyItem } from '#contract/party-life/study'
import { type ConfirmedSegment, listConfirmedSegments } from '#modules/party-life/meetings'
import { demoId, findNode, type Kind as OrganisationKind, listNodes } from '#modules/directory/organisations'
import { type Context, insert, type Services, holdFiles } from '#platform'
import { addDays, addYears, dayOf } from '#rules'
import { buildBookletPdf } from './booklet.ts'
import { generateBellsWav } from './sound.ts'
import { borderText, fraudText, lawText } from './texts.ts'
import { addCourses } from './courses.ts'
import { partDefaults } from '../parts.ts'
import { recomputeAllCredits } from '../credits.ts'

type Parts = Part[]
type Items = z.output<typeof StudyItem>[]

const borderTown = demoId('committee', '532530102000')
/** The town's administrator, who owns the files. */
const publisher = demoId('account', '19900000031')
const packId = (name: string) => demoId('pack', name)
const seededKinds: readonly OrganisationKind[] = ['BRANCH']

export async function seed(ctx: Context, services: Services): Promise<void> {
  await addPacks(ctx, services)
  await addCourses(ctx, services)
  await addCollective(ctx)
  await recomputeAllCredits(ctx)
}

export const article = (name: string, title: string, text: string): Parts[number] => ({
  ...partDefaults,
  id: demoId('part', name),
  kind: 'ARTICLE',
  title,
  text,
  fileId: null,
  mediaType: 'text/plain',
  bytes: Buffer.byteLength(text),
  sha256: '',
})

async function addPacks(ctx: Context, { files }: Services): Promise<void> {
  const filePart = async (
    name: string,
    kind: Parts[number]['kind'],
    title: string,
    file: string,
    content: Buffer,
  ): Promise<Parts[number]> => {
    const {
      id: fileId,
      mediaType,
      bytes,
      sha256,
    } = await files.put(ctx, demoId('file', name), file, await files.prepare(content), publisher)
    return { ...partDefaults, id: demoId('part', name), kind, title, text: '', fileId, mediaType, bytes, sha256 }
  }
  const packs = [
    {
      name: 'border',
      organisationId: borderTown,
      title: '守边护林，每天走一遍',
      summary: '巡边前后做什么、看什么、怎么记。可以听，可以念，路上没有信号也能用。（演示内容）',
      minutes: 10,
      before: 12,
      parts: [
        article('border', '守边护林，每天走一遍', borderText),
        await filePart('bells', 'AUDIO', '休息时听：五声钟（演示音频）', '五声钟.wav', generateBellsWav()),
        await filePart('booklet', 'BOOKLET', '带在身上的一页纸', '守边护林.pdf', await buildBookletPdf('守边护林，每天走一遍', borderText)),
      ],
    },
    {
      name: 'meeting',
      organisationId: demoId('committee', '532530000000'),
      title: '开好支部的会',
      summary: '人数怎么算、怎么议事、怎么写记录。（演示内容）',
      minutes: 5,
      before: 40,
      parts: [article('meeting', '开好支部的会', lawText)],
    },
    {
      name: 'fraud',
      organisationId: demoId('committee', '530000000000'),
      title: '给乡亲讲防诈骗',
      summary: '赶集天、入户时可以念的三段话。（演示内容）',
      minutes: 5,
      before: 75,
      parts: [article('fraud', '给乡亲讲防诈骗', fraudText)],
    },
  ]
  for (const { name, organisationId, title, summary, minutes, before, parts } of packs) {
    const node = await findNode(ctx, organisationId)
    if (node === undefined) throw new Error('the organisations of the demo come before its study')
    const { county, id: nodeId, path } = node
    const days = { expiresOn: addYears(dayOf(ctx.now), 1), publishedAt: `${addDays(dayOf(ctx.now), -before)}T09:00:00+08:00` }
    const bytes = parts.reduce((sum, part) => sum + part.bytes, 0)
    const pack = { title, summary, parts, bytes, minutes, ...days, contentHash: Buffer.alloc(0) }
    await ctx.query(insert('study.pack', { county, id: packId(name), organisationId: nodeId, path, ...pack }))
    await holdFiles(ctx, 'study.pack', packId(name), parts)
  }
}

/** Study topics for each kind of gathering, used in rotation. */
const topicsByKind: Partial<Record<ConfirmedSegment['kind'], readonly { title: string; pack?: string; minutes: number }[]>> = {
  THEME_DAY: [
    { title: '守边护林，每天走一遍', pack: 'border', minutes: 60 },
    { title: '集体朗读并讨论：身边的边境管理规定', minutes: 90 },
    { title: '给乡亲讲防诈骗', pack: 'fraud', minutes: 60 },
  ],
  PARTY_LECTURE: [{ title: '党课：守边就是守家', minutes: 90 }],
  GENERAL_MEETING: [{ title: '开好支部的会', pack: 'meeting', minutes: 45 }],
}

async function addCollective(ctx: Context): Promise<void> {
  const town = await findNode(ctx, borderTown)
  if (town === undefined) return
  const nodes = await listNodes(ctx, town.path, seededKinds)
  const today = dayOf(ctx.now)
  const from = `${addYears(today, -1).slice(0, 4)}-01-01`
  const confirmedSegments = await listConfirmedSegments(
    ctx,
    town.county,
    nodes.map(({ id }) => id),
    from,
    today,
  )
  const plans = [...Map.groupBy(confirmedSegments, ({ gatheringId }) => gatheringId)].flatMap(([gatheringId, segments], index) => {
    const items = segments.flatMap((segment) => itemOf(segment, index) ?? [])
    const organisationId = segments[0]?.organisationId
    return items.length === 0 || organisationId === undefined ? [] : [{ county: town.county, gatheringId, organisationId, items }]
  })
  await ctx.query(insert('study.collective', plans))
}

function itemOf(segment: ConfirmedSegment, index: number): Items[number] | undefined {
  const choices = topicsByKind[segment.kind] ?? []
  const choice = choices[index % Math.max(1, choices.length)]
  if (choice === undefined) return undefined
  const { title, pack, minutes } = choice
  return { id: demoId('item', segment.id), packId: pack === undefined ? null : packId(pack), title, minutes, form: 'COLLECTIVE' }
}
