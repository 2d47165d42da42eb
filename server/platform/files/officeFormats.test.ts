import { mkdtempDisposableSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { afterEach, expect, test, vi } from 'vitest'
import { createCompoundFile, createRtf, createZipWithParts } from '../../test/fixtures/officeFiles.ts'
import { convertWordToDocx } from './libreOffice.ts'
import { findOfficeFormat } from './officeFormats.ts'

const seed = Number(process.env['SEED'] ?? 1)
afterEach(() => void vi.unstubAllEnvs())

test('a compound file is recognised by its own stream, whatever is embedded in it', async () => {
  const streams = { doc: 'WordDocument', xls: 'Workbook', ppt: 'PowerPoint Document' }
  const others = fc.shuffledSubarray(['1Table', 'Data', 'WpsCustomData', 'SummaryInformation', 'CompObj'])
  const property = fc.property(
    fc.constantFrom(...Object.entries(streams)),
    others,
    fc.shuffledSubarray(Object.values(streams)),
    ([format, own], before, embedded) => {
      expect(findOfficeFormat(createCompoundFile([...before, own, 'ObjectPool'], embedded))).toBe(format)
    },
  )
  await fc.assert(property, { seed })
})

test('a damaged file keeps its format or has none', async () => {
  const files = fc.constantFrom(createCompoundFile(['Data', 'WordDocument']), createZipWithParts('word/document.xml'))
  const property = fc.property(files, fc.array(fc.tuple(fc.nat(), fc.nat(255))), fc.nat(3000), (file, changes, length) => {
    const damaged = Buffer.from(file)
    for (const [at, byte] of changes) damaged[at % file.length] = byte
    expect(['doc', 'docx', undefined]).toContain(findOfficeFormat(damaged.subarray(0, length)))
  })
  await fc.assert(property, { seed, numRuns: 2000 })
})

test('without LibreOffice, a .doc is refused with the remedy', async () => {
  vi.stubEnv('PATH', import.meta.dirname)
  await expect(convertWordToDocx(createRtf('通知'))).rejects.toMatchObject({
    code: 'FILE_TYPE_REFUSED',
    sentence: { zh: expect.stringMatching(/未安装 LibreOffice.*另存为 \.docx/) },
  })
})

test('a .doc with a fraction that the conversion would drop is refused', async () => {
  const doc = Buffer.concat([createCompoundFile(['WordDocument']), Buffer.from('\u0013 eq \\f(2,3)\u0015', 'utf16le')])
  await expect(convertWordToDocx(doc)).rejects.toHaveProperty('sentence.zh', expect.stringContaining('域公式'))
})

test('a LibreOffice that cannot start is named, and the file is not called damaged', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'yigongli-soffice-'))
  const script = '#!/bin/sh\necho "error while loading shared libraries: libXinerama.so.1" >&2\nexit 127\n'
  writeFileSync(join(folder.path, 'soffice'), script, { mode: 0o755 })
  vi.stubEnv('PATH', folder.path)
  await expect(convertWordToDocx(createRtf('通知'))).rejects.toMatchObject({
    code: 'FILE_NOT_READABLE',
    sentence: { zh: expect.stringMatching(/LibreOffice 无法运行.*另存为 \.docx/) },
  })
})
