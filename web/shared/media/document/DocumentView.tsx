/** Shows a rich-text document as React elements, so that its text can never become markup. Sizes follow the parent's font size. */
import type { ReactNode } from 'react'
import { linkPattern, type RichBlock, type RichDocument, type RichInline, type RichMark, type RichRow } from '#contract/media/document'
import { useFileDownload } from '../../download.ts'
import { formatBytes } from '../../formatBytes.ts'
import { useT } from '../../i18n.ts'
import { MediaPlayer } from '../player/Player.tsx'
import './document.css'
import { type LoadFile, Picture } from './Picture.tsx'
import './translations.ts'

/** @param loadFile fetches a picture or an attachment */
export function DocumentView({ document, loadFile }: { document: RichDocument; loadFile: LoadFile }) {
  return <div className="rich-text">{renderBlocks(document.content, loadFile)}</div>
}

function renderBlocks(blocks: readonly RichBlock[], loadFile: LoadFile): ReactNode {
  return blocks.map((block, index) => <Block key={index} block={block} loadFile={loadFile} />)
}

function Block({ block, loadFile }: { block: RichBlock; loadFile: LoadFile }): ReactNode {
  switch (block.type) {
    case 'paragraph':
      return <p data-align={block.attrs?.textAlign}>{block.content?.map(renderInline)}</p>
    case 'heading': {
      const Heading = `h${block.attrs.level}` as const
      return block.content && <Heading data-align={block.attrs.textAlign}>{block.content.map(renderInline)}</Heading>
    }
    case 'bulletList':
    case 'orderedList': {
      const items = block.content.map(({ content }, index) => <li key={index}>{renderBlocks(content, loadFile)}</li>)
      return block.type === 'bulletList' ? <ul>{items}</ul> : <ol start={block.attrs?.start}>{items}</ol>
    }
    case 'blockquote':
      return <blockquote>{renderBlocks(block.content, loadFile)}</blockquote>
    case 'horizontalRule':
      return <hr />
    case 'table':
      return <Table rows={block.content} loadFile={loadFile} />
    case 'image':
      return (
        <figure>
          <Picture key={block.attrs.fileId} {...block.attrs} loadFile={loadFile} />
          {block.attrs.caption && <figcaption>{block.attrs.caption}</figcaption>}
        </figure>
      )
    case 'attachment':
      return <Attachment {...block.attrs} loadFile={loadFile} />
    default:
      return (
        <figure>
          <MediaPlayer key={block.attrs.assetId} assetId={block.attrs.assetId} />
          <figcaption>{block.attrs.title}</figcaption>
        </figure>
      )
  }
}

function renderInline(inline: RichInline, index: number): ReactNode {
  if (inline.type === 'hardBreak') return <br key={index} />
  if (inline.type === 'notice') return <mark key={index}>{inline.attrs.text}</mark>
  return (inline.marks ?? []).reduce<ReactNode>((text, mark) => renderMark(mark, text, index), inline.text)
}

const markElements = { bold: 'strong', italic: 'em', underline: 'u', strike: 's', superscript: 'sup', subscript: 'sub' } as const

function renderMark(mark: RichMark, text: ReactNode, key: number): ReactNode {
  if (mark.type === 'ruby')
    return (
      <ruby key={key}>
        {text}
        <rt>{mark.attrs.text}</rt>
      </ruby>
    )
  if (mark.type !== 'link') {
    const Element = markElements[mark.type]
    return <Element key={key}>{text}</Element>
  }
  // The preview shows a document that the server has not validated yet.
  if (!linkPattern.test(mark.attrs.href)) return text
  return (
    <a key={key} href={mark.attrs.href} target="_blank" rel="noreferrer">
      {text}
    </a>
  )
}

function Table({ rows, loadFile }: { rows: readonly RichRow[]; loadFile: LoadFile }) {
  const t = useT()
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll a wide table
    <div className="tableWrapper" role="group" aria-label={t('richText.table')} tabIndex={0}>
      <table>
        <tbody>
          {rows.map((row, rowIndex) => (
            <tr key={rowIndex}>
              {row.content?.map(({ type, attrs, content }, index) => {
                const Cell = type === 'tableHeader' ? 'th' : 'td'
                return (
                  <Cell key={index} colSpan={attrs?.colspan} rowSpan={attrs?.rowspan}>
                    {renderBlocks(content, loadFile)}
                  </Cell>
                )
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
}

function Attachment({ fileId, name, bytes, loadFile }: Extract<RichBlock, { type: 'attachment' }>['attrs'] & { loadFile: LoadFile }) {
  const t = useT()
  const { take, taking, problem } = useFileDownload(async (id: string) => {
    const content = await loadFile(id)
    // The server corrects an extension that does not fit the content.
    return new File([content], content instanceof File && /\.(docx?|xlsx?)$/.test(content.name) ? content.name : name, {
      type: content.type,
    })
  })
  return (
    <div className="rich-attachment">
      <button type="button" disabled={taking !== undefined} onClick={() => take(fileId)}>
        {t('richText.download', { name })}
      </button>
      {bytes !== undefined && <small>{formatBytes(bytes)}</small>}
      {problem && <small role="alert">{problem.message}</small>}
    </div>
  )
}
