/** Demo data: six short films. Five are released and one awaits its first review. */
import { join } from 'node:path'
import { type CaseScript, type ScriptStep, writeScripts } from '#modules/core/cases'
import { demoId, findNode } from '#modules/directory/organisations'
import { type Context, insert, type Node, type Services } from '#platform'
import { addDays, dayOf } from '#rules'
import { seedAsset } from '../seedAsset.ts'
import { type DemoFilm, films, slideSeconds } from './films.ts'

const province = demoId('committee', '530000000000')

const releases: [film: DemoFilm, organisationId: string, kind: string, reach: string, daysAgo: number][] = [
  [films.flood, province, 'COURSE', 'EVERYBODY', 2],
  [films.fraud, province, 'CASE', 'EVERYBODY', 12],
  [films.meeting, province, 'COURSE', 'BELOW', 6],
  [films.insurance, demoId('committee', '532500000000'), 'COURSE', 'EVERYBODY', 9],
  [films.fire, demoId('committee', '532530000000'), 'FILM', 'EVERYBODY', 4],
]

/** The township and the village keep an unpublished copy, for use in their own articles. */
const copies: [film: DemoFilm, organisationId: string][] = [
  [films.insurance, demoId('committee', '532530102000')],
  [films.flood, demoId('branch', '隔界村')],
]

function captionsOf({ slides }: DemoFilm): string {
  const timeOf = (slide: number) => new Date(slide * slideSeconds * 1000).toISOString().slice(11, 23)
  return ['WEBVTT', ...slides.map(([, , caption], n) => `${timeOf(n + 1)} --> ${timeOf(n + 2)}\n${caption}`)].join('\n\n')
}

/** Adds a film's file to an organisation's library, and returns the organisation. */
async function addAsset(ctx: Context, services: Services, id: string, film: DemoFilm, organisationId: string): Promise<Node> {
  const node = await findNode(ctx, organisationId)
  if (node === undefined) throw new Error('the organisations of the demo come before its films')
  const file = join(import.meta.dirname, 'films', film.name)
  const files = { path: `${file}.mp4`, posterPath: `${file}.jpg`, captions: { zh: captionsOf(film) } }
  await seedAsset(ctx, services, { id, node, title: film.title, ...files })
  return node
}

/** A film case that is delivered on its eighteenth day. A step that falls on a weekend is taken two days later. */
function filmScript({ name, title, about }: DemoFilm, at: Node, on: string, kind: string, reach: string, later: ScriptStep[]): CaseScript {
  const asset = { entryId: demoId('asset', name), name: title, organisationId: at.id }
  return {
    id: demoId('film', name),
    procedure: 'film',
    at,
    on,
    answers: { title, kind, about, languages: ['zh'] },
    steps: [['approve', 2, { readyOn: addDays(on, 25) }], ['deliver', 18, { asset, minutes: 0.5, where: title, reach }], ...later],
  }
}

export async function seed(ctx: Context, services: Services): Promise<void> {
  const today = dayOf(ctx.now)
  const reviews = ['first', 'second', 'final'].map((step): ScriptStep => [step, 20, { verdict: 'PASS' }])
  for (const [film, organisationId, kind, reach, daysAgo] of releases) {
    const at = await addAsset(ctx, services, demoId('asset', film.name), film, organisationId)
    const rights = { owner: at.name, licence: '自有', ends: addDays(today, 700), agreed: true }
    await writeScripts(ctx, services, [
      filmScript(film, at, addDays(today, -daysAgo - 21), kind, reach, [...reviews, ['release', 21, rights]]),
    ])
  }
  for (const [film, organisationId] of copies)
    await addAsset(ctx, services, demoId('asset', film.name, organisationId), film, organisationId)

  const assetId = demoId('asset', films.pass.name)
  const at = await addAsset(ctx, services, assetId, films.pass, province)
  await writeScripts(ctx, services, [filmScript(films.pass, at, addDays(today, -20), 'COURSE', 'EVERYBODY', [])])
  const author = { accountId: demoId('account', '19900000101'), authorName: '沈国强' }
  const comment = { atSeconds: 12, text: '这里建议补充一句：更换手机后，需要重新领取活动证。' }
  await ctx.query(insert('library.comment', { id: demoId('comment', assetId), assetId, path: at.path, ...author, ...comment }))
}
