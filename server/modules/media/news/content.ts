/** Converts between an article's content and the answers of its case. */
import type { z } from 'zod'
import { documentFiles, documentText, type RichBlock, textToDocument } from '#contract/media/document'
import { builtInChannels } from '#contract/media/news'
import type { ArticleContent } from '#contract/media/newsEditing'
import { type Answers, type Attached, getAttachedFiles } from '#procedures'
import { formatDayWithYear } from '#rules'

export type Content = z.output<typeof ArticleContent>

export const emptyContent: Content = {
  title: '',
  summary: '',
  document: textToDocument(''),
  coverFileId: null,
  source: '',
  channelId: 'NEWS',
  hasConsent: false,
  audience: 'PUBLIC',
  audienceId: null,
  publishAt: null,
  expiresOn: null,
  correctionNote: '',
}

export const isBuiltInChannel = (id: string): id is (typeof builtInChannels)[number] => Object.hasOwn(builtInChannels.words, id)

/** Returns the first characters of a text, without splitting a surrogate pair. */
export const truncate = (text: string, length: number): string => Array.from(text).slice(0, length).join('')

export const textAnswer = (answers: Answers, key: string): string => (typeof answers[key] === 'string' ? answers[key] : '')

/** Lists the ids of the cover, pictures and attachments, each once. */
export const fileIdsOf = ({ coverFileId, document }: Content): string[] => [
  ...new Set([...(coverFileId === null ? [] : [coverFileId]), ...documentFiles(document).map(({ fileId }) => fileId)]),
]

/** Converts the answers of the plain form. Its files follow the text. */
export function toContent(answers: Answers): Content {
  const files = getAttachedFiles(answers).map(({ fileId, name, mediaType }): RichBlock => {
    const attrs = { fileId, name: truncate(name.trim(), 120) || fileId }
    return mediaType.startsWith('image/') ? { type: 'image', attrs } : { type: 'attachment', attrs }
  })
  return {
    ...emptyContent,
    title: textAnswer(answers, 'title'),
    document: { type: 'doc', content: [...textToDocument(textAnswer(answers, 'text')).content, ...files] },
    source: textAnswer(answers, 'source'),
    channelId: textAnswer(answers, 'column'),
    hasConsent: answers.agreed === 'YES',
    audience: answers.reach === 'EVERYBODY' ? 'PUBLIC' : 'MEMBERS',
    expiresOn: textAnswer(answers, 'until') || null,
    correctionNote: textAnswer(answers, 'corrects'),
  }
}

/** Returns the answers of the plain form, which older clients and the notice-board copy show. Empty answers are left out. */
export function toAnswers(content: Content, files: readonly Attached[]): Answers {
  const { title, channelId } = content
  const answers = {
    title,
    column: isBuiltInChannel(channelId) ? channelId : 'NEWS',
    agreed: channelId === 'PEOPLE' ? 'YES' : '',
    text: documentText(content.document) || content.summary || title,
    files,
    source: content.source,
    corrects: content.correctionNote,
    reach: content.audience === 'PUBLIC' ? 'EVERYBODY' : 'BELOW',
    until: content.expiresOn ?? '',
  }
  return Object.fromEntries(Object.entries(answers).filter(([, value]) => value.length > 0))
}

/** Formats a moment in Asia/Shanghai, such as 2026年3月31日 08:00. */
export function formatMoment(moment: string): { zh: string; en: string } {
  const local = new Date(Date.parse(moment) + 8 * 3_600_000).toISOString()
  const { zh, en } = formatDayWithYear(local.slice(0, 10))
  return { zh: `${zh} ${local.slice(11, 16)}`, en: `${en} ${local.slice(11, 16)}` }
}
