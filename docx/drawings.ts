/** Reads pictures, text boxes and shapes, in DrawingML and in the older VML. */
import type { DocxInline, DocxNotice, PictureTransform } from './model.ts'
import { contentOf, findChild, isTrue, rawText, type XmlElement } from './xml.ts'

const signatures = { png: '\x89PNG', jpeg: '\xff\xd8\xff', gif: 'GIF8', bmp: 'BM', webp: 'RIFF' }
const noticeKinds = new Map<string, DocxNotice['kind']>([
  ['chart', 'chart'],
  ['relIds', 'diagram'],
  ['OLEObject', 'object'],
  ['control', 'object'],
  ['contentPart', 'shape'],
  ['lockedCanvas', 'shape'],
])
const shapeNames = new Set(['wsp', 'shape', 'rect', 'roundrect', 'oval', 'line', 'polyline', 'curve', 'arc', 'image'])

export interface Drawing {
  content: DocxInline[]
  textBoxes: XmlElement[]
  hiddenText: string
}

type FindFile = (relationshipId: string | undefined) => Uint8Array | undefined

const toNumber = (value = '') => (Number.isFinite(Number.parseFloat(value)) ? Number.parseFloat(value) : 0)
const styleOf = (shape: XmlElement, property: string) =>
  new RegExp(`(?:^|;) ?${property}:([^;]*)`).exec(shape.attributes['style'] ?? '')?.[1]?.trim() ?? ''

/** Reads a `drawing`, `pict` or `object` element. */
export function readDrawing(root: XmlElement, findFile: FindFile): Drawing {
  const drawing: Drawing = { content: [], textBoxes: [], hiddenText: '' }
  const notices = new Set<DocxNotice['kind']>()
  let description = ''
  const addPicture = (id: string | undefined, transform: PictureTransform | undefined) => {
    const bytes = findFile(id)
    const head = String.fromCharCode(...(bytes?.subarray(0, 4) ?? []))
    const format = Object.entries(signatures).find(([, signature]) => head.startsWith(signature))?.[0]
    if (bytes && format && transform) drawing.content.push({ type: 'picture', bytes, mediaType: `image/${format}`, description, transform })
    else notices.add('picture')
  }
  const visitShape = (shape: XmlElement) => {
    const image = findChild(shape, 'imagedata')
    const textBox = findChild(shape, 'txbx', 'txbxContent') ?? findChild(shape, 'textbox', 'txbxContent')
    const wordArt = rawText(findChild(shape, 'textpath'))
    if (findChild(shape, 'spPr', 'blipFill')) notices.add('picture')
    if (textBox) drawing.textBoxes.push(textBox)
    if (image?.attributes['id'] ?? image?.attributes['href']) addPicture(image.attributes['id'], vmlTransform(shape, image))
    else if (wordArt !== '') drawing.content.push({ type: 'text', text: wordArt })
    else if (rawText(textBox).trim() === '' && !isRule(shape)) notices.add('shape')
  }
  const visit = (element: XmlElement) => {
    const properties = (findChild(element, 'docPr') ?? findChild(element, 'nvPicPr', 'cNvPr'))?.attributes
    const kind = noticeKinds.get(element.name)
    description = properties?.['descr'] ?? description
    if (isTrue(properties?.['hidden']) || styleOf(element, 'visibility') === 'hidden') drawing.hiddenText += rawText(element)
    else if (kind !== undefined) notices.add(kind)
    else if (element.name === 'pic') addPicture(findChild(element, 'blipFill', 'blip')?.attributes['embed'], findTransform(element))
    else if (shapeNames.has(element.name)) visitShape(element)
    else if (element.name === 'graphicData' && !/^(pic|wsp|wgp|wpc|chart|relIds)$/.test(element.children[0]?.name ?? ''))
      notices.add('shape')
    else for (const child of contentOf(element)) visit(child)
  }
  visit(root)
  // The picture of an embedded object is only its preview.
  for (const kind of notices.has('object') ? (['object'] as const) : notices) drawing.content.push({ type: 'notice', kind })
  return drawing
}

/** A long horizontal line without an arrow is decoration, such as the red line of an official letterhead. */
function isRule(shape: XmlElement): boolean {
  if (isTrue(shape.attributes['hr'])) return true
  const ends = ['headEnd', 'tailEnd'].map((name) => findChild(shape, 'spPr', 'ln', name)?.attributes['type'])
  const { startarrow, endarrow } = findChild(shape, 'stroke')?.attributes ?? {}
  if ([...ends, startarrow, endarrow].some((arrow) => (arrow ?? 'none') !== 'none')) return false
  const { cx = styleOf(shape, 'width'), cy = styleOf(shape, 'height') } = findChild(shape, 'spPr', 'xfrm', 'ext')?.attributes ?? {}
  return shape.name === 'line' || toNumber(cx) > 60 * toNumber(cy)
}

/** Returns undefined for a picture that is cut to a shape, whose hidden part is not a margin. */
function findTransform(picture: XmlElement): PictureTransform | undefined {
  const outline = findChild(picture, 'spPr', 'prstGeom')?.attributes['prst'] ?? 'rect'
  if (!/rect$/i.test(outline) || findChild(picture, 'spPr', 'custGeom')) return undefined
  const { l, t, r, b } = findChild(picture, 'blipFill', 'srcRect')?.attributes ?? {}
  const { rot, flipH, flipV } = findChild(picture, 'spPr', 'xfrm')?.attributes ?? {}
  const side = (value = '') => Math.max(0, toNumber(value) / (value.endsWith('%') ? 100 : 100_000))
  const crop = { left: side(l), top: side(t), right: side(r), bottom: side(b) }
  return { crop, flipX: isTrue(flipH), flipY: isTrue(flipV), rotation: toNumber(rot) / 60_000 }
}

function vmlTransform(shape: XmlElement, image: XmlElement): PictureTransform {
  // The suffixes f and fd mean units of 1/65536.
  const read = (value = '') => toNumber(value) / (value.includes('f') ? 65_536 : value.endsWith('%') ? 100 : 1)
  const side = (name: string) => Math.max(0, read(image.attributes[`crop${name}`]))
  const crop = { left: side('left'), top: side('top'), right: side('right'), bottom: side('bottom') }
  const flip = styleOf(shape, 'flip')
  return { crop, flipX: flip.includes('x'), flipY: flip.includes('y'), rotation: read(styleOf(shape, 'rotation')) }
}
