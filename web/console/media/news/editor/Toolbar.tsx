/** The editor's formatting buttons. Table commands appear while the cursor is in a table. */
import {
  AlignCenterOutlined,
  AlignRightOutlined,
  BoldOutlined,
  CommentOutlined,
  ItalicOutlined,
  LineOutlined,
  LinkOutlined,
  MenuOutlined,
  OrderedListOutlined,
  RedoOutlined,
  StrikethroughOutlined,
  TableOutlined,
  UnderlineOutlined,
  UndoOutlined,
  UnorderedListOutlined,
} from '@ant-design/icons'
import type { ChainedCommands, Editor } from '@tiptap/core'
import { useEditorState } from '@tiptap/react'
import { Button, Input } from 'antd'
import { type ComponentType, type ReactNode, useState } from 'react'
import { linkPattern } from '#contract/media/document'
import { useT } from '../../../../shared/i18n.ts'
import { NativeSelect } from '../../../ui/field/NativeSelect.tsx'

interface Tool {
  Icon: ComponentType
  run: (chain: ChainedCommands) => ChainedCommands
  /** The node, mark or attributes that the tool toggles. */
  toggles?: string | { textAlign: string }
}

const alignmentTool = (Icon: ComponentType, textAlign: string): Tool => ({
  Icon,
  run: (chain) => chain.toggleTextAlign(textAlign),
  toggles: { textAlign },
})

const tools = {
  undo: { Icon: UndoOutlined, run: (chain) => chain.undo() },
  redo: { Icon: RedoOutlined, run: (chain) => chain.redo() },
  bold: { Icon: BoldOutlined, run: (chain) => chain.toggleBold(), toggles: 'bold' },
  italic: { Icon: ItalicOutlined, run: (chain) => chain.toggleItalic(), toggles: 'italic' },
  underline: { Icon: UnderlineOutlined, run: (chain) => chain.toggleUnderline(), toggles: 'underline' },
  strike: { Icon: StrikethroughOutlined, run: (chain) => chain.toggleStrike(), toggles: 'strike' },
  superscript: { Icon: () => <span aria-hidden>x²</span>, run: (chain) => chain.toggleMark('superscript'), toggles: 'superscript' },
  subscript: { Icon: () => <span aria-hidden>x₂</span>, run: (chain) => chain.toggleMark('subscript'), toggles: 'subscript' },
  center: alignmentTool(AlignCenterOutlined, 'center'),
  right: alignmentTool(AlignRightOutlined, 'right'),
  justify: alignmentTool(MenuOutlined, 'justify'),
  bulletList: { Icon: UnorderedListOutlined, run: (chain) => chain.toggleBulletList(), toggles: 'bulletList' },
  orderedList: { Icon: OrderedListOutlined, run: (chain) => chain.toggleOrderedList(), toggles: 'orderedList' },
  quote: { Icon: CommentOutlined, run: (chain) => chain.toggleBlockquote(), toggles: 'blockquote' },
  rule: { Icon: LineOutlined, run: (chain) => chain.setHorizontalRule() },
  table: { Icon: TableOutlined, run: (chain) => chain.insertTable({ rows: 3, cols: 3, withHeaderRow: true }) },
} satisfies Record<string, Tool>
const toolEntries = Object.entries(tools) as [keyof typeof tools, Tool][]

const tableCommands = [
  'addRowAfter',
  'addColumnAfter',
  'deleteRow',
  'deleteColumn',
  'mergeCells',
  'splitCell',
  'toggleHeaderRow',
  'deleteTable',
] as const

const blockStyles = ['paragraph', '2', '3', '4'] as const

/** @param children the buttons that insert files */
export function Toolbar({ editor, children }: { editor: Editor; children: ReactNode }) {
  const t = useT()
  const [isLinkOpen, setLinkOpen] = useState(false)
  const state = useEditorState({
    editor,
    selector: () => ({
      pressed: toolEntries.map(([, { toggles }]) =>
        typeof toggles === 'string' ? editor.isActive(toggles) : toggles && editor.isActive(toggles),
      ),
      blockStyle: blockStyles.find((level) => editor.isActive('heading', { level: Number(level) })) ?? 'paragraph',
      possibleInTable: editor.isActive('table') ? tableCommands.map((command) => editor.can()[command]()) : undefined,
    }),
  })
  const chain = () => editor.chain().focus()
  return (
    <div className="editor-toolbar">
      <div role="group" aria-label={t('newsroom.toolbar')}>
        <NativeSelect
          aria-label={t('newsroom.blockStyle.label')}
          options={blockStyles}
          nameOf={(style) => t(`newsroom.blockStyle.${style}`)}
          value={state.blockStyle}
          onChoose={(style) => (style === 'paragraph' ? chain().setParagraph() : chain().setHeading({ level: Number(style) as 2 })).run()}
        />
        {toolEntries.map(([name, { Icon, run }], index) => (
          <Button
            key={name}
            type="text"
            icon={<Icon aria-hidden />}
            title={t(`newsroom.tool.${name}`)}
            aria-label={t(`newsroom.tool.${name}`)}
            aria-pressed={state.pressed[index]}
            onClick={() => run(chain()).run()}
          />
        ))}
        <Button
          type="text"
          icon={<LinkOutlined aria-hidden />}
          title={t('newsroom.tool.link')}
          aria-label={t('newsroom.tool.link')}
          aria-expanded={isLinkOpen}
          onClick={() => setLinkOpen(!isLinkOpen)}
        />
      </div>
      <div role="group" aria-label={t('newsroom.insert')}>
        {children}
      </div>
      {isLinkOpen && <LinkForm editor={editor} onClose={() => setLinkOpen(false)} />}
      {state.possibleInTable && (
        <div role="group" aria-label={t('newsroom.table.label')}>
          {tableCommands.map((command, index) => (
            <Button key={command} size="small" disabled={!state.possibleInTable?.[index]} onClick={() => chain()[command]().run()}>
              {t(`newsroom.table.${command}`)}
            </Button>
          ))}
        </div>
      )}
    </div>
  )
}

/** Sets the link of the selected text, or removes it if the address is empty. Without a selection it inserts the address. */
function LinkForm({ editor, onClose }: { editor: Editor; onClose: () => void }) {
  const t = useT()
  const [address, setAddress] = useState(String(editor.getAttributes('link')['href'] ?? ''))
  const [isRefused, setRefused] = useState(false)
  function apply(): void {
    const href = address.trim().replace(/^(?=[\w-]+\.)/, 'https://')
    if (href !== '' && !linkPattern.test(href)) return setRefused(true)
    const chain = editor.chain().focus().extendMarkRange('link')
    if (href === '') chain.unsetLink()
    else if (editor.state.selection.empty && !editor.isActive('link'))
      chain.insertContent({ type: 'text', text: href, marks: [{ type: 'link', attrs: { href } }] })
    else chain.setLink({ href })
    chain.run()
    onClose()
  }
  return (
    <div className="link-form">
      <Input
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- the user has just opened this field
        autoFocus
        aria-label={t('newsroom.link.address')}
        aria-invalid={isRefused}
        placeholder={t('newsroom.link.address')}
        value={address}
        onChange={({ target }) => setAddress(target.value)}
        onPressEnter={(event) => {
          event.preventDefault()
          apply()
        }}
      />
      <Button onClick={apply}>{t('newsroom.link.apply')}</Button>
      {isRefused && (
        <p className="wrong" role="alert">
          {t('newsroom.link.refused')}
        </p>
      )}
    </div>
  )
}
