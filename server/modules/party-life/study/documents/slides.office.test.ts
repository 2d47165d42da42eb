/** Run with `npm run test:office`. Needs Debian's libreoffice-impress. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { hasLibreOffice } from '../../../../test/services/libreOffice.ts'
import { renderPages } from './pages.ts'
import { convertSlidesToPdf, findSlidesFilter } from './slides.ts'

const folder = mkdtempSync(join(tmpdir(), 'slides-'))
afterAll(() => rmSync(folder, { recursive: true }))

const slide = (text: string) =>
  `<draw:page><draw:frame svg:x="2cm" svg:y="2cm" svg:width="20cm" svg:height="3cm"><draw:text-box><text:p>${text}</text:p></draw:text-box></draw:frame></draw:page>`
const namespaces = Object.entries({ office: 'office', draw: 'drawing', text: 'text', svg: 'svg-compatible' })
  .map(([prefix, name]) => `xmlns:${prefix}="urn:oasis:names:tc:opendocument:xmlns:${name}:1.0"`)
  .join(' ')

test.skipIf(!hasLibreOffice)('each slide of a .pptx becomes a page with its text', async () => {
  writeFileSync(
    join(folder, 'a.fodp'),
    `<?xml version="1.0" encoding="UTF-8"?><office:document ${namespaces} office:version="1.2" office:mimetype="application/vnd.oasis.opendocument.presentation"><office:body><office:presentation>${slide('三会一课')}${slide('主题党日')}</office:presentation></office:body></office:document>`,
  )
  execFileSync('soffice', [`-env:UserInstallation=file://${folder}/profile`, '--headless', '--convert-to', 'pptx', 'a.fodp'], {
    cwd: folder,
  })
  const pptx = readFileSync(join(folder, 'a.pptx'))
  const pages = await renderPages(await convertSlidesToPdf(pptx, findSlidesFilter(pptx) ?? ''))
  expect(pages.map(({ text }) => text)).toEqual(['三会一课', '主题党日'])
})
