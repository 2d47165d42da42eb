/** Run with `npm run test:office`. Needs Debian's libreoffice-impress and libreoffice-writer. */
import { expect, test } from 'vitest'
import { convertToPdf } from '#platform'
import { createRtf, saveWithLibreOffice } from '../../../../test/fixtures/officeFiles.ts'
import { hasLibreOffice } from '../../../../test/services/libreOffice.ts'
import { renderPages } from './pages.ts'

const slide = (text: string) =>
  `<draw:page><draw:frame svg:x="2cm" svg:y="2cm" svg:width="20cm" svg:height="3cm"><draw:text-box><text:p>${text}</text:p></draw:text-box></draw:frame></draw:page>`
const namespaces = Object.entries({ office: 'office', draw: 'drawing', text: 'text', svg: 'svg-compatible' })
  .map(([prefix, name]) => `xmlns:${prefix}="urn:oasis:names:tc:opendocument:xmlns:${name}:1.0"`)
  .join(' ')

test.skipIf(!hasLibreOffice)('each slide of a .pptx becomes a page with its text', async () => {
  const pptx = saveWithLibreOffice(
    `<?xml version="1.0" encoding="UTF-8"?><office:document ${namespaces} office:version="1.2" office:mimetype="application/vnd.oasis.opendocument.presentation"><office:body><office:presentation>${slide('三会一课')}${slide('主题党日')}</office:presentation></office:body></office:document>`,
    'fodp',
    'pptx',
  )
  const pages = await renderPages(await convertToPdf(pptx))
  expect(pages.map(({ text }) => text)).toEqual(['三会一课', '主题党日'])
})

test.skipIf(!hasLibreOffice)('each page of a Word file becomes a page with its text', async () => {
  const pages = await renderPages(await convertToPdf(saveWithLibreOffice(createRtf('三会一课', '主题党日'), 'rtf', 'docx')))
  expect(pages.map(({ text }) => text)).toEqual(['三会一课', '主题党日'])
})
