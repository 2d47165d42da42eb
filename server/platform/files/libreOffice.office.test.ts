/** Needs Debian's libreoffice-writer. */
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import sharp from 'sharp'
import { expect, onTestFinished, test } from 'vitest'
import { createRtf, saveWithLibreOffice } from '../../test/fixtures/officeFiles.ts'
import { hasLibreOffice } from '../../test/services/libreOffice.ts'
import { convertToPdf, convertWordToDocx, isLegacyWordFile } from './libreOffice.ts'

test.skipIf(!hasLibreOffice)('a .doc becomes a .docx with its text', async () => {
  const doc = saveWithLibreOffice(createRtf('防汛通知'), 'rtf', 'doc')
  const docx = await convertWordToDocx(doc)
  expect([doc, docx].map(isLegacyWordFile)).toEqual([true, false])
  expect(strFromU8(unzipSync(docx)['word/document.xml'] ?? new Uint8Array())).toContain('防汛通知')
})

/** The scheme is put in afterwards, so that saving the file does not load the picture. */
function createDocWithLinkedPicture(port: number): Buffer {
  const namespaces = Object.entries({ office: 'office', draw: 'drawing', text: 'text' }).map(
    ([prefix, name]) => `xmlns:${prefix}="urn:oasis:names:tc:opendocument:xmlns:${name}:1.0"`,
  )
  const frame = `<draw:frame text:anchor-type="as-char"><draw:image xmlns:xlink="http://www.w3.org/1999/xlink" xlink:href="none://127.0.0.1:${port}/a.png"/></draw:frame>`
  const flat = `<?xml version="1.0"?><office:document ${namespaces.join(' ')} office:mimetype="application/vnd.oasis.opendocument.text"><office:body><office:text><text:p>${frame}</text:p></office:text></office:body></office:document>`
  const doc = saveWithLibreOffice(flat, 'fodt', 'doc').toString('latin1')
  return Buffer.from(doc.replaceAll(/n(.?)o\1n\1e\1:/g, 'h$1t$1t$1p$1:'), 'latin1')
}

test.skipIf(!hasLibreOffice)('linked pictures and texts are not loaded from the disk or the network', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'linked-'))
  const picture = await sharp({ create: { width: 37, height: 23, channels: 3, background: '#c33' } })
    .png()
    .toBuffer()
  await writeFile(join(folder, 'a.png'), picture)
  await writeFile(join(folder, 'a.txt'), 'LinkedText')
  const requests: unknown[] = []
  const server = createServer((request, response) => {
    requests.push(request.url)
    response.end(picture)
  }).listen(0, '127.0.0.1')
  onTestFinished(async () => {
    server.close()
    await rm(folder, { recursive: true })
  })
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const fields = [
    `INCLUDEPICTURE "file://${folder}/a.png" \\\\d`,
    `INCLUDEPICTURE "http://127.0.0.1:${port}/a.png" \\\\d`,
    `INCLUDE\nPICTURE "file://${folder}/a.png" \\\\d`,
    `INCLUDETEXT "file://${folder}/a.txt"`,
  ]
  const rtf = createRtf(`通知${fields.map((field) => `{\\field{\\*\\fldinst ${field}}{\\fldrslt }}`).join('')}`)
  const parts = unzipSync(await convertWordToDocx(rtf))
  expect(strFromU8(parts['word/document.xml'] ?? new Uint8Array())).toContain('通知')
  expect.soft(strFromU8(parts['word/document.xml'] ?? new Uint8Array())).not.toContain('LinkedText')
  expect.soft(Object.keys(parts).filter((path) => path.includes('media/'))).toEqual([])
  expect.soft((await convertToPdf(rtf)).includes('/Width 37')).toBe(false)
  await convertWordToDocx(createDocWithLinkedPicture(port))
  expect(requests).toEqual([])
})
