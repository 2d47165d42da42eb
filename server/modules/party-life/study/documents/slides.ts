/** Converts slides to PDF with LibreOffice, if it is installed. */
import { execFile } from 'node:child_process'
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { assertNoTransaction, validationError } from '#platform'

const timeoutMilliseconds = 120_000

/** Turns off macros, and links to other files or addresses, which an upload could use to read the server's disk. */
const settings = `<?xml version="1.0" encoding="UTF-8"?>
<oor:items xmlns:oor="http://openoffice.org/2001/registry">
<item oor:path="/org.openoffice.Office.Common/Security/Scripting"><prop oor:name="DisableMacrosExecution"><value>true</value></prop></item>
<item oor:path="/org.openoffice.Office.Common/Security/Scripting"><prop oor:name="BlockUntrustedRefererLinks"><value>true</value></prop></item>
</oor:items>`

/** Returns LibreOffice's import filter for a PowerPoint, WPS or OpenDocument presentation. A fixed filter rules out other formats. */
export function findSlidesFilter(content: Buffer): string | undefined {
  const signature = content.toString('hex', 0, 4)
  if (signature === 'd0cf11e0') return content.includes('PowerPoint Document', 0, 'utf16le') ? 'MS PowerPoint 97' : undefined
  if (signature !== '504b0304') return undefined
  if (content.includes('ppt/presentation.xml')) return 'Impress MS PowerPoint 2007 XML'
  return content.includes('application/vnd.oasis.opendocument.presentation') ? 'impress8' : undefined
}

/**
 * @param filter from `findSlidesFilter`
 * @throws DomainError FILE_TYPE_REFUSED without LibreOffice; FILE_NOT_READABLE if the conversion fails or takes over two minutes
 */
export async function convertSlidesToPdf(content: Buffer, filter: string): Promise<Buffer> {
  assertNoTransaction('slides')
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-slides-'))
  try {
    await mkdir(join(folder, 'user'))
    await writeFile(join(folder, 'user', 'registrymodifications.xcu'), settings)
    await writeFile(join(folder, 'slides'), content)
    const profile = `-env:UserInstallation=${pathToFileURL(folder).href}`
    const flags = [profile, '--headless', `--infilter=${filter}`, '--convert-to', 'pdf:impress_pdf_Export', 'slides']
    await promisify(execFile)('soffice', flags, { cwd: folder, timeout: timeoutMilliseconds })
    return await readFile(join(folder, 'slides.pdf'))
  } catch (error) {
    const isMissing = (error as NodeJS.ErrnoException).syscall === 'spawn soffice'
    throw validationError(
      isMissing ? 'FILE_TYPE_REFUSED' : 'FILE_NOT_READABLE',
      'body.file',
      `${isMissing ? '服务器未安装 LibreOffice，无法转换幻灯片' : '幻灯片转换失败'}，请在 PowerPoint 或 WPS 中另存为 PDF 后上传。`,
      `${isMissing ? 'The server has no LibreOffice' : 'The slides could not be converted'}. Save them as PDF and upload that.`,
    )
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}
