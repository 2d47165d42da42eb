/** Converts Word files and slides with LibreOffice, if it is installed. */
import { once } from 'node:events'
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { assertNoTransaction } from '../db/transact.ts'
import { FairQueue } from '../load/fairQueue.ts'
import { validationError } from '../runtime/errors.ts'
import { readProgramOutput, spawnSandboxed } from '../runtime/sandbox.ts'
import { findOfficeFormat, type OfficeFormat } from './officeFormats.ts'

const timeoutMilliseconds = 120_000
/** A conversion takes a core and about 250 MB. Two run at once. All callers count as one client, so eight may wait. */
const queue = new FairQueue(2, 32, 2)

/** The .doc filter contacts the address of a linked picture even when links are blocked. These entries of main.xcd open addresses. */
const networkProviders = ['3', '4', '4a', '6', '12', '12a', '12b', '43']
const providersPath = '/org.openoffice.ucb.Configuration/ContentProviders/Local/SecondaryKeys/Office/ProviderData'
const disableProvider = (id: string): string =>
  `<item oor:path="${providersPath}/Provider${id}"><prop oor:name="URLTemplate"><value>disabled${id}</value></prop></item>`

/** Turns off macros, and links to other files or addresses, which an upload could use to read the server's disk. */
const settings = `<?xml version="1.0" encoding="UTF-8"?>
<oor:items xmlns:oor="http://openoffice.org/2001/registry">
<item oor:path="/org.openoffice.Office.Common/Security/Scripting"><prop oor:name="DisableMacrosExecution"><value>true</value></prop></item>
<item oor:path="/org.openoffice.Office.Common/Security/Scripting"><prop oor:name="BlockUntrustedRefererLinks"><value>true</value></prop></item>
${networkProviders.map(disableProvider).join('\n')}
</oor:items>`

/** Import filters. A fixed filter rules out the other formats that LibreOffice knows. */
const wordFilters = { docx: 'MS Word 2007 XML', doc: 'MS Word 97', rtf: 'Rich Text Format' }
const importFilters: Partial<Record<OfficeFormat, string>> = {
  ...wordFilters,
  pptx: 'Impress MS PowerPoint 2007 XML',
  ppt: 'MS PowerPoint 97',
  odp: 'impress8',
}

/** The RTF filter loads a linked picture in spite of `settings`. Under an unknown name, the field shows its saved result instead. */
const disablePictureLinks = (rtf: Buffer): Buffer =>
  Buffer.from(rtf.toString('latin1').replaceAll(/INCLUDEPICTURE/gi, 'IGNOREDPICTURE'), 'latin1')

/** The .doc filter drops EQ fields without a trace, except pinyin, which starts with `\*`. U+0013 opens a field. */
const hasEquationField = (doc: Buffer): boolean =>
  // oxlint-disable-next-line no-control-regex -- the format marks fields with control characters
  (['utf16le', 'latin1'] as const).some((encoding) => /\u0013 {0,3}eq {0,3}\\[a-z]/i.test(doc.toString(encoding)))

async function runLibreOffice(content: Buffer, importFilter: string, extension: string, exportFilter: string): Promise<Buffer> {
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-office-'))
  try {
    await mkdir(join(folder, 'user'))
    await writeFile(join(folder, 'user', 'registrymodifications.xcu'), settings)
    await writeFile(join(folder, 'upload'), content)
    const profile = `-env:UserInstallation=${pathToFileURL(folder).href}`
    const flags = [profile, '--headless', `--infilter=${importFilter}`, '--convert-to', `${extension}:${exportFilter}`, 'upload']
    const { child, kill } = await spawnSandboxed('soffice', flags, { folder })
    child.stdin.end()
    child.stdout.resume()
    let errors = ''
    child.stderr.on('data', (text) => (errors = `${errors}${text}`.slice(-500)))
    const timer = setTimeout(kill, timeoutMilliseconds)
    await once(child, 'exit').finally(() => clearTimeout(timer))
    // LibreOffice also exits with 0 when it could not load the file.
    const output = child.exitCode === 0 ? await readProgramOutput(join(folder, `upload.${extension}`)).catch(() => undefined) : undefined
    if (output === undefined) throw new Error(`LibreOffice failed: ${errors.trim()}`)
    return output
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}

/** What is printed if LibreOffice lacks a library, or its sandbox cannot start. */
const installationFault = /error while loading shared libraries|bwrap: /

async function convert(content: Buffer, target: 'pdf' | 'docx', field: string): Promise<Buffer> {
  assertNoTransaction('a document')
  const label = target === 'pdf' ? 'PDF' : '.docx'
  const refuse = (code: string, zh: string, en: string, options?: ErrorOptions) =>
    validationError(
      code,
      field,
      `${zh}。请在 Office 或 WPS 中另存为 ${label} 后上传。`,
      `${en}. Save it as ${label} and upload that.`,
      options,
    )
  const format = findOfficeFormat(content)
  const filter = format && importFilters[format]
  if (format === undefined || filter === undefined)
    throw refuse('FILE_TYPE_REFUSED', '不支持该文件格式，或文件设有密码', 'The file has an unsupported type or a password')
  if (format === 'doc' && hasEquationField(content))
    throw refuse(
      'FILE_TYPE_REFUSED',
      '文件含有带圈字符或域公式，转换后会丢失',
      'The file has circled characters or EQ fields, which the conversion would lose',
    )
  const pdfFilter = format in wordFilters ? 'writer_pdf_Export' : 'impress_pdf_Export'
  const source = format === 'rtf' ? disablePictureLinks(content) : content
  return queue.run('all', () =>
    runLibreOffice(source, filter, target, target === 'pdf' ? pdfFilter : wordFilters.docx).catch((error: NodeJS.ErrnoException) => {
      if (error.syscall === 'spawn soffice')
        throw refuse('FILE_TYPE_REFUSED', '服务器未安装 LibreOffice，无法转换该文件', 'The server has no LibreOffice to convert this file')
      const [zh, en] = installationFault.test(error.message)
        ? ['服务器上的 LibreOffice 无法运行，暂不能转换该文件', 'The server’s LibreOffice does not run, so this file cannot be converted']
        : ['文件转换失败，可能已损坏或设有密码', 'The file could not be converted. It may be damaged or have a password']
      throw refuse('FILE_NOT_READABLE', zh, en, { cause: error.message })
    }),
  )
}

/** Whether the content is a .doc or .wps file, or RTF, which is often saved as .doc. False for a .docx under any name. */
export const isLegacyWordFile = (content: Buffer): boolean => ['doc', 'rtf'].includes(findOfficeFormat(content) ?? '')

/**
 * Converts a file that passes `isLegacyWordFile`. Call it on the main thread, outside any transaction.
 * @param field the input that an error names
 * @throws DomainError FILE_TYPE_REFUSED without LibreOffice; FILE_NOT_READABLE if the conversion fails or takes over two minutes; BUSY
 */
export const convertWordToDocx = (content: Buffer, field = 'body'): Promise<Buffer> => convert(content, 'docx', field)

/** Converts a Word file or slides. It is called and fails like `convertWordToDocx`; any other file gets FILE_TYPE_REFUSED. */
export const convertToPdf = (content: Buffer, field = 'body'): Promise<Buffer> => convert(content, 'pdf', field)
