/** The editor's schema. It matches contract/media/document.ts, so the editor drops any other markup. */
import { DeleteOutlined, PaperClipOutlined, PlayCircleOutlined } from '@ant-design/icons'
import { type Extensions, Node } from '@tiptap/core'
import { TableKit } from '@tiptap/extension-table'
import { TextAlign } from '@tiptap/extension-text-align'
import { NodeViewWrapper, ReactNodeViewRenderer, type ReactNodeViewProps } from '@tiptap/react'
import { StarterKit } from '@tiptap/starter-kit'
import { Button, Input } from 'antd'
import type { ComponentType, ReactNode } from 'react'
import { linkPattern, maxCaptionLength, type RichBlock } from '#contract/media/document'
import { useT } from '../../../../shared/i18n.ts'
import { type LoadFile, Picture } from '../../../../shared/media/document/Picture.tsx'
import { inlineExtensions } from './inlineExtensions.ts'

const idPattern = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/

/** Alignment is a data attribute, as in `DocumentView`, because the content security policy refuses parsed `style` attributes. */
const Alignment = TextAlign.extend({
  // Otherwise the first pasted paragraph loses its alignment.
  extendNodeSchema: ({ name }) => (name === 'paragraph' ? { definingForContent: true } : {}),
  addGlobalAttributes: () => [
    {
      types: ['paragraph', 'heading'],
      attributes: {
        textAlign: {
          default: null,
          parseHTML: (element) => /^(center|right|justify)$/.exec(element.dataset['align'] ?? '')?.[0],
          renderHTML: ({ textAlign }) => ({ 'data-align': textAlign as string | null }),
        },
      },
    },
  ],
}).configure({ types: ['paragraph', 'heading'] })

/**
 * Defines a block that refers to a file or an asset. In HTML it is a `div` with data attributes.
 * @param attributes the id, the name, and then optional attributes, each with the function that parses it
 */
function referenceNode(name: string, attributes: Record<string, (text: string) => unknown>, View: ComponentType<ReactNodeViewProps>) {
  const [idKey = '', nameKey = ''] = Object.keys(attributes)
  const read = (element: HTMLElement, key: string) => element.getAttribute(`data-${key}`) ?? ''
  return Node.create({
    name,
    group: 'block',
    atom: true,
    draggable: true,
    addAttributes: () =>
      Object.fromEntries(
        Object.entries(attributes).map(([key, parse]) => [
          key,
          {
            default: null,
            parseHTML: (element: HTMLElement) => (read(element, key) === '' ? null : parse(read(element, key))),
            renderHTML: (values: Record<string, unknown>) => ({ [`data-${key}`]: values[key] }),
          },
        ]),
      ),
    parseHTML: () => [
      {
        tag: `div[data-node="${name}"]`,
        getAttrs: (element) => (idPattern.test(read(element, idKey)) && read(element, nameKey).trim() !== '' ? null : false),
      },
    ],
    renderHTML: ({ HTMLAttributes }) => ['div', { ...HTMLAttributes, 'data-node': name }],
    addNodeView: () => ReactNodeViewRenderer(View),
  })
}

function RemoveButton({ name, onRemove }: { name: string; onRemove: () => void }) {
  const t = useT()
  return <Button type="text" icon={<DeleteOutlined aria-hidden />} aria-label={t('newsroom.removeNamed', { name })} onClick={onRemove} />
}

function ImageView({ node, updateAttributes, deleteNode, loadFile }: ReactNodeViewProps & { loadFile: LoadFile }) {
  const t = useT()
  const attrs = node.attrs as Extract<RichBlock, { type: 'image' }>['attrs']
  return (
    <NodeViewWrapper as="figure">
      <div data-drag-handle="">
        <Picture key={attrs.fileId} {...attrs} loadFile={loadFile} />
      </div>
      <div className="picture-fields">
        {(['caption', 'alt'] as const).map((key) => (
          // Uncontrolled, because the node updates after the event, which would interrupt an input method.
          <Input
            key={`${attrs.fileId} ${key}`}
            size="small"
            aria-label={t(`newsroom.picture.${key}`)}
            placeholder={t(`newsroom.picture.${key}`)}
            maxLength={maxCaptionLength}
            defaultValue={attrs[key] ?? ''}
            onChange={({ target }) => updateAttributes({ [key]: target.value })}
          />
        ))}
        <RemoveButton name={attrs.name} onRemove={deleteNode} />
      </div>
    </NodeViewWrapper>
  )
}

const labelView =
  (icon: ReactNode, key: string) =>
  ({ node, deleteNode }: ReactNodeViewProps) => (
    <NodeViewWrapper className="rich-attachment" data-drag-handle="">
      <span>
        {icon} {node.attrs[key]}
      </span>
      <RemoveButton name={String(node.attrs[key])} onRemove={deleteNode} />
    </NodeViewWrapper>
  )

export const createExtensions = (loadFile: LoadFile): Extensions => [
  StarterKit.configure({
    code: false,
    codeBlock: false,
    heading: { levels: [2, 3, 4] },
    link: { openOnClick: false, defaultProtocol: 'https', isAllowedUri: (url) => linkPattern.test(url) },
  }),
  Alignment,
  TableKit,
  ...inlineExtensions,
  referenceNode('image', { fileId: String, name: String, alt: String, caption: String, width: Number, height: Number }, (props) => (
    <ImageView {...props} loadFile={loadFile} />
  )),
  referenceNode('attachment', { fileId: String, name: String, bytes: Number }, labelView(<PaperClipOutlined aria-hidden />, 'name')),
  referenceNode('media', { assetId: String, title: String }, labelView(<PlayCircleOutlined aria-hidden />, 'title')),
]
