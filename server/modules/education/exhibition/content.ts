/** A hall's content, and its validation. */
import type { Exhibit, ExhibitInput, HallRow, putHall } from '#contract/education/exhibition'
import type { BodyOf } from '#contract/operation'
import { findSelectableEntry } from '#modules/directory/registers'
import { describeDownloads } from '#modules/media/library'
import { getQuizQuestions } from '#modules/party-life/questionbank'
import { type Context, type DomainError, type Node, sql, validationError } from '#platform'

export type HallContent = Pick<HallRow, 'title' | 'summary' | 'venueId'> & { exhibits: Exhibit[] }
type Exhibits = readonly Pick<Exhibit, 'items' | 'filmId' | 'audioId'>[]

export const pictureIdsOf = (exhibits: Exhibits): string[] => [
  ...new Set(exhibits.flatMap(({ items }) => items.flatMap(({ fileId }) => fileId ?? []))),
]
export const assetIdsOf = (exhibits: Exhibits): string[] => [
  ...new Set(exhibits.flatMap(({ filmId, audioId }) => [filmId ?? [], audioId ?? []].flat())),
]

/** Drops the fields that an exhibit of this kind does not show, so that nothing unseen is published. */
function withOwnFields(exhibit: ExhibitInput): ExhibitInput {
  const { kind, items, filmId, figures } = exhibit
  return {
    ...exhibit,
    items: kind === 'PANORAMA' ? items.slice(0, 1) : kind === 'PICTURE_WALL' || kind === 'TIMELINE' ? items : [],
    filmId: kind === 'SCREENING' ? filmId : null,
    figures: kind === 'FIGURES' ? [...new Set(figures)] : [],
  }
}

function findMissingContent({ kind, items, filmId, figures, questions }: Exhibit): [field: string, zh: string, en: string] | undefined {
  if ((kind === 'PICTURE_WALL' || kind === 'PANORAMA') && (items.length === 0 || items.some(({ fileId }) => fileId === null)))
    return ['items', '请上传图片。', 'upload a picture.']
  if (kind === 'TIMELINE' && (items.length === 0 || items.some(({ label }) => label.trim() === '')))
    return ['items', '请添加事件，并填写每个事件的时间。', 'add events, each with its date.']
  if (kind === 'SCREENING' && filmId === null) return ['filmId', '请从媒体库选择影片。', 'choose a film from the library.']
  if (kind === 'VISITOR_QUIZ' && questions.length === 0) return ['questionIds', '请从题库选择试题。', 'choose questions from the bank.']
  return kind === 'FIGURES' && figures.length === 0 ? ['figures', '请至少选择一项数据。', 'choose at least one figure.'] : undefined
}

const invalidExhibit = ({ title }: Pick<Exhibit, 'title'>, index: number, field: string, zh: string, en: string): DomainError =>
  validationError('INVALID', `body.exhibits.${index}.${field}`, `“${title}”：${zh}`, `“${title}”: ${en}`)

/** A draft may lack content, and a hall under review may not. @throws DomainError INVALID with the path of the exhibit */
export function assertComplete({ exhibits }: HallContent): void {
  for (const [index, exhibit] of exhibits.entries()) {
    const missing = findMissingContent(exhibit)
    if (missing !== undefined) throw invalidExhibit(exhibit, index, ...missing)
  }
}

/**
 * Validates a hall and copies its quiz questions.
 * @param stored the exhibits that the hall has, whose pictures a colleague may have uploaded
 * @throws DomainError INVALID with the path of the exhibit
 */
export async function buildContent(ctx: Context, node: Node, input: BodyOf<typeof putHall>, stored: Exhibits): Promise<HallContent> {
  const { title, summary, venueId } = input
  if (venueId !== null && (await findSelectableEntry(ctx, 'halls', venueId)) === undefined)
    throw validationError('INVALID', 'body.venueId', '该展馆已不在名册中，请重新选择。', 'This venue is no longer in the register.')
  const inputs = input.exhibits.map(withOwnFields)
  const pictures = await ctx.query(sql<{ id: string }>`
    select id from platform.file where id = any(${pictureIdsOf(inputs)}::uuid[]) and media_type like 'image/%'
      and (account_id = ${ctx.account.id} or id = any(${pictureIdsOf(stored)}::uuid[]))`)
  const assets = await describeDownloads(ctx, assetIdsOf(inputs))
  const exhibits: Exhibit[] = []
  for (const [index, sent] of inputs.entries()) {
    const { questionIds, ...exhibit } = sent
    const refuse = (field: string, zh: string, en: string) => invalidExhibit(exhibit, index, field, zh, en)
    if (exhibits.some(({ id }) => id === exhibit.id)) throw refuse('id', '展项编号重复。', 'each exhibit needs its own id.')
    if (pictureIdsOf([exhibit]).some((id) => !pictures.some((picture) => picture.id === id)))
      throw refuse('items', '有图片未上传成功或不是图片，请重新上传。', 'a file is missing or is no picture. Upload it again.')
    for (const [field, type] of [
      ['filmId', 'video/'],
      ['audioId', 'audio/'],
    ] as const)
      if (exhibit[field] !== null && assets.get(exhibit[field])?.mediaType.startsWith(type) !== true)
        throw refuse(
          field,
          '影片须为视频，语音讲解须为音频，且已完成转码。',
          'the film must be a video and the guide an audio file, both transcoded.',
        )
    const questions =
      exhibit.kind === 'VISITOR_QUIZ' && questionIds.length > 0
        ? await getQuizQuestions(ctx, node, questionIds, `body.exhibits.${index}.questionIds`)
        : []
    exhibits.push({ ...exhibit, questions })
  }
  return { title, summary, venueId, exhibits }
}
