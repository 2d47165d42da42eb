/** Reads a Word file in the browser. Only the old formats go to the server, which converts them. */
import { convertWordFile, maxConvertedMegabytes } from '#contract/media/newsEditing'
import { type DocxDocument, maxDocxMegabytes, readDocxBlocks } from '#docx'
import { callForFile, Problem } from '../../../../shared/client.ts'
import { translate } from '../../../../shared/i18n.ts'

const read = async (file: Blob): Promise<ReturnType<typeof readDocxBlocks>> =>
  file.size > maxDocxMegabytes * 1_000_000 ? { problem: 'tooLarge' } : readDocxBlocks(new Uint8Array(await file.arrayBuffer()))

/** Returns the document, or a message that says why it cannot be read. */
export async function readDocx(file: File, organisationId: string): Promise<DocxDocument | string> {
  const { name } = file
  let result = await read(file)
  // RTF is often saved as .doc.
  if ('problem' in result && (result.problem === 'legacy' || (await file.slice(0, 5).text()) === String.raw`{\rtf`)) {
    if (file.size > maxConvertedMegabytes * 1024 * 1024)
      return translate('newsroom.docx.tooLarge', { name, megabytes: maxConvertedMegabytes })
    try {
      result = await read(await callForFile(convertWordFile, { params: { organisationId }, body: file }))
    } catch (error) {
      if (!(error instanceof Problem)) throw error
      if (error.status !== 403) return translate('newsroom.docx.notConverted', { name, reason: error.of('body') ?? error.message })
    }
  }
  return 'problem' in result ? translate(`newsroom.docx.${result.problem}`, { name, megabytes: maxDocxMegabytes }) : result
}
