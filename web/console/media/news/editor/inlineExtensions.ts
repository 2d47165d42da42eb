/** The marks and inline nodes that Word files need, beyond Tiptap's starter kit. */
import { type Extensions, Mark, Node } from '@tiptap/core'

const scriptMark = (name: string, tag: string) =>
  Mark.create({ name, group: 'script', excludes: 'script', parseHTML: () => [{ tag }], renderHTML: () => [tag, 0] })

const Ruby = Mark.create({
  name: 'ruby',
  inclusive: false,
  addAttributes: () => ({ text: { default: '', parseHTML: (element) => element.dataset['ruby'] } }),
  parseHTML: () => [{ tag: 'span[data-ruby]' }],
  renderHTML: ({ mark }) => ['span', { 'data-ruby': String(mark.attrs['text']) }, 0],
})

const Notice = Node.create({
  name: 'notice',
  group: 'inline',
  inline: true,
  atom: true,
  addAttributes: () => ({ text: { default: '', parseHTML: (element) => element.textContent } }),
  parseHTML: () => [{ tag: 'mark[data-notice]' }],
  renderHTML: ({ node }) => ['mark', { 'data-notice': '' }, String(node.attrs['text'])],
})

export const inlineExtensions: Extensions = [scriptMark('superscript', 'sup'), scriptMark('subscript', 'sub'), Ruby, Notice]
