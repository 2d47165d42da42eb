/** The shape of a demo article, and the conversion of its text to a document. */
import type { RichBlock, RichDocument } from '#contract/media/document'
import { demoId } from '#modules/directory/organisations'
import type { Content } from '../content.ts'

export interface DemoArticle extends Partial<Pick<Content, 'audience' | 'correctionNote'>> {
  title: string
  channelId: string
  /** The cover: a file in `pictures/`, which the library's `demo/render.ts` draws. It also follows the first paragraph. */
  picture: string
  daysAgo: number
  /** Blocks, divided by empty lines: `## heading`, `- item`, `1. item`, `cell | cell`, `@film title`, `!picture caption`, or a paragraph. */
  text: string
  /** How many of the three reviews it has passed; all by default. */
  reviews?: number
  /** An empty Excel table for readers to download. */
  attachment?: { name: string; headings: string[] }
  isDraft?: boolean
  isPinned?: boolean
  isLead?: boolean
  /** The state of its submission to the next level. */
  submission?: 'PENDING' | 'ACCEPTED'
}

/** The county's own channel. */
export const borderChannel = { id: demoId('channel', 'border'), name: '边关党建', isHidden: false }

export const pictureId = (picture: string): string => demoId('file', 'news', picture)

const paragraph = (text: string): RichBlock => ({ type: 'paragraph', content: [{ type: 'text', text }] })
const image = (picture: string, subject: string, more: { caption?: string } = {}): RichBlock => ({
  type: 'image',
  attrs: { fileId: pictureId(picture), name: `${picture}.jpg`, alt: `插图：${subject}`, width: 800, height: 450, ...more },
})

function toBlock(source: string): RichBlock {
  const lines = source.split('\n')
  const [, marker = '', text = ''] = /^(\S+) (.*)/.exec(source) ?? []
  if (marker === '##') return { type: 'heading', attrs: { level: 2 }, content: [{ type: 'text', text }] }
  if (marker.startsWith('@')) return { type: 'media', attrs: { assetId: demoId('asset', marker.slice(1)), title: text } }
  if (marker.startsWith('!')) return image(marker.slice(1), text, { caption: text })
  if (marker === '-' || marker === '1.')
    return {
      type: marker === '-' ? 'bulletList' : 'orderedList',
      content: lines.map((line) => ({ type: 'listItem', content: [paragraph(line.replace(/^\S+ /, ''))] })),
    }
  if (!source.includes(' | ')) return paragraph(source)
  return {
    type: 'table',
    content: lines.map((line, n) => ({
      type: 'tableRow',
      content: line.split(' | ').map((cell) => ({ type: n === 0 ? 'tableHeader' : 'tableCell', content: [paragraph(cell)] })),
    })),
  }
}

export const toDocument = ({ text, picture, title }: DemoArticle): RichDocument => ({
  type: 'doc',
  content: text.split('\n\n').map(toBlock).toSpliced(1, 0, image(picture, title)),
})
