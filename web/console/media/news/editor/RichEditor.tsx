/** The Tiptap editor of an article's text, with its toolbar and its handling of pasted, dropped and chosen files. */
import { FileWordOutlined, PaperClipOutlined, PictureOutlined, PlayCircleOutlined } from '@ant-design/icons'
import { EditorContent, useEditor } from '@tiptap/react'
import { Alert, Button } from 'antd'
import { useState } from 'react'
import type { RichDocument } from '#contract/media/document'
import { officeExtensions } from '#contract/portal/files'
import { useT } from '../../../../shared/i18n.ts'
import '../../../../shared/media/document/document.css'
import type { LoadFile } from '../../../../shared/media/document/Picture.tsx'
import { FileButton } from '../../../ui/field/FileButton.tsx'
import { AssetPicker } from '../../library/AssetPicker.tsx'
import { disableInlineCode } from './cleanHtml.ts'
import { createExtensions } from './extensions.tsx'
import { insertAttachment, insertBlock, insertDocx, insertFiles, insertHtml, type InsertTarget } from './insertContent.ts'
import { toDocument } from './toDocument.ts'
import { Toolbar } from './Toolbar.tsx'

interface RichEditorProps extends Omit<InsertTarget, 'editor'> {
  /** Read once. Change the `key` to load another document. */
  initial: RichDocument
  onChange: (document: RichDocument) => void
  loadFile: LoadFile
}

export function RichEditor({ organisationId, initial, onChange, loadFile, addFile, offerTitle }: RichEditorProps) {
  const t = useT()
  const [problems, setProblems] = useState<string[]>([])
  const [isInserting, setInserting] = useState(false)
  const [isPickingAsset, setPickingAsset] = useState(false)
  const [extensions] = useState(() => createExtensions(loadFile))
  const editor = useEditor({
    extensions,
    content: initial,
    injectNonce: document.querySelector<HTMLMetaElement>('meta[name="csp-nonce"]')?.content,
    // Pasted asterisks are text, not Markdown.
    enablePasteRules: ['link'],
    onUpdate: (update) => onChange(toDocument(update.editor.getJSON())),
    editorProps: {
      attributes: { class: 'rich-text', role: 'textbox', 'aria-multiline': 'true', 'aria-label': t('newsroom.field.document') },
      transformPastedHTML: disableInlineCode,
      handleDOMEvents: {
        paste: (_view, event): boolean => receive(event, event.clipboardData),
        drop(view, event): boolean {
          if (view.dragging !== null) return false
          const position = view.posAtCoords({ left: event.clientX, top: event.clientY })
          if (position !== null) editor.commands.setTextSelection(position.pos)
          return receive(event, event.dataTransfer)
        },
      },
    },
  })

  /** Earlier messages stay, so that the next paste does not hide a missing picture. */
  async function insert(work: (target: InsertTarget) => Promise<string[]>): Promise<void> {
    setInserting(true)
    const added = await work({ editor, organisationId, addFile, offerTitle }).catch(() => [t('newsroom.insertFailed')])
    setProblems((earlier) => [...new Set([...earlier, ...added])])
    setInserting(false)
  }

  /** Returns false for plain text and for content copied from this editor, which Tiptap handles itself. */
  function receive(event: Event, data: DataTransfer | null): boolean {
    if (data === null) return false
    const [html, rtf, files] = [data.getData('text/html'), data.getData('text/rtf'), [...data.files]]
    if (html.includes('data-pm-slice') || (html === '' && files.length === 0)) return false
    event.preventDefault()
    // Word adds a picture of the copied text to the clipboard, and a browser adds HTML to a copied picture.
    const prefersFiles = files.length > 0 && (html === '' || /^(\S+:\/\/\S+)?$/.test(data.getData('text/plain').trim()))
    void insert((target) => (prefersFiles ? insertFiles(target, files) : insertHtml(target, html, rtf)))
    return true
  }

  return (
    <div className="rich-editor" aria-busy={isInserting}>
      <Toolbar editor={editor}>
        <FileButton
          type="text"
          icon={<PictureOutlined aria-hidden />}
          accept="image/*"
          multiple
          onFiles={(files) => void insert((target) => insertFiles(target, files))}
        >
          {t('newsroom.add.picture')}
        </FileButton>
        <Button type="text" icon={<PlayCircleOutlined aria-hidden />} onClick={() => setPickingAsset(true)}>
          {t('newsroom.add.media')}
        </Button>
        <FileButton
          type="text"
          icon={<PaperClipOutlined aria-hidden />}
          accept={`.pdf,${officeExtensions}`}
          onFiles={([file]) => void insert((target) => insertAttachment(target, file))}
        >
          {t('newsroom.add.attachment')}
        </FileButton>
        <FileButton
          type="text"
          icon={<FileWordOutlined aria-hidden />}
          accept=".docx,.doc,.wps"
          onFiles={([file]) => void insert((target) => insertDocx(target, file))}
        >
          {t('newsroom.add.docx')}
        </FileButton>
        <span className="quiet" role="status">
          {isInserting && t('newsroom.inserting')}
        </span>
      </Toolbar>
      <EditorContent editor={editor} />
      {problems.length > 0 && (
        <Alert
          type="warning"
          showIcon
          title={t('newsroom.missed.title')}
          description={
            <ul className="points">
              {problems.map((problem) => (
                <li key={problem}>{problem}</li>
              ))}
            </ul>
          }
          action={<Button onClick={() => setProblems([])}>{t('console.close')}</Button>}
        />
      )}
      {isPickingAsset && (
        <AssetPicker
          organisationId={organisationId}
          open
          onClose={() => setPickingAsset(false)}
          onPick={({ id, title }) => {
            setPickingAsset(false)
            insertBlock(editor, 'media', { assetId: id, title })
          }}
        />
      )}
    </div>
  )
}
